import { chartOf, kafka, synth, workers } from './declare';
import {
  KafkaAuthentication,
  KafkaCluster,
  KafkaConnect,
  KafkaExternalAccess,
  KafkaMirrorOptions,
  KafkaMirrorSource,
} from '../../../../src';

const ORDERS = {
  partitions: 6,
  config: { 'cleanup.policy': 'compact', 'max.message.bytes': '4000000', 'message.timestamp.type': 'LogAppendTime' },
};
const COPIED = { topics: ['orders.v1'], groups: ['billing'] };
const outside = (name: string) => ({
  externalAccess: KafkaExternalAccess.loadBalancer({
    bootstrapHost: `${name}.example.com`,
    brokerHost: `${name}-{ordinal}.example.com`,
    authentication: KafkaAuthentication.scram(),
  }),
});

function mirrored(options: Partial<KafkaMirrorOptions> = {}, config?: Record<string, string>) {
  const declared = workers({ props: { config } });
  const old = kafka(declared.chart, 'old');
  old.addTopic('orders.v1', ORDERS);
  return {
    ...declared,
    old,
    mirror: declared.connect.addMirror('from-old', { source: KafkaMirrorSource.cluster(old), ...COPIED, ...options }),
  };
}

function mirrorInto(target: KafkaCluster, source: KafkaMirrorSource, topics = COPIED.topics): void {
  new KafkaConnect(target.node.scope!, `into-${target.clusterName}`, { kafka: target, replicas: 2 }).addMirror('copy', {
    source,
    topics,
    groups: [],
  });
}

describe('a mirror', () => {
  test('declares its topics like the source, with the times of the original records', () => {
    const { chart, mirror } = mirrored();
    expect(synth(chart).topics('events')).toContain('orders.v1 6 3 cleanup.policy=compact max.message.bytes=4000000');
    expect(mirror.topic('orders.v1').flowName).toBe('events/orders.v1');
  });

  test('copies only committed records of exactly its topics, also large ones, and writes the positions of groups', () => {
    const { settings } = synth(mirrored().chart);
    expect(settings('from-old')).toMatchObject({
      'topics': 'orders\\.v1',
      'source.consumer.isolation.level': 'read_committed',
      'producer.override.max.request.size': '16777216',
    });
    expect(settings('from-old-positions')).toMatchObject({ 'groups': 'billing', 'sync.group.offsets.enabled': 'true' });
  });

  test('compresses its copy with gzip, unless it or the workers name a codec', () => {
    const setting = 'producer.override.compression.type';
    const codec = (...declared: Parameters<typeof mirrored>) =>
      synth(mirrored(...declared).chart).settings('from-old')[setting];
    expect(codec()).toBe('gzip');
    expect(codec({ config: { [setting]: 'zstd' } })).toBe('zstd');
    expect(codec({}, { 'producer.compression.type': 'lz4' })).toBeUndefined();
  });

  test('can change nothing at the source', () => {
    expect(synth(mirrored().chart).rights('old')).toEqual([
      'DESCRIBE GROUP LITERAL billing',
      ...['DESCRIBE', 'DESCRIBE_CONFIGS', 'READ'].map((operation) => `${operation} TOPIC LITERAL orders.v1`),
    ]);
  });

  test('needs no connector for positions without groups', () => {
    expect(mirrored({ groups: [] }).connect._plan.contents!.map(({ name }) => name)).toEqual(['from-old']);
  });

  test('reads another site at its external address, as a user of that site', () => {
    const east = chartOf(),
      source = kafka(east, 'events', outside('east')),
      { chart, connect } = workers();
    source.addTopic('orders.v1', ORDERS);
    const user = source.addUser('mirror', { authentication: KafkaAuthentication.scram() });
    connect.addMirror('east', { source: KafkaMirrorSource.otherSite(source, { user, secretName: 'east' }), ...COPIED });
    expect(synth(chart).settings('east')).toMatchObject({
      'source.cluster.bootstrap.servers': 'east.example.com:9095',
      'source.cluster.sasl.jaas.config': expect.stringContaining(
        'username="mirror" password="${directory:/etc/kafka-connect/mirror-east/user:password}"',
      ),
    });
    expect(synth(east).variables('Job', 'events-sync').ACLS).toContain('READ TOPIC LITERAL orders.v1 User:mirror');
  });

  test('reads an external cluster into topics that the target declares', () => {
    const { chart, events, connect } = workers();
    const options = {
      source: KafkaMirrorSource.external({ bootstrapServers: 'a.example.com:9094', secretName: 'legacy' }),
      ...COPIED,
    };
    expect(() => connect.addMirror('legacy', options)).toThrow(
      /partitions of 'orders.v1' are unknown\n {2}fix: call addTopic/,
    );
    events.addTopic('orders.v1', ORDERS);
    connect.addMirror('legacy', options);
    expect(synth(chart).settings('legacy')['source.cluster.ssl.keystore.key']).toBe(
      '${directory:/etc/kafka-connect/mirror-legacy/user:tls.key}',
    );
  });

  test.each<[string, Partial<KafkaMirrorOptions>, RegExp]>([
    ['a topic that the source lacks', { topics: ['order'] }, /shop\/old has no topic 'order'/],
    ['a pattern', { topics: ['.*'] }, /without patterns/],
    ['missing groups', { groups: undefined }, /groups: got nothing/],
    ['aborted records', { config: { 'source.consumer.isolation.level': 'read_uncommitted' } }, /aborted transactions/],
    ['copied permissions', { config: { 'sync.topic.acls.enabled': 'true' } }, /the library declares/],
  ])('refuses %s', (_, options, error) => expect(() => mirrored(options)).toThrow(error));

  test('refuses other partitions at the target, and a second mirror into a topic', () => {
    const { events, old, connect } = mirrored();
    old.addTopic('returns', { partitions: 2 });
    events.addTopic('returns', { partitions: 3 });
    expect(() =>
      connect.addMirror('returns', { source: KafkaMirrorSource.cluster(old), topics: ['returns'], groups: [] }),
    ).toThrow(/2 partitions at the source and 3 at the target/);
    expect(() => connect.addMirror('again', { source: KafkaMirrorSource.cluster(old), ...COPIED })).toThrow(
      /the mirror from-old of shop\/connect already writes/,
    );
  });
});

