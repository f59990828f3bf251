import { findContradictions } from '../../../../conformance/status/accidents/comparison';

/** The client has a span of 5 s for each letter, and writes in those with `w`. The answer takes the fourth span. */
test.each([
  ['healthy', '----ww', true],
  ['healthy', 'ww----', false],
  ['down', 'wwwwww', true],
  ['leftovers', 'wwwwww', true],
  ['down', 'wwwww-', false],
  ['down', 'w-wwww', false],
  ['down', 'wwww', false],
  ['at-risk', '------', false],
])('%s beside the client %s is a contradiction: %s', (state, writes, isContradiction) => {
  const client = [...writes].map((letter, i) => ({ from: 5000 * i, to: 5000 * (i + 1), hasWritten: letter === 'w' }));
  expect(findContradictions([{ state, from: 15_000, to: 20_000 }], client, 10)).toHaveLength(Number(isContradiction));
});
