// A pooler in transaction mode: its migrations, its pools and its alerts.
import { setTimeout as sleep } from 'timers/promises';
import { rulesOf, scraped } from './alerts';
import { expected } from '../../../../harness/guarantees/broken';
import { condition } from '../../../../harness/kubernetes/status';
import { Figures } from '../../../../harness/record';
import { Firing, onlyAlerts, summaryOf, tryAlerts } from '../../../../harness/watching/promtool';
import { lasting, Sample, valuesOf } from '../../../../harness/watching/scraped';
import { PSQL } from '../../witness';
import { CLUSTER, DATABASE, INSPECTOR, OVERSIZED } from '../declaration';
import { BUSY, POOLED_LOCK, RENAMED } from '../pooled-clients';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

/** Together they are more than the server's 50 connections. */
const SESSIONS_PER_USER = 20;
const WAIT = 'cnpg_pgbouncer_pools_maxwait';

const ask = async (world: CloudNativePgWorld, sql: string) => world.sql(await world.primary(), sql);

/** Only the lock of the migration that chose the pooler outlives its Job. */
export async function migrations(world: CloudNativePgWorld): Promise<Figures> {
  await world.api.until(
    'both migrations are complete',
    world.of('Job', 'batch/v1'),
    (jobs) => jobs.filter((job) => job.metadata.name.startsWith('migrate') && condition(job, 'Complete')).length === 2,
    HEALING_SECONDS,
  );
  const locks = await ask(world, "SELECT string_agg(objid::text, ',') FROM pg_locks WHERE locktype = 'advisory'");
  expected(locks === String(POOLED_LOCK), `the locks that are still held: got ${locks}, expected ${POOLED_LOCK}`);
  return { migrations: 2 };
}

/** The client logs in with each of the variables that have its own names. */
export async function ownNames(world: CloudNativePgWorld): Promise<Figures> {
  const logins = [
    `PGHOST=$DB_HOST PGPASSWORD=$DB_PASSWORD ${PSQL}`,
    `PGPASSWORD=$OWN_PASSWORD ${PSQL}`,
    `env -u PGHOST -u PGPASSWORD ${PSQL} --dbname "$DB_DSN"`,
  ];
  for (const login of logins) {
    const { code, err } = await world.client(RENAMED).run('bash', '-c', `${login} --no-password --command 'SELECT 1'`);
    expected(code === 0, `${login}: ${err}`);
  }
  return { situations: logins.length };
}

/** Runs the experiment while three users have long transactions, and then ends these. */
async function whileBusy<T>(world: CloudNativePgWorld, experiment: () => Promise<T>): Promise<T> {
  const load = `for i in $(seq ${SESSIONS_PER_USER}); do ${PSQL} --command 'SELECT pg_sleep(100)' & echo $! >> /tmp/pids; done > /dev/null 2>&1`;
  await Promise.all(BUSY.map((name) => world.client(name).run('bash', '-c', load)));
  try {
    return await experiment();
  } finally {
    await Promise.all(BUSY.map((name) => world.client(name).run('bash', '-c', 'kill $(cat /tmp/pids); rm /tmp/pids')));
    await ask(world, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE wait_event = 'PgSleep'");
  }
}

async function scrapeUntil(world: CloudNativePgWorld, what: string, holds: (seen: Sample[]) => boolean) {
  let seen: Sample[] = [];
  const scrapeAgain = async () => {
    await sleep(2000);
    seen = await scraped(world);
    return holds(seen);
  };
  await world.local.until(what, scrapeAgain, HEALING_SECONDS / 5);
  return seen;
}

/** Evaluates the alerts of the pooler and for a failed backup, as if the samples lasted for 15 minutes. */
function expectAlerts(world: CloudNativePgWorld, seen: Sample[], firing: Firing[]): Promise<Figures> {
  const rules = onlyAlerts(rulesOf(world), (name) => /Pooler|BackupFailed/.test(name));
  return tryAlerts([rules, [{ what: 'the samples last', series: lasting(seen), at: '15m', firing }]]);
}

const fires = (world: CloudNativePgWorld, alert: string) => ({ alert, summary: summaryOf(rulesOf(world), alert) });
const hasBackup = (seen: Sample[]) =>
  valuesOf(seen, 'barman_cloud_cloudnative_pg_io_last_available_backup_timestamp').some((age) => age > -3600);

export async function noAlert(world: CloudNativePgWorld): Promise<Figures> {
  return expectAlerts(world, await scrapeUntil(world, 'the metrics show the backup', hasBackup), []);
}

/** The busy users wait for their own pools, and the alert names them. Others still log in, in both ways. */
export function busyUsers(world: CloudNativePgWorld): Promise<Figures> {
  return whileBusy(world, async () => {
    const waitOf = (seen: Sample[], user: string) =>
      Math.max(
        ...valuesOf(
          seen.filter(({ labels }) => labels.includes(`user="${user}"`)),
          WAIT,
        ),
      );
    const seen = await scrapeUntil(world, 'the busy users wait', (all) => BUSY.every((user) => waitOf(all, user) > 3));
    await world.client(INSPECTOR).query('SELECT 1');
    await world.client(RENAMED).query('SELECT 1');
    const firing = BUSY.map((user) => ({
      alert: 'PostgresPoolerClientsWait',
      labels: { database: DATABASE, user },
      summary: `Clients of ${user} wait ${waitOf(seen, user)} s for a connection to ${DATABASE}.`,
    }));
    await expectAlerts(world, seen, firing);
    return {
      connections: Number(await ask(world, "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'")),
    };
  });
}

/** The control: with PgBouncer's default size, the same users take all connections. */
export async function oversizedPools(world: CloudNativePgWorld): Promise<Figures> {
  await world.apply(OVERSIZED);
  return whileBusy(world, async () => {
    const isLockedOut = async () => /connection slots/.test((await world.client(RENAMED).attempt('SELECT 1')).err);
    await world.local.until('a direct login is refused', isLockedOut, HEALING_SECONDS / 7);
    return { refused: 1 };
  });
}

/** The operator fails a backup that names no installed plugin. The alert ends with the next good backup. */
export async function failedBackup(world: CloudNativePgWorld): Promise<Figures> {
  const spec = { cluster: { name: CLUSTER }, method: 'plugin', pluginConfiguration: { name: 'missing.example.com' } };
  await world.api.apply({
    apiVersion: API_VERSION,
    kind: 'Backup',
    metadata: { name: 'broken', namespace: world.namespace },
    spec,
  });
  const newest = (seen: Sample[], kind: string) =>
    Math.max(
      ...seen.filter(({ metric }) => metric.endsWith(`last_${kind}_backup_timestamp`)).map(({ value }) => value),
    );
  const hasFailed = (seen: Sample[]) => newest(seen, 'failed') > newest(seen, 'available');
  await expectAlerts(world, await scrapeUntil(world, 'the metrics show the failure', hasFailed), [
    fires(world, 'PostgresBackupFailed'),
  ]);
  await world.backUp('mended');
  return expectAlerts(
    world,
    await scrapeUntil(world, 'the metrics show the next backup', (seen) => !hasFailed(seen)),
    [],
  );
}

export async function poolerDown(world: CloudNativePgWorld): Promise<Figures> {
  await world.api.delete(world.objects().find(({ kind }) => kind === 'Pooler')!);
  await world.api.until(
    'the poolers are gone',
    world.of('Pod', 'v1', 'cnpg.io/poolerName'),
    (pods) => pods.length === 0,
    HEALING_SECONDS,
  );
  return expectAlerts(world, await scraped(world), [fires(world, 'PostgresPoolerDown')]);
}
