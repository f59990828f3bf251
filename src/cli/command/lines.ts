import { printableLine } from './printable';

/** Joins blocks of lines to a printable text. */
export function joinBlocks(blocks: readonly (readonly string[])[]): string {
  return blocks.map((lines) => lines.map((line) => `${printableLine(line).trimEnd()}\n`).join('')).join('\n');
}
