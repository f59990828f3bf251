// Experiments with PgBouncer between the Jobs and the server.
import { heldTableLock, shortTimeouts } from './locks';
import { PoolerSettings, startPgBouncer } from './pgbouncer';
import { SHOP, Site } from './site';
import { LOOPBACK, Outcome, run } from '../../../grant-histories/stage';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { WITHOUT_TRIGGER } from '../processes/declaration';
import { ADMIN, failedWith, PASSWORD, same, succeeded } from '../processes/provider';

const WARNING = 'warning: a pooler in transaction mode serves the database';
const REFUSAL = 'the Job does not run in transaction mode';
/** The variable that the accepted risk gives the Jobs. */
const ACCEPTED = { ACCEPTS_TRANSACTION_MODE: 'true' };
const CAPTURING = { ...SHOP, ...WITHOUT_TRIGGER, captured: ['public.notes'] };

/** As the owner of the database, replaces a function that the Jobs call by one that fails. */
async function replaceFunction({ server }: Site): Promise<void> {
  await server.query(
    'web',
    'orders',
    "CREATE FUNCTION public.string_to_array(text, text) RETURNS text[] LANGUAGE plpgsql AS $$ BEGIN RAISE 'replaced'; END $$",
    'ALTER DATABASE orders SET search_path = public, pg_catalog',
  );
}

/** Runs the setup of a capture, and creates the slot as its connector would. */
async function setUpCapture(site: Site, port: number, variables = {}): Promise<string> {
  await site.asSuperuser('CREATE ROLE rds_replication', `GRANT rds_replication TO ${ADMIN} WITH ADMIN OPTION`);
  const log = succeeded(await site.runPod(CAPTURING, { port, variables }));
  const createSlot = "SELECT pg_create_logical_replication_slot(pubname, 'pgoutput') FROM pg_publication";
  await site.server.query('postgres', 'orders', createSlot);
  return log;
}

/** Runs a program that shares the pool of the Jobs. */
function runClient(site: Site, port: number, command: string[]): Promise<Outcome> {
  return run(command, {
    PATH: site.path,
    PGHOST: LOOPBACK,
    PGPORT: String(port),
    PGUSER: ADMIN,
    PGPASSWORD: PASSWORD,
    PGDATABASE: 'orders',
    PGGSSENCMODE: 'disable',
  });
}

async function checkNoLockIsLeft(site: Site): Promise<void> {
  same(await site.asSuperuser("SELECT count(*) FROM pg_locks WHERE locktype = 'advisory'"), '0', 'the advisory locks');
}

/** The Jobs keep their settings. The pooler resets no session, so it releases no lock. */
export async function sessionMode(site: Site, ignoresOptions: boolean): Promise<Figures> {
  const port = await startPgBouncer(site.server, {
    mode: 'session',
    ignoresOptions,
    settings: ['server_reset_query ='],
  });
  const log = await setUpCapture(site, port);
  expected(!log.includes(WARNING), `a wrong warning: ${log}`);
  await checkNoLockIsLeft(site);
  await replaceFunction(site);
  const resetting = await startPgBouncer(site.server, { mode: 'session', ignoresOptions });
  succeeded(await site.runPod(CAPTURING, { port: resetting }));
  succeeded(await site.runPod(CAPTURING, { port: resetting, task: 'captures' }));
  return { runs: 3 };
}

export async function lockInSessionMode(site: Site): Promise<Figures> {
  return heldTableLock(site, await startPgBouncer(site.server, { mode: 'session', ignoresOptions: true }));
}

export async function timeoutsInSessionMode(site: Site): Promise<Figures> {
  return shortTimeouts(site, await startPgBouncer(site.server, { mode: 'session', ignoresOptions: true }));
}

export const TRANSACTION_POOLERS: Record<string, PoolerSettings> = {
  'ignoring': { mode: 'transaction', ignoresOptions: true },
  'refusing': { mode: 'transaction', ignoresOptions: false },
  'one-database': {
    mode: 'session',
    ignoresOptions: true,
    databases: ['orders = pool_mode=transaction auth_user=postgres'],
  },
};

/** The Jobs fail. With the accepted risk they warn, and leave nothing in the pool. With `admin.port` they have their settings. */
export async function transactionMode(site: Site, pooler: PoolerSettings): Promise<Figures> {
  const port = await startPgBouncer(site.server, pooler);
  failedWith(await site.runPod(SHOP, { port }), REFUSAL);
  if (pooler.mode === 'transaction') same(await site.asSuperuser("SELECT to_regrole('web')"), '', 'the user');
  const log = await setUpCapture(site, port, ACCEPTED);
  await checkNoLockIsLeft(site);
  const watched = succeeded(await site.runPod(CAPTURING, { port, task: 'captures', variables: ACCEPTED }));
  for (const each of [log, watched]) expected(each.includes(`${WARNING} orders`), `no warning: ${each}`);
  const nextClient = await runClient(site, port, [
    'psql',
    '--no-psqlrc',
    '--no-align',
    '--tuples-only',
    '--command=SHOW search_path',
  ]);
  same(succeeded(nextClient), '"$user", public', "the next client's search path");

  await replaceFunction(site);
  for (const task of ['setup', 'captures'] as const) {
    const refused = await site.runPod(CAPTURING, { port, task });
    failedWith(refused, REFUSAL);
    expected(!refused.out.includes('replaced'), `the Job has called the owner's function: ${refused.out}`);
  }
  const direct = { ...CAPTURING, admin: { port: site.server.port } };
  for (const task of ['setup', 'captures'] as const) {
    const directLog = succeeded(await site.runPod(direct, { port, task }));
    expected(!directLog.includes(WARNING), `a wrong warning: ${directLog}`);
  }
  return { runs: 7 };
}

/** An application has the administrator's login. If its traffic hid the mode, it would get the Job's settings. */
export async function busyPool(site: Site): Promise<Figures> {
  const port = await startPgBouncer(site.server, TRANSACTION_POOLERS.ignoring);
  await setUpCapture(site, port, ACCEPTED);
  const script = "SELECT pg_sleep(random() / 10), 1 / (current_setting('search_path') <> 'pg_catalog')::int;";
  const file = `${site.server.stage.write('load', { 'script.sql': script })}/script.sql`;
  const pgbench = ['pgbench', '--no-vacuum', '--client=3', '--rate=20', '--time=3', `--file=${file}`];
  const runs = 20;
  let isDone = false;
  const load = async () => {
    while (!isDone) succeeded(await runClient(site, port, pgbench));
  };
  const watch = async () => {
    for (let i = 0; i < runs && !isDone; i++) {
      const log = succeeded(await site.runPod(CAPTURING, { port, task: 'captures', variables: ACCEPTED }));
      expected(log.includes(`${WARNING} orders`), `no warning in run ${i}: ${log}`);
    }
  };
  const results = await Promise.allSettled([load, watch].map((work) => work().finally(() => (isDone = true))));
  for (const result of results) if (result.status === 'rejected') throw result.reason;
  return { runs };
}

/** This mode allows no transaction. */
export async function statementMode(site: Site): Promise<Figures> {
  const port = await startPgBouncer(site.server, { mode: 'statement', ignoresOptions: true });
  failedWith(await site.runPod(SHOP, { port, variables: ACCEPTED }), 'statement pooling mode', 'admin.port');
  same(await site.asSuperuser("SELECT to_regrole('web')"), '', 'the user');
  succeeded(await site.runPod({ ...SHOP, admin: { port: site.server.port } }, { port }));
  return { rejected: 1 };
}
