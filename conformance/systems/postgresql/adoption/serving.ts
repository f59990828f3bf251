// Experiments in which an adoption succeeds, while the old application runs.
import {
  addLegacyApplication,
  addLegacyDatabase,
  ADOPTING,
  adopting,
  DEFINER,
  LEGACY,
  LEGACY_SQL,
  REQUEST,
  setUp,
  undoCommands,
} from './legacy';
import { describeAccess, describeOldOwnersObjects, dumpSchema, runScript, sameLines } from './state';
import { LOOPBACK } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { poll } from '../../../harness/poll';
import { Figures } from '../../../harness/record';
import { ManagingProgram } from '../processes/declaration';
import {
  ADMIN,
  ADMIN_SECRET,
  failedWith,
  PASSWORD,
  PASSWORD_SQL,
  Provider,
  same,
  succeeded,
} from '../processes/provider';

const DENIED = 'permission denied';
const NOT_MOVED = `extension citext, ${DEFINER}, publication feed`;
const MAX_BATCHES = 2000;
const BATCH = Array<string[]>(20).fill([REQUEST, 'SELECT pg_sleep(0.01)']).flat();

/** Sends requests as the old application until an action has ended, and returns their number. None may fail. */
async function whileServing(server: Provider, action: () => Promise<void>): Promise<number> {
  let isDone = false;
  const serve = async () => {
    let batches = 0;
    for (; batches < MAX_BATCHES; batches++) {
      if (isDone) break;
      await server.query(batches % 2 === 0 ? LEGACY : 'worker', 'crm', ...BATCH);
    }
    return (batches * BATCH.length) / 2;
  };
  const [requests] = await Promise.all([serve(), action().finally(() => (isDone = true))]);
  return requests;
}

const MIGRATION = [
  'ALTER TABLE customers ADD number serial',
  'CREATE TABLE later (id serial, customer int REFERENCES customers)',
  'CREATE TABLE events_2 PARTITION OF events FOR VALUES IN (2)',
  'CREATE SCHEMA billing CREATE TABLE invoices (id serial)',
  'CREATE FUNCTION thrice(int) RETURNS int RETURN $1 * 3',
  'CREATE OR REPLACE VIEW names AS SELECT name FROM customers LEFT JOIN later ON false, all_secrets',
  "ALTER TYPE mood ADD VALUE 'fine'",
  'ALTER PUBLICATION feed ADD TABLE later',
  'REFRESH MATERIALIZED VIEW totals',
  'DROP PROCEDURE rest',
];

async function checkGrantsReachMigration(server: Provider): Promise<void> {
  const inserts = ['INSERT INTO later DEFAULT VALUES', 'INSERT INTO billing.invoices DEFAULT VALUES'];
  await server.query('web', 'crm', ...inserts, 'SELECT thrice(1)');
  await server.query('clerk', 'crm', ...inserts);
  await server.query('report', 'crm', 'SELECT FROM later, billing.invoices, events_2');
  await server.query('bi', 'crm', "SELECT nextval('customers_number_seq'), nextval('later_id_seq') FROM later");
  failedWith(await server.attempt('bi', 'crm', 'SELECT thrice(1)'), DENIED);
  await server.query(LEGACY, 'crm', REQUEST);
}

export async function serves(server: Provider): Promise<Figures> {
  await addLegacyApplication(server);
  const blog: ManagingProgram = {
    namespace: 'blog',
    database: 'posts',
    grants: { author: 'allowRead', guest: 'allowRead' },
  };
  succeeded(await setUp(server, blog));
  await server.query(LEGACY, 'crm', 'GRANT SELECT ON names TO guest');
  const access = await describeAccess(server);
  const wiki = await dumpSchema(server, 'wiki');
  failedWith(await setUp(server, { ...ADOPTING, options: {} }), `write adopt: { owner: "${LEGACY}" }`);

  const requests = await whileServing(server, async () => {
    const outcome = await setUp(server, ADOPTING);
    succeeded(outcome);
    expected(outcome.err.includes('REVOKE INSERT ON TABLE public.events FROM PUBLIC'), `no warning: ${outcome.err}`);
  });
  sameLines(await describeAccess(server), access, 'the access of the old roles');
  sameLines(await dumpSchema(server, 'wiki'), wiki, 'the other database');
  same(await describeOldOwnersObjects(server), NOT_MOVED, 'the objects of the old owner');
  await server.query('probe', 'crm', 'CREATE TEMPORARY TABLE scratch ()');
  await server.query('guest', 'crm', 'SELECT FROM names');
  failedWith(await server.attempt('author', 'crm', 'SELECT'), DENIED);

  await server.query('web', 'crm', REQUEST, 'ALTER TABLE customers ADD city text', 'CREATE TABLE mine ()');
  await server.query('bi', 'crm', 'SELECT FROM mine');
  await server.query('clerk', 'crm', 'INSERT INTO "Sales Dept".deals DEFAULT VALUES');
  await server.query('report', 'crm', 'SELECT * FROM customers, audit, names, totals, "Sales Dept".deals');
  failedWith(await server.attempt('report', 'crm', 'SELECT count_secrets()'), DENIED);
  failedWith(await server.attempt('web', 'wiki', 'SELECT FROM wiki.pages'), DENIED);

  await server.query(LEGACY, 'crm', ...MIGRATION);
  await checkGrantsReachMigration(server);
  const linkSequence = 'CREATE SEQUENCE cities OWNED BY customers.city';
  failedWith(await server.attempt(LEGACY, 'crm', linkSequence), 'same owner');
  await server.query(LEGACY, 'crm', 'SET ROLE crm_owner', linkSequence);
  return { acknowledged: requests };
}

