import { FlinkOperator, FlinkVersion, Risk, Rule } from '../../../src';
import { warningsOf } from '../../warnings';
import { configuration, declare, synth } from '../../workloads/stream/declare';

const OPTION = '-Dpekko.remote.classic.use-passive-connections=off';
const KEY = 'env.java.default-opts.all';
const RELEASE = { release: '42' };
const STATELESS = {
  state: undefined,
  acceptedRisks: [Rule.CHECKPOINT_DURABLE, Rule.AVAILABILITY_SINGLE_POINT].map((rule) =>
    Risk.accept(rule, 'the job only filters'),
  ),
};

describe('the option that lets a restarted TaskManager register', () => {
  test.each([
    ['a release', RELEASE, 'fraud-leader-42-73475cb40'],
    ['a stateless job', STATELESS, 'fraud-leader'],
  ])('is set for all processes of %s', (_, props, leader) => {
    const { find } = synth(props);
    expect(configuration(find, leader)[KEY]).toBe(OPTION);
    expect(configuration(find, 'fraud-worker')[KEY]).toBe(OPTION);
  });

  test('is set for Flink 1.20', () => {
    const { find } = synth(RELEASE, { version: FlinkVersion.of('1.20.3') });
    expect(configuration(find, 'fraud-worker', 'flink-conf.yaml')[KEY]).toBe(OPTION);
  });

  test("comes before the user's options", () => {
    const { find } = synth(RELEASE, { config: { [KEY]: '-Xss2m' } });
    expect(configuration(find, 'fraud-worker')[KEY]).toBe(`${OPTION} -Xss2m`);
  });

  test('is not added to a named run, because its Job is immutable', () => {
    expect(JSON.stringify(synth().objects)).not.toContain(OPTION);
  });
});

describe('the warning of a TaskManager that fails to register', () => {
  test('tells a named run to declare a release', () => {
    expect(warningsOf(() => declare())).toEqual([
      expect.stringMatching(/shop\/fraud: release: .* pauses for five minutes\. Write release: '1'/),
    ]);
  });

  test.each([
    ['a release', RELEASE, {}],
    ['a stateless job', STATELESS, {}],
    ['a job of the operator', { operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }) }, {}],
    ['a named run with the option', {}, { 'env.java.opts.all': `-Xss2m ${OPTION}` }],
  ])('is not printed for %s', (_, props, config) => {
    expect(warningsOf(() => declare(props, { config, version: FlinkVersion.of('2.2.0') }))).toEqual([]);
  });
});
