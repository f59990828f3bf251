// Experiments in which an import must give nobody more than the source did, and take nothing from the application.
import { ImportingProgram, SOURCE_SECRET } from './declaration';
import { DENIED, Move, SOURCE } from './importing';
import { PASSWORD, same, succeeded } from './provider';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';

const PEOPLE = ['CREATE TABLE people (name text, ssn text)', "INSERT INTO people VALUES ('ann', '1'), ('bob', '2')"];

/** Creates roles, and then runs statements in the source as its owner `app`. `RESET ROLE` leads to the superuser. */
export async function fillSource(move: Move, roles: string[], ...statements: string[]): Promise<void> {
  const created = roles.map((role) => `CREATE ROLE ${role} LOGIN`);
  await move.source.query('postgres', SOURCE, ...created, 'SET ROLE app', ...statements);
}

/** Imports the source as its superuser, runs the setup Job once more, and returns the log of the import. */
export async function importAll(move: Move, program: ImportingProgram = {}): Promise<string> {
  move.stage.secrets.set(SOURCE_SECRET, { username: 'postgres', password: PASSWORD });
  const objects = move.declare(program);
  const variables: Record<string, string> = program.hasOperator ? await actAsOperator(move, objects) : {};
  succeeded(await move.target.setUp(objects, variables));
  const log = succeeded(await move.import(objects, variables));
  succeeded(await move.target.setUp(objects, variables));
  return log;
}

/** Creates the roles and the database as CloudNativePG does, and returns the variables with which the Jobs log in. */
async function actAsOperator({ stage, target }: Move, objects: KubeObject[]): Promise<Record<string, string>> {
  const { managed, postgresql } = objects.find(({ kind }) => kind === 'Cluster')!.spec;
  const { owner } = objects.find(({ kind }) => kind === 'Database')!.spec;
  const roles: { name: string; login?: boolean; superuser?: boolean; inRoles?: string[] }[] = managed.roles;
  const password = 'secret';
  for (const { name } of roles) stage.secrets.set(`db-${name}-password`, { password });
  stage.secrets.set('db-server-tls', { 'ca.crt': stage.pem('ca.crt') });
  stage.pki.sign('standby', '/CN=streaming_replica', 'extendedKeyUsage=clientAuth');
  stage.secrets.set('db-replication', { 'tls.crt': stage.pem('standby.crt'), 'tls.key': stage.pem('standby.key') });
  stage.write('data', {
    'pg_hba.conf': ['hostssl all postgres all cert clientname=DN map=admin', ...postgresql.pg_hba].join('\n'),
    'pg_ident.conf': ['admin "CN=db-postgres,O=shop" postgres', ...(postgresql.pg_ident ?? [])].join('\n'),
  });
  await target.asSuperuser(
    'SELECT pg_reload_conf()',
    ...roles.map(({ name, login }) => `CREATE ROLE ${name} ${login ? 'LOGIN' : ''} PASSWORD '${password}'`),
    ...roles.filter(({ superuser }) => superuser).map(({ name }) => `ALTER ROLE ${name} SUPERUSER PASSWORD NULL`),
    ...roles.flatMap(({ name, inRoles = [] }) => inRoles.map((group) => `GRANT ${group} TO ${name}`)),
    `CREATE DATABASE ${owner} OWNER ${owner}`,
    `CREATE DATABASE orders OWNER ${owner}`,
    '\\connect orders',
    'CREATE EXTENSION pg_stat_statements',
  );
  return { PGPASSWORD: password };
}

export function countWarnings(log: string): Figures {
  return { warnings: log.split('\n').filter((line) => line.startsWith('warning')).length };
}

