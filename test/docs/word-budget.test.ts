// The size of the user's manual. Generated references, the changelog and the contributors' pages are outside of it.
import { readFileSync } from 'fs';
import { join } from 'path';
import { pagesIn, root } from './pages';

const README = join(root, 'README.md');
const REFERENCE = join(root, 'docs/reference/');
const GENERATED_PART = /<!-- made -->[^]*?<!-- \/made -->/g;

/** Counts like `wc -w`, so code and the programs from examples/ are included. */
function countWords(page: string): number {
  return readFileSync(page, 'utf8').replace(GENERATED_PART, '').match(/\S+/g)!.length;
}

test('the README has at most 1,000 words', () => {
  expect(countWords(README)).toBeLessThanOrEqual(1_000);
});

test('the README and the manual have at most 60,000 hand-written words', () => {
  const manual = pagesIn('docs').filter((page) => !page.startsWith(REFERENCE));
  const pages = [README, ...manual, join(REFERENCE, 'limits.md')];
  expect(pages.map(countWords).reduce((sum, words) => sum + words)).toBeLessThanOrEqual(60_000);
});