export async function laterJobs(server: Provider): Promise<Figures> {
  await addLegacyApplication(server);
  const withoutRequest = { ...ADOPTING, options: {} };
  succeeded(await setUp(server, ADOPTING));
  succeeded(await setUp(server, withoutRequest));
  await server.query(LEGACY, 'crm', ...MIGRATION);
  await checkGrantsReachMigration(server);
  succeeded(await setUp(server, withoutRequest));
  const alter = () => server.attempt('web', 'crm', 'ALTER TABLE later ADD note text');
  failedWith(await alter(), 'must be owner');

  const withObstacle = await setUp(server, { ...adopting({ keep: [] }), grants: { web: 'allowReadWrite' } });
  succeeded(withObstacle);
  expected(withObstacle.err.includes(`${DEFINER} is SECURITY DEFINER`), `no warning: ${withObstacle.err}`);
  failedWith(await server.attempt('clerk', 'crm', 'SELECT'), 'password authentication failed');
  succeeded(await setUp(server, ADOPTING));
  succeeded(await alter());
  same(await describeOldOwnersObjects(server), NOT_MOVED, 'the objects of the old owner');

  // A request for an adopted database gives the named role nothing.
  for (const owner of ['probe', 'dropped']) {
    const outcome = await setUp(server, adopting({ owner }));
    succeeded(outcome);
    expected(outcome.err.includes('adopt has no effect'), `no warning: ${outcome.err}`);
  }
  failedWith(await server.attempt('probe', 'crm', 'SELECT FROM customers'), DENIED);
  return { changes: 5 };
}

/**
 * Before each statement of the Job, an event trigger sends a request as the old application, and ends the Job's session
 * when the sequence `fuse` has run down.
 */
