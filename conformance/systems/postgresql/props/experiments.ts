// Experiments with the settings, limits, memberships, schemas and extensions of a program. Each runs on all backends.
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { Backend } from '../access/backend';
import { Program, User } from '../access/programs';
import { same } from '../processes/provider';

const WEB: User = { grant: 'allowReadWrite' };
const READER: User = { grant: 'allowRead' };

async function expectRefused(backend: Backend, user: string, statement: string, reason = 'permission denied') {
  const { err } = await backend.attempt(user, statement);
  expected(err.includes(reason), `${user} got ${err || 'no error'} for ${statement}`);
}

/** Runs the statements that the log names for a superuser, and returns their number. */
async function followLog(backend: Backend, log: string): Promise<number> {
  const statements = [...new Set(log.match(/(?<=As a superuser, run in the database \w+: ).*/g))];
  if (statements.length > 0) await backend.asAdministrator(...statements);
  return statements.length;
}

/** Returns the settings of a new session, the user's limit and that of the database. */
function showSession(backend: Backend, user: string): Promise<string> {
  const names = ['statement_timeout', 'lock_timeout', 'work_mem', 'search_path', 'TimeZone', 'application_name'];
  return backend.query(
    user,
    `SELECT ${names.map((name) => `current_setting('${name}')`)}, rolconnlimit, datconnlimit
      FROM pg_roles, pg_database WHERE rolname = session_user AND datname = current_database()`,
  );
}

const UNTIDY = "it's \\ :owner";

/** Declared values apply, change and are undone. Those that a person has set before or meanwhile stay. */
export async function settings(backend: Backend): Promise<Figures> {
  const plain: Program = { users: { web: WEB, report: READER } };
  const limited = (timeout: string, connections: number): Program => ({
    database: {
      config: { search_path: '"$user", "My, Schema", Order, public', timezone: 'Asia/Tokyo', work_mem: '5MB' },
      connectionLimit: connections + 10,
    },
    users: {
      web: WEB,
      report: {
        ...READER,
        config: { statement_timeout: timeout, lock_timeout: '3s', work_mem: '7MB', application_name: UNTIDY },
        connectionLimit: connections,
      },
    },
  });
  await backend.apply(plain);
  await backend.asAdministrator(
    "ALTER ROLE report SET statement_timeout = '1h'",
    'ALTER DATABASE orders SET search_path = "Hand Made", public',
    "ALTER DATABASE orders SET timezone = 'UTC'",
    'ALTER DATABASE orders CONNECTION LIMIT 50',
  );
  const original = await showSession(backend, 'report');

  await backend.apply(limited('30s', 1));
  const path = '"$user", "My, Schema", "order", public';
  same(await showSession(backend, 'report'), `30s|3s|7MB|${path}|Asia/Tokyo|psql|1|11`, 'the declared values');
  same(await showSession(backend, 'web'), `0|0|5MB|${path}|Asia/Tokyo|psql|-1|11`, 'the values of another user');
  const stored = `SELECT count(*) FROM pg_roles WHERE $$application_name=${UNTIDY}$$ = ANY (rolconfig)`;
  same(await backend.query('web', stored), '1', 'the roles with the untidy value');
  const second = await backend.attempt('report', '\\connect orders');
  expected(second.err.includes('too many connections for role'), `a second connection got ${second.err}`);

  await backend.apply(limited('500ms', 2));
  await expectRefused(backend, 'report', 'SELECT pg_sleep(60)', 'statement timeout');
  await backend.asAdministrator("ALTER ROLE report SET lock_timeout = '9s'");
  await backend.apply(plain);
  same(await showSession(backend, 'report'), original.replace('1h|0|', '1h|9s|'), 'the values after their removal');
  return { changes: 3 };
}

