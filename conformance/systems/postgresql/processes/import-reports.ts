// Experiments with sources that an import can't copy completely. Each follows the advice in the log.
import { countWarnings, fillSource, importAll } from './import-access';
import { Move, refusedWith, SOURCE } from './importing';
import { succeeded } from './provider';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';

const ITEMS = 'CREATE TABLE items AS SELECT generate_series(1, 3) AS id';

/** `app` finds its tables through `$user`, and no user has the name of `legacy`. */
export async function lostSettings(move: Move): Promise<Figures> {
  await fillSource(
    move,
    ['bi', 'clerk', 'legacy', 'stranger'],
    'CREATE SCHEMA app CREATE TABLE mine ()',
    'CREATE SCHEMA "Music" CREATE TABLE artist ()',
    'GRANT USAGE ON SCHEMA "Music" TO bi, clerk, legacy',
    'GRANT SELECT ON "Music".artist TO bi, clerk, legacy',
    'RESET ROLE',
    'ALTER ROLE bi SET search_path = "Music", public',
    "ALTER ROLE bi SET statement_timeout = '7min'",
    'ALTER ROLE clerk SET search_path = wrong',
    `ALTER ROLE clerk IN DATABASE "${SOURCE}" SET search_path = "Music"`,
    'ALTER ROLE legacy SET search_path = public, "Music"',
    'ALTER ROLE stranger SET search_path = elsewhere',
    `ALTER DATABASE "${SOURCE}" SET work_mem = '5MB'`,
    `ALTER DATABASE "${SOURCE}" SET app.key = 'hidden-key'`,
  );
  const grants = {
    app: 'allowReadWrite',
    bi: 'allowRead',
    clerk: 'allowReadWriteData',
    web: 'allowReadWrite',
  } as const;
  const log = await importAll(move, { grants });
  expected(!/hidden-key|elsewhere/.test(log), `the log has a key, or the setting of a foreign role: ${log}`);
  expected(log.includes("config: { search_path: 'app, public' } in addUser('app')"), `the log lacks the prop: ${log}`);
  const [, searchPath] = /config: { search_path: '(.*)' } in addDatabase/.exec(log)!;
  await move.setUp(move.declare({ grants, options: { config: { search_path: searchPath } } }));
  await move.checkAnswers('web', { 'TABLE artist': '' });

  await move.followAdvice(log, 'warning: the setting');
  await move.checkAnswers('app', { 'TABLE mine': '', 'SHOW work_mem': '5MB' });
  await move.checkAnswers('bi', { 'TABLE artist': '', 'SHOW statement_timeout': '7min' });
  await move.checkAnswers('clerk', { 'TABLE artist': '' });
  return countWarnings(log);
}

/** `early` is older than the view that it reads, and `unfilled` is not filled in the source. */
export async function materializedViews(move: Move): Promise<Figures> {
  await fillSource(
    move,
    [],
    ITEMS,
    'CREATE TABLE guarded AS TABLE items',
    'ALTER TABLE guarded ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY',
    'CREATE POLICY few ON guarded USING (id < 3)',
    'CREATE VIEW link AS SELECT 0::bigint AS total',
    'CREATE MATERIALIZED VIEW early AS TABLE link',
    'CREATE MATERIALIZED VIEW filtered AS SELECT count(*) AS total FROM guarded',
    'CREATE OR REPLACE VIEW link AS TABLE filtered',
    "CREATE FUNCTION count_items() RETURNS bigint LANGUAGE sql AS 'SELECT count(*) FROM items'",
    'CREATE MATERIALIZED VIEW unqualified AS SELECT count_items()',
    'CREATE MATERIALIZED VIEW dependent AS TABLE unqualified',
    'CREATE MATERIALIZED VIEW unfilled AS TABLE items WITH NO DATA',
  );
  const log = await importAll(move);
  await move.checkAnswers('report', { 'SELECT * FROM early, filtered': '2|2' });
  for (const text of ['public.filtered has only the rows', 'is not filled']) await move.followAdvice(log, text);
  await move.checkAnswers('report', {
    'TABLE dependent': '3',
    'SELECT matviewname FROM pg_matviews WHERE NOT ispopulated': 'unfilled',
  });
  return countWarnings(log);
}

/** An index needs an extension that the program omits. */
export async function rehearsal(move: Move): Promise<Figures> {
  await fillSource(
    move,
    [],
    ITEMS,
    'CREATE EXTENSION pg_trgm',
    'CREATE INDEX by_digits ON items USING gin ((id::text) gin_trgm_ops)',
  );
  const omitting = move.declare({ source: { omittedExtensions: ['pg_trgm'] } });
  await move.setUp(omitting);
  const outcome = await move.import(omitting);
  expected(!outcome.out.includes('copying the rows'), `the rows were copied first: ${outcome.out}`);
  refusedWith(outcome, 'gin_trgm_ops" does not exist', 'CREATE INDEX by_digits');
  await move.checkIsClosedAndEmpty();

  await move.setUp();
  succeeded(await move.import());
  return { rejected: 1 };
}

