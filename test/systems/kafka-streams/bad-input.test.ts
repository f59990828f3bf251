import { Duration, Size } from 'cdk8s';
import { application, declare, kafka, synth, Totals } from './declare';
import {
  Delivery,
  Failure,
  FlinkOperator,
  KafkaStreamsVersion,
  Metrics,
  ObjectStore,
  Savepoint,
  Sink,
  Source,
  StreamProcessor,
} from '../../../src';

const ONCE = { guarantees: { delivery: Delivery.EXACTLY_ONCE } };
const EXTERNAL = { reads: [Source.external('orders')], writes: [] };

test.each<[string, Totals, string]>([
  [
    'a store',
    { props: { state: ObjectStore.s3({ bucket: 'shop' }) } },
    'shop/totals: state: Kafka Streams keeps its state in topics',
  ],
  ['checkpoints', { props: { checkpointEvery: Duration.minutes(1) } }, "or:  config: { 'commit.interval.ms'"],
  ['a release', { props: { release: '2' } }, 'release: Kafka Streams rolls out each change without a number'],
  ['a savepoint', { props: { upgrade: Savepoint.to('r2') } }, 'upgrade: Kafka Streams has no savepoints'],
  ['a new run', { props: { restoreFrom: Savepoint.named('r2') } }, 'fix: remove restoreFrom'],
  [
    'an operator',
    { props: { operator: FlinkOperator.existing({ version: '1.15.0', watches: ['shop'] }) } },
    'fix: remove operator',
  ],
  [
    'the port of the exporter',
    { props: { metrics: Metrics.jmxExporter() }, options: { http: { port: 9404 } } },
    'http.port: the exporter of metrics listens on 9404',
  ],
  ['no source', { props: { reads: [] } }, 'reads: it has no topic of a KafkaCluster'],
  [
    'an external source without an address',
    { props: EXTERNAL },
    "or:  for an external cluster config: { 'bootstrap.servers'",
  ],
  [
    'an empty address',
    { props: EXTERNAL, options: { config: { 'bootstrap.servers': '' } } },
    "or:  for an external cluster config: { 'bootstrap.servers'",
  ],
  [
    'two clusters',
    { flows: (_, chart) => ({ writes: [kafka(chart, 'other').addTopic('sums', { partitions: 1 })] }) },
    'clusters events and other',
  ],
  [
    'transactions in another system',
    { props: { ...ONCE, writes: [Sink.transactional(Sink.external('ledger'))] } },
    'only cover the topics of the cluster events',
  ],
  [
    'transactions without the guarantee',
    { flows: (events) => ({ writes: [Sink.transactional(events.addTopic('sums', { partitions: 1 }))] }) },
    'uses transactions only for exactly-once delivery',
  ],
  ['an application id with a space', { options: { applicationId: 'my app' } }, "applicationId: got 'my app'"],
  ['no threads', { options: { threadsPerPod: 0 } }, 'fix: threadsPerPod: 1'],
  [
    'as many standby replicas as pods',
    { options: { standbyReplicas: 3 } },
    'fix: standbyReplicas: 2\n  or:  parallelism: 4',
  ],
  [
    'a volume without stores',
    { options: { stateStores: 0, volume: { size: Size.gibibytes(1) } } },
    'volume: it has no effect with stateStores: 0',
  ],
  ['a tiny volume', { options: { volume: { size: Size.mebibytes(10) } } }, 'volume.size: got 10 MiB'],
  [
    'too little memory',
    { options: { resources: { memory: { limit: Size.mebibytes(128) } } } },
    'resources.memory: got a heap of 64 MiB',
  ],
  ['a heap in the options of Java', { options: { jvmOptions: ['-Xmx1g'] } }, 'write the size in heap'],
  ['the user root', { options: { user: 0 } }, 'fix: user: 1000'],
  ['an empty command', { options: { command: [] } }, 'command: got []'],
  ['a port out of range', { options: { http: { port: 70000 } } }, 'http.port: got 70000'],
  ['a relative path', { options: { http: { port: 80, readinessPath: 'ready' } } }, 'a path that begins with a slash'],
  [
    'one path for both probes',
    { options: { http: { port: 80, readinessPath: '/up', livenessPath: '/up' } } },
    'restarted while it restores',
  ],
  [
    'a session that the brokers refuse',
    { cluster: { config: { 'group.max.session.timeout.ms': '60000' } } },
    'fix: sessionTimeout: Duration.seconds(60)',
  ],
  [
    'a session of a second',
    { options: { sessionTimeout: Duration.seconds(1) } },
    'fix: sessionTimeout: Duration.seconds(6)',
  ],
  [
    'commits after the transaction timeout',
    { props: ONCE, options: { config: { 'commit.interval.ms': '150000' } } },
    "timeout.ms': '160000'",
  ],
  [
    'transactions that the brokers refuse',
    { props: ONCE, cluster: { config: { 'transaction.max.timeout.ms': '5000' } } },
    "timeout.ms': '5000' }",
  ],
  [
    'heartbeats after the session',
    { options: { config: { 'consumer.heartbeat.interval.ms': '200000' } } },
    'less than the session timeout',
  ],
  [
    'more open requests than transactions allow',
    { props: ONCE, options: { config: { 'producer.max.in.flight.requests.per.connection': '6' } } },
    'at most 5',
  ],
  [
    'one address for all pods',
    { options: { config: { 'application.server': 'localhost:80' } } },
    'fix: http: { port: ... } instead',
  ],
  ['an interval with a unit', { options: { config: { 'commit.interval.ms': '1s' } } }, 'a number of milliseconds'],
  ['a derived setting', { options: { config: { 'application.id': 'x' } } }, 'fix: write applicationId instead'],
  [
    'a derived setting with a prefix',
    { options: { config: { 'main.consumer.session.timeout.ms': '1' } } },
    'fix: write sessionTimeout instead',
  ],
  ['weaker acknowledgements', { options: { config: { 'producer.acks': '1' } } }, 'the library derives this setting'],
  [
    'an address beside a cluster',
    { options: { config: { 'bootstrap.servers': 'x:1' } } },
    'derives this setting from the cluster events',
  ],
  ['a line break in a value', { options: { config: { 'poll.ms': '1\nacks=0' } } }, 'one line of ASCII text'],
  [
    'a password',
    {
      props: EXTERNAL,
      options: { config: { 'bootstrap.servers': 'x:1', 'sasl.jaas.config': 'M required password="x";' } },
    },
    'would be in the manifests',
  ],
  [
    'a zone that is too long for a tag',
    { zones: ['a', 'b', 'c'.repeat(30)], props: { guarantees: { survives: Failure.ZONE } } },
    'more than 29 characters',
  ],
])('%s is refused at once', (_, change, problem) => expect(() => declare(change)).toThrow(problem));