/** The settings of a database that would end or mislead a session don't stop the Job. */
export async function hostileDefaults(backend: Backend): Promise<Figures> {
  const database = {
    config: { default_transaction_read_only: 'on', quote_all_identifiers: 'on', standard_conforming_strings: 'off' },
  };
  await backend.apply({ database, users: { web: WEB } });
  await expectRefused(backend, 'web', 'CREATE TABLE items ()', 'read-only transaction');
  await backend.query('web', 'SET default_transaction_read_only = off', 'CREATE TABLE items ()');
  await backend.apply({ database, users: { web: WEB, clerk: { grant: 'allowReadWriteData' } } });
  await backend.apply({ users: { web: WEB, clerk: { grant: 'allowReadWriteData' } } });
  await backend.query('clerk', 'INSERT INTO items DEFAULT VALUES');
  return { changes: 2 };
}

/** A declared group gives its privileges, also to a successor, until it is removed. One that a person gave stays. */
export async function memberships(backend: Backend): Promise<Figures> {
  const program = (memberOf: string[], others: Program['users'] = {}) => ({
    users: { web: WEB, report: { ...READER, memberOf }, ...others },
  });
  await backend.apply(program([]));
  await backend.asAdministrator('CREATE ROLE "Auditors"', 'CREATE ROLE oncall');
  await backend.query('web', 'CREATE TABLE audit ()', 'GRANT INSERT ON audit TO "Auditors"');
  if (!backend.hasOperator) await backend.asAdministrator('GRANT oncall TO report');
  const groups = `SELECT string_agg(name, ',') FROM unnest('{Auditors,oncall,pg_monitor}'::text[]) AS name WHERE pg_has_role(name, 'USAGE')`;
  const declared = ['Auditors', 'oncall', 'pg_monitor'];

  await backend.apply(program(declared, { report2: { successorOf: 'report', memberOf: declared } }));
  for (const user of ['report', 'report2']) {
    await backend.expectSoon(user, groups, declared.join());
    await backend.query(user, 'INSERT INTO audit DEFAULT VALUES', 'SELECT FROM pg_ls_waldir()');
  }
  await backend.apply(program([]));
  await backend.expectSoon('report', groups, backend.hasOperator ? '' : 'oncall');
  await expectRefused(backend, 'report', 'INSERT INTO audit DEFAULT VALUES');
  return { changes: 2 };
}

type SchemaLevel = 'allowRead' | 'allowReadWriteData' | 'allowReadWrite';

/** Returns a program with the schema `mart`, and a grant on it for some users. */
export function withMart(users: Program['users'], grants: Record<string, SchemaLevel>): Program {
  return {
    users,
    extend: (database, declared) => {
      const mart = database.addSchema('mart');
      for (const [name, level] of Object.entries(grants)) mart[level](declared[name]);
    },
  };
}

const SCHEMA_USERS = { web: WEB, report: READER, dbt: READER, bi: {}, loader: {} };
const SCHEMA_GRANTS = { dbt: 'allowReadWrite', bi: 'allowRead', loader: 'allowReadWriteData' } as const;