/** One value is Latin-1, and the other one is UTF-8. */
export async function invalidText(move: Move): Promise<Figures> {
  const { source } = move;
  await source.query(
    'postgres',
    'postgres',
    `DROP DATABASE "${SOURCE}"`,
    `CREATE DATABASE "${SOURCE}" OWNER app TEMPLATE template0 ENCODING SQL_ASCII LOCALE 'C'`,
  );
  await fillSource(
    move,
    [],
    'CREATE TABLE "100%" (id int, "it\'s" varchar(9), sound text)',
    `INSERT INTO "100%" VALUES (1, E'Zo\\xeb', 'a'), (2, 'Zoë', '€😀')`,
  );
  await move.setUp();
  const outcome = await move.import();
  refusedWith(outcome, `1 values in public."100%"."it's" are not valid UTF-8`);
  const repairs = [...outcome.out.matchAll(/run in the source: (.*)/g)].map(([, statement]) => statement);
  await source.query('app', SOURCE, ...repairs);
  succeeded(await move.import());
  await move.checkAnswers('web', { 'TABLE "100%" ORDER BY id': '1|Zoë|a\n2|Zoë|€😀' });
  return { rejected: repairs.length };
}

/** The source resembles the base schema of Supabase. */
export async function superuserObjects(move: Move): Promise<Figures> {
  await fillSource(
    move,
    [],
    ITEMS,
    'CREATE SCHEMA extensions',
    'CREATE SCHEMA taken CREATE TABLE things ()',
    "CREATE FUNCTION extensions.audit() RETURNS event_trigger LANGUAGE plpgsql AS 'BEGIN RAISE ''audited''; END'",
    'RESET ROLE',
    'ALTER EXTENSION pg_stat_statements SET SCHEMA extensions',
    'CREATE SCHEMA tools',
    'CREATE EXTENSION pageinspect SCHEMA tools',
    'CREATE CAST (varchar AS uuid) WITH INOUT AS IMPLICIT',
    "COMMENT ON CAST (varchar AS uuid) IS 'for JDBC'",
    "CREATE EVENT TRIGGER audit ON ddl_command_start WHEN TAG IN ('DROP TABLE') EXECUTE FUNCTION extensions.audit()",
    "COMMENT ON EVENT TRIGGER audit IS 'of the provider'",
  );
  const extensions = ['pg_stat_statements', 'pageinspect'];
  const first = move.declare({ extensions });
  await move.setUp(first);
  await move.target.asSuperuser('\\connect orders', 'CREATE SCHEMA taken');
  const outcome = await move.import(first);
  refusedWith(outcome, "extensionSchemas: { pg_stat_statements: 'extensions' }", 'omitsEventTriggers: true');
  for (const text of ['extension pageinspect', 'schema taken']) await move.followAdvice(outcome.out, text);

  const log = await importAll(move, {
    extensions,
    options: { extensionSchemas: { pg_stat_statements: 'extensions' } },
    source: { omitsEventTriggers: true },
  });
  for (const text of ['the CAST', 'the event trigger audit']) await move.followAdvice(log, text);
  await move.checkAnswers('web', { 'SELECT gen_random_uuid() = gen_random_uuid()::varchar': 'f' });
  const { err } = await move.attempt('web', 'DROP TABLE items');
  expected(err.includes('audited'), `the event trigger has not run: ${err}`);
  return countWarnings(log);
}

/** The timeouts are shorter than the Job's statements, but let a session change them. */
export async function shortTimeouts(move: Move): Promise<Figures> {
  const timeouts = (database: string) =>
    ['statement', 'lock', 'transaction', 'idle_session', 'idle_in_transaction_session'].map(
      (name) => `ALTER DATABASE "${database}" SET ${name}_timeout = '1s'`,
    );
  await fillSource(
    move,
    [],
    'CREATE TABLE slow (id int CHECK (pg_sleep(2) IS NOT NULL))',
    'INSERT INTO slow VALUES (1)',
    'RESET ROLE',
    ...timeouts(SOURCE),
  );
  await move.setUp();
  await move.target.asSuperuser(...timeouts('orders'));
  const log = succeeded(await move.import());
  expected(!log.includes('warning: the setting'), `a setting that both databases have is reported: ${log}`);
  return countWarnings(log);
}
