import { Duration } from 'cdk8s';
import { Metrics } from '../../../src';
import { synth } from '../../systems/kafka-streams/declare';
import { find, OPERATOR, sessions } from '../../systems/spark/declare';

test.each([
  [
    'Kafka Streams',
    () => synth({ props: { suspended: true, metrics: Metrics.jmxExporter() } }).find('PrometheusRule', 'totals'),
    'runbooks/kafka-streams.md',
  ],
  [
    'Spark',
    () => find(sessions({ suspended: true, metrics: Metrics.ofSystem() }), 'PrometheusRule'),
    'runbooks/spark.md',
  ],
  [
    'Spark on the operator',
    () => find(sessions({ suspended: true, metrics: Metrics.ofSystem(), operator: OPERATOR }), 'PrometheusRule'),
    'runbooks/spark.md',
  ],
])('a pause of %s replaces the alerts with one warning', (_, rulesOf, page) => {
  expect(rulesOf().spec.groups[0].rules).toMatchObject([
    {
      alert: 'StreamSuspended',
      labels: { severity: 'warning' },
      annotations: { runbook_url: expect.stringContaining(`/${page}#streamsuspended`) },
    },
  ]);
});

describe('maxLag', () => {
  const watched = { maxLag: Duration.minutes(5), metrics: Metrics.jmxExporter() };

  test.each<[string, () => unknown, string]>([
    ['without metrics', () => sessions({ maxLag: watched.maxLag }), 'maxLag: it is the threshold of an alert'],
    ['as a number', () => sessions({ maxLag: 1000 as never, metrics: Metrics.ofSystem() }), 'Duration.seconds(1000)'],
  ])('is refused %s', (_, declare, says) => expect(declare).toThrow(says));

  test('can stay while the processor is suspended', () => {
    expect(() => synth({ props: { ...watched, suspended: true } })).not.toThrow();
  });
});