describe('a loop', () => {
  const LOOP = /would come back to their source/;

  test('is refused from a cluster to itself, between two, and through a third', () => {
    const self = workers();
    expect(() => self.connect.addMirror('self', { source: KafkaMirrorSource.cluster(self.events), ...COPIED })).toThrow(
      LOOP,
    );
    const two = mirrored();
    expect(() => mirrorInto(two.old, KafkaMirrorSource.cluster(two.events))).toThrow(LOOP);
    const { chart, events, old } = mirrored(),
      third = kafka(chart, 'third');
    mirrorInto(third, KafkaMirrorSource.cluster(events));
    expect(() => mirrorInto(old, KafkaMirrorSource.cluster(third))).toThrow(LOOP);
  });

  test('is refused between two apps, also if one is named by its address', () => {
    const [east, west] = ['east', 'west'].map((name) => kafka(chartOf(), 'events', outside(name)));
    east.addTopic('orders.v1', ORDERS);
    mirrorInto(
      west,
      KafkaMirrorSource.otherSite(east, {
        user: east.addUser('mirror', { authentication: KafkaAuthentication.scram() }),
        secretName: 'east',
      }),
    );
    expect(() => mirrorInto(east, KafkaMirrorSource.external({ bootstrapServers: 'west.example.com:9095' }))).toThrow(
      LOOP,
    );
  });

  test('is not seen in different topics that go in opposite directions', () => {
    const { events, old } = mirrored();
    events.addTopic('refunds', { partitions: 1 });
    expect(() => mirrorInto(old, KafkaMirrorSource.cluster(events), ['refunds'])).not.toThrow();
  });
});
