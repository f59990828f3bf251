import { Duration, Size } from 'cdk8s';
import { Captured, captured, STANDBYS, synth } from './declare';
import { DataStorage, Delivery, PostgresVersion, Risk, Rule, StreamProcessor } from '../../../../src';
import { readJsonVariable } from '../../../../src/systems/postgresql/setup/sql-file';
import { expectAcceptableError } from '../../../risks';
import { application, warnings } from '../../kafka-streams/declare';

const objects = (change?: Captured) => synth(captured(change).chart);
const config = (settings: Record<string, string>): Captured => ({ options: { config: settings } });
const debezium = (version: string) => ({
  url: `https://nexus.example.com/debezium-connector-postgres-${version}-plugin.tar.gz`,
  sha256: 'a'.repeat(64),
});

describe('a capture', () => {
  test('writes a declared topic for each table, and one for heartbeats', () => {
    const { topics, rights, settings } = objects({
      options: { tables: ['public.orders', 'crm.Customer'], topicOptions: { partitions: 6 } },
    });
    expect(topics('events')).toEqual(
      expect.arrayContaining([
        'orders.crm.Customer 6 3 max.message.bytes=33554432',
        'orders.public.orders 6 3 max.message.bytes=33554432',
        expect.stringMatching(/^heartbeat.orders 1 3/),
      ]),
    );
    expect(rights('events')).toEqual(
      expect.arrayContaining(
        ['orders.crm.Customer', 'heartbeat.orders'].map((topic) => `WRITE TOPIC LITERAL ${topic}`),
      ),
    );
    expect(settings('orders')['table.include.list']).toBe('crm\\.Customer,public\\.orders');
  });

  test('mounts only the password and the authority of the database, not the key of its server', () => {
    const secrets = objects()
      .pod('Deployment', 'connect-worker')
      .volumes.flatMap(({ secret }: any) => (secret?.secretName.startsWith('db-') ? [secret] : []));
    expect(
      secrets.map(({ secretName, items }: any) => `${secretName} ${items.map(({ key }: any) => key)}`).sort(),
    ).toEqual(['db-connect-orders-password password', 'db-server-tls ca.crt']);
  });

  test('has a failover slot with standbys, and bypasses the pooler', () => {
    expect(objects().settings('orders')['slot.failover']).toBe('false');
    expect(objects({ db: { ...STANDBYS, pooler: { replicas: 2 } } }).settings('orders')).toMatchObject({
      'slot.failover': 'true',
      'database.hostname': 'db-rw.shop.svc',
    });
  });

  test('downloads Debezium, unless an image or a plugin has it', () => {
    const plugins = (props: Captured['props']) => objects({ props }).variables('Deployment', 'connect-worker').PLUGINS;
    expect(plugins({})).toMatch(/^[0-9a-f]{64} https:.*debezium-connector-postgres-3\.7\.1\.Final-plugin\.tar\.gz\n$/);
    expect(plugins({ image: 'registry.example.com/connect:1' })).toBeUndefined();
    expect(plugins({ plugins: [debezium('3.8.0.Final')] })).toMatch(/^a+ https:\/\/nexus\S+\n$/);
  });

  test('skips TRUNCATE only for compacted topics, which refuse a record without a key', () => {
    expect(objects().settings('orders')['skipped.operations']).toBe('none');
    expect(
      objects({
        options: { topicOptions: { partitions: 1, config: { 'cleanup.policy': 'compact' } } },
      }).settings('orders')['skipped.operations'],
    ).toBe('t');
  });

  test.each<[string, Captured]>([
    ['its topics', { options: { topicOptions: { partitions: 1, config: { 'cleanup.policy': 'compact,delete' } } } }],
    ['the cluster', { cluster: { config: { 'log.cleanup.policy': 'compact' } } }],
  ])('refuses wholeRows: false with the compaction of %s, which would lose large values', (_, change) => {
    const partial = { ...change.options, wholeRows: false };
    expectAcceptableError(
      (acceptedRisks) => captured({ ...change, props: { acceptedRisks }, options: partial }),
      /lose large.*\n {2}fix: remove wholeRows: false/,
    );
    expect(warnings(() => captured(change))).toEqual([]);
  });

  test('logs whole rows and includes unknown types, unless it says otherwise', () => {
    const sql = (change?: Captured) => objects(change).find('ConfigMap', 'db-setup').data['orders.database.sql'];
    expect(sql()).toContain('\\set whole_rows true');
    expect(sql({ options: { wholeRows: false } })).toContain('\\set whole_rows false');
    expect(objects().settings('orders')['include.unknown.datatypes']).toBe('true');
  });

  test('writes updates of rows of 16 MiB, and lowers no limit of the workers', () => {
    const limit = (change?: Captured) => objects(change).settings('orders')['producer.override.max.request.size'];
    expect([limit(), limit({ options: { wholeRows: false } })]).toEqual(['33554432', '16777216']);
    expect(limit({ props: { config: { 'producer.max.request.size': '40000000' } } })).toBeUndefined();
  });

  test('reports no loss of a column that is excluded or accepted', () => {
    const accepted = Risk.accept(Rule.DATA_INTEGRITY, 'nobody reads it').limitedTo('capture orders: public.orders.a+b');
    const options = { config: { 'column.exclude.list': 'public.orders.secret_.*, (?i)only\\Qjava\\E' } };
    let sql = '';
    const warned = warnings(() => {
      const { data } = objects({ props: { acceptedRisks: [accepted] }, options }).find('ConfigMap', 'db-captures');
      sql = data['cdk8s_data_connect_orders.capture.sql'];
    });
    const patterns = readJsonVariable<string>('unreported', sql).map((pattern) => new RegExp(pattern));
    const subjects = ['.a+b', '.secret_key', '.aab', '.total', ''].map((column) => `public.orders${column}`);
    const reported = subjects.filter((subject) => !patterns.some((pattern) => pattern.test(subject)));
    expect([reported, patterns.length, warned]).toEqual([subjects.slice(2), 2, []]);
  });

  test.each<[string, Captured]>([
    ['its topics', { options: { topicOptions: { partitions: 1, config: { 'max.message.bytes': '50000000' } } } }],
    ['the cluster', { cluster: { config: { 'message.max.bytes': '50000000' } } }],
  ])('writes records up to the declared limit of %s', (_, change) => {
    const { settings, topics } = objects(change);
    expect(settings('orders')).toMatchObject({
      'producer.override.max.request.size': '50000000',
      'producer.override.buffer.memory': '50000000',
    });
    expect(topics('events').join()).not.toContain('33554432');
  });

  test('fetches fewer rows of its snapshot at once into a smaller heap', () => {
    const rows = (props: Captured['props']) => objects({ props }).settings('orders')['snapshot.fetch.size'];
    expect([rows({}), rows({ resources: { memory: { limit: Size.mebibytes(512) } } })]).toEqual(['64', '16']);
  });

  test('starts again under another connector and slot, in the same topics', () => {
    const { chart, capture } = captured({ options: { snapshotAgain: 'lost-1' } });
    expect(synth(chart).settings('orders-lost-1')).toMatchObject({
      'slot.name': 'cdk8s_data_connect_orders_lost_1',
      'topic.prefix': 'orders',
    });
    expect(capture.topic('public.orders').topicName).toBe('orders.public.orders');
  });

  test('may be away until a quarter of the volume is used', () => {
    expect(captured().capture.longestAbsence.toSeconds()).toBe(25 * 1024);
    expect(
      captured({
        options: { logPerSecond: Size.mebibytes(4) },
        db: { config: { max_slot_wal_keep_size: '4GB' } },
      }).capture.longestAbsence.toSeconds(),
    ).toBe(1024);
  });

  test('gets the absence that it asks for from the volume that the error names', () => {
    const options = { longestAbsence: Duration.hours(24) };
    expect(() => captured({ options })).toThrow(/only 426 minutes(.|\n )*a volume of 338 GiB/);
    expect(() => captured({ options, db: { storage: DataStorage.persistent(Size.gibibytes(338)) } })).not.toThrow();
  });

  test('warns if no alert watches its slot', () => {
    expect(warnings(() => captured({ db: { metrics: undefined } }))).toEqual([
      expect.stringMatching(/shop\/db has no metrics/),
    ]);
    expect(warnings(() => captured())).toEqual([]);
  });

  test('warns of heartbeats that would delay a switchover', () => {
    expect(warnings(() => captured(config({ 'heartbeat.interval.ms': '300000' })))).toEqual([
      expect.stringMatching(/may block writes for 300 s longer/),
    ]);
    expect(warnings(() => captured(config({ 'heartbeat.interval.ms': '10000' })))).toEqual([]);
  });

  test.each<[string, Captured, RegExp]>([
    [
      'standbys that keep no slot',
      { db: { ...STANDBYS, version: PostgresVersion.of('16.9') } },
      /PostgreSQL 16, which does not copy a slot/,
    ],
    [
      'a server that does not decode its log',
      { db: { config: { wal_level: 'replica' } } },
      /config\['wal_level'\]: 'replica'/,
    ],
    [
      'standbys without feedback',
      { db: { ...STANDBYS, config: { hot_standby_feedback: 'off' } } },
      /hot_standby_feedback/,
    ],
    [
      'a slot without a limit',
      { db: { config: { max_slot_wal_keep_size: '-1' } } },
      /may fill more than half of the volume/,
    ],
    [
      'too few connections for replication',
      { db: { ...STANDBYS, config: { max_wal_senders: '4' } } },
      /need 5 slots(.|\n )*max_wal_senders: '10'/,
    ],
    ['an old Debezium', { props: { plugins: [debezium('3.6.2.Final')] } }, /Debezium 3.6, which can lose changes/],
    ['no tables', { options: { tables: [] } }, /a list of tables/],
    ['a table without its schema', { options: { tables: ['orders'] } }, /fix: write 'public.orders'/],
    ['a pattern of tables', { options: { tables: ['public.*'] } }, /without quotes or patterns/],
    ['a table twice', { options: { tables: ['public.orders', 'public.Orders'] } }, /'public.Orders' is named twice/],
    ['a slot that is dropped at each stop', config({ 'slot.drop.on.stop': 'true' }), /each restart would lose/],
    [
      'a slot that wins over the position',
      config({ 'offset.mismatch.strategy': 'trust_slot' }),
      /could skip missing changes/,
    ],
    [
      'a snapshot that hides a lost slot',
      config({ 'snapshot.mode': 'when_needed' }),
      /changes can be missing without a failure/,
    ],
    ['ignored errors', config({ 'errors.tolerance': 'all' }), /could skip changes/],
    ['no heartbeats', config({ 'heartbeat.interval.ms': '0' }), /without heartbeats/],
    ['another slot', config({ 'slot.name': 'mine' }), /the database keeps a slot/],
    [
      'a name that is too long for a slot',
      { name: 'a'.repeat(40), options: { snapshotAgain: 'lost-2026' } },
      /at most 63/,
    ],
  ])('refuses %s', (_, change, error) => expect(() => captured(change)).toThrow(error));

  test('refuses the slot of another capture, and a table that it does not have', () => {
    const { connect, database, capture } = captured({ options: { snapshotAgain: 'two' } });
    expect(() => connect.addCapture('orders-two', { database, tables: ['public.a'] })).toThrow(
      /already uses the slot cdk8s_data_connect_orders_two/,
    );
    expect(() => capture.topic('orders')).toThrow(/fix: topic\('public.orders'\)/);
  });
});

