import { describeSeconds } from '../../../src/core/guarantees/words';

test.each([
  [0, '0 seconds'],
  [60, '1 minute'],
  [301, '5 minutes and 1 second'],
  [64 * 3600, '64 hours'],
  [3 * 86400, '3 days'],
  [86460, '1 day and 1 minute'],
])('%d seconds are %s', (seconds, words) => {
  expect(describeSeconds(seconds)).toBe(words);
});