/** `clerk` has its privileges through a group, and no user has the name of `cron`. */
export async function privateObjects(move: Move, hasOperator: boolean): Promise<Figures> {
  await fillSource(
    move,
    ['visitors', 'clerk IN ROLE visitors', 'cron'],
    ...PEOPLE,
    'CREATE EXTENSION pg_trgm',
    "CREATE FUNCTION open() RETURNS int LANGUAGE sql AS 'SELECT 1'",
    'ALTER DEFAULT PRIVILEGES REVOKE ALL ON FUNCTIONS FROM PUBLIC',
    'ALTER DEFAULT PRIVILEGES REVOKE ALL ON TYPES FROM PUBLIC',
    "CREATE FUNCTION purge(json) RETURNS void SECURITY DEFINER LANGUAGE sql AS 'DELETE FROM public.people WHERE false'",
    `CREATE PROCEDURE "it's"() LANGUAGE sql AS ''`,
    'CREATE DOMAIN pin AS int',
    'ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT EXECUTE ON FUNCTIONS TO visitors',
    'GRANT SELECT ON people TO visitors',
    'GRANT EXECUTE ON FUNCTION purge TO visitors',
    `GRANT EXECUTE ON PROCEDURE "it's" TO cron`,
    'REVOKE ALL ON SCHEMA public FROM PUBLIC',
    'GRANT USAGE ON SCHEMA public TO visitors',
    'RESET ROLE',
    'REVOKE ALL ON FUNCTION pg_sleep(float8), show_limit() FROM PUBLIC',
    'REVOKE ALL ON pg_stat_statements_info, pg_settings FROM PUBLIC',
    'REVOKE ALL ON LANGUAGE plpgsql FROM PUBLIC',
    'GRANT ALL ON FUNCTION pg_sleep(float8), pg_ls_dir(text) TO app',
    'GRANT ALL ON LANGUAGE plpgsql TO app',
    'GRANT ALL ON FUNCTION show_limit() TO clerk',
  );
  const log = await importAll(move, {
    grants: { web: 'allowReadWrite', clerk: 'allowReadWriteData', report: 'allowRead' },
    hasOperator,
  });
  await move.checkAnswers('report', { "SELECT purge('1')": DENIED });
  if (hasOperator) await move.followAdvice(log, 'only a superuser can change that');
  await move.checkAnswers('web', {
    "CREATE FUNCTION later() RETURNS int LANGUAGE plpgsql AS 'BEGIN RETURN 2; END'": '',
    "SELECT pg_sleep(0), purge('1')": '|',
    "SELECT count(*) > 0 FROM pg_ls_dir('.')": DENIED,
  });
  await move.checkAnswers('report', {
    'SELECT open()': '1',
    'SELECT later()': DENIED,
    'CALL "it\'s"()': DENIED,
    'SELECT pg_sleep(0)': DENIED,
    'SELECT show_limit()': DENIED,
    'SELECT FROM pg_stat_statements_info': DENIED,
    'SELECT FROM pg_settings': DENIED,
    "SELECT has_schema_privilege('public', 'public', 'USAGE')": 'f',
  });
  await move.checkAnswers('clerk', {
    "SELECT purge('1'), later(), show_limit()": '|2|0.3',
    "DO 'BEGIN END'": DENIED,
    'CREATE TEMPORARY TABLE pins (value pin)': DENIED,
    'CALL "it\'s"()': DENIED,
  });

  for (const text of ['role cron could use', 'new functions are', 'orders_owner had', 'clerk keeps privileges']) {
    await move.followAdvice(log, text);
  }
  await move.checkAnswers('clerk', { 'CALL "it\'s"()': '', "SELECT purge('1')": DENIED });
  await move.checkAnswers('web', {
    "CREATE FUNCTION latest() RETURNS int LANGUAGE sql AS 'SELECT 3'": '',
    "SELECT count(*) > 0 FROM pg_ls_dir('.')": 't',
  });
  await move.checkAnswers('report', { 'SELECT latest()': '3' });
  return countWarnings(log);
}

/** The source has no `report` and no `web`. `audit` reads more than `bi`, and no reader sees the schema `vault`. */
export async function hiddenData(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['bi', 'audit', 'clerk', 'former'],
    ...PEOPLE,
    'CREATE TABLE log (id serial)',
    'CREATE SCHEMA vault',
    'CREATE TABLE vault.keys ()',
    'GRANT SELECT (name) ON people TO bi, former',
    'GRANT SELECT ON people, log TO audit',
    'GRANT SELECT, UPDATE (name) ON people TO clerk',
    'GRANT INSERT, TRUNCATE ON log TO clerk',
    'GRANT UPDATE ON log_id_seq TO clerk',
  );
  const log = await importAll(move, {
    grants: {
      bi: 'allowRead',
      audit: 'allowRead',
      report: 'allowRead',
      clerk: 'allowReadWriteData',
      web: 'allowReadWriteData',
    },
  });
  const [ssn, keys] = ['SELECT max(ssn) FROM people', 'SELECT count(*) FROM vault.keys'];
  await move.checkAnswers('bi', { [ssn]: DENIED, 'SELECT max(name) FROM people': 'bob', 'TABLE log': DENIED });
  for (const user of ['audit', 'report']) await move.checkAnswers(user, { [ssn]: '2', [keys]: DENIED });
  await move.checkAnswers('clerk', {
    'UPDATE people SET name = name': '',
    'UPDATE people SET ssn = ssn': DENIED,
    'INSERT INTO log DEFAULT VALUES': '',
    'DELETE FROM log': DENIED,
    'TRUNCATE log': DENIED,
  });
  await move.checkAnswers('web', { [keys]: '0', 'DELETE FROM log': '' });
  expected(log.includes("the name of the source's role former"), `the log does not name the role: ${log}`);

  for (const text of ['the group orders_reader lacks', 'clerk had privileges']) await move.followAdvice(log, text);
  await move.checkAnswers('bi', { [ssn]: '2', [keys]: '0' });
  await move.checkAnswers('clerk', { 'TRUNCATE log': '' });
  return countWarnings(log);
}

