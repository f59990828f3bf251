import { Section } from './remarks';
import { Table } from './tables';
import { joined } from '../../command/lines';
import { prose } from '../../command/markdown';
import { markdownTable, textTable } from '../../command/table';

/** The columns before the amounts. */
const LABELS = 2;

export function text(tables: readonly Table[], sections: readonly Section[]): string {
  return joined([...tables.map(tableLines), ...sections.map(sectionLines)]);
}

function tableLines({ head, rows }: Table): string[] {
  const all = [head, ...rows.map(({ isPart, cells: [first, ...others] }) => [isPart ? `  ${first}` : first, ...others])]
    // the digits stay aligned if a plus follows them
    .map((cells) => cells.map((cell, i) => (i < LABELS || cell.endsWith('+') ? cell : `${cell} `)));
  return textTable(all, { rightFrom: LABELS });
}

function sectionLines({ title, lines }: Section): string[] {
  return [title, ...lines.map((line) => `  ${line}`)];
}

export function markdown(tables: readonly Table[], sections: readonly Section[]): string {
  return joined([
    ...tables.map(tableMarkdown),
    ...sections.flatMap(({ title, lines }) => [[`**${prose(title)}**`], lines.map((line) => `- ${prose(line)}`)]),
  ]);
}

function tableMarkdown({ head, rows }: Table): string[] {
  const cellsOf = ({ isPart, cells }: Table['rows'][number]) =>
    cells.map((cell, i) => {
      if (isPart) return `${i === 0 ? '&emsp;' : ''}${prose(cell)}`;
      return cell === '' || i === 1 ? prose(cell) : `**${prose(cell)}**`;
    });
  return markdownTable(head.map(prose), rows.map(cellsOf), { rightFrom: LABELS });
}
