// Experiments in which the setup Job fails or warns, or creates what an operator would. Each Job ends after one try.
import { withMart } from './experiments';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { Backend } from '../access/backend';
import { Program } from '../access/programs';
import { same } from '../processes/provider';

const USERS: Program['users'] = { web: { grant: 'allowReadWrite' }, clerk: { grant: 'allowReadWriteData' } };

/** Returns the log of a Job that must fail. */
async function applyFailing(backend: Backend, program: Program, ...texts: string[]): Promise<string> {
  const log = await backend.apply(program).then(() => 'the Job has succeeded', String);
  expected(
    texts.every((text) => log.includes(text)),
    `the log lacks ${texts}: ${log}`,
  );
  return log;
}

/** An owner that migrates while an extension fails creates tables that all groups reach, in a closed database. */
export async function failedExtension(backend: Backend): Promise<Figures> {
  const users = { ...USERS, stranger: {} };
  const database = { extensions: ['dblink'], initSql: ['SELECT'] };
  await applyFailing(backend, { database, users }, 'permission denied to create extension');
  await backend.query('web', 'CREATE TABLE items (id serial)');
  const { err } = await backend.attempt('stranger', 'SELECT');
  expected(err.includes('permission denied for database'), `a user without a grant got ${err || 'no error'}`);
  await backend.apply({ users });
  await backend.query('clerk', 'INSERT INTO items DEFAULT VALUES');
  return { rejected: 1 };
}

/** Migrations may comment on a trusted extension, and update it. */
export async function ownedExtension(backend: Backend): Promise<Figures> {
  await backend.apply({ database: { extensions: ['btree_gist'] }, users: USERS });
  await backend.query('web', "COMMENT ON EXTENSION btree_gist IS 'indexes'", 'ALTER EXTENSION btree_gist UPDATE');
  return { changes: 1 };
}

/** A value that the server refuses fails the Job, but delays neither other values nor a revocation. */
export async function refusedSetting(backend: Backend): Promise<Figures> {
  const program = (timezone: string, users: Program['users']): Program => ({
    users: { ...users, report: { grant: 'allowRead', config: { timezone, work_mem: '9MB' } } },
  });
  const show = "SELECT current_setting('TimeZone'), current_setting('work_mem')";
  await backend.apply({ users: { ...USERS, report: { grant: 'allowRead' } } });
  const original = await backend.query('report', show);
  await backend.apply(program('Asia/Tokyo', USERS));
  const reduced = program('Middle/Earth', { web: USERS.web, clerk: {} });
  await applyFailing(
    backend,
    reduced,
    'invalid value for parameter',
    'has refused the user setting timezone of report',
  );
  same(await backend.query('report', show), 'Asia/Tokyo|9MB', 'the settings');
  expected((await backend.attempt('clerk', 'SELECT')).code !== 0, 'the revocation was delayed');
  await backend.apply({ users: { report: { grant: 'allowRead' } } });
  same(await backend.query('report', show), original, 'the settings after their removal');
  return { rejected: 1 };
}

/** While a lock keeps the Job from adding a successor to a restrictive policy, the successor can't log in. */
export async function lockedPolicy(backend: Backend): Promise<Figures> {
  await backend.apply({ users: USERS });
  await backend.query(
    'web',
    'CREATE TABLE items AS SELECT generate_series(1, 2) AS tenant',
    'ALTER TABLE items ENABLE ROW LEVEL SECURITY',
    'CREATE POLICY everyone ON items USING (true)',
    'CREATE POLICY first_tenant ON items AS RESTRICTIVE TO clerk USING (tenant = 1)',
  );
  const session = backend.attempt('web', 'BEGIN', 'SELECT FROM items', 'SELECT pg_sleep(600)');
  const sleeping = "FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
  await backend.expectSoon(undefined, `SELECT count(*) ${sleeping}`, '1');
  const rotating = { users: { ...USERS, clerk2: { successorOf: 'clerk' } } };
  await applyFailing(backend, rotating, 'lock timeout', 'the password of clerk2 is not set');
  const { err } = await backend.attempt('clerk2', 'SELECT FROM items');
  expected(err.includes('authentication failed'), `the successor got ${err || 'no error'}`);
  await backend.asAdministrator(`SELECT pg_terminate_backend(pid) ${sleeping}`);
  await session;
  await backend.apply(rotating);
  same(await backend.query('clerk2', 'SELECT tenant FROM items'), '1', 'the rows of the successor');
  return { rejected: 1 };
}

