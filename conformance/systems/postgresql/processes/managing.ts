// Experiments with the Jobs that manage an existing server without a superuser.
import { Size, Testing } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { declareManaging, ManagingProgram, WITHOUT_TRIGGER } from './declaration';
import { ADMIN, ADMIN_SECRET, failedWith, PASSWORD, PASSWORD_SQL, Provider, same, succeeded } from './provider';
import { expected } from '../../../harness/guarantees/broken';
import { poll } from '../../../harness/poll';
import { Figures } from '../../../harness/record';

const SHOP: ManagingProgram = {
  options: {
    extensions: ['pg_trgm'],
    initSql: ['CREATE TABLE items (id serial PRIMARY KEY)', 'CREATE TABLE notes (note text)'],
  },
  grants: { web: 'allowReadWrite', clerk: 'allowReadWriteData', report: 'allowRead' },
};
const BLOG: ManagingProgram = { namespace: 'blog', database: 'posts', grants: { author: 'allowReadWrite' } };
const INSERT = 'INSERT INTO items DEFAULT VALUES';
const DENIED = 'permission denied';

/** The application of another team, with a slot and a publication whose names have the prefix of declared clusters. */
async function addForeignApplication(server: Provider): Promise<void> {
  await server.query(
    ADMIN,
    'postgres',
    `CREATE ROLE crm LOGIN ${PASSWORD_SQL}`,
    `GRANT crm TO ${ADMIN}`,
    'CREATE DATABASE crm OWNER crm',
  );
  await server.query(
    'crm',
    'crm',
    'CREATE SCHEMA crm',
    'CREATE TABLE leads (id int PRIMARY KEY)',
    'CREATE PUBLICATION cdk8s_data_crm FOR TABLE leads',
  );
  await server.query('postgres', 'crm', "SELECT pg_create_logical_replication_slot('cdk8s_data_crm', 'pgoutput')");
}

/**
 * Returns the definitions of all roles, databases and slots whose names match a pattern, and the publications in `crm`.
 */
function describe(server: Provider, pattern: string): Promise<string> {
  return server.query(
    'postgres',
    'crm',
    `SELECT roles, shobj_description(oid, 'pg_authid') FROM pg_authid AS roles WHERE rolname ~ '${pattern}' ORDER BY oid`,
    `SELECT members FROM pg_auth_members AS members WHERE roleid::regrole::text ~ '${pattern}' ORDER BY roleid, member, grantor`,
    `SELECT datname, datdba, datacl FROM pg_database WHERE datname ~ '${pattern}' ORDER BY oid`,
    `SELECT slot_name FROM pg_replication_slots WHERE slot_name ~ '${pattern}' ORDER BY 1`,
    'SELECT * FROM pg_publication_tables',
  );
}

const FOREIGN = `crm|^${ADMIN}$|^provider|^postgres$|^template`;

const setUp = (server: Provider, program: ManagingProgram) => server.runJob(declareManaging(server.port, program));

async function waitForSession(server: Provider, user: string): Promise<void> {
  const sessions = `SELECT count(*) FROM pg_stat_activity WHERE usename = '${user}' AND wait_event = 'PgSleep'`;
  await poll(`${user} has a session`, async () => (await server.query('postgres', 'postgres', sessions)) === '1', {
    seconds: 60,
    pauseMs: 100,
  });
}

/**
 * Each grant permits exactly its access, also after changes. The foreign application and a second program stay as they
 * are.
 */