/** The source is a cluster of this library, as in a move to an operator. */
export async function ownGroups(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['orders_reader', 'orders_writer'],
    ...PEOPLE,
    "CREATE FUNCTION private() RETURNS int LANGUAGE sql AS 'SELECT 1'",
    'REVOKE ALL ON FUNCTION private FROM PUBLIC',
    'GRANT ALL ON FUNCTION private TO orders_writer',
    'GRANT SELECT (name) ON people TO orders_reader',
    'GRANT SELECT, INSERT ON people TO orders_writer',
  );
  const log = await importAll(move, { grants: { web: 'allowReadWriteData', report: 'allowRead' } });
  await move.checkAnswers('report', {
    'SELECT ssn FROM people': DENIED,
    'SELECT max(name) FROM people': 'bob',
    'SELECT private()': DENIED,
  });
  await move.checkAnswers('web', { 'SELECT private(), max(ssn) FROM people': '1|2', 'DELETE FROM people': DENIED });
  expected(!log.includes('keeps privileges'), `a user has privileges that its group could have: ${log}`);
  return countWarnings(log);
}

/** `bi` and `report` may read only the schema `mart`. The experiment creates that schema's group as the setup Job does. */
export async function schemaGroups(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['bi'],
    ...PEOPLE,
    'CREATE SCHEMA mart CREATE TABLE sales (total int, customer text)',
    'GRANT USAGE ON SCHEMA mart TO bi',
    'GRANT SELECT (total) ON mart.sales TO bi',
    'GRANT SELECT ON people TO bi',
  );
  const program = { grants: { web: 'allowReadWrite', bi: undefined, report: undefined } } as const;
  await move.setUp(move.declare(program));
  await move.target.asSuperuser(
    '\\connect orders',
    'CREATE ROLE orders__mart_reader ROLE bi, report',
    'CREATE SCHEMA mart AUTHORIZATION orders_owner',
    'GRANT USAGE ON SCHEMA mart TO orders__mart_reader',
    'ALTER DEFAULT PRIVILEGES FOR ROLE orders_owner IN SCHEMA mart GRANT SELECT ON TABLES TO orders__mart_reader',
  );
  const log = await importAll(move, program);
  for (const user of ['bi', 'report']) {
    await move.checkAnswers(user, {
      'SELECT total FROM mart.sales': '',
      'SELECT customer FROM mart.sales': DENIED,
      'TABLE people': DENIED,
    });
  }
  await move.followAdvice(log, 'bi had privileges');
  await move.checkAnswers('bi', { 'SELECT count(*) FROM people': '2' });
  return countWarnings(log);
}

function tableWithPolicies(name: string, isForced: boolean, ...clauses: string[]): string[] {
  return [
    `CREATE TABLE ${name} AS SELECT id, 'api' AS login FROM generate_series(1, 3) AS id`,
    `GRANT SELECT ON ${name} TO api, staff, boss`,
    `ALTER TABLE ${name} ENABLE ROW LEVEL SECURITY${isForced ? ', FORCE ROW LEVEL SECURITY' : ''}`,
    ...clauses.map((clause, index) => `CREATE POLICY rule_${index} ON ${name} ${clause}`),
  ];
}

/** `api` becomes an owner. `bi` is in the group `staff` only in the source, and `report` is a new reader. */
export async function policies(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['api', 'staff', 'bi IN ROLE staff', 'boss BYPASSRLS', 'clerk'],
    ...tableWithPolicies('permitted', true, 'TO api USING (id < 3)', 'TO staff USING (id = 1)'),
    ...tableWithPolicies('restricted', true, 'USING (true)', 'AS RESTRICTIVE TO api, staff, boss USING (id = 1)'),
    ...tableWithPolicies('unforced', false, 'TO api USING (id = 1)'),
    'CREATE TABLE owned AS SELECT 1 AS id',
    ...tableWithPolicies('named', true, 'USING (login = current_user)'),
    // With this, `api` is no reader of the source.
    'GRANT INSERT ON named TO api',
    'RESET ROLE',
    'ALTER TABLE owned OWNER TO clerk, ENABLE ROW LEVEL SECURITY',
  );
  const log = await importAll(move, {
    grants: {
      api: 'allowReadWrite',
      staff: undefined,
      bi: 'allowRead',
      report: 'allowRead',
      boss: 'allowRead',
      clerk: 'allowReadWriteData',
    },
  });
  const count = (table: string) => `SELECT count(*) FROM ${table}`;
  await move.checkAnswers('api', { [count('permitted')]: '2', [count('restricted')]: '1' });
  await move.checkAnswers('bi', { [count('permitted')]: '1', [count('restricted')]: '1' });
  await move.checkAnswers('report', { [count('permitted')]: '0', [count('restricted')]: '1' });

  for (const text of ['limits api', 'reads CURRENT_USER', 'bypasses row-level']) await move.followAdvice(log, text);
  await move.checkAnswers('api', { [count('unforced')]: '1', [count('named')]: '3' });
  await move.checkAnswers('boss', { [count('permitted')]: '3', [count('restricted')]: '3' });
  await move.checkAnswers('clerk', { [count('owned')]: '1' });
  await move.followAdvice(log, 'on public.restricted also gets');
  await move.checkAnswers('report', { [count('restricted')]: '3' });
  return countWarnings(log);
}

