import { Size } from 'cdk8s';
import { CONFLUENT, declare } from './declare';
import {
  Certificates,
  ConfluentOperator,
  DataStorage,
  KafkaAuthentication,
  KafkaClusterProps,
  KafkaExternalAccess,
  KafkaVersion,
  Platform,
  PostgresCluster,
  PostgresVersion,
} from '../../../../src';

const externalAccess = KafkaExternalAccess.loadBalancer({
  bootstrapHost: 'kafka.example.com',
  brokerHost: 'b{ordinal}.example.com',
  allowedSourceRanges: ['203.0.113.0/24'],
});

test.each<[string, Partial<KafkaClusterProps>, RegExp]>([
  [
    'a Kafka without a known platform',
    { version: KafkaVersion.of('4.4.0') },
    /version: got kafka 4\.4\.0, .*4\.2 \(8\.2\), 4\.3 \(8\.3\)/,
  ],
  [
    'an image with another Kafka',
    { image: 'confluentinc/cp-server:8.2.1' },
    /image: .*Confluent Server 8\.3, which contains Kafka 4\.3/,
  ],
  ["Apache's image", { image: 'apache/kafka:4.3.1' }, /fix: image: 'docker\.io\/confluentinc\/cp-server:8\.3\.0'/],
  ['an image without a release', { image: 'confluentinc/cp-server:latest' }, /image: got/],
  ['combined members', { combined: true }, /combined: .*separate pods/],
  ['two brokers', { replicas: 2 }, /replicas: .*at least 3 brokers/],
  ['one controller', { controllers: 1 }, /controllers: .*at least 3 controllers\n {2}fix: controllers: 3/],
  ['an even number of controllers', { controllers: 4 }, /controllers: .*odd number.*\n {2}fix: controllers: 5/],
  ['an older metadata version', { metadataVersion: '4.2' }, /metadataVersion: .*no field for it/],
  ['external access', { externalAccess }, /externalAccess: (.|\n )*use built-in objects or Strimzi/],
  ['other subjects', { memberSubjects: { broker: 'CN=x' } }, /memberSubjects: (.|\n )*CN=events-broker,O=orders/],
  ['draining', { replicas: 6, draining: [3, 4, 5] }, /draining: (.|\n )*kafka-remove-brokers/],
  ['a number of moved partitions', { rebalance: { partitionsAtOnce: 10 } }, /fix: remove rebalance\.partitionsAtOnce/],
  ['a guard for scaling', { guards: { scaleIn: true } }, /fix: remove guards\.scaleIn/],
  ['a guard for restarts', { guards: { rollout: true } }, /fix: remove guards\.rollout/],
  ['ephemeral storage', { storage: DataStorage.ephemeral(Size.gibibytes(1)) }, /storage: .*only persistent volumes/],
  [
    'a StorageClass with a dot',
    { storage: DataStorage.persistent(Size.gibibytes(1), { storageClass: 'ssd.csi' }) },
    /storageClass: got 'ssd\.csi'/,
  ],
  ['a PriorityClass with a dot', { pods: { priorityClass: 'data.high' } }, /pods\.priorityClass: got 'data\.high'/],
  ["a label of the operator's selectors", { pods: { labels: { app: 'kafka' } } }, /pods\.labels: got app/],
  ['a setting of the REST API', { config: { 'kafka.rest.enable': 'false' } }, /config\['kafka\.rest\.enable'\]: /],
  [
    'a placement of copies',
    { config: { 'confluent.log.placement.constraints': '{}' } },
    /config\['confluent\.log\.placement\.constraints'\]: .*guarantees/,
  ],
  [
    'a placement of the offsets',
    { config: { 'confluent.offsets.topic.placement.constraints': '{}' } },
    /offsets\.topic\.placement\.constraints'\]: /,
  ],
  [
    'a licence in the settings, without printing it',
    { config: { 'confluent.license': 'eyJ0' } },
    /^(?!.*eyJ0)(.|\n )*write licenseSecret/,
  ],
  [
    'two throttles',
    { rebalance: { bytesPerSecond: 5_000_000 }, config: { 'confluent.balancer.throttle.bytes.per.second': '1' } },
    /rebalance\.bytesPerSecond sets it too/,
  ],
  [
    'a heap in the environment',
    { pods: { environment: { KAFKA_HEAP_OPTS: '-Xmx64g' } } },
    /fix: remove KAFKA_HEAP_OPTS/,
  ],
  [
    'reporters without JMX',
    { config: { 'metric.reporters': 'com.example.Reporter' } },
    /fix: add org\.apache\.kafka\.common\.metrics\.JmxReporter/,
  ],
  [
    'a name that is too long for the Secrets of members',
    { clusterName: 'payments-eu-west' },
    /clusterName: .*at most 30(.|\n )* to 15 characters/,
  ],
  [
    'a long name of an existing Secret',
    { certificates: Certificates.secrets({ broker: 'b'.repeat(31), controller: 'c', admin: 'a' }) },
    /certificates: .*with 31 characters/,
  ],
  [
    'a sidecar',
    { pods: { sidecars: [{ name: 'proxy', image: 'proxy:1' }] } },
    /pods\.sidecars: .*no additional containers/,
  ],
  ['an old Kubernetes', { platform: Platform.onPrem({ kubernetesVersion: '1.27' }) }, /1\.28 or later/],
  [
    'an operator for other namespaces',
    { operator: ConfluentOperator.existing({ version: '3.4.0' }) },
    /fix: watches: \['confluent', 'orders'\]/,
  ],
])('refuses %s', (_, props, error) => {
  expect(() => declare(props)).toThrow(error);
});

test('refuses a user with a password', () => {
  expect(() => declare().cluster.addUser('report', { authentication: KafkaAuthentication.scram() })).toThrow(
    /shop\/events: addUser\('report'\)\.authentication: .*no listeners for SCRAM/,
  );
});

test('refuses another system', () => {
  const props = {
    version: PostgresVersion.of('17.2'),
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    operator: CONFLUENT,
  };
  expect(() => new PostgresCluster(declare().chart, 'sales', props)).toThrow(
    /confluent does not run PostgreSQL(.|\n )*CloudNativePg/,
  );
});

test.each(['3.3.0', '0.2038.1', '3.4'])('refuses the version %s of the operator', (version) => {
  expect(() => ConfluentOperator.existing({ version })).toThrow(/3\.4\.0 or later/);
});
