import { Duration, Size } from 'cdk8s';
import { declare, OPERATED, STORE } from './declare';
import { DataStorage, Failure, Metrics, PostgresVersion, StrimziOperator } from '../../../src';
import { expectAcceptableError } from '../../risks';

const OPERATOR = "operator: CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] })";
const NONE = { survives: Failure.NONE, servesDuringMaintenance: false };
const memory = (mebibytes: number) => ({ resources: { memory: { limit: Size.mebibytes(mebibytes) } } });

function errorOf(action: () => unknown): string {
  try {
    action();
  } catch (error) {
    return (error as Error).message;
  }
  return 'no error';
}

test.each<[string, any, ...string[]]>([
  ['three instances without an operator', { replicas: 3 }, 'nothing promotes a standby', OPERATOR],
  [
    'the default guarantees without an operator',
    { guarantees: undefined },
    'Failure.NODE, the default, needs an operator',
    OPERATOR,
    'survives: Failure.NONE',
  ],
  ['a lost zone without an operator', { guarantees: { survives: Failure.ZONE } }, 'Failure.ZONE needs an operator'],
  [
    'maintenance with one instance',
    { guarantees: { survives: Failure.NONE, servesDuringMaintenance: true } },
    'availability/single-point',
    'or:  guarantees: { servesDuringMaintenance: false }',
    OPERATOR,
  ],
  [
    'one instance that survives a node, with the operator',
    { ...OPERATED, replicas: 1 },
    'availability/single-point',
    'fix: replicas: 3\n',
  ],
  ['two synchronous instances', { ...OPERATED, replicas: 2 }, 'stops all writes', 'fix: replicas: 3'],
  [
    'four instances in three zones',
    { ...OPERATED, replicas: 4, guarantees: { survives: Failure.ZONE } },
    'replication/copies',
    'fix: replicas: 5\n',
  ],
  [
    'the operator of Kafka',
    { ...OPERATED, operator: StrimziOperator.existing({ version: '1.2.0', watches: ['shop'] }) },
    'strimzi does not run PostgreSQL',
    OPERATOR,
  ],
  [
    'a lost zone with pods in one zone',
    {
      ...OPERATED,
      guarantees: { survives: Failure.ZONE },
      pods: { nodeSelector: { 'topology.kubernetes.io/zone': 'a' } },
    },
    'only 1 of the 3',
  ],
  ['the official image with the operator', { ...OPERATED, image: 'postgres:17' }, 'other users and programs'],
  ['a misspelled choice', { config: { wal_level: 'logicl' } }, "wal_level: 'logical'"],
  ['a version as a text', { version: '17' }, "PostgresVersion.of('17.12')"],
  ['too little memory', memory(64), 'got 64 MiB', 'Size.mebibytes(128)'],
  ['too little memory for the operator', { ...OPERATED, ...memory(128) }, 'Size.mebibytes(256)'],
  ['a local disk', { storage: DataStorage.ephemeral(Size.gibibytes(1)) }, 'DataStorage.persistent'],
  ['a volume that the log would fill', { storage: DataStorage.persistent(Size.mebibytes(100)) }, '450 MiB or more'],
  [
    'binaries of 17 for data of 18',
    { version: PostgresVersion.of('18.6'), image: 'postgres:17.12' },
    "contains PostgreSQL 17, which can't read the data of version 18",
  ],
  ['pgvector for another major version', { image: 'pgvector/pgvector:0.8.0-pg16' }, 'contains PostgreSQL 16'],
  ['an image of Alpine', { image: 'postgres:17-alpine' }, 'other users and programs'],
  ['an image of Bitnami', { image: 'bitnamilegacy/postgresql:17.6.0' }, 'other users and programs'],
  ['a setting that the scripts depend on', { config: { port: '5433' } }, "config['port']", 'fix: remove it'],
  ['a unit of Kubernetes in a setting', { config: { work_mem: '16Mi' } }, "work_mem: '16MB'"],
  ['a misspelled setting', { config: { max_conections: '200' } }, "fix: did you mean 'max_connections'"],
  ['a word for a number', { config: { max_connections: 'many' } }, 'expected a number'],
  ['an unknown unit of time', { config: { statement_timeout: '30sec' } }, 'us, ms, s, min, h and d'],
  ['a word for a flag', { config: { jit: 'disabled' } }, 'on or off'],
  [
    'the quotes of postgresql.conf',
    { config: { shared_preload_libraries: "'pg_stat_statements'" } },
    'without the quotes',
  ],
  [
    'a library that the image lacks',
    { config: { shared_preload_libraries: 'auto_explain, timescaledb' } },
    "does not contain 'timescaledb'",
  ],
  [
    'a misspelled library of sessions',
    { config: { session_preload_libraries: 'auto_explian' } },
    "does not contain 'auto_explian'",
  ],
  ['a minimal log with senders', { config: { wal_level: 'minimal' } }, 'max_wal_senders'],
  ['the tag latest', { image: 'postgres:latest' }, 'names no version'],
  ['an image without a tag', { image: 'registry.example.com:5000/postgres' }, 'names no version'],
  [
    "the operator's image without the operator",
    { image: 'ghcr.io/cloudnative-pg/postgresql:17.12' },
    'other users and programs',
  ],
  ['shared buffers with a fraction', { ...memory(2048), config: { shared_buffers: '1.9GB' } }, 'three quarters'],
  [
    'shared buffers above the limit',
    { ...memory(1024), config: { shared_buffers: '1GB' } },
    'three quarters of the memory limit of 1024 MiB',
  ],
  [
    'commits that are not flushed',
    { config: { synchronous_commit: 'off' } },
    'guarantees/contradiction',
    'keepsAcknowledgedWrites',
  ],
  [
    'commits that skip the standbys',
    { ...OPERATED, config: { synchronous_commit: 'local' } },
    'guarantees/contradiction',
  ],
  ['a pooler without an operator', { pooler: {} }, 'fix: remove pooler', OPERATOR],
  ['the exporter for Java', { ...OPERATED, metrics: Metrics.jmxExporter() }, 'Metrics.ofSystem()'],
  ['one pooler that must survive a node', { ...OPERATED, pooler: { replicas: 1 } }, 'availability/single-point'],
  ['exporterImage with an operator', { ...OPERATED, exporterImage: 'exporter:1' }, 'fix: remove exporterImage'],
  ['initializeAgain with an operator', { ...OPERATED, initializeAgain: 'lost' }, 'fix: remove initializeAgain'],
  [
    'a recovery point without backups',
    { guarantees: { ...NONE, recoveryPoint: Duration.days(1) } },
    'recovery/provided',
    'fix: backup: { store:',
  ],
  [
    'a recovery time without backups',
    { ...OPERATED, guarantees: { recoveryTime: Duration.hours(1) } },
    'recovery/provided',
    'fix: backup: { store:',
  ],
  [
    'a recovery point that dumps can not provide',
    { backup: { store: STORE }, guarantees: { ...NONE, recoveryPoint: Duration.minutes(5) } },
    'can lose the writes of 2048 s',
    'recoveryPoint: Duration.seconds(2048)',
  ],
  [
    'a recovery point below the schedule',
    { backup: { store: STORE, schedule: '0 3 * * 0' }, guarantees: { ...NONE, recoveryPoint: Duration.days(2) } },
    'fix: remove backup.schedule',
  ],
  [
    'a recovery time below the restore',
    { backup: { store: STORE }, guarantees: { ...NONE, recoveryTime: Duration.minutes(10) } },
    'takes 1324 s',
    'backup: { speed',
  ],
  ['a schedule with seconds', { backup: { store: STORE, schedule: '0 0 3 * * *' } }, 'five fields'],
  ['backups that are kept for hours', { backup: { store: STORE, keep: Duration.hours(6) } }, 'Duration.days(1)'],
  [
    'a restore to a local time',
    { restore: { store: STORE, clusterName: 'old', before: '2026-12-25 10:00' } },
    'a time in UTC',
  ],
  [
    'a restore to a date that does not exist',
    { restore: { store: STORE, clusterName: 'old', before: '2026-02-30T10:00:00Z' } },
    'a time in UTC',
  ],
])('%s is refused with the fix', (_, props, ...parts) => {
  const error = errorOf(() => declare(props).app.synthYaml());
  for (const part of ['c/db', ...parts]) expect(error).toContain(part);
});

