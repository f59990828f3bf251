import { Case } from './cases';
import { events, Events } from './events';
import { Fraud, fraud } from './fraud';
import { kafka, object, ofEvents } from './objects';
import { released } from './released';
import { FlinkStateBackend, KafkaTopicOptions, Savepoint } from '../../../src';

/*
 * Changes of resources inside of this library's systems, such as topics and the state of streams, and the same changes
 * in custom resources of operators.
 */

const HOUR = { 'retention.ms': '3600000' };
const WEEK = { 'retention.ms': '604800000' };

const cluster = (when: string, before: Events, after: Events, finds?: string[], ...says: string[]): Case => ({
  when,
  before: events(before),
  after: events(after),
  finds,
  says,
});
const topic = (
  when: string,
  before: Partial<KafkaTopicOptions>,
  after: Partial<KafkaTopicOptions>,
  finds?: string[],
  ...says: string[]
): Case => cluster(when, { topics: { orders: before } }, { topics: { orders: after } }, finds, ...says);
const configured = (
  when: string,
  before: Record<string, string>,
  after: Record<string, string>,
  finds?: string[],
  ...says: string[]
): Case => topic(when, { config: before }, { config: after }, finds, ...says);
const stream = (when: string, before: Fraud, after: Fraud | undefined, finds?: string[], ...says: string[]): Case => ({
  when,
  before: fraud(before),
  after: after ? fraud(after) : [],
  finds,
  says,
});

const ofStrimzi = (config: object, spec: object = {}) =>
  ofEvents('KafkaTopic', 'orders', { partitions: 12, replicas: 3, config, ...spec });
const userOfStrimzi = (...topics: string[]) =>
  ofEvents('KafkaUser', 'shop', {
    authorization: {
      type: 'simple',
      acls: topics.map((name) => ({
        resource: { type: 'topic', name, patternType: 'literal' },
        operations: ['Describe', 'Write'],
      })),
    },
  });

/** Returns a change in the Kafka cluster of an example, in manifests of release 7a4735d. */
const ofRelease = (when: string, was: string, is: string, finds?: string[], ...says: string[]): Case => ({
  when: `${when}, in manifests of 7a4735d`,
  before: released('kafka'),
  after: released('kafka', [was, is]),
  finds,
  says,
});

const { to, named, at } = Savepoint;
const UNALIGNED = { config: { 'execution.checkpointing.unaligned.enabled': 'true' } };
const PATH = 's3://shop-flink/streams/fraud/savepoints/r9/savepoint-5c8a1e';

