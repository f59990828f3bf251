import { secondsOfLoss } from '../../../../conformance/systems/valkey/judge';

/** Returns the times of acknowledgements between two seconds, in milliseconds. */
const writes = (from: number, until: number, perSecond = 100) =>
  Array.from({ length: (until - from) * perSecond + 1 }, (_, i) => from * 1000 + (i * 1000) / perSecond);

test.each([
  ['no lost write', [], 0],
  ['a deposed primary that keeps accepting writes', writes(0, 20), 20],
  ['a deposed primary that answers slowly', writes(0, 20, 0.5), 20],
  ['one write before an outage, and one after it', [0, 16_498], 0],
  ['two failovers that each lose writes', [...writes(0, 10), ...writes(40, 48)], 18],
])('the length of a loss with %s', (_, times, seconds) => {
  expect(secondsOfLoss(times, times)).toBe(seconds);
});

test('single losses among writes that are kept count as one long loss', () => {
  expect(secondsOfLoss([10_000, 20_000, 30_000], writes(0, 60))).toBe(20);
});

test('only the outage between two losses is left out', () => {
  expect(secondsOfLoss([8_000, 33_000], [...writes(0, 10), ...writes(30, 60)])).toBe(5);
});
