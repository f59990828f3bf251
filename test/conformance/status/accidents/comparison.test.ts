import {
  ClientSpan,
  findContradictions,
  isUndecided,
  steadySince,
} from '../../../../conformance/status/accidents/comparison';

/** The client has a span of 5 s for each letter, and writes in those with `w`. */
function clientWith(writes: string): ClientSpan[] {
  return [...writes].map((letter, i) => ({ from: 5000 * i, to: 5000 * (i + 1), hasWritten: letter === 'w' }));
}

const FOURTH_SPAN = { from: 15_000, to: 20_000 };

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
  expect(findContradictions([{ state, ...FOURTH_SPAN }], clientWith(writes), 10)).toHaveLength(Number(isContradiction));
});

test.each([
  ['down', 'wwwww', true],
  ['down', 'wwwwww', false],
  ['down', 'wwww-', false],
  ['at-risk', 'wwwww', false],
])('%s beside the client %s needs more of its writes: %s', (state, writes, expected) => {
  expect(isUndecided({ state, ...FOURTH_SPAN }, clientWith(writes), 10)).toBe(expected);
});

test.each([
  ['www', 0],
  ['w--', 5000],
  ['w--ww', 15_000],
])('the client %s is steady since %d ms', (writes, time) => {
  expect(steadySince(clientWith(writes))).toBe(time);
});