export async function grants(server: Provider): Promise<Figures> {
  await addForeignApplication(server);
  succeeded(await setUp(server, BLOG));
  const untouched = `${FOREIGN}|^posts|^author$`;
  const before = await describe(server, untouched);
  succeeded(await setUp(server, { ...SHOP, creators: ['web'] }));

  await server.query('web', 'orders', INSERT, 'CREATE TABLE later (name text)', "SELECT similarity('a', 'b')");
  await server.query('web', 'postgres', 'CREATE DATABASE test_orders');
  await server.query('clerk', 'orders', INSERT, "INSERT INTO later VALUES ('x')");
  same(
    await server.query('report', 'orders', 'SELECT count(*) FROM items, later'),
    '2',
    'the rows that the reader sees',
  );
  failedWith(await server.attempt('clerk', 'orders', 'CREATE TABLE mine ()'), DENIED);
  failedWith(await server.attempt('report', 'orders', INSERT), DENIED);
  for (const stranger of ['crm', 'author']) failedWith(await server.attempt(stranger, 'orders', 'SELECT'), DENIED);

  const sessions = ['web', 'report'].map((user) => server.attempt(user, 'orders', 'SELECT pg_sleep(600)'));
  await Promise.all(['web', 'report'].map((user) => waitForSession(server, user)));
  succeeded(await setUp(server, { ...SHOP, grants: { web: 'allowRead', clerk: 'allowReadWrite' } }));
  for (const session of sessions) failedWith(await session, 'terminating connection');
  failedWith(await server.attempt('web', 'orders', INSERT), DENIED);
  failedWith(await server.attempt('web', 'postgres', 'CREATE DATABASE another'), DENIED);
  failedWith(await server.attempt('report', 'orders', 'SELECT'), 'password authentication failed');
  await server.query('clerk', 'orders', 'ALTER TABLE later ADD city text');

  const again = await setUp(server, SHOP);
  succeeded(again);
  expected(again.err.includes('the removed user report is declared again'), `no warning: ${again.err}`);
  await server.query('report', 'orders', 'SELECT FROM later');
  same(await describe(server, untouched), before, 'the foreign objects');
  await server.query('crm', 'crm', 'INSERT INTO leads VALUES (1)');
  await server.query('author', 'posts', 'CREATE TABLE drafts ()');
  return { changes: 3 };
}

/** A program that declares foreign names gets a list of them, and changes nothing. */
export async function conflicts(server: Provider): Promise<Figures> {
  await addForeignApplication(server);
  succeeded(await setUp(server, BLOG));
  const before = await describe(server, '');
  const users = { crm: 'allowRead', author: 'allowRead', [ADMIN]: 'allowRead', fresh: 'allowRead' } as const;
  const reported = [
    'the database crm exists',
    'the role crm exists',
    `the role ${ADMIN} exists`,
    'the role author exists, but this program did not create it (cdk8s-data manages this user for blog/db)',
  ];
  failedWith(await setUp(server, { database: 'crm', grants: users }), ...reported, 'nothing was changed');
  failedWith(
    await setUp(server, { database: 'posts', grants: {} }),
    'the database posts exists',
    'the role posts_owner',
  );
  same(await describe(server, ''), before, 'the objects of the server');

  server.stage.secrets.set(ADMIN_SECRET, { user: 'crm', pass: PASSWORD });
  failedWith(await setUp(server, SHOP), 'ALTER ROLE crm CREATEROLE CREATEDB');
  return { rejected: reported.length };
}

/**
 * From version 16 on, the Job names the statements that only another administrator can run, and succeeds after them.
 */
export async function otherAdministrator(server: Provider): Promise<Figures> {
  const followAdvice = async (user: string, pattern: RegExp, program: ManagingProgram) => {
    const outcome = await setUp(server, program);
    failedWith(outcome);
    const [statement] = pattern.exec(outcome.err) ?? [outcome.err];
    await server.query(user, 'postgres', statement);
  };
  succeeded(await setUp(server, SHOP));
  await server.query('postgres', 'postgres', `CREATE ROLE successor LOGIN CREATEROLE CREATEDB ${PASSWORD_SQL}`);
  server.stage.secrets.set(ADMIN_SECRET, { user: 'successor', pass: PASSWORD });
  const reduced: ManagingProgram = {
    ...SHOP,
    grants: { web: 'allowReadWrite', clerk: 'allowRead', report: 'allowRead' },
  };
  if (server.major >= 16) {
    await followAdvice(ADMIN, /GRANT .* WITH ADMIN OPTION/, reduced);
    await followAdvice(ADMIN, /REVOKE orders_writer FROM clerk/, reduced);
  }
  succeeded(await setUp(server, reduced));
  failedWith(await server.attempt('clerk', 'orders', INSERT), DENIED);
  await server.query('web', 'orders', INSERT);
  return { changes: 1 };
}

/** A server that checks the strength of passwords gets them as text. */
export async function plainPasswords(server: Provider): Promise<Figures> {
  const program = { ...SHOP, admin: { hashesPasswords: false } };
  succeeded(await setUp(server, program));
  await server.query('postgres', 'postgres', `ALTER ROLE ${ADMIN} SET session_preload_libraries = passwordcheck`);
  server.stage.secrets.set('db-web-password', { password: "a 'quoted' \\ :password 1" });
  server.stage.secrets.set('db-clerk-password', { password: 'weak' });
  const outcome = await setUp(server, program);
  failedWith(outcome, 'the password of clerk');
  expected(!(outcome.out + outcome.err).includes('weak'), `the log has the password: ${outcome.err}`);
  await server.query('web', 'orders', INSERT);
  return { rejected: 1 };
}

