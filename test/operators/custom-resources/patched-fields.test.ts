import { ApiObject, JsonPatch } from 'cdk8s';
import { StreamProcessor } from '../../../src';
import { chartOn, collectWarnings, DECLARATIONS, Kind } from '../../core/platform/stack';
import { processor } from '../../systems/flink/operator/render/declare';

collectWarnings();

function patched(declared: Kind, kind: string, patch: JsonPatch): () => unknown {
  const chart = chartOn();
  DECLARATIONS[declared](chart, {});
  chart.node
    .findAll()
    .filter(ApiObject.isApiObject)
    .find((object) => object.kind === kind)!
    .addJsonPatch(patch);
  return () => chart.toJson();
}

const TEAM = { team: 'checkout' };

test.each<[Kind, string, string, unknown]>([
  ['cloudNativePg', 'Job', '/spec/template/metadata/labels/team', 'checkout'],
  ['cloudNativePg', 'Cluster', '/spec/inheritedMetadata', { labels: TEAM, annotations: TEAM }],
  ['cloudNativePg', 'Pooler', '/spec/template/metadata', { labels: TEAM }],
  ['strimzi', 'KafkaNodePool', '/spec/template/pod/metadata', { annotations: TEAM }],
  ['confluent', 'Kafka', '/spec/podTemplate/labels/team', 'checkout'],
  ['k8ssandra', 'K8ssandraCluster', '/spec/cassandra/metadata/pods', { labels: TEAM }],
])('a new label or annotation needs no accepted risk: %s, %s, %s', (declared, kind, path, value) => {
  expect(patched(declared, kind, JsonPatch.add(path, value))).not.toThrow();
});

test.each<[Kind, string, string, unknown]>([
  ['cloudNativePg', 'Cluster', '/spec/description', 'orders'],
  ['cloudNativePg', 'Cluster', '/spec/monitoring', { customQueriesConfigMap: [{ name: 'own', key: 'queries' }] }],
  ['cloudNativePg', 'Pooler', '/spec/template/spec/containers/-', { name: 'ship', image: 'ship:1' }],
  ['strimzi', 'Kafka', '/spec/kafka/logging', { type: 'inline' }],
  ['strimzi', 'KafkaNodePool', '/spec/template/pod/hostAliases', [{ ip: '10.0.0.7', hostnames: ['audit'] }]],
  ['confluent', 'Kafka', '/spec/configOverrides/log4j', ['log4j.rootLogger=WARN']],
  ['k8ssandra', 'K8ssandraCluster', '/spec/cassandra/containers/0/env', [{ name: 'TZ', value: 'UTC' }]],
  ['kafka', 'StatefulSet', '/spec/template/spec/containers/0/env/-', { name: 'TZ', value: 'UTC' }],
  ['training', 'Job', '/spec/template/spec/securityContext/supplementalGroups', [2000]],
])('a field that no guarantee depends on needs no accepted risk: %s, %s, %s', (declared, kind, path, value) => {
  expect(patched(declared, kind, JsonPatch.add(path, value))).not.toThrow();
});

test("Flink's log configuration needs no accepted risk", () => {
  const chart = processor();
  const deployment = (chart.node.findChild('fraud') as StreamProcessor).object('FlinkDeployment', 'fraud');
  deployment.addJsonPatch(
    JsonPatch.add('/spec/logConfiguration', { 'log4j-console.properties': 'rootLogger.level=WARN' }),
  );
  expect(() => chart.toJson()).not.toThrow();
});

test.each<[string, Kind, string, JsonPatch]>([
  [
    'changes a label',
    'confluent',
    'Kafka',
    JsonPatch.replace('/spec/podTemplate/labels/app.kubernetes.io~1name', 'other'),
  ],
  ['removes the labels', 'confluent', 'Kafka', JsonPatch.remove('/spec/podTemplate/labels')],
  [
    'adds a label that selectors use',
    'cloudNativePg',
    'Cluster',
    JsonPatch.add('/spec/inheritedMetadata', { labels: { 'app.kubernetes.io/instance': 'other' } }),
  ],
  [
    'adds an annotation that the operator reads',
    'cloudNativePg',
    'Cluster',
    JsonPatch.add('/spec/inheritedMetadata', { annotations: { 'cnpg.io/hibernation': 'on' } }),
  ],
  [
    'narrows a selector',
    'cloudNativePg',
    'NetworkPolicy',
    JsonPatch.add('/spec/podSelector/matchLabels/team', 'checkout'),
  ],
  ['adds an empty feature', 'strimzi', 'Kafka', JsonPatch.add('/spec/cruiseControl', {})],
  ['adds a disk', 'strimzi', 'KafkaNodePool', JsonPatch.add('/spec/storage/volumes', [{ id: 1, type: 'ephemeral' }])],
  [
    'repeats a volume',
    'k8ssandra',
    'K8ssandraCluster',
    JsonPatch.add('/spec/cassandra/extraVolumes/volumes/-', { name: 'tls', emptyDir: {} }),
  ],
  ['removes a container', 'k8ssandra', 'K8ssandraCluster', JsonPatch.remove('/spec/cassandra/containers/1')],
  [
    'adds a field beside a free one',
    'cloudNativePg',
    'Cluster',
    JsonPatch.add('/spec/monitoring', { metricsQueriesTTL: '1m', disableDefaultQueries: true }),
  ],
  [
    "repeats a library's variable",
    'kafka',
    'StatefulSet',
    JsonPatch.add('/spec/template/spec/containers/0/env/-', { name: 'KAFKA_HEAP_OPTS', value: '-Xmx64g' }),
  ],
  [
    'adds a field beside a label',
    'cloudNativePg',
    'Pooler',
    JsonPatch.add('/spec/template/metadata', { labels: TEAM, name: 'other' }),
  ],
])('a patch that %s contradicts the guarantees', (_, declared, kind, patch) => {
  expect(patched(declared, kind, patch)).toThrow('guarantees/contradiction');
});
