// VitePress' default theme, with diagrams and a search for whole questions.
import { inBrowser, type SiteData, type Theme } from 'vitepress';
import DefaultTheme from 'vitepress/theme';
import { holdAnchor } from './hold-anchor';
import { MermaidDiagram } from './mermaid-diagram';
import { MINI_SEARCH } from '../search';
import './style.css';

/** VitePress sends the functions of its configuration to the browser as text, without the code that they call. */
function withSearchFunctions(site: SiteData): SiteData {
  const search = { provider: 'local', options: { miniSearch: MINI_SEARCH } };
  return { ...site, themeConfig: { ...site.themeConfig, search } };
}

/** The search box would cut a question after 64 characters. */
function allowLongQueries({ target }: FocusEvent): void {
  if (target instanceof HTMLInputElement && target.type === 'search') target.removeAttribute('maxlength');
}

export default {
  extends: DefaultTheme,
  enhanceApp({ app, router, siteData }) {
    app.component('MermaidDiagram', MermaidDiagram);
    siteData.value = withSearchFunctions(siteData.value);
    if (!inBrowser) return;
    document.addEventListener('focusin', allowLongQueries);
    holdAnchor(router);
  },
} satisfies Theme;
