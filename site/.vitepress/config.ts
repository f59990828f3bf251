// The website of the manual. CONTRIBUTING.md has its commands.
import { join, posix } from 'node:path';
import { defineConfig } from 'vitepress';
import { DOCS, PACKAGE, renameReadme, REPOSITORY, ROOT } from './manual';
import { MARKDOWN } from './markdown';
import { buildSidebar, readIndex } from './navigation';
import { MINI_SEARCH } from './search';
import { withPropsAsSections } from './tables';

const SITE = join(ROOT, 'site');
/** The folder of the server in which the site will be. VitePress writes it into all addresses. */
const BASE = posix.join('/', process.env.SITE_BASE ?? '', '/');

const index = readIndex();
/** The index lists all pages except itself. */
const searchedPages = new Set(index.flatMap(({ entries }) => entries.flatMap(({ pages }) => pages)));

export default defineConfig({
  title: PACKAGE.name,
  description: PACKAGE.description,
  base: BASE,
  srcDir: DOCS,
  outDir: join(SITE, 'dist'),
  cacheDir: join(SITE, '.cache'),
  rewrites: renameReadme,
  ignoreDeadLinks: 'localhostLinks', // the addresses of port-forwards
  head: [['link', { rel: 'icon', href: 'data:,' }]], // otherwise browsers request /favicon.ico
  markdown: MARKDOWN,
  metaChunk: true, // the sidebar is in one file, not in each page
  vite: {
    // Compiled pages import Vue, and docs/ has no node_modules.
    resolve: { alias: [{ find: /^vue(?=\/|$)/, replacement: join(SITE, 'node_modules/vue') }] },
    server: { fs: { allow: [DOCS, SITE] } },
    build: { chunkSizeWarningLimit: 3000 }, // kB; the search index is loaded on demand
  },
  themeConfig: {
    nav: [
      { text: 'Install', link: '/install' },
      { text: 'GitHub', link: REPOSITORY },
    ],
    sidebar: buildSidebar(index),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        miniSearch: MINI_SEARCH,
        _render: (markdown, env, md) =>
          searchedPages.has(env.relativePath) ? withPropsAsSections(md.render(markdown, env)) : '',
      },
    },
  },
});
