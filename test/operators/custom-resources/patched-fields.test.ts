import { readFileSync } from 'fs';
import { join } from 'path';
import { ApiObject, JsonPatch } from 'cdk8s';
import { operatorFieldsMarkdown } from '../../../build/operator-fields-md';
import { CloudNativePg, StreamProcessor } from '../../../src';
import { chartOn, collectWarnings, DECLARATIONS, Kind, postgres } from '../../core/platform/stack';
import { processor } from '../../systems/flink/operator/render/declare';

const warnings = collectWarnings();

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
  ['k8ssandra', 'K8ssandraCluster', '/spec/cassandra/metadata/pods/labels', TEAM],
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

describe('the decisions of CloudNativePG and Strimzi', () => {
  const preferred = { preferredDuringSchedulingIgnoredDuringExecution: [{ weight: 1 }] };

  test.each<[Kind, string, string, unknown]>([
    ['cloudNativePg', 'Cluster', '/spec/walStorage', { size: '10Gi' }],
    ['cloudNativePg', 'Cluster', '/spec/backup', { target: 'primary' }],
    ['cloudNativePg', 'Cluster', '/spec/affinity/additionalPodAntiAffinity', preferred],
    ['cloudNativePg', 'Pooler', '/spec/template/spec/containers/0/resources', { limits: { memory: '1Gi' } }],
    ['cloudNativePg', 'ObjectStore', '/spec/configuration/data/jobs', 4],
    ['strimzi', 'Kafka', '/spec/maintenanceTimeWindows', ['* * 0-1 ? * SUN *']],
    ['strimzi', 'Kafka', '/spec/kafka/template/bootstrapService', { metadata: { labels: TEAM } }],
    ['strimzi', 'Kafka', '/spec/kafka/listeners/0/configuration/bootstrap/alternativeNames/-', 'kafka.example.com'],
    ['strimzi', 'Kafka', '/spec/entityOperator/userOperator/resources/limits/memory', '1Gi'],
  ])('%s: a patch of %s at %s is free', (declared, kind, path, value) => {
    expect(patched(declared, kind, JsonPatch.add(path, value))).not.toThrow();
  });

  test.each<[Kind, string, string, unknown, string]>([
    ['cloudNativePg', 'Cluster', '/spec/instances', 1, 'spec.instances is patched, but it follows from replicas'],
    ['cloudNativePg', 'Cluster', '/spec/minSyncReplicas', 0, 'which breaks keepsAcknowledgedWrites'],
    ['cloudNativePg', 'Cluster', '/spec/postgresql/pg_hba/-', 'host all all all trust', 'a login without a grant'],
    ['cloudNativePg', 'Cluster', '/spec/backup', { target: 'primary', retentionPolicy: '1d' }, 'without the plugin'],
    ['cloudNativePg', 'ObjectStore', '/spec/configuration/wal/compression', 'lz4', 'fail the restore drills'],
    ['cloudNativePg', 'Cluster', '/spec/monitoring', { enablePodMonitor: true }, 'silence the alerts'],
    ['cloudNativePg', 'ScheduledBackup', '/spec/suspend', true, 'which breaks recoveryPoint'],
    ['strimzi', 'Kafka', '/spec/kafka/authorization/superUsers', ['CN=shop'], 'more permissions than its grants'],
    ['strimzi', 'Kafka', '/spec/kafka/jmxOptions', {}, 'which can open a JMX port'],
    ['strimzi', 'Kafka', '/spec/kafka/jvmOptions', { gcLoggingEnabled: true }, 'each KafkaNodePool overrides it'],
    ['strimzi', 'Kafka', '/spec/entityOperator/userOperator/secretPrefix', 'k-', 'the Secrets that clients mount'],
    ['strimzi', 'KafkaNodePool', '/spec/jvmOptions/-Xmx', '64g', 'it follows from heap'],
    ['strimzi', 'Kafka', '/spec/ofLaterVersion', {}, "so the rules can't check the guarantees"],
  ])('%s: the error for %s at %s has its reason', (declared, kind, path, value, reason) => {
    expect(patched(declared, kind, JsonPatch.add(path, value))).toThrow(reason);
  });

  function synthesizeCluster(patch: JsonPatch, props: object): void {
    const chart = chartOn();
    const operator = CloudNativePg.existing({ version: '1.30.2' });
    const db = postgres(chart, {}, { replicas: 3, operator, ...props });
    db.object('Cluster', 'db').addJsonPatch(patch);
    chart.toJson();
  }

  test('a harmless field is free until its prop writes it', () => {
    const patch = JsonPatch.add('/spec/projectedVolumeTemplate', { sources: [{ secret: { name: 'patched' } }] });
    const pods = { mounts: [{ path: '/projected', secretName: 'declared' }] };
    const withoutBackup = { backup: undefined, guarantees: {} };
    expect(() => synthesizeCluster(patch, withoutBackup)).not.toThrow();
    expect(() => synthesizeCluster(patch, { ...withoutBackup, pods })).toThrow('it follows from pods');
  });

  test("a patch can't remove the check of the archive's owner", () => {
    const source = { secret: { name: 'patched' } };
    const replacing = JsonPatch.add('/spec/projectedVolumeTemplate', { sources: [source] });
    expect(() => synthesizeCluster(replacing, {})).toThrow('it follows from pods');
    expect(() => synthesizeCluster(JsonPatch.add('/spec/projectedVolumeTemplate/sources/-', source), {})).not.toThrow();
  });

  test('a patched WAL volume that the WAL can fill gets a warning', () => {
    const small = JsonPatch.add('/spec/walStorage', { size: '6Gi' });
    synthesizeCluster(JsonPatch.add('/spec/walStorage', { size: '8Gi' }), {});
    expect(warnings()).not.toContain('walStorage');
    synthesizeCluster(small, {});
    expect(warnings()).toContain('spec.walStorage: the WAL may grow to 7680 MiB');
  });

  test('the manual has the tables', () => {
    const page = readFileSync(join(__dirname, '../../../docs/reference/operator-fields.md'), 'utf8');
    expect(page).toBe(operatorFieldsMarkdown());
  });
});
