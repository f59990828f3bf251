// Renders the pages as GitHub does, so that one Markdown serves both.
import { existsSync, statSync } from 'node:fs';
import { dirname, join, relative, resolve, sep } from 'node:path';
import { slug } from 'github-slugger';
import type { MarkdownOptions, MarkdownRenderer } from 'vitepress';
import { DOCS, renameReadme, REPOSITORY, ROOT } from './manual';
import { prepareTables } from './tables';

export const MARKDOWN: MarkdownOptions = {
  anchor: { slugify: (heading) => slug(heading) },
  attrs: { disable: true }, // it would take the text between braces for HTML attributes
  config(md) {
    resolveLinks(md);
    escapeInterpolations(md);
    renderFences(md);
    prepareTables(md);
  },
};

function resolveLinks(md: MarkdownRenderer): void {
  const render = md.renderer.rules.link_open!;
  md.renderer.rules.link_open = (tokens, index, options, env: { path: string }, renderer) => {
    tokens[index].attrSet('href', resolveLink(tokens[index].attrGet('href')!, env.path));
    return render(tokens, index, options, env, renderer);
  };
}

/** Returns the address for a link in a file: on the site for a page of the manual, otherwise in the repository. */
function resolveLink(link: string, file: string): string {
  if (/^(\w+:|#)/.test(link)) return link;

  const [path] = link.split('#');
  const fragment = link.slice(path.length);
  const target = resolve(dirname(file), path);
  if (!existsSync(target)) {
    throw new Error(`${relative(ROOT, file)} links to ${link}, which does not exist.`);
  }

  const isFolder = statSync(target).isDirectory();
  const page = isFolder ? join(target, 'README.md') : target;
  if (page.startsWith(DOCS + sep) && page.endsWith('.md') && existsSync(page)) {
    return `./${renameReadme(relative(dirname(file), page))}${fragment}`;
  }
  return `${REPOSITORY}/${isFolder ? 'tree' : 'blob'}/main/${relative(ROOT, target)}${fragment}`;
}

/** Vue would evaluate `{{ ... }}`, which alerts and Helm templates contain. VitePress protects only code blocks. */
function escapeInterpolations(md: MarkdownRenderer): void {
  for (const type of ['text', 'code_inline']) {
    const render = md.renderer.rules[type]!;
    md.renderer.rules[type] = (...args) => render(...args).replaceAll('{{', '&#123;&#123;');
  }
}

/** The languages of code blocks that VitePress can't highlight. */
const PLAIN_LANGUAGES = ['promql'];

function renderFences(md: MarkdownRenderer): void {
  const render = md.renderer.rules.fence!;
  md.renderer.rules.fence = (tokens, index, ...others) => {
    const fence = tokens[index];
    if (fence.info === 'mermaid') return `<MermaidDiagram source="${encodeURIComponent(fence.content)}" />`;
    if (PLAIN_LANGUAGES.includes(fence.info)) fence.info = 'text';
    return render(tokens, index, ...others);
  };
}