/** The grants of a schema cover exactly that schema. A removed grant ends, and a removed schema keeps its tables. */
export async function schemas(backend: Backend): Promise<Figures> {
  await backend.apply(withMart({ web: WEB, report: READER, dbt: READER }, { dbt: 'allowReadWrite' }));
  await backend.query(
    'web',
    "CREATE TABLE people AS SELECT 'Ann' AS name, 1 AS ssn",
    'REVOKE SELECT ON people FROM orders_reader',
    'GRANT SELECT (name) ON people TO orders_reader',
    'CREATE TABLE mart.regions ()',
  );
  await backend.query(
    'dbt',
    'CREATE TABLE mart.totals (id serial)',
    'CREATE VIEW mart.names AS SELECT name FROM people',
    'CREATE VIEW mart.everyone AS SELECT * FROM people',
    'INSERT INTO mart.regions DEFAULT VALUES',
    "COMMENT ON SCHEMA mart IS 'for analysts'",
  );

  await backend.apply(withMart(SCHEMA_USERS, SCHEMA_GRANTS));
  await backend.query('dbt', 'CREATE TABLE mart.later ()', 'ALTER TABLE mart.totals ADD note text');
  for (const user of ['web', 'report', 'bi', 'loader']) {
    await backend.query(user, 'SELECT FROM mart.totals, mart.later, mart.regions, mart.names');
    await expectRefused(backend, user, 'SELECT ssn FROM mart.everyone');
  }
  await backend.query('loader', 'INSERT INTO mart.totals DEFAULT VALUES', 'DELETE FROM mart.later');
  const beyondGrants = [
    ['dbt', 'CREATE TABLE public.mine ()'],
    ['dbt', 'DELETE FROM people'],
    [
      'dbt',
      'CREATE TRIGGER mine BEFORE UPDATE ON mart.regions FOR EACH ROW EXECUTE FUNCTION suppress_redundant_updates_trigger()',
    ],
    ['bi', 'SELECT name FROM people'],
    ['bi', 'DELETE FROM mart.totals'],
    ['loader', 'SELECT name FROM people'],
    ['loader', 'CREATE TABLE mart.mine ()'],
    ['report', 'DELETE FROM mart.totals'],
  ];
  for (const [user, statement] of beyondGrants) await expectRefused(backend, user, statement);

  await backend.query('web', 'REVOKE SELECT ON mart.regions FROM orders__mart_reader');
  await backend.apply(withMart(SCHEMA_USERS, { bi: 'allowRead', loader: 'allowReadWrite' }));
  await expectRefused(backend, 'bi', 'SELECT FROM mart.regions');
  await expectRefused(backend, 'dbt', 'DELETE FROM mart.totals');
  await expectRefused(backend, 'dbt', 'DROP TABLE mart.totals', 'must be owner');
  await expectRefused(backend, 'web', 'SELECT ssn FROM mart.everyone');
  await backend.query('loader', 'ALTER TABLE mart.totals DROP note', 'CREATE TABLE mart.loaded ()');

  const repairs = await followLog(backend, await backend.apply({ users: { ...SCHEMA_USERS, loader: READER } }));
  expected(repairs === 0 || backend.hasOperator, 'the Job needs a person');
  await backend.expectSoon('loader', "SELECT has_schema_privilege('mart', 'CREATE')", 'f');
  await expectRefused(backend, 'loader', 'DELETE FROM mart.loaded');
  await expectRefused(backend, 'bi', 'SELECT FROM mart.totals');
  same(await backend.query('report', 'SELECT count(*) FROM mart.totals'), '1', 'the rows of the removed schema');
  await backend.query('web', 'DELETE FROM mart.loaded', 'CREATE TABLE mart.migrated ()');
  return { changes: 3, rejected: beyondGrants.length, repairs };
}

/** Declaring a schema for one user does not open it to the readers from which it is hidden. */
export async function hiddenSchema(backend: Backend): Promise<Figures> {
  const users = { web: WEB, report: READER, bi: {} };
  await backend.apply({ users });
  await backend.query(
    'web',
    'CREATE SCHEMA mart',
    'CREATE TABLE mart.keys ()',
    'CREATE TABLE items ()',
    'REVOKE USAGE ON SCHEMA mart FROM orders_reader',
  );
  for (const level of ['allowRead', 'allowReadWrite'] as const) {
    await backend.apply(withMart(users, { bi: level }));
    await backend.expectSoon('bi', 'SELECT count(*) FROM mart.keys', '0');
    await backend.query('web', 'ALTER TABLE mart.keys SET (fillfactor = 90)');
    await expectRefused(backend, 'report', 'SELECT FROM mart.keys');
  }
  await backend.apply({ users, extend: (database, { bi }) => database.addSchema('public').allowRead(bi) });
  await backend.expectSoon('bi', 'SELECT count(*) FROM items', '0');
  await expectRefused(backend, 'bi', 'SELECT FROM mart.keys');
  await expectRefused(backend, 'report', 'SELECT FROM mart.keys');
  return { changes: 3 };
}

