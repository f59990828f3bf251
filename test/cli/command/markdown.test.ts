import { escapeHtmlText, escapeMarkdown } from '../../../src/cli/command/markdown';

test.each([
  ['__NAME__', '\\_\\_NAME\\_\\_'],
  ['_a_ b', '\\_a\\_ b'],
  ['default_queue_type', 'default_queue_type'],
  ['~~a~~', '\\~\\~a\\~\\~'],
  ['$A and $B', '\\$A and \\$B'],
  ['a\\|b', 'a\\\\\\|b'],
  ['[a][b]', '[a\\][b]'],
  ['## a', '\\## a'],
  ['> a', '\\> a'],
  ['1. a', '1\\. a'],
  ['-12.50', '-12.50'],
])('%s stays text', (text, escaped) => {
  expect(escapeMarkdown(text)).toBe(escaped);
});

test('a text in an HTML element gets no backslashes, which would be shown', () => {
  expect(escapeHtmlText('_a_ <b>')).toBe('_a_ &lt;b>');
});