const slotOf = (server: Provider) =>
  server.query('postgres', 'orders', "SELECT pubname FROM pg_publication WHERE pubname LIKE '%connect_cdc'");

/**
 * A capture gets its publication and the right to replicate, and loses its slot when it is removed. On version 15 only
 * a superuser can give that right, so there the server has the group with which RDS does it.
 */
export async function capture(server: Provider): Promise<Figures> {
  await addForeignApplication(server);
  const rds = ['CREATE ROLE rds_replication', `GRANT rds_replication TO ${ADMIN} WITH ADMIN OPTION`];
  await server.query('postgres', 'postgres', `ALTER ROLE ${ADMIN} REPLICATION`, ...(server.major < 16 ? rds : []));
  const before = await describe(server, FOREIGN);
  const program = {
    ...SHOP,
    ...WITHOUT_TRIGGER,
    captured: ['public.items', 'public.notes'],
    props: { retainedWal: Size.mebibytes(8) },
  };
  const watch = () => server.runJob(declareManaging(server.port, program), 'captures');
  const replicates = () =>
    server.query(
      'postgres',
      'postgres',
      "SELECT rolreplication OR pg_has_role(oid, to_regrole('rds_replication'), 'MEMBER') IS TRUE FROM pg_roles WHERE rolname = 'connect_cdc'",
    );

  const first = await setUp(server, program);
  succeeded(first);
  expected(first.err.includes('set max_slot_wal_keep_size'), `no warning: ${first.err}`);
  same(await replicates(), 't', 'the right to replicate');
  await server.query('web', 'orders', "INSERT INTO notes VALUES ('a')", "UPDATE notes SET note = 'b'");
  failedWith(await watch(), 'does not exist');
  const slot = await slotOf(server);
  await server.query('postgres', 'orders', `SELECT pg_create_logical_replication_slot('${slot}', 'pgoutput')`);
  succeeded(await watch());
  await server.query('crm', 'crm', 'INSERT INTO leads SELECT generate_series(1, 100000)');
  failedWith(await watch(), `${slot} retains`);
  await server.query('web', 'orders', 'ALTER TABLE items ENABLE ROW LEVEL SECURITY');
  failedWith(await watch(), 'row-level security of public.items');

  succeeded(await setUp(server, BLOG));
  same(await server.query('postgres', 'postgres', 'SELECT count(*) FROM pg_replication_slots'), '2', 'the slots');
  succeeded(await setUp(server, SHOP));
  same(
    await server.query('postgres', 'postgres', 'SELECT slot_name FROM pg_replication_slots'),
    'cdk8s_data_crm',
    'the slots',
  );
  same(await slotOf(server), '', 'the publication');
  same(await replicates(), 'f', 'the right to replicate');
  same(await describe(server, FOREIGN), before, 'the foreign objects');
  return { changes: 2 };
}

/** Without an administrator, the CronJob of a capture only reports, and names the publication that is missing. */
export async function foreignCapture(server: Provider): Promise<Figures> {
  await addForeignApplication(server);
  server.stage.secrets.set('crm-login', { username: 'crm', password: PASSWORD });
  const props = { login: { secret: Secret.fromSecretName(Testing.chart(), 'login', 'crm-login') } };
  const objects = declareManaging(server.port, {
    ...WITHOUT_TRIGGER,
    database: 'crm',
    grants: {},
    captured: ['crm.leads'],
    props,
  });
  const before = await describe(server, '');
  const outcome = await server.runJob(objects, 'captures');
  failedWith(outcome, 'has no publication');
  same(await describe(server, ''), before, 'the objects of the server');
  const [statement, slot] = /CREATE PUBLICATION (\w+) .*/.exec(outcome.err)!;
  await server.query('crm', 'crm', statement);
  await server.query('postgres', 'crm', `SELECT pg_create_logical_replication_slot('${slot}', 'pgoutput')`);
  const partial = await server.runJob(objects, 'captures');
  failedWith(partial, 'crm.leads does not log whole rows');
  await server.query('crm', 'crm', /ALTER TABLE .* FULL/.exec(partial.err)![0]);
  succeeded(await server.runJob(objects, 'captures'));
  return { changes: 1 };
}
