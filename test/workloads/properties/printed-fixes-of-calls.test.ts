// Gives each option and name of the methods a wrong value, and pastes the code from the error into the program. Run
// `npm run compile` first.
import { ApiObject, App, Chart, Size } from 'cdk8s';
import { compiled, library, structs, thrownBy, WRONG_VALUES } from './printed-code';
import { deploymentManifest } from '../grantees/shop';

const {
  CassandraVersion,
  DataStorage,
  Failure,
  KafkaAuthentication,
  KafkaVersion,
  ObjectStore,
  Platform,
  PostgresVersion,
  ValkeyVersion,
} = library;

const storage = DataStorage.persistent(Size.gibibytes(100));
const alone = { survives: Failure.NONE, servesDuringMaintenance: false };

const kafka = (chart: Chart) =>
  new library.KafkaCluster(chart, 'events', { version: KafkaVersion.V4_3_1, replicas: 3, storage });
const postgres = (chart: Chart) =>
  new library.PostgresCluster(chart, 'db', { version: PostgresVersion.V17, replicas: 1, storage, guarantees: alone });
const valkey = (chart: Chart) => new library.ValkeyCluster(chart, 'cache', { version: ValkeyVersion.V8, replicas: 3 });
const cassandra = (chart: Chart) =>
  new library.CassandraCluster(chart, 'users', { version: CassandraVersion.V5_0_9, replicas: 3, storage });
const wiki = (chart: Chart) => new ApiObject(chart, 'wiki', deploymentManifest('wiki'));

function consume(chart: Chart, options: any) {
  const events = kafka(chart);
  const user = events.addUser('wiki', { authentication: KafkaAuthentication.scram() });
  return events.addTopic('edits', { partitions: 1 }).grantConsume(wiki(chart), { user, ...options });
}

/** The type of the options, valid ones, and the call that takes them. */
const CALLS: [string, object, (chart: Chart, options: any) => unknown][] = [
  ['KafkaTopicOptions', { partitions: 12 }, (chart, options) => kafka(chart).addTopic('edits', options)],
  ['KafkaConsumeOptions', { group: 'wiki' }, consume],
  ['PostgresUserOptions', {}, (chart, options) => postgres(chart).addUser('wiki', options)],
  [
    'PostgresGrantOptions',
    {},
    (chart, options) => postgres(chart).addDatabase('pages').grantRead(wiki(chart), options),
  ],
  ['ValkeyGrantOptions', { keys: 'page:*' }, (chart, options) => valkey(chart).grantRead(wiki(chart), options)],
  [
    'CassandraGrantOptions',
    {},
    (chart, options) => cassandra(chart).addKeyspace('pages').grantRead(wiki(chart), options),
  ],
  ['EksProps', { region: 'eu-central-1', storageClass: 'gp3' }, (_, options) => Platform.eks(options)],
  ['GkeProps', { region: 'us-central1' }, (_, options) => Platform.gke(options)],
  ['AksProps', { region: 'eastus' }, (_, options) => Platform.aks(options)],
  ['S3Options', { bucket: 'shop' }, (_, options) => ObjectStore.s3(options)],
  ['GcsOptions', { bucket: 'shop' }, (_, options) => ObjectStore.gcs(options)],
];

const NAMED: [string, (chart: Chart, name: string) => unknown][] = [
  ['a topic', (chart, name) => kafka(chart).addTopic(name, { partitions: 1 })],
  ['a user of Kafka', (chart, name) => kafka(chart).addUser(name)],
  ['a database', (chart, name) => postgres(chart).addDatabase(name)],
  ['a user of PostgreSQL', (chart, name) => postgres(chart).addUser(name)],
  ['a user of Valkey', (chart, name) => valkey(chart).addUser(name)],
  ['a keyspace', (chart, name) => cassandra(chart).addKeyspace(name)],
  ['a user of Cassandra', (chart, name) => cassandra(chart).addUser(name)],
];

const WRONG_NAMES = [
  'Two Words',
  '__hidden',
  '9-lives',
  'a'.repeat(300),
  'admin',
  'Admin',
  'postgres',
  'pg_own',
  'system',
  'default',
];

const newChart = () => new Chart(new App(), 'shop', { namespace: 'shop' });

beforeEach(() => jest.spyOn(process.stderr, 'write').mockReturnValue(true));
afterEach(() => jest.restoreAllMocks());

test.each(CALLS)('the code that the errors about %s print is accepted', (struct, valid, call) => {
  const errorOf = (options: (chart: Chart) => object) =>
    thrownBy(() => {
      const chart = newChart();
      call(chart, { ...valid, ...options(chart) });
    });
  expect(errorOf(() => ({}))).toBeUndefined();
  const results = Object.keys(structs[struct]).flatMap((option) =>
    WRONG_VALUES.flatMap((wrong) => {
      const printed = /(?:fix:|or: ) (.*)$/.exec(errorOf(() => ({ [option]: wrong })) ?? '')?.[1] ?? '';
      const fix = printed.replace(/^\{ (.*) \}$/, '$1');
      const evaluate = compiled(fix);
      return evaluate && fix.startsWith(`${option}: `) && !fix.includes(String(wrong))
        ? [{ fix, error: errorOf(evaluate) }]
        : [];
    }),
  );

  expect(results).not.toEqual([]);
  expect(results.filter(({ error }) => error !== undefined)).toEqual([]);
});

test.each(NAMED)('the name that an error proposes for %s is accepted', (_, add) => {
  const errorOf = (name: string) => thrownBy(() => add(newChart(), name));
  const proposed = WRONG_NAMES.flatMap((wrong) => /fix: add\w+\('([^']*)'/.exec(errorOf(wrong) ?? '')?.[1] ?? []);

  expect(proposed).not.toEqual([]);
  expect(proposed.flatMap((name) => errorOf(name) ?? [])).toEqual([]);
});
