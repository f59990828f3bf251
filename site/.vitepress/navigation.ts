// Derives the sidebar from docs/README.md, so that the pages are listed only there.
import type { DefaultTheme } from 'vitepress';
import { readPage, renameReadme } from './manual';

/** A row of a table or an item of a list, with the pages that no earlier one links to. */
interface Entry {
  readonly label: string;
  readonly pages: string[];
}

/** A `##` section of the index. */
export interface Section {
  readonly heading: string;
  readonly entries: Entry[];
}

/** A link to a whole page of the manual. */
const PAGE_LINK = /\]\((\w[\w/-]*\.md)\)/g;

export function readIndex(): Section[] {
  const listed = new Set<string>();
  const [, ...sections] = readPage('README.md').split(/^## /m);

  return sections.map((section) => {
    const [heading, ...lines] = section.split('\n');
    const entries: Entry[] = [];
    for (const line of lines) {
      const linked = new Set([...line.matchAll(PAGE_LINK)].map(([, page]) => page));
      const pages = [...linked].filter((page) => !listed.has(page));
      pages.forEach((page) => listed.add(page));
      if (pages.length > 0) entries.push({ label: readLabel(line), pages });
    }
    return { heading, entries };
  });
}

/** Returns the first cell of a row, or the words before the colon of an item. */
function readLabel(line: string): string {
  const [label] = removeMarkup(line.replace(/^\s*[|*-] /, '')).split(/ \| |: /);
  return label;
}

function removeMarkup(markdown: string): string {
  return markdown.replace(/\[([^\]]*)\]\([^)]*\)/g, '$1').replace(/[`*]/g, '');
}

export function buildSidebar(index: Section[]): DefaultTheme.SidebarItem[] {
  return index
    .filter(({ entries }) => entries.length > 0)
    .map(({ heading, entries }, position) => ({
      text: removeMarkup(heading),
      collapsed: position > 0,
      items: entries.map(entryItem),
    }));
}

function entryItem({ label, pages }: Entry): DefaultTheme.SidebarItem {
  if (pages.length === 1) return pageItem(pages[0]);
  return { text: label, collapsed: true, items: pages.map(pageItem) };
}

function pageItem(page: string): DefaultTheme.SidebarItem {
  const [heading] = readPage(page).split('\n');
  return { text: removeMarkup(heading.replace(/^# /, '')), link: `/${renameReadme(page).replace(/index\.md$/, '')}` };
}
