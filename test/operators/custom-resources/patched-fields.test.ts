import { ApiObject, JsonPatch } from 'cdk8s';
import { chartOn, collectWarnings, DECLARATIONS, Kind } from '../../core/platform/stack';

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
  ['adds an empty feature', 'strimzi', 'Kafka', JsonPatch.add('/spec/kafkaExporter', {})],
  [
    'adds a field beside a label',
    'cloudNativePg',
    'Pooler',
    JsonPatch.add('/spec/template/metadata', { labels: TEAM, name: 'other' }),
  ],
])('a patch that %s contradicts the guarantees', (_, declared, kind, patch) => {
  expect(patched(declared, kind, patch)).toThrow('guarantees/contradiction');
});