describe('the delivery of a processor that reads a capture', () => {
  function read(delivery: Delivery, change: Captured) {
    const { chart, events, capture } = captured(change);
    const topic = capture.topic('public.orders');
    const writes = [events.addTopic('alerts', { partitions: 2 })];
    new StreamProcessor(chart, 'fraud', {
      application: application(),
      parallelism: 2,
      reads: [topic],
      writes,
      guarantees: { delivery },
    });
    return () => synth(chart);
  }
  const options = { topicOptions: { partitions: 2 } };
  const repeating = { options, props: { guarantees: { delivery: Delivery.AT_LEAST_ONCE } } };

  test('is exactly once only if the workers use transactions', () => {
    expect(read(Delivery.EXACTLY_ONCE, { options })).not.toThrow();
    expect(read(Delivery.AT_LEAST_ONCE, repeating)).not.toThrow();
    expect(read(Delivery.EXACTLY_ONCE, repeating)).toThrow(
      /the capture orders of shop\/connect can write records twice into the source events\/orders.public.orders/,
    );
  });

  test('is not even at least once if Kafka can lose acknowledged changes', () => {
    expect(
      read(Delivery.AT_LEAST_ONCE, { options, cluster: { guarantees: { keepsAcknowledgedWrites: false } } }),
    ).toThrow(/can lose records that the capture orders/);
  });
});