/** The Job names what a successor can't get, and its statements pass that on. */
export async function namedDifferences(backend: Backend): Promise<Figures> {
  await backend.apply(withMart(USERS, {}));
  await backend.query(
    'web',
    'CREATE SCHEMA clerk',
    'CREATE TABLE clerk.notes (author text)',
    'CREATE POLICY own_rows ON clerk.notes USING (author = current_user)',
  );
  await backend.asAdministrator('ALTER ROLE clerk CREATEROLE');
  const rotating = withMart({ ...USERS, clerk2: { successorOf: 'clerk' } }, {});
  const log = await backend.apply(rotating);
  expected(log.includes('the policy own_rows of clerk.notes depends on the name'), `no warning: ${log}`);
  const statements = log.match(/(?<=, run: ).*/g) ?? [];
  await backend.asAdministrator(...statements);
  await backend.query('clerk2', 'SELECT FROM notes', 'BEGIN', 'CREATE ROLE trial', 'ROLLBACK');
  expected(!(await backend.apply(rotating)).includes(', run: '), 'the Job still warns');
  return { repairs: statements.length };
}

/** A name that is used again still has the access that was revoked from its successor. The log has the repair. */
export async function reusedName(backend: Backend): Promise<Figures> {
  const { web, clerk } = USERS;
  await backend.apply({ users: { web, clerk } });
  await backend.asAdministrator('CREATE ROLE oncall ROLE clerk');
  await backend.query(
    'web',
    'CREATE TABLE items AS SELECT 1 AS id',
    'CREATE TABLE keys ()',
    'GRANT TRUNCATE ON items TO clerk',
    'GRANT TRUNCATE ON keys TO oncall',
    'ALTER TABLE items ENABLE ROW LEVEL SECURITY',
    'CREATE POLICY visible ON items TO clerk USING (true)',
  );
  await backend.apply({ users: { web, clerk, clerk2: { successorOf: 'clerk' } } });
  await backend.apply({ users: { web, clerk2: clerk } });
  await backend.asAdministrator('REVOKE oncall FROM clerk2');
  await backend.query('web', 'REVOKE ALL ON items FROM clerk2', 'ALTER POLICY visible ON items TO clerk');

  const log = await backend.apply({ users: { web, clerk2: clerk, clerk: { successorOf: 'clerk2' } } });
  const statements = log.match(/(?<=Unless that is intended, run: ).*/g) ?? [];
  await backend.asAdministrator(...statements);
  const access =
    "SELECT has_table_privilege('items', 'TRUNCATE'), has_table_privilege('keys', 'TRUNCATE'), count(*) FROM items";
  for (const user of ['clerk', 'clerk2']) same(await backend.query(user, access), 'f|f|0', `the access of ${user}`);
  return { repairs: statements.length };
}

/** A database that a person has dropped is created again with its `initSql`. */
export async function droppedDatabase(backend: Backend): Promise<Figures> {
  const program = { database: { initSql: ['CREATE TABLE items ()'] }, users: USERS };
  await backend.apply(program);
  await backend.asAdministrator('\\connect postgres', 'DROP DATABASE orders WITH (FORCE)');
  await backend.apply(program);
  await backend.query('clerk', 'INSERT INTO items DEFAULT VALUES');
  return { changes: 1 };
}
