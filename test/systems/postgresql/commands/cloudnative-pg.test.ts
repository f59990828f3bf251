import { compareManifests } from '../../../../src/cli/check/compare';
import { object } from '../../../cli/check/objects';

const kind =
  (name: string, base: object = {}, group = 'postgresql.cnpg.io') =>
  (spec: object = {}, id = 'shop') =>
    object(`${group}/v1`, name, id, { spec: { ...base, ...spec } });
const SYNCHRONOUS = { method: 'any', number: 1, failoverQuorum: true };
const cluster = kind('Cluster', {
  instances: 3,
  primaryUpdateMethod: 'switchover',
  postgresql: { synchronous: SYNCHRONOUS },
});
const database = kind('Database', { name: 'orders' }),
  pooler = kind('Pooler'),
  schedule = kind('ScheduledBackup'),
  store = kind('ObjectStore', {}, 'barmancloud.cnpg.io');
const image = (tag: string, parameters = {}) => ({
  imageName: `ghcr.io/cloudnative-pg/postgresql:${tag}-standard-trixie`,
  postgresql: { parameters },
});
const archive = (parameters: object) => ({
  plugins: [
    {
      name: 'barman-cloud.cloudnative-pg.io',
      isWALArchiver: true,
      parameters: { barmanObjectName: 'shop', ...parameters },
    },
  ],
});
const roles = (...list: object[]) => ({ managed: { roles: [{ name: 'other' }, ...list] } });
const initdb = (more: object) => ({ bootstrap: { initdb: { localeCollate: 'C.UTF-8', ...more } } });
const sized = (size: string, storageClass = 'fast') => ({ storage: { size, storageClass } });