test.each<[string, Totals, string]>([
  [
    'one pod that must survive a node',
    { options: { threadsPerPod: 3 } },
    'fix: parallelism: 6\n  or:  threadsPerPod: 2',
  ],
  ['no pause in maintenance', { props: { guarantees: { servesDuringMaintenance: true } } }, 'availability/pause'],
  [
    'a cluster that survives less',
    { cluster: { guarantees: { survives: Failure.NODE } }, props: { guarantees: { survives: Failure.ZONE } } },
    'guarantees.survives of the cluster events is Failure.NODE',
  ],
  [
    'changelogs that one broker acknowledges',
    { options: { config: { 'topic.min.insync.replicas': '1' } } },
    'must be 2, because',
  ],
  [
    'a sink that repeats records',
    { props: { ...ONCE, writes: [Sink.external('ledger')] } },
    'neither transactional nor idempotent',
  ],
  ['a heap that fills the memory', { options: { stateStores: 0, heap: Size.gibibytes(1) } }, 'memory/heap'],
  [
    'commits after the recovery point',
    {
      props: { guarantees: { recoveryPoint: Duration.seconds(5) } },
      options: { config: { 'commit.interval.ms': '9000' } },
    },
    'recoveryPoint (RPO) is 5 s',
  ],
])('%s breaks a rule', (_, change, problem) => expect(() => synth(change)).toThrow(problem));

test('two programs with the same application id on one cluster are refused', () => {
  const { chart, events } = declare();
  const props = {
    application: application({ applicationId: 'totals' }),
    parallelism: 2,
    reads: [events.addTopic('returns', { partitions: 2 })],
  };
  expect(() => new StreamProcessor(chart, 'refunds', props)).toThrow(
    "shop/totals also uses the consumer group 'totals'",
  );
});

test('a version without the provider for environment variables is refused', () => {
  expect(() => KafkaStreamsVersion.of('3.4.1')).toThrow('3.5.0 or later');
});