test.each([
  ['17', 'major.minor'],
  ['17.1.0', 'major.minor'],
  ['14.9', '15.0 or later'],
])('the version %s is refused', (version, part) => {
  expect(() => PostgresVersion.of(version)).toThrow(part);
});

test.each([
  ['OpenOrders', 'folds capital letters', 'open_orders'],
  ['open-orders', 'a name without quotes', 'open_orders'],
  ['2026', 'begins with a letter', 'app_2026'],
  ['order', 'key word', 'app_order'],
  ['postgres', 'uses such names', 'app_postgres'],
  ['pg_orders', 'uses such names', 'app_pg_orders'],
  ['x'.repeat(57), 'more than 56 characters', 'x'.repeat(40)],
])('the database %s is refused, and the suggested name is accepted', (name, why, suggested) => {
  const { db } = declare();
  const error = errorOf(() => db.addDatabase(name));
  expect(error).toContain(why);
  expect(error).toContain(`fix: addDatabase('${suggested}')`);
  expect(db.addDatabase(suggested).databaseName).toBe(suggested);
});

test.each<[string, (declared: ReturnType<typeof declare>) => unknown, string]>([
  ['a database twice', ({ db }) => [db.addDatabase('orders'), db.addDatabase('orders')], 'the same name twice'],
  [
    'a workload whose id is a key word',
    ({ db, workload }) => db.addDatabase('orders').grantRead(workload('user')),
    "addUser('app-user')",
  ],
  ['the superuser as a user', ({ db }) => db.addUser('postgres'), 'uses such names'],
  [
    'a user with the name of a group',
    ({ db }) => [db.addDatabase('orders'), db.addUser('orders-owner')],
    'is a group of the database orders',
  ],
  [
    'a group with the name of a user',
    ({ db }) => [db.addUser('orders-reader'), db.addDatabase('orders')],
    'is a group of the database orders',
  ],
  [
    'a user of another cluster',
    ({ db }) => db.addDatabase('orders').allowRead(declare().db.addUser('report')),
    'of another cluster',
  ],
  [
    'pgvector on the official image',
    ({ db }) => db.addDatabase('orders', { extensions: ['vector'] }),
    "image: 'docker.io/pgvector/pgvector:0.8.7-pg17-trixie'",
  ],
  [
    'PostGIS on the official image',
    ({ db }) => db.addDatabase('orders', { extensions: ['postgis'] }),
    'FROM postgres:17.12-trixie that installs the package postgresql-17-postgis-3',
  ],
  [
    'a grant for data beside a user with the name of its group',
    ({ db }) => db.addDatabase('orders').allowReadWriteData(db.addUser('orders-writer')),
    'is a group of the database orders',
  ],
  [
    'a user with the name of the group for data',
    ({ db }) => [db.addDatabase('orders').allowReadWriteData(db.addUser('shop')), db.addUser('orders-writer')],
    'is a group of',
  ],
  ["pgvector's project name", ({ db }) => db.addDatabase('orders', { extensions: ['pgvector'] }), "['vector']"],
  [
    'a misspelled extension',
    ({ db }) => db.addDatabase('orders', { extensions: ['uuid_ossp'] }),
    "does not contain 'uuid_ossp'",
  ],
  [
    'a locale that the image lacks',
    ({ db }) => db.addDatabase('orders', { locale: 'de_DE.utf8' }),
    'C.UTF-8, C or en_US.utf8',
  ],
  ['a quote in a locale', ({ db }) => db.addDatabase('orders', { locale: "C'" }), 'the name of a locale'],
])('%s is refused', (_, action, part) => {
  expect(errorOf(() => action(declare()))).toContain(part);
});

