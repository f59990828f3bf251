// The tables of the commands, the generated pages and the benchmarks.

/**
 * The Markdown of a cell, with its pipes escaped as by `markdownCode` and `escapeMarkdown`. `undefined` skips the
 * column.
 */
export type Cell = string | number | undefined;

interface Alignment {
  /** The index of the first right-aligned column. By default, all columns are left-aligned. */
  readonly rightFrom?: number;
}

interface MarkdownOptions extends Alignment {
  /** Whether the delimiter row is written without spaces. */
  readonly compact?: boolean;
}

export function markdownRow(cells: readonly Cell[]): string {
  const padded = cells.map((cell) => (cell === undefined ? ' ' : ` ${cell} `));
  return `|${padded.join('|')}|`;
}

/** Returns the header row and the delimiter row. */
export function markdownHeader(
  titles: readonly string[],
  { rightFrom = Infinity, compact }: MarkdownOptions = {},
): string[] {
  const delimiters = markdownRow(titles.map((_, column) => (column < rightFrom ? '---' : '--:')));
  return [markdownRow(titles), compact ? delimiters.replace(/ /g, '') : delimiters];
}

/** Returns the lines of a Markdown table. */
export function markdownTable(
  titles: readonly string[],
  rows: readonly (readonly Cell[])[],
  options?: MarkdownOptions,
): string[] {
  return [...markdownHeader(titles, options), ...rows.map(markdownRow)];
}

/** Returns the lines of a table for a terminal. All rows must have the same number of cells. */
export function textTable(rows: readonly (readonly string[])[], { rightFrom = Infinity }: Alignment = {}): string[] {
  const widths = (rows[0] ?? []).map((_, column) => rows.reduce((most, row) => Math.max(most, row[column].length), 0));
  const pad = (cell: string, column: number) =>
    column < rightFrom ? cell.padEnd(widths[column]) : cell.padStart(widths[column]);
  return rows.map((row) => row.map(pad).join('  '));
}