/** `analyst` sees one row of `people`, and no row of `keys`. */
export async function limitedOwners(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['analyst'],
    ...PEOPLE,
    'CREATE TABLE keys ()',
    'CREATE TABLE cities AS SELECT 1 AS id',
    'ALTER TABLE people ENABLE ROW LEVEL SECURITY',
    "CREATE POLICY one ON people USING (name = 'ann')",
    'GRANT SELECT ON people, cities TO analyst',
    'GRANT CREATE ON SCHEMA public TO analyst',
    "CREATE FUNCTION of_owner() RETURNS int SECURITY DEFINER LANGUAGE sql AS 'SELECT 1'",
    'SET ROLE analyst',
    'CREATE VIEW filtered AS TABLE people',
    'CREATE VIEW forbidden AS TABLE keys',
    'CREATE VIEW harmless AS TABLE cities',
    'CREATE VIEW invoked WITH (security_invoker) AS TABLE people',
    'CREATE MATERIALIZED VIEW stored AS TABLE people',
    'CREATE MATERIALIZED VIEW indirect AS TABLE invoked',
    "CREATE FUNCTION total() RETURNS bigint SECURITY DEFINER LANGUAGE sql AS 'SELECT count(*) FROM public.people'",
    "CREATE FUNCTION fired() RETURNS trigger SECURITY DEFINER LANGUAGE plpgsql AS 'BEGIN RAISE ''%'', current_user; END'",
    'RESET ROLE',
    'CREATE VIEW stacked AS TABLE filtered',
    'GRANT SELECT ON stacked TO analyst',
    'CREATE TRIGGER fired BEFORE INSERT ON cities EXECUTE FUNCTION fired()',
  );
  const log = await importAll(move, { grants: { web: 'allowReadWriteData', report: 'allowRead' } });
  const closed = ['filtered', 'forbidden', 'stored', 'indirect', 'stacked', 'total()'];
  for (const user of ['report', 'web']) {
    await move.checkAnswers(user, {
      ...Object.fromEntries(closed.map((name) => [`SELECT FROM ${name}`, DENIED])),
      'SELECT of_owner(), id, name FROM harmless, invoked': '1|1|ann',
    });
  }
  await move.checkAnswers('web', { 'DELETE FROM harmless': DENIED });

  await move.followAdvice(log, 'ran with the fewer privileges of analyst');
  await move.checkAnswers('report', { 'SELECT total(), count(*) FROM filtered': '2|2' });
  const { err } = await move.attempt('web', 'INSERT INTO cities VALUES (2)');
  same(err.split('\n')[0], 'ERROR:  web', 'the role of the trigger');
  return countWarnings(log);
}

/** With a comment and two grants each, some are changed after the commit. */
const LARGE_OBJECTS = 500;

/** `app` owns the large objects, and becomes a user without ownership. */
export async function largeObjects(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['bi'],
    ...PEOPLE,
    `DO $$ BEGIN FOR id IN 1..${LARGE_OBJECTS} LOOP
      PERFORM lo_create(id);
      EXECUTE format('COMMENT ON LARGE OBJECT %s IS %L', id, E'first\\nCOMMIT;\\nlast');
    END LOOP; END $$`,
    'GRANT ALL ON LARGE OBJECT 1 TO bi',
  );
  const log = await importAll(move, { grants: { app: 'allowReadWriteData', bi: 'allowRead' } });
  await move.checkAnswers('app', {
    "SELECT count(*) FROM pg_description WHERE description = E'first\\nCOMMIT;\\nlast'": String(LARGE_OBJECTS),
    'SELECT count(lo_get(oid)) FROM pg_largeobject_metadata': String(LARGE_OBJECTS),
    "SELECT lo_put(1, 0, 'a')": '',
    'SELECT lo_unlink(3)': DENIED,
  });
  await move.checkAnswers('bi', {
    'SELECT lo_get(1)': '\\x61',
    'SELECT lo_get(2)': DENIED,
    "SELECT lo_put(1, 0, 'b')": DENIED,
  });
  await move.followAdvice(log, 'the large objects belong to');
  await move.checkAnswers('app', { 'SELECT lo_unlink(3)': '1' });
  return countWarnings(log);
}
