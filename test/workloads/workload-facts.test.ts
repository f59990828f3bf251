import { Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import {
  CassandraCluster,
  Credentials,
  DataStorage,
  Failure,
  KafkaCluster,
  KafkaVersion,
  PostgresCluster,
  PostgresVersion,
  Risk,
  Rule,
  ValkeyCluster,
  WorkloadFacts,
} from '../../src';
import { appsOf } from '../examples/programs';
import { CLOUD_NATIVE_PG, K8SSANDRA, POSTGRES, removeObject, shopChart, VALKEY } from '../fixtures/backed-up-clusters';

const names = (items: { name: string }[]) => items.map(({ name }) => name);

test.each([POSTGRES, CLOUD_NATIVE_PG])('$name has its declaration, also the parts that follow the call', (system) => {
  const chart = shopChart();
  const acceptedRisks = [Risk.accept(Rule.STORAGE_DURABLE, 'rebuilt each night')];
  const db = system.create(chart, { acceptedRisks }) as PostgresCluster;
  const facts = WorkloadFacts.of(db);
  const web = new Deployment(chart, 'web', { containers: [{ image: 'web:1' }] });
  db.addDatabase('orders', { extensions: ['pgcrypto'] }).grantRead(web);
  db.addUser('report');

  expect(facts.construct).toBe(db);
  expect([facts.name, facts.namespaceName, facts.system, facts.isExisting]).toEqual([
    'db',
    'shop',
    'postgresql',
    false,
  ]);
  expect(facts.version).toMatch(/^18\.\d+$/);
  expect(facts.guarantees.recoveryPointSeconds).toBe(90000);
  expect(facts.backup).toMatchObject({ schedule: '0 3 * * *', store: { bucket: 'backups' } });
  expect(facts.acceptedRisks).toEqual([{ rule: 'storage/durable', reason: 'rebuilt each night' }]);
  expect(facts.databases).toEqual([{ name: 'orders', extensions: ['pgcrypto'] }]);
  expect(facts.topics).toEqual([]);
  expect(names(facts.users)).toEqual(['web', 'report']);
});

test('Kafka has its topics with their copies, and its users', () => {
  const storage = DataStorage.persistent(Size.gibibytes(5));
  const events = new KafkaCluster(shopChart(), 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage });
  events.addTopic('orders', { partitions: 6, config: { 'retention.ms': '1000' } });
  events.addUser('audit');
  const { version, guarantees, backup, topics, users } = WorkloadFacts.of(events);
  expect([version, guarantees.survives, backup]).toEqual(['4.3.1', Failure.NODE, undefined]);
  expect(topics).toEqual([{ name: 'orders', partitions: 6, replicationFactor: 3, config: { 'retention.ms': '1000' } }]);
  expect(users).toEqual([{ name: 'audit', credentials: Credentials.CERTIFICATE }]);
});

test('storage is persistent only if all servers with data have a persistent volume', () => {
  const persistent = DataStorage.persistent(Size.gibibytes(5));
  const kafka = (storage: DataStorage) =>
    new KafkaCluster(shopChart(), 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      storage,
      controllerStorage: persistent,
    });
  const clusters = [kafka(persistent), VALKEY.create(shopChart()), CLOUD_NATIVE_PG.create(shopChart())];
  expect(clusters.map((cluster) => WorkloadFacts.of(cluster).hasPersistentStorage)).toEqual([true, true, true]);
  expect(WorkloadFacts.of(kafka(DataStorage.ephemeral(Size.gibibytes(5)))).hasPersistentStorage).toBe(false);
});

test("Cassandra's keyspaces are its databases", () => {
  const db = K8SSANDRA.create(shopChart()) as CassandraCluster;
  db.addKeyspace('carts');
  expect(names(WorkloadFacts.of(db).databases)).toEqual(['carts']);
});

test('Valkey has its users', () => {
  const db = VALKEY.create(shopChart()) as ValkeyCluster;
  db.addUser('worker');
  expect(names(WorkloadFacts.of(db).users)).toEqual(['worker']);
});

test('existing servers have their contents, but no version', () => {
  const existing = WorkloadFacts.allIn(appsOf('managed')[0]).filter(({ isExisting }) => isExisting);
  expect(existing.map(({ version }) => version)).toEqual([undefined, undefined, undefined]);
  expect(existing.some(({ hasPersistentStorage }) => hasPersistentStorage)).toBe(false);
  for (const contents of ['databases', 'topics', 'users'] as const) {
    expect(existing.some((facts) => facts[contents].length > 0)).toBe(true);
  }
});

test('jobs and stream processors have facts too', () => {
  const systems = ['flink', 'spark', 'pytorch'].flatMap((name) =>
    WorkloadFacts.allIn(appsOf(name)[0]).map(({ system }) => system),
  );
  expect(systems).toEqual(expect.arrayContaining(['flink', 'spark', 'pytorch']));
});

test('patched and removed objects are listed', () => {
  const db = POSTGRES.create(shopChart());
  db.object(...POSTGRES.schedule).addJsonPatch(POSTGRES.weekly);
  removeObject(db.object('Service', 'db-rw'));
  const { patchedObjects, removedObjects } = WorkloadFacts.of(db);
  expect([patchedObjects, removedObjects]).toEqual([['CronJob db-backup'], ['Service db-rw']]);
});

test('a subclass keeps its own members of the same names', () => {
  class Database extends PostgresCluster {
    public readonly version = 'ours';
    public readonly backup = false;
  }
  const storage = DataStorage.persistent(Size.gibibytes(5));
  const props = { version: PostgresVersion.V18, replicas: 1, storage, guarantees: { survives: Failure.NONE } };
  const db = new Database(shopChart(), 'db', props);
  expect([db.version, WorkloadFacts.of(db).version]).toEqual(['ours', expect.stringMatching(/^18/)]);
});

test('a rule that edits the facts changes neither them nor the manifests', () => {
  const chart = shopChart();
  const db = POSTGRES.create(chart) as PostgresCluster;
  db.addDatabase('orders', { extensions: ['pgcrypto'] });
  const manifests = Testing.synth(chart);
  WorkloadFacts.of(db).databases[0].extensions.push('citext');
  expect(WorkloadFacts.of(db).databases[0].extensions).toEqual(['pgcrypto']);
  expect(Testing.synth(chart)).toEqual(manifests);
});

test('a wrapper has no facts, and the fix finds those of its cluster', () => {
  const wrapper = new Construct(shopChart(), 'orders');
  PostgresCluster.development(wrapper, 'db', { version: PostgresVersion.V18 });
  expect(() => WorkloadFacts.of(wrapper)).toThrow(/^shop\/orders: (.|\n )*WorkloadFacts.allIn\(\)/);
  expect(names(WorkloadFacts.allIn(wrapper))).toEqual(['db']);
});

test('toJson() has each property', () => {
  const properties = Object.entries(Object.getOwnPropertyDescriptors(WorkloadFacts.prototype)).filter(
    ([, { get }]) => get,
  );
  const facts = WorkloadFacts.of(POSTGRES.create(shopChart()));
  const expected = Object.fromEntries(properties.map(([name, { get }]) => [name, get!.call(facts)]));
  expect(JSON.parse(JSON.stringify(facts.toJson()))).toEqual({ path: 'shop/db', ...expected });
});
