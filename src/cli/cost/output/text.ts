import { Section } from './remarks';
import { Table } from './tables';
import { joinBlocks } from '../../command/lines';
import { escapeMarkdown } from '../../command/markdown';
import { markdownTable, textTable } from '../../command/table';

/** The columns before the amounts. */
const LABEL_COLUMNS = 2;

export function formatCostText(tables: readonly Table[], sections: readonly Section[]): string {
  return joinBlocks([...tables.map(tableLines), ...sections.map(sectionLines)]);
}

function tableLines({ head, rows }: Table): string[] {
  const paddedRows = [
    head,
    ...rows.map(({ isPart, cells: [first, ...others] }) => [isPart ? `  ${first}` : first, ...others]),
  ]
    // the digits stay aligned if a plus follows them
    .map((cells) => cells.map((cell, i) => (i < LABEL_COLUMNS || cell.endsWith('+') ? cell : `${cell} `)));
  return textTable(paddedRows, { rightFrom: LABEL_COLUMNS });
}

function sectionLines({ title, lines }: Section): string[] {
  return [title, ...lines.map((line) => `  ${line}`)];
}

export function formatCostMarkdown(tables: readonly Table[], sections: readonly Section[]): string {
  return joinBlocks([
    ...tables.map(tableMarkdown),
    ...sections.flatMap(({ title, lines }) => [
      [`**${escapeMarkdown(title)}**`],
      lines.map((line) => `- ${escapeMarkdown(line)}`),
    ]),
  ]);
}

function tableMarkdown({ head, rows }: Table): string[] {
  const cellsOf = ({ isPart, cells }: Table['rows'][number]) =>
    cells.map((cell, i) => {
      if (isPart) return `${i === 0 ? '&emsp;' : ''}${escapeMarkdown(cell)}`;
      return cell === '' || i === 1 ? escapeMarkdown(cell) : `**${escapeMarkdown(cell)}**`;
    });
  return markdownTable(head.map(escapeMarkdown), rows.map(cellsOf), { rightFrom: LABEL_COLUMNS });
}
