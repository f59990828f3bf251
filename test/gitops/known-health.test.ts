import { KNOWN_HEALTH } from '../../src/gitops/known-health';

test('each kind is listed once', () => {
  const kinds = KNOWN_HEALTH.map(({ group, kind }) => `${group}/${kind}`);
  expect(kinds.length).toBeGreaterThan(30);
  expect(new Set(kinds).size).toBe(kinds.length);
});

test('each kind has a condition for ready', () => {
  expect(KNOWN_HEALTH.filter(({ ready }) => ready.length === 0)).toEqual([]);
});

const of = (group: string, kind: string) =>
  KNOWN_HEALTH.find((health) => health.group === group && health.kind === kind)!;

test('a paused Pooler of CloudNativePG is ready', () => {
  expect(of('postgresql.cnpg.io', 'Pooler').ready.map(({ _cel }) => _cel)).toEqual([
    "string(status.?phase.orValue('')) in ['active', 'paused']",
  ]);
});

test.each(['DriverStartTimedOut', 'DriverReadyTimedOut', 'ExecutorsStartTimedOut', 'Failed'])(
  'an application of Apache Spark in the state %s has failed',
  (state) => {
    expect(
      of('spark.apache.org', 'SparkApplication')
        .failed!.map(({ _cel }) => _cel)
        .join(),
    ).toContain(`'${state}'`);
  },
);

test('KafkaRebalance has no check, because it may never get a status or may wait for a person', () => {
  expect(of('kafka.strimzi.io', 'KafkaRebalance')).toBeUndefined();
});

test('a Kafka resource is not ready while brokers are filled or emptied, or while their removal is blocked', () => {
  expect(of('kafka.strimzi.io', 'Kafka').ready.map(({ _lua }) => _lua)).toEqual([
    'condition("Ready", "True")',
    expect.stringMatching(/^not .*"RebalanceOnScaleDown", "RebalanceOnScaleUp".* or .*"ScaleDownPreventionCheck"/),
  ]);
});

test.each([
  ['a KafkaTopic has failed if it is not Ready', 'kafka.strimzi.io', 'KafkaTopic', ['condition("Ready", "False")']],
  [
    'Kibana has not failed if it is red, because it is red during its first start',
    'kibana.k8s.elastic.co',
    'Kibana',
    [],
  ],
  [
    'an inactive queue has failed unless it is held',
    'kueue.x-k8s.io',
    'ClusterQueue',
    ['condition("Active", "False", "Stopped")'],
  ],
])('%s', (_, group, kind, failed) => {
  expect(of(group, kind).failed!.map(({ _lua }) => _lua)).toEqual(failed);
});

test.each([
  ['Elasticsearch', 'elasticsearch.k8s.elastic.co', 'field({ "phase" }, { "Ready" })'],
  ['RabbitmqCluster', 'rabbitmq.com', 'condition("AllReplicasReady", "True")'],
])('%s has a check, because it has no Ready condition that Flux could read', (kind, group, check) => {
  expect(of(group, kind).ready.map(({ _lua }) => _lua)).toContain(check);
});