test.each<[string, typeof cluster, object, object, string, string]>([
  [
    'another bootstrap',
    cluster,
    { bootstrap: { initdb: {} } },
    { bootstrap: { recovery: { source: 'old' } } },
    'ignored',
    'only when it creates the cluster',
  ],
  [
    'the built-in provider for the same locale',
    cluster,
    initdb({}),
    initdb({ localeProvider: 'builtin', builtinLocale: 'C.UTF-8' }),
    'contents',
    'only a new cluster',
  ],
  [
    'an import into a database',
    database,
    { owner: 'orders_owner' },
    { owner: 'cdk8s_data_setup' },
    'endpoint',
    'importFrom copies nothing',
  ],
  [
    'the end of an import',
    database,
    { owner: 'cdk8s_data_setup' },
    { owner: 'orders_owner' },
    'contents',
    'admits its clients',
  ],
  ['more instances', cluster, {}, { instances: 4 }, 'moved', 'copies all data'],
  [
    'fewer instances with a standby to spare',
    cluster,
    { instances: 5 },
    {},
    'contents',
    'deletes standbys with their PVCs',
  ],
  ['fewer instances without a standby to spare', cluster, {}, { instances: 2 }, 'scale-in-unknown', 'keep 3 instances'],
  [
    'a single instance',
    cluster,
    { postgresql: {} },
    { postgresql: {}, instances: 1 },
    'scale-in-unknown',
    'the only copy',
  ],
  ['smaller volumes', cluster, sized('2Gi'), sized('1500Mi'), 'ignored', 'write 2Gi again'],
  ['larger volumes', cluster, sized('1500Mi'), sized('2Gi'), 'contents', 'enlarges the PVCs'],
  ['another storage class', cluster, sized('2Gi'), sized('2Gi', 'slow'), 'ignored', 'existing PVCs keep their class'],
  ['asynchronous replication', cluster, {}, { postgresql: {} }, 'endpoint', 'can lose commits'],
  [
    'a failover without a quorum',
    cluster,
    {},
    { postgresql: { synchronous: { ...SYNCHRONOUS, failoverQuorum: false } } },
    'endpoint',
    'can lose commits',
  ],
  ['another minor version', cluster, image('17.2'), image('17.4'), 'restarted', 'one of them becomes the primary'],
  [
    'another probe',
    cluster,
    {},
    { probes: { liveness: { terminationGracePeriodSeconds: 30 } } },
    'restarted',
    'one of them becomes the primary',
  ],
  ['another major version', cluster, image('17.2'), image('18.1'), 'version-step', 'pg_upgrade'],
  [
    'a setting that is reloaded',
    cluster,
    image('17.2'),
    image('17.2', { work_mem: '8MB' }),
    'contents',
    'without a restart',
  ],
  [
    'a setting that is read at the start',
    cluster,
    image('17.2'),
    image('17.2', { shared_buffers: '1GB' }),
    'restarted',
    'standbys restart',
  ],
  [
    'TLS for the metrics',
    cluster,
    { monitoring: {} },
    { monitoring: { tls: { enabled: true } } },
    'restarted',
    'standbys restart',
  ],
  [
    'more memory for the only instance',
    cluster,
    { instances: 1 },
    { instances: 1, resources: { limits: { memory: '2Gi' } } },
    'restarted',
    'clients wait',
  ],
  [
    'another folder in the archive',
    cluster,
    archive({}),
    archive({ serverName: 'shop-2' }),
    'unprepared',
    'take a backup at once',
  ],
  ['no archive', cluster, archive({}), {}, 'unprepared', 'no longer archived'],
  ['a first archive', cluster, {}, archive({}), 'restarted', 'standbys restart'],
  ['an added role', cluster, roles(), roles({ name: 'web' }), 'contents', 'creates the role web'],
  ['a role that is no longer listed', cluster, roles({ name: 'web' }), roles(), 'ignored', 'web stays in PostgreSQL'],
  [
    'a role with fewer rights',
    cluster,
    roles({ name: 'web', inRoles: ['a', 'b'] }),
    roles({ name: 'web', inRoles: ['a'] }),
    'endpoint',
    'web loses the privileges of b',
  ],
  ['a renamed database', database, {}, { name: 'sales' }, 'ignored', 'the API server refuses it'],
  ['a provider for the same locale', database, {}, { localeProvider: 'libc' }, 'contents', 'keeps its provider'],
  [
    'another locale provider',
    database,
    { localeProvider: 'libc' },
    { localeProvider: 'builtin' },
    'ignored',
    'the API server refuses it',
  ],
  ['an absent database', database, {}, { ensure: 'absent' }, 'removed-state', 'dropped with all its tables'],
  [
    'a database that is dropped with its object',
    database,
    {},
    { databaseReclaimPolicy: 'delete' },
    'retention',
    'keep retain',
  ],
  [
    'an added extension',
    database,
    {},
    { extensions: [{ name: 'vector' }] },
    'contents',
    'creates or changes the listed extensions',
  ],
  [
    'an absent extension',
    database,
    { extensions: [{ name: 'vector' }] },
    { extensions: [{ name: 'vector', ensure: 'absent' }] },
    'endpoint',
    'drops vector',
  ],
  [
    'pooling of transactions',
    pooler,
    { pgbouncer: { poolMode: 'session' } },
    { pgbouncer: { poolMode: 'transaction' } },
    'endpoint',
    'advisory locks',
  ],
  [
    'another schedule',
    schedule,
    { schedule: '0 0 1 * * *' },
    { schedule: '0 0 1 * * 0' },
    'contents',
    'takes longer with fewer backups',
  ],
  [
    'another path of the archive',
    store,
    { configuration: { destinationPath: 's3://a' } },
    { configuration: { destinationPath: 's3://b' } },
    'unprepared',
    'no base backup',
  ],
  ['a shorter retention', store, { retentionPolicy: '2w' }, { retentionPolicy: '10d' }, 'expiry', 'the last 10d'],
  ['a first retention', store, {}, { retentionPolicy: '30d' }, 'expiry', 'the last 30d'],
  ['a longer retention', store, { retentionPolicy: '10d' }, { retentionPolicy: '2w' }, 'contents', 'at least as long'],
])('%s', (_, of, was, is, rule, says) => {
  const found = compareManifests([of(was)], [of(is)]).filter(({ survivesLess }) => !survivesLess);
  expect([...new Set(found.map((finding) => finding.rule))]).toEqual([`change/${rule}`]);
  expect(found[0].remedy).toContain(says);
});

test('a removed role is reported once, although another role was its member, and its tables are moved before anything is dropped', () => {
  const found = compareManifests(
    [cluster(roles({ name: 'web' }, { name: 'setup', inRoles: ['web'] }))],
    [cluster(roles({ name: 'setup' }))],
  );
  expect(found.map(({ rule }) => rule).sort()).toEqual(['change/contents', 'change/ignored']);
  expect(found.map(({ remedy }) => remedy).join()).toMatch(/REASSIGN OWNED BY web .* then DROP OWNED BY web/);
});

