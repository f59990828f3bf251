import { App, Chart, Duration, Testing } from 'cdk8s';
import {
  ComponentKind,
  IStreamApplication,
  Metrics,
  StreamProcessor,
  StreamRequest,
  UpdateStrategy,
  WorkloadPlan,
} from '../../../src';
import { application, synth } from '../../systems/kafka-streams/declare';
import { find, OPERATOR, sessions } from '../../systems/spark/declare';

/** Declares a processor with a custom application, which changes the request for a built-in one, and its plan. */
function custom(
  props: object,
  requestOf: (given: StreamRequest) => StreamRequest,
  planOf = (plan: WorkloadPlan) => plan,
): StreamProcessor {
  const inner = application({ stateStores: 0, config: { 'bootstrap.servers': 'kafka:9092' } });
  const own: IStreamApplication = { system: inner.system, plan: (request) => planOf(inner.plan(requestOf(request))) };
  return new StreamProcessor(new Chart(new App(), 'shop', { namespace: 'shop' }), 'totals', {
    application: own,
    parallelism: 2,
    ...props,
  });
}

test('an application that ignores suspended is refused', () => {
  expect(() => custom({ suspended: true }, (request) => ({ ...request, suspended: undefined }))).toThrow(
    /shop\/totals: suspended: .*would continue to run/,
  );
});

test('a custom application can suspend a Deployment', () => {
  const stateless = (plan: WorkloadPlan): WorkloadPlan => ({
    ...plan,
    components: [
      { ...plan.components[0], kind: ComponentKind.DEPLOYMENT, update: { strategy: UpdateStrategy.RECREATE } },
    ],
  });
  const objects = Testing.synth(Chart.of(custom({ suspended: true }, (request) => request, stateless)));
  expect(objects.find(({ kind }) => kind === 'Deployment').spec.replicas).toBe(0);
});

test.each([
  [
    'Kafka Streams',
    () => synth({ props: { suspended: true, metrics: Metrics.jmxExporter() } }).find('PrometheusRule', 'totals'),
    'kafka-streams/README.md',
  ],
  [
    'Spark',
    () => find(sessions({ suspended: true, metrics: Metrics.ofSystem() }), 'PrometheusRule'),
    'spark/alerts.md',
  ],
  [
    'Spark on the operator',
    () => find(sessions({ suspended: true, metrics: Metrics.ofSystem(), operator: OPERATOR }), 'PrometheusRule'),
    'spark/alerts.md',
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
    [
      'with an application that ignores it',
      () => custom(watched, (request) => ({ ...request, maxLagSeconds: undefined })),
      'has no alert for it',
    ],
  ])('is refused %s', (_, declare, says) => expect(declare).toThrow(says));

  test('can stay while the processor is suspended', () => {
    expect(() => custom({ ...watched, suspended: true }, (request) => request)).not.toThrow();
  });
});