function interruptionSql(server: Provider): string {
  const password = PASSWORD.replace(/'/g, "\\'");
  return `
CREATE SCHEMA lab;
CREATE EXTENSION dblink SCHEMA lab;
CREATE SEQUENCE lab.fuse INCREMENT -1 MINVALUE -100000 MAXVALUE 100000 START 100000;
CREATE FUNCTION lab.interrupt() RETURNS event_trigger SECURITY DEFINER LANGUAGE plpgsql AS $body$
BEGIN
  IF session_user = '${ADMIN}' THEN
    IF lab.dblink_get_connections() IS NULL THEN
      PERFORM lab.dblink_connect('app', $login$host=${LOOPBACK} port=${server.port} gssencmode=disable options='' dbname=crm user=${LEGACY} password='${password}'$login$);
    END IF;
    PERFORM lab.dblink_exec('app', $request$${REQUEST}$request$);
    IF nextval('lab.fuse') = 0 THEN
      PERFORM pg_terminate_backend(pg_backend_pid()), pg_sleep(10);
    END IF;
  END IF;
END $body$;
CREATE EVENT TRIGGER interrupt ON ddl_command_start EXECUTE FUNCTION lab.interrupt();`;
}

/** Runs the Job while a transaction holds a table. A query that begins behind the waiting Job must end. */
async function failAtHeldLock(server: Provider, program: ManagingProgram): Promise<void> {
  const waitFor = (condition: string) =>
    poll(
      condition,
      async () =>
        (await server.query('postgres', 'crm', `SELECT min(pid) FROM pg_stat_activity WHERE ${condition}`)) || false,
      {
        seconds: 60,
        pauseMs: 20,
      },
    );
  const holder = server.attempt('bi', 'crm', 'BEGIN', 'SELECT count(name) FROM customers', 'SELECT pg_sleep(600)');
  const pid = await waitFor("usename = 'bi' AND wait_event = 'PgSleep'");
  await whileServing(server, async () => {
    failedWith(await setUp(server, program), 'table public.customers is locked by', `process ${pid} of bi`);
  });
  await server.query('postgres', 'crm', `SELECT pg_terminate_backend(${pid})`);
  await holder;
}

export async function resumes(server: Provider): Promise<Figures> {
  await addLegacyApplication(server);
  await server.query('postgres', 'crm', interruptionSql(server));
  const program = adopting({ keep: [DEFINER, 'event trigger interrupt', 'objects of postgres'] });
  let kills = 0;
  for (; ; kills++) {
    expected(kills < 30, 'the Jobs make no progress');
    if (kills === 4) {
      await server.query('postgres', 'crm', 'ALTER SEQUENCE lab.fuse RESTART');
      await failAtHeldLock(server, program);
    }
    await server.query('postgres', 'crm', `ALTER SEQUENCE lab.fuse RESTART ${1 + 2 * kills}`);
    const outcome = await setUp(server, program);
    if (outcome.code === 0) break;
    failedWith(outcome, 'terminating connection');
  }
  expected(kills > 4, `only ${kills} Jobs were killed`);
  await server.query('postgres', 'crm', 'DROP SCHEMA lab CASCADE');
  const resumed = await dumpSchema(server, 'crm');

  await addLegacyDatabase(server, 'twin');
  succeeded(await setUp(server, adopting({}, 'twin')));
  sameLines(resumed, (await dumpSchema(server, 'twin')).replace(/twin/g, 'crm'), 'the database after killed Jobs');
  return { restarted: kills };
}

export async function administrator(server: Provider): Promise<Figures> {
  const adoptAs = async (owner: string, database: string) => {
    await server.query(owner, 'postgres', `CREATE DATABASE ${database}`);
    await server.query(owner, database, 'CREATE TABLE items (id serial)', 'CREATE VIEW ids AS TABLE items');
    succeeded(await setUp(server, adopting({ owner, keep: [] }, database)));
    await server.query(owner, database, 'ALTER TABLE items ADD name text', 'CREATE TABLE later (id serial)');
    await server.query('web', database, 'ALTER TABLE items ADD city text', 'DROP VIEW ids', 'TRUNCATE later');
    await server.query('clerk', database, 'INSERT INTO later DEFAULT VALUES');
    await server.query('report', database, 'SELECT FROM items, later');
    failedWith(await server.attempt('report', database, 'SELECT FROM pg_authid'), DENIED);
    failedWith(await server.attempt('web', database, 'SELECT FROM pg_authid'), DENIED);
  };
  await adoptAs(ADMIN, 'first');
  await adoptAs(ADMIN, 'second');
  await server.query('postgres', 'postgres', `ALTER ROLE postgres ${PASSWORD_SQL}`);
  server.stage.secrets.set(ADMIN_SECRET, { user: 'postgres', pass: PASSWORD });
  await adoptAs('postgres', 'third');
  return { databases: 3 };
}

export async function undo(server: Provider): Promise<Figures> {
  await addLegacyApplication(server);
  const access = await describeAccess(server);
  const objects = await describeOldOwnersObjects(server);
  succeeded(await setUp(server, ADOPTING));
  succeeded(await setUp(server, { database: 'orders', grants: {} }));
  const commands = undoCommands().replace('old_owner=legacy', `old_owner=${LEGACY}`);
  await runScript(server, commands, { PGUSER: ADMIN, PGPASSWORD: PASSWORD });
  await server.query(ADMIN, 'crm', 'GRANT CONNECT, TEMPORARY ON DATABASE crm TO PUBLIC');

  sameLines(await describeAccess(server), access, 'the access of the old roles');
  same(await describeOldOwnersObjects(server), objects, 'the objects of the old owner');
  await server.query(LEGACY, 'crm', REQUEST, `ALTER DATABASE crm OWNER TO ${LEGACY_SQL}`);
  failedWith(await setUp(server, { ...ADOPTING, options: {} }), 'the database crm exists');
  succeeded(await setUp(server, ADOPTING));
  await server.query('report', 'crm', 'SELECT FROM customers');
  return { changes: 3 };
}