/** A new group reaches the tables in `public`, although not all roles may use that schema. */
export async function closedPublicSchema(backend: Backend): Promise<Figures> {
  await backend.apply({ users: { web: WEB, report: READER } });
  await backend.query('web', 'CREATE TABLE items ()');
  await backend.asAdministrator('REVOKE USAGE ON SCHEMA public FROM PUBLIC');
  await backend.apply({ users: { web: WEB, report: READER, clerk: { grant: 'allowReadWriteData' } } });
  await backend.query('clerk', 'INSERT INTO public.items DEFAULT VALUES');
  await expectRefused(backend, 'report', 'SELECT FROM public.items');
  return { changes: 1 };
}

/** A migration builds a second schema, and swaps the names. The grants then cover the new one. */
export async function swappedSchema(backend: Backend): Promise<Figures> {
  const program = withMart({ web: WEB, bi: {} }, { bi: 'allowRead' });
  await backend.apply(program);
  await backend.query('web', 'CREATE SCHEMA next', 'CREATE TABLE next.totals ()');
  await backend.query('web', 'ALTER SCHEMA mart RENAME TO former', 'ALTER SCHEMA next RENAME TO mart');
  await backend.apply(program);
  await backend.query('web', 'CREATE TABLE mart.later ()');
  await backend.query('bi', 'SELECT FROM mart.totals, mart.later');
  return { changes: 1 };
}

const SCHEMA_OF_EXTENSION = "SELECT extnamespace::regnamespace FROM pg_extension WHERE extname = 'pg_trgm'";

/** All users of the database can use an extension in its schema, and no owner of a schema can drop it. */
export async function extensionSchema(backend: Backend): Promise<Figures> {
  const database = {
    extensions: ['citext', 'pg_trgm'],
    extensionSchemas: { citext: 'extensions', pg_trgm: 'mart' },
    config: { search_path: 'public, extensions' },
  };
  const users = { web: WEB, report: READER, dbt: {} };
  await backend.apply({ ...withMart(users, { dbt: 'allowReadWrite' }), database });
  for (const user of Object.keys(users)) await backend.expectSoon(user, "SELECT 'Ann'::citext = 'ann'", 't');
  await backend.query('dbt', 'CREATE TABLE mart.totals ()');
  await expectRefused(backend, 'dbt', 'DROP SCHEMA mart CASCADE', 'must be owner');
  return { changes: 1 };
}

/** An installed extension moves to its schema and back. An operator needs the name of the default schema for that. */
export async function movedExtension(backend: Backend): Promise<Figures> {
  const program = (schema?: string): Program => ({
    database: { extensions: ['pg_trgm'], extensionSchemas: schema ? { pg_trgm: schema } : {} },
    users: { web: WEB },
  });
  await backend.apply(program());
  await backend.apply(program('extensions'));
  await backend.expectSoon('web', SCHEMA_OF_EXTENSION, 'extensions');
  await backend.apply(program(backend.hasOperator ? 'public' : undefined));
  await backend.expectSoon('web', SCHEMA_OF_EXTENSION, 'public');
  await backend.query('web', 'CREATE TABLE extensions.kept ()');
  return { changes: 2 };
}

/** The experiments that run on all backends: the title, the name in the proof, and the function. */
export const ON_ALL_BACKENDS: [string, string, (backend: Backend) => Promise<Figures>][] = [
  ['applies and undoes settings and limits', 'settings', settings],
  ['is not stopped by the settings of a database', 'hostile-defaults', hostileDefaults],
  ['applies and undoes memberships', 'memberships', memberships],
  ['limits the grants of a schema to it', 'schemas', schemas],
  ['keeps a declared schema hidden from readers', 'hidden-schema', hiddenSchema],
  ['opens a closed schema public only to a new group', 'closed-public', closedPublicSchema],
  ['grants a schema that has replaced the declared one', 'swapped-schema', swappedSchema],
  ['creates an extension in its schema', 'extension-schema', extensionSchema],
];
