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
  expect(secondsOfLoss(times)).toBe(seconds);
});