export const INSIDE_CASES: Record<string, Case[]> = {
  'change/expiry': [
    configured(
      'a topic keeps its records for less time',
      WEEK,
      HOUR,
      ['config[retention.ms]'],
      'older than 1 hour (before: 7 days)',
      "'retention.ms': '604800000'",
    ),
    ofRelease(
      'a topic keeps its records for less time',
      'retention.ms=604800000',
      'retention.ms=3600000',
      ['config[retention.ms]'],
      'older than 1 hour (before: 7 days)',
    ),
    ofRelease(
      'a compacted topic will delete records by age',
      ' cleanup.policy=compact\n',
      '\n',
      ['config[cleanup.policy]'],
      'older than 7 days',
    ),
    ofRelease('a topic keeps its records longer', 'retention.ms=604800000', 'retention.ms=-1'),
    configured('a topic gets a limit below the default', {}, HOUR, ['config[retention.ms]'], 'before: 7 days'),
    configured(
      'a topic loses its setting, and the default is lower',
      { 'retention.ms': '-1' },
      {},
      ['config[retention.ms]'],
      'older than 7 days (before: no limit)',
      "'-1'",
    ),
    configured(
      'a topic gets a limit for its size',
      {},
      { 'retention.bytes': '1073741824' },
      ['config[retention.bytes]'],
      'larger than 1 GiB',
    ),
    configured(
      'a compacted topic will delete records by age instead',
      { 'cleanup.policy': 'compact' },
      {},
      ['config[cleanup.policy]'],
      'older than 7 days',
      "'cleanup.policy': 'compact'",
    ),
    configured(
      'a compacted topic will also delete records by age',
      { 'cleanup.policy': 'compact' },
      { 'cleanup.policy': 'compact,delete' },
      ['config[cleanup.policy]'],
      'older than 7 days',
    ),
    configured(
      'a topic is compacted',
      {},
      { 'cleanup.policy': 'compact' },
      ['config[cleanup.policy]'],
      'only the last record of each key',
      'without a key',
    ),
    cluster(
      'the brokers keep records for less time',
      { topics: { orders: {}, invoices: { config: WEEK } } },
      { topics: { orders: {}, invoices: { config: WEEK } }, config: { 'log.retention.ms': '3600000' } },
      ['config[log.retention.ms]'],
      'in 1 topic without a setting for it: orders.',
    ),
    cluster(
      'the brokers keep records for less time because of a setting that needs a restart',
      {},
      { config: { 'log.retention.hours': '1' } },
      ['config[log.retention.hours]'],
      'older than 1 hour',
    ),
    cluster(
      'every topic has its own setting',
      { topics: { orders: { config: WEEK } } },
      { topics: { orders: { config: WEEK } }, config: { 'log.retention.ms': '3600000' } },
    ),
    configured('a topic keeps its records longer', HOUR, WEEK),
    configured('a default value is added', {}, WEEK),
    configured(
      'a compacted topic gets a limit that has no effect',
      { 'cleanup.policy': 'compact' },
      { 'cleanup.policy': 'compact', ...HOUR },
    ),
    {
      when: 'a value is not a number',
      before: [kafka(), ofStrimzi(WEEK)],
      after: [kafka(), ofStrimzi({ 'retention.ms': 'week' })],
    },
    cluster('a new topic keeps its records for an hour', {}, { topics: { orders: {}, clicks: { config: HOUR } } }),
    {
      when: 'a Strimzi topic keeps its records for less time',
      before: [kafka(), ofStrimzi({ 'retention.ms': 604800000 })],
      after: [kafka(), ofStrimzi({ 'retention.ms': 3600000 })],
      finds: ['spec.config[retention.ms]'],
      says: ['older than 1 hour'],
    },
    {
      when: 'brokers of Strimzi keep records for less time',
      before: [kafka({ config: {} }), ofStrimzi({})],
      after: [kafka({ config: { 'log.retention.hours': 1 } }), ofStrimzi({})],
      finds: ['spec.kafka.config[log.retention.hours]'],
      says: ['topic without a setting for it: orders.'],
    },
    {
      when: 'a Strimzi topic keeps its records longer',
      before: [kafka(), ofStrimzi({ 'retention.ms': 3600000 })],
      after: [kafka(), ofStrimzi({ 'retention.ms': 604800000 })],
    },
  ],
  'change/ignored': [
    topic(
      'a topic gets fewer partitions',
      {},
      { partitions: 6 },
      ['partitions'],
      'creates or changes no topic of this cluster',
      'Write partitions: 12',
    ),
    ofRelease('a topic gets fewer partitions', 'orders 12 3', 'orders 6 3', ['partitions'], 'Write partitions: 12'),
    topic(
      'a topic gets another replication factor',
      {},
      { replicationFactor: 4 },
      ['replicationFactor'],
      'Write replicationFactor: 3',
    ),
    topic('a topic gets more partitions', {}, { partitions: 24 }),
    cluster('a user with a password is no longer declared', { report: true }, {}, [''], "revoke('User:report')"),
    cluster(
      'a program is no longer declared',
      { shopWrites: ['orders'] },
      {},
      [''],
      "revoke('User:CN=shop,OU=events,O=orders')",
    ),
    ofRelease(
      'a program is renamed',
      'User:CN=billing,',
      'User:CN=invoicing,',
      [''],
      "revoke('User:CN=billing,OU=events,O=orders')",
    ),
    cluster('a user is revoked in the same change', { report: true }, { revoked: ['User:report'] }),
    cluster('a user was revoked in an earlier change', { revoked: ['User:report'] }, {}),
    cluster('a user is added', {}, { report: true }),
  ],
  'change/endpoint': [
    cluster(
      'a topic is renamed',
      { shopWrites: ['orders'] },
      { topics: { sales: {} }, shopWrites: ['sales'] },
      ['rights[TOPIC orders]'],
      'before they restart with sales',
      'Declare the ACLs on both',
    ),
    ofRelease(
      'a topic is renamed',
      'TOPIC LITERAL orders User:CN=shop',
      'TOPIC LITERAL sales User:CN=shop',
      ['rights[TOPIC orders]'],
      'before they restart with sales',
    ),
    cluster(
      'a topic with the new name is added first',
      { shopWrites: ['orders'] },
      { topics: { orders: {}, sales: {} }, shopWrites: ['orders', 'sales'] },
    ),
    cluster(
      'the topic with the former name is removed afterwards',
      { topics: { orders: {}, sales: {} }, shopWrites: ['orders', 'sales'] },
      { topics: { sales: {} }, shopWrites: ['sales'] },
    ),
    cluster(
      'a consumer group is renamed',
      { report: true },
      { report: true, group: 'reports' },
      ['rights[GROUP report]'],
      'has no offsets',
      'copy the offsets to reports',
    ),
    configured(
      'a topic accepts only smaller records',
      { 'max.message.bytes': '5242880' },
      {},
      ['config[max.message.bytes]'],
      'larger than 1 MiB (before: 5 MiB)',
    ),
    cluster(
      'the brokers accept only smaller records',
      {},
      { config: { 'message.max.bytes': '65536' } },
      ['config[message.max.bytes]'],
      'larger than 65536 bytes (before: 1 MiB)',
    ),
    configured('a topic accepts larger records', {}, { 'max.message.bytes': '5242880' }),
    cluster(
      'the brokers accept only smaller records, but every topic has its own limit',
      { topics: { orders: { config: { 'max.message.bytes': '5242880' } } } },
      { topics: { orders: { config: { 'max.message.bytes': '5242880' } } }, config: { 'message.max.bytes': '65536' } },
    ),
    {
      when: 'a Strimzi topic accepts only smaller records',
      before: [kafka(), ofStrimzi({ 'max.message.bytes': 5242880 })],
      after: [kafka(), ofStrimzi({})],
      finds: ['spec.config[max.message.bytes]'],
      says: ['(before: 5 MiB)'],
    },
    {
      when: 'brokers of Strimzi accept only smaller records',
      before: [kafka({ config: {} }), ofStrimzi({})],
      after: [kafka({ config: { 'message.max.bytes': 65536 } }), ofStrimzi({})],
      finds: ['spec.kafka.config[message.max.bytes]'],
    },
    {
      when: 'a Strimzi user gets rights on another topic instead',
      before: [userOfStrimzi('orders')],
      after: [userOfStrimzi('sales')],
      finds: ['spec.authorization.acls[0].resource.name'],
      says: ['topic orders'],
    },
    {
      when: 'a Strimzi user gets more rights',
      before: [userOfStrimzi('orders')],
      after: [userOfStrimzi('orders', 'sales')],
    },
  ],
  'change/contents': [
    cluster('a topic is no longer declared', { topics: { orders: {}, clicks: {} } }, {}, [''], 'stay in Kafka'),
    topic('a topic gets more partitions', {}, { partitions: 24 }, ['partitions'], 'same key'),
    cluster(
      'a user loses a right',
      { topics: { orders: {}, clicks: {} }, shopWrites: ['orders', 'clicks'] },
      { topics: { orders: {}, clicks: {} }, shopWrites: ['orders'] },
      ['rights[TOPIC clicks]'],
      'refused at once',
    ),
    stream(
      'a stream is stopped for a change',
      {},
      { upgrade: to('r8') },
      ['upgrade'],
      "restoreFrom: Savepoint.named('r8')",
    ),
    stream(
      'a run starts from the last checkpoint of the previous one',
      { restoreFrom: named('r8'), recovers: 'r8' },
      { image: '2.0', restoreFrom: named('r9'), recovers: 'r9' },
      ['restoreFrom'],
      'starts from the last checkpoint',
    ),
    stream(
      'runs have the names of commits',
      { restoreFrom: named('b7d20e4'), recovers: 'b7d20e4' },
      { restoreFrom: named('3f9c2a1'), recovers: '3f9c2a1' },
      ['restoreFrom'],
      'Run 3f9c2a1 must be new',
    ),
    stream(
      'a stopped stream continues and is stopped again',
      { upgrade: to('r8') },
      { restoreFrom: named('r8'), upgrade: to('r9') },
      ['upgrade'],
      "Savepoint.named('r9')",
    ),
    stream(
      'a stopped stream continues from its savepoint',
      { upgrade: to('r8') },
      { image: '2.0', restoreFrom: named('r8') },
    ),
    stream(
      'a stopped stream continues from its savepoint, which the workers look for',
      { upgrade: to('r8') },
      { image: '2.0', restoreFrom: named('r8'), recovers: 'r8' },
    ),
    {
      when: 'a Strimzi topic gets more partitions',
      before: [ofStrimzi({})],
      after: [ofStrimzi({}, { partitions: 24 })],
      finds: ['spec.partitions'],
    },
    cluster('a topic is added', {}, { topics: { orders: {}, clicks: {} } }),
    { when: 'the whole cluster is removed', before: events({ report: true }), after: [] },
  ],
  'change/removed-state': [
    stream(
      'a stream is renamed',
      {},
      { id: 'frauds' },
      [''],
      'streams/frauds seems to be its new name',
      "processorName: 'fraud'",
    ),
    stream(
      'a stream is renamed after a savepoint, but does not start from it',
      { upgrade: to('r8') },
      { id: 'frauds' },
      [''],
      "processorName: 'fraud'",
    ),
    stream('a stream does not keep state anymore', {}, { stateless: true }, ['state'], 'restarts without its state'),
    stream(
      'an operator takes over a stream without a savepoint',
      { restoreFrom: named('r8') },
      { operator: true },
      ['operator'],
      "with restoreFrom: Savepoint.named('r8') and upgrade: Savepoint.to('r9')",
      'kubectl get configmap fraud-savepoint-r9 -n streams',
    ),
    stream(
      'an operator takes over a stopped stream, but does not start from its savepoint',
      { upgrade: to('r9') },
      { operator: true },
      ['operator'],
      "Write restoreFrom: Savepoint.at('<path>', 'r9')",
    ),
    stream(
      'an operator takes over a stopped stream and starts from its savepoint',
      { upgrade: to('r9') },
      { operator: true, restoreFrom: at(PATH, 'r9') },
    ),
    stream('only the ID of the construct changes', {}, { id: 'frauds', processorName: 'fraud' }),
    stream('a stream without state is renamed', { stateless: true }, { id: 'frauds', stateless: true }),
  ],
  'change/stream-state': [
    stream(
      'a stream goes back to an older savepoint',
      { restoreFrom: named('r8'), recovers: 'r8' },
      { restoreFrom: named('r9'), recovers: 'r8' },
      ['restoreFrom'],
      'goes back to the savepoint r8',
    ),
    stream(
      'a stopped stream continues with another location for its state',
      { upgrade: to('r8') },
      { restoreFrom: named('r8'), bucket: 'new-flink' },
      ['state'],
      's3://shop-flink/streams/fraud. Its pods must be able to read',
    ),
    stream(
      'a stream starts without state',
      { restoreFrom: named('r8') },
      { restoreFrom: Savepoint.none('r9') },
      ['restoreFrom'],
      'without state',
    ),
    stream('a stream continues from its last state', { restoreFrom: named('r8') }, { restoreFrom: named('r9') }),
  ],
  'change/unprepared': [
    stream(
      'a stream is changed without a savepoint',
      {},
      { image: '2.0', restoreFrom: named('r8') },
      ['restoreFrom'],
      "with upgrade: Savepoint.to('r8'); then the other one, with restoreFrom: Savepoint.named('r8')",
    ),
    {
      when: 'a stream of 7a4735d is changed without a savepoint',
      before: released('flink'),
      after: fraud({ restoreFrom: named('r8') }),
      finds: ['restoreFrom'],
      says: ["upgrade: Savepoint.to('r8')"],
    },
    {
      when: 'a stream of 7a4735d is removed',
      before: released('flink'),
      after: [],
      finds: [''],
      says: ["upgrade: Savepoint.to('r2') first"],
    },
    { when: 'a stream of 7a4735d is rendered again', before: released('flink'), after: fraud() },
    stream(
      'the first upgrade is reverted',
      { restoreFrom: named('r8') },
      {},
      ['restoreFrom'],
      "Write restoreFrom: Savepoint.named('r8') again",
      "with restoreFrom: Savepoint.named('r8') and upgrade: Savepoint.to('r9')",
    ),
    stream(
      'a later upgrade is reverted',
      { restoreFrom: named('r10') },
      { restoreFrom: named('r9') },
      ['restoreFrom'],
      "Savepoint.to('r11')",
    ),
    stream(
      'runs have names without numbers',
      { restoreFrom: named('blue') },
      { restoreFrom: named('green') },
      ['restoreFrom'],
      "Savepoint.to('blue-2')",
    ),
    stream(
      'a stopped stream would continue without its savepoint',
      { upgrade: to('r8') },
      {},
      ['upgrade'],
      "Write restoreFrom: Savepoint.named('r8') instead of upgrade",
    ),
    stream(
      'a stopped stream would start from another savepoint',
      { restoreFrom: named('r8'), upgrade: to('r9') },
      { restoreFrom: named('r7') },
      ['restoreFrom'],
      "Write restoreFrom: Savepoint.named('r9')",
    ),
    stream(
      'a running stream would start from a savepoint',
      {},
      { restoreFrom: at(PATH, 'r9') },
      ['restoreFrom'],
      'the job is not stopped first',
    ),
    stream(
      'maxParallelism changes between a savepoint and the next run',
      { upgrade: to('r8') },
      { restoreFrom: named('r8'), maxParallelism: 1440 },
      ['maxParallelism'],
      'Write maxParallelism: 720',
    ),
    stream(
      'the first run is declared again, and the workers would find the last state',
      { restoreFrom: named('r8'), recovers: 'r8' },
      {},
      ['restoreFrom'],
      "write restoreFrom: Savepoint.named('r9'), which starts from the last state; to go back to the state from which run r8 started, write Savepoint.named('r8', 'r9')",
    ),
    stream(
      'a previous run is declared again',
      { restoreFrom: named('r9'), recovers: 'r9' },
      { restoreFrom: named('r8'), recovers: 'r8' },
      ['restoreFrom'],
      "Write restoreFrom: Savepoint.named('r9') again",
    ),
    stream(
      'maxParallelism changes between a checkpoint and the next run',
      {},
      { restoreFrom: named('r8'), recovers: 'r8', maxParallelism: 1440 },
      ['maxParallelism'],
      'Write maxParallelism: 720',
    ),
    stream(
      'maxParallelism changes with the operator',
      { operator: true },
      { operator: true, maxParallelism: 1440 },
      ['spec.flinkConfiguration[pipeline.max-parallelism]'],
      'write 720 again',
    ),
    stream(
      'a stream would go back to a run that never existed',
      { restoreFrom: named('r8'), recovers: 'r8' },
      { restoreFrom: named('r10'), recovers: 'r9' },
      ['restoreFrom'],
      'no run has started from the savepoint r9',
    ),
    stream(
      'another program would read an unaligned checkpoint',
      UNALIGNED,
      { ...UNALIGNED, image: '2.0', restoreFrom: named('r8'), recovers: 'r8' },
      ['restoreFrom'],
      "upgrade: Savepoint.to('r8')",
    ),
    stream('the same program reads an unaligned checkpoint', UNALIGNED, {
      ...UNALIGNED,
      restoreFrom: named('r8'),
      recovers: 'r8',
    }),
    stream(
      'another state backend would read a checkpoint',
      {},
      { restoreFrom: named('r8'), recovers: 'r8', stateBackend: FlinkStateBackend.HASHMAP },
      ['stateBackend'],
      "upgrade: Savepoint.to('r8')",
    ),
    stream(
      'the workers would look for the last state in another location',
      {},
      { restoreFrom: named('r8'), recovers: 'r8', bucket: 'new-flink' },
      ['state'],
      's3://new-flink/streams/fraud, where there is none',
      "upgrade: Savepoint.to('r8')",
    ),
    {
      when: 'a new stream would start from the state of a previous run',
      before: [],
      after: fraud({ restoreFrom: named('r8'), recovers: 'r8' }),
      finds: ['restoreFrom'],
      says: ['Remove restoreFrom'],
    },
    stream(
      'another state backend reads a savepoint',
      { upgrade: to('r8') },
      { restoreFrom: named('r8'), recovers: 'r8', stateBackend: FlinkStateBackend.HASHMAP },
    ),
    stream(
      'a running stream is removed',
      { restoreFrom: named('r8') },
      undefined,
      [''],
      "with restoreFrom: Savepoint.named('r8') and upgrade: Savepoint.to('r9') first",
    ),
    stream('a stopped stream is removed', { upgrade: to('r8') }, undefined),
    stream(
      'a stopped stream continues from its savepoint',
      { upgrade: to('r8') },
      { image: '2.0', restoreFrom: named('r8') },
    ),
    stream(
      'a stopped stream continues from the path of its savepoint',
      { upgrade: to('r9') },
      { image: '2.0', restoreFrom: at(PATH, 'r9') },
    ),
    stream('a stream without state changes', { stateless: true }, { stateless: true, image: '2.0' }),
    { when: 'a stream is added', before: [object('v1', 'ConfigMap', 'x')], after: fraud() },
  ],
};