test.each<[string, () => unknown]>([
  ['a password prop', () => declare().db.addUser('shop', { password: 'hunter2' } as any)],
  ['a password for the cluster', () => declare({ postgresPassword: 'hunter2' } as any)],
  ['a text instead of a Secret', () => declare().db.addUser('shop', { passwordSecret: 'hunter2' as any })],
  [
    'a password in SQL',
    () => declare().db.addDatabase('orders', { initSql: ["create role bi login password 'hunter2'"] }),
  ],
  ['the variable of the official image', () => declare({ pods: { environment: { POSTGRES_PASSWORD: 'hunter2' } } })],
])('%s is refused without printing it', (_, action) => {
  const error = errorOf(action);
  expect(error).toMatch(/password/i);
  expect(error).not.toContain('hunter2');
});

test.each<[string, any, RegExp[]]>([
  [
    'valid settings',
    {
      config: {
        'pg_stat_statements.max': '100',
        'timezone': 'UTC',
        'lock_timeout': '1.5 min',
        'jit': 'of',
        'temp_file_limit': '-1',
      },
    },
    [],
  ],
  [
    'an unknown setting in another image',
    { image: 'example.com/pg:17', config: { max_conections: '200' } },
    [/fix: did you mean 'max_connections'/],
  ],
  [
    'sizes that can exhaust memory and volume',
    { config: { work_mem: '4GB', max_wal_size: '50GB' } },
    [/work_mem.*memory limit/, /max_wal_size.*volume/],
  ],
  ['the recommended pgvector', { image: 'docker.io/pgvector/pgvector:0.8.7-pg17-trixie' }, []],
])('warnings for %s', (_, props, warnings) => {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  declare(props).app.synthYaml();
  const written = write.mock.calls.map(([text]) => text);
  write.mockRestore();
  expect(written).toEqual(warnings.map((warning) => expect.stringMatching(warning)));
});

test.each([
  ['postgis/postgis:17-3.5', /bullseye.*corrupts indexes/],
  ['pgvector/pgvector:0.8.0-pg17', /corrupt HNSW indexes(.|\n )*0\.8\.7-pg17-trixie/],
])('the image %s corrupts indexes, and needs an accepted risk', (image, problem) => {
  expectAcceptableError((acceptedRisks) => declare({ image, acceptedRisks }).objects(), problem);
});

test('citext outside of the search path needs an accepted risk', () => {
  const options = { extensions: ['citext'], extensionSchemas: { citext: 'ext' } };
  expectAcceptableError(
    (acceptedRisks) => declare({ acceptedRisks }).db.addDatabase('orders', options),
    /compares like text.*\n {2}fix: config: { search_path: 'public, ext' }/,
  );
  expect(() =>
    declare().db.addDatabase('orders', { ...options, config: { search_path: 'public, ext' } }),
  ).not.toThrow();
});

test.each([
  ['auto_explain', 1],
  ['auto_explain, pg_stat_statements', 0],
])('pg_stat_statements with the declared libraries %s gives %i warnings', (libraries, count) => {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  declare({ config: { shared_preload_libraries: libraries } }).db.addDatabase('orders', {
    extensions: ['pg_stat_statements'],
  });
  const written = write.mock.calls.map(([text]) => text);
  write.mockRestore();
  expect(written).toEqual(Array(count).fill(expect.stringContaining('fails at each query')));
});
