import { markdownCode, escapeMarkdown } from '../../../src/cli/command/markdown';
import { markdownHeader, markdownRow, markdownTable, textTable } from '../../../src/cli/command/table';

describe('a Markdown table', () => {
  test('has a header, a delimiter row and its rows', () => {
    expect(markdownTable(['system', 'pods'], [['kafka', 0]])).toEqual([
      '| system | pods |',
      '| --- | --- |',
      '| kafka | 0 |',
    ]);
  });

  test('aligns the columns of amounts to the right', () => {
    expect(markdownTable(['system', 'aws', 'gcp'], [], { rightFrom: 1 })[1]).toBe('| --- | --: | --: |');
  });

  test('keeps the spaces of its titles when it is compact', () => {
    expect(markdownHeader(['program', 'CPU ms'], { compact: true })).toEqual(['| program | CPU ms |', '|---|---|']);
  });

  test('keeps the columns of skipped and empty cells', () => {
    expect(markdownRow([undefined, '', 'and 2 more'])).toBe('| |  | and 2 more |');
  });

  test('does not escape a pipe twice', () => {
    expect(markdownRow([escapeMarkdown('a|b'), markdownCode('c|d')])).toBe('| a\\|b | `c\\|d` |');
  });
});

describe('a text table', () => {
  const rows = [
    ['db', '1,200'],
    ['events', '35'],
  ];

  test('pads each column to its widest cell', () => {
    expect(textTable(rows)).toEqual(['db      1,200', 'events  35   ']);
  });

  test('aligns the columns of amounts to the right', () => {
    expect(textTable(rows, { rightFrom: 1 })).toEqual(['db      1,200', 'events     35']);
  });

  test('has no lines without rows', () => {
    expect(textTable([])).toEqual([]);
  });
});
