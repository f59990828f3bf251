import { Duration } from 'cdk8s';
import { Delivery, Sink } from '../../../src';
import { parseFlinkSeconds, checkpointProgress } from '../../../src/systems/flink/progress';
import { complaint, declare, findings } from '../../workloads/stream/declare';

const progress = (config: Record<string, string> = {}) => checkpointProgress('shop/fraud', config, true, 60);

test('by default, a checkpoint may take 10 minutes, and a restart 110 seconds', () => {
  expect(progress()).toEqual({
    keptOutside: true,
    everySeconds: 60,
    takesSeconds: 600,
    takesSetting: 'execution.checkpointing.timeout',
    resumesSeconds: 110,
  });
  expect(checkpointProgress('shop/fraud', {}, false)).toEqual({ keptOutside: false });
});

test('settings in config change these times', () => {
  expect(
    progress({
      'execution.checkpointing.timeout': '2 min',
      'heartbeat.timeout': '10000',
      'restart-strategy.exponential-delay.max-backoff': 'PT5M',
    }),
  ).toMatchObject({ takesSeconds: 120, resumesSeconds: 310 });
  expect(progress({ 'execution.checkpointing.min-pause': '30 s' })).toEqual(
    expect.not.objectContaining({ takesSetting: expect.anything() }),
  );
  // If two checkpoints may fail, the third one is complete two intervals later.
  expect(progress({ 'execution.checkpointing.tolerable-failed-checkpoints': '2' })).toMatchObject({
    takesSeconds: 600 + 2 * 660,
  });
});

test.each([
  ['10 min', 600],
  ['1 h', 3600],
  ['90', 1],
  ['90000', 90],
  ['1500 ms', 2],
  ['2days', 172800],
  ['PT10M', 600],
  ['P1DT1H', 90000],
  ['PT0.01S', 1],
  ['5 Seconds', 5],
])('%s is %d s', (text, seconds) => expect(parseFlinkSeconds('p', 'k', text)).toBe(seconds));

test.each(['soon', '10 parsecs', 'P', 'PT', ''])('%p is refused as a duration', (text) => {
  expect(complaint(() => parseFlinkSeconds('shop/fraud', 'heartbeat.timeout', text))).toBe(
    `shop/fraud: config['heartbeat.timeout']: got '${text}', expected a duration, which is a whole number with a unit\n  fix: write 'heartbeat.timeout': '50 s'`,
  );
});

test('the hint for a fraction of a unit has the same duration', () => {
  expect(() => parseFlinkSeconds('shop/fraud', 'heartbeat.timeout', '1.5 min')).toThrow(
    "fix: write 'heartbeat.timeout': '90 s'",
  );
});

test('a fraction is refused as the number of failed checkpoints', () => {
  expect(
    complaint(() => declare({}, { config: { 'execution.checkpointing.tolerable-failed-checkpoints': '0.5' } })),
  ).toContain("tolerable-failed-checkpoints']: got '0.5', expected a whole number of 0 or more");
});

describe('transactions', () => {
  const found = (timeout: Duration, config?: Record<string, string>) =>
    findings(
      {
        writes: [Sink.transactional(Sink.external('ledger'), { timeout, longestTimeout: Duration.minutes(15) })],
        guarantees: { delivery: Delivery.EXACTLY_ONCE },
      },
      { config },
    ).join();

  test('with a timeout that does not cover a checkpoint and a restart are reported', () => {
    expect(found(Duration.seconds(61))).toContain(
      'time out after 61 s but may be open for 770 s (60 s between checkpoints, 600 s for a checkpoint, 110 s for a restart) [delivery/end-to-end]\n  ' +
        'fix: timeout: Duration.seconds(780) in Sink.transactional()',
    );
  });

  test('with the suggested timeouts are accepted', () => {
    expect(found(Duration.seconds(780))).toBe('');
    const long = { 'execution.checkpointing.timeout': '20 min' };
    expect(found(Duration.minutes(15), long)).toContain("fix: config: { 'execution.checkpointing.timeout': '729 s' }");
    expect(found(Duration.minutes(15), { 'execution.checkpointing.timeout': '729 s' })).toBe('');
  });
});