describe('a user with a group for its grants', () => {
  const group = 'cdk8s_data_grants_web';
  const direct = (...inRoles: string[]) => roles({ name: 'web', inRoles });
  const indirect = (...inRoles: string[]) => roles({ name: group, inRoles }, { name: 'web', inRoles: [group] });
  const stopsOf = (was: object, is: object) =>
    compareManifests([cluster(was)], [cluster(is)])
      .filter(({ rule }) => rule !== 'change/contents')
      .map(({ remedy }) => remedy);

  test('loses nothing when its grants move into the group or out of it', () => {
    expect(stopsOf(direct('a', 'b'), indirect('a', 'b'))).toEqual([]);
    expect(stopsOf(indirect('a', 'b'), direct('a', 'b'))).toEqual([]);
  });

  test.each([
    [indirect, indirect],
    [direct, indirect],
    [indirect, direct],
  ])('is named when it loses a grant (%p to %p)', (was, is) => {
    expect(stopsOf(was('a', 'b'), is('a'))).toEqual([expect.stringMatching(/web loses the privileges of b:/)]);
  });

  test('is reported once when it is removed', () => {
    expect(stopsOf(indirect('a'), roles())).toEqual([expect.stringMatching(/^the role web stays/)]);
  });
});

test('a new image together with new settings is refused by the operator', () => {
  const found = compareManifests([cluster(image('17.2'))], [cluster(image('17.4', { work_mem: '8MB' }))]);
  expect(found).toContainEqual(
    expect.objectContaining({ rule: 'change/ignored', remedy: expect.stringContaining('change the image first') }),
  );
});

test.each([
  ['a Cluster deletes its claims', cluster(), 'removed-state', 'its PVCs are deleted with it'],
  ['a Database stays', database(), 'removed', 'stays in PostgreSQL'],
  [
    'a Database is dropped if its policy says so',
    database({ databaseReclaimPolicy: 'delete' }),
    'removed-state',
    'orders is dropped',
  ],
  ['an ObjectStore keeps its backups', store(), 'removed', 'backups stay in the store'],
])('removed: %s', (_, removed, rule, says) => {
  expect(compareManifests([removed], [])).toMatchObject([
    { rule: `change/${rule}`, remedy: expect.stringContaining(says) },
  ]);
});

test.each([
  ['session', 2, '20', 'change/endpoint'],
  ['session', 4, '20', undefined],
  ['session', 2, '50', undefined],
  ['transaction', 2, '20', undefined],
])(
  'a pooler in %s mode that goes from 2 pods of 40 connections to %i of %s is stopped by %s',
  (poolMode, instances, limit, rule) => {
    const poolerOf = (pods: number, connections: string) => [
      pooler({ instances: pods, pgbouncer: { poolMode, parameters: { max_db_connections: connections } } }),
    ];
    const rules = compareManifests(poolerOf(2, '40'), poolerOf(instances, limit)).map((finding) => finding.rule);
    expect(rules.find((one) => one !== 'change/contents')).toBe(rule);
  },
);

test('a renamed Cluster starts without data', () => {
  expect(compareManifests([cluster()], [cluster({}, 'store')])[0].remedy).toContain('seems to be its new name');
});

test.each([
  [{ max_connections: '200' }, { max_connections: '150' }, 'downtime'],
  [{ max_connections: '200' }, {}, 'downtime'],
  [{}, { max_worker_processes: '16' }, 'downtime'],
  [{}, { max_connections: '200' }, 'rolling'],
])('from the settings %j to %j, the restart is %s', (before, after, restart) => {
  const [previous, next] = [before, after].map((parameters) => [
    cluster({ postgresql: { synchronous: SYNCHRONOUS, parameters } }),
  ]);
  expect(compareManifests(previous, next)).toMatchObject([{ restart }]);
});

test('the end of a hold may restart the primary, and its beginning restarts nothing', () => {
  const [free, held] = [[cluster()], [cluster({ primaryUpdateStrategy: 'supervised' })]];
  expect(compareManifests(held, free)).toMatchObject([{ remedy: expect.stringContaining('it restarts now') }]);
  expect(compareManifests(free, held)).toMatchObject([{ remedy: expect.stringContaining('without a restart') }]);
});

test.each<[object, object, boolean]>([
  [{}, { monitoring: { tls: { enabled: true } } }, true],
  [{}, { monitoring: { enablePodMonitor: true } }, false],
  [image('17.2'), image('17.2', { log_min_duration_statement: '250' }), false],
  [image('17.2'), image('17.2', { work_mem: '8MB', shared_buffers: '1GB' }), true],
  [image('17.2', { shared_buffers: '1GB' }), image('17.2'), true],
  [image('17.2'), image('17.2', { 'pg_stat_statements.max': '1000' }), true],
])('from %j to %j, a restart is counted: %s', (before, after, restarts) => {
  expect(compareManifests([cluster(before)], [cluster(after)]).some(({ restart }) => restart)).toBe(restarts);
});
