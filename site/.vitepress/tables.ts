// Prepares tables for narrow windows, and gives each prop of the API reference an anchor and a hit in the search.
import { slug } from 'github-slugger';
import type { MarkdownRenderer } from 'vitepress';

type Token = ReturnType<MarkdownRenderer['parse']>[number];

export function prepareTables(md: MarkdownRenderer): void {
  md.core.ruler.push('prepare-tables', ({ tokens }) => markCells(tokens));
  for (const type of ['text', 'code_inline']) {
    const render = md.renderer.rules[type]!;
    md.renderer.rules[type] = (tokens, index, ...others) => {
      const html = render(tokens, index, ...others);
      const columnCount: number | undefined = tokens[index].meta?.columnCount;
      return columnCount === undefined ? html : withLineBreaks(html, columnCount);
    };
  }
}

/** Labels each cell with its column, for style.css, and gives the row of a prop the ID `<type>-<prop>`. */
function markCells(tokens: Token[]): void {
  let heading = '';
  let columns: string[] = [];
  let column = 0;
  for (const [index, token] of tokens.entries()) {
    const content = tokens[index + 1];
    if (token.type === 'heading_open') heading = textOf(content);
    if (token.type === 'table_open') columns = [];
    if (token.type === 'tr_open') column = 0;
    if (token.type === 'th_open') columns.push(textOf(content));
    if (token.type !== 'td_open') continue;

    if (column === 0 && isTableOfProps(columns)) tokens[index - 1].attrSet('id', slug(`${heading} ${textOf(content)}`));
    token.attrSet('data-column', columns[column++]);
    for (const part of content.children!) part.meta = { ...part.meta, columnCount: columns.length };
  }
}

function isTableOfProps(columns: string[]): boolean {
  return columns.join() === 'Prop,Type,Default,Description';
}

function textOf(inline: Token): string {
  const parts = inline.children!.filter(({ type }) => type === 'text' || type === 'code_inline');
  return parts
    .map(({ content }) => content)
    .join('')
    .trim();
}

/** A word that would widen its column too much, such as a URL or the path of a field. */
const LONG_WORD = /[^\s<>]{19,}/g;
/** The same in a table with many columns. */
const MEDIUM_WORD = /[^\s<>]{12,}/g;
const MANY_COLUMNS = 7;
/** The parts of such a word: each ends with punctuation, before a capital letter, or after 20 characters. */
const PART = /\w[./,:=_(#]+(?=.)|[a-z](?=[A-Z][a-z])|[a-z\d]{20}(?=[a-z\d])/g;

/** Permits line breaks in long words. CSS could only permit them in all words, which would squeeze narrow columns. */
function withLineBreaks(html: string, columnCount: number): string {
  const tooLong = columnCount < MANY_COLUMNS ? LONG_WORD : MEDIUM_WORD;
  return html.replace(tooLong, (word) => word.replace(PART, '$&<wbr>'));
}

const PROP_ROW = /<tr id="([^"]+)">\s*<td[^>]*>(.*?)<\/td>([^]*?)<\/tr>/g;

/** Turns the row of each prop into a section for the search. A row that types of one page share is kept once. */
export function withPropsAsSections(html: string): string {
  const seen = new Set<string>();
  return html.replace(PROP_ROW, (_row, id: string, name: string, cells: string) => {
    if (seen.has(name + cells)) return '';
    seen.add(name + cells);
    return `<h4>${name}<a href="#${id}"></a></h4>\ndefault ${cells}`;
  });
}
