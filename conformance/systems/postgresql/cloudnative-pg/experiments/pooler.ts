// A pooler in transaction mode: its migrations, its pools and its alerts.
import { chmodSync, statSync } from 'fs';
import { join } from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { rulesOf, scraped } from './alerts';
import { backupFolder } from './backups';
import { expected } from '../../../../harness/guarantees/broken';
import { condition } from '../../../../harness/kubernetes/status';
import { poll } from '../../../../harness/poll';
import { Figures } from '../../../../harness/record';
import { Prometheus } from '../../../../harness/watching/prometheus';
import { Firing, onlyAlerts, summaryOf, tryAlerts } from '../../../../harness/watching/promtool';
import { lasting, Sample, valuesOf } from '../../../../harness/watching/scraped';
import { PSQL } from '../../witness';
import { CLUSTER, DATABASE, INSPECTOR, OVERSIZED } from '../declaration';
import { BUSY, POOLED_LOCK, RENAMED } from '../pooled-clients';
import { API_VERSION, CloudNativePgWorld, HEALING_SECONDS } from '../world';

/** Together they are more than the server's 50 connections. */
const SESSIONS_PER_USER = 20;
const PLUGIN_METRICS = 'barman_cloud_cloudnative_pg_io';
const WAIT = 'cnpg_pgbouncer_pools_maxwait';

export interface Watched {
  readonly world: CloudNativePgWorld;
  readonly prometheus: Prometheus;
}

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

/**
 * Waits until Prometheus has these alerts of the pooler and for a failed backup, and no other of them. It waits only
 * seconds, so promtool also evaluates them as if the samples lasted for 15 minutes.
 */
async function expectAlerts({ world, prometheus }: Watched, seen: Sample[], firing: Firing[]): Promise<Figures> {
  const isTested = (name: string) => /Pooler|BackupFailed/.test(name);
  const wanted = firing.map(({ alert, labels }) => `${alert} ${labels?.user} firing`).sort();
  const hasThem = async () => {
    const rules = (await prometheus.rules()).filter(({ name }) => isTested(name));
    const active = rules.flatMap(({ name, alerts }) =>
      alerts.map(({ labels, state }) => `${name} ${labels.user} ${state}`),
    );
    expected(active.sort().join() === wanted.join(), `Prometheus has [${active}]`);
    return rules.every(({ health }) => health === 'ok');
  };
  await poll(`Prometheus has [${wanted}]`, hasThem, { seconds: HEALING_SECONDS / 10 });
  const rules = onlyAlerts(rulesOf(world), isTested);
  return tryAlerts([rules, [{ what: 'the samples last', series: lasting(seen), at: '15m', firing }]]);
}

const fires = (world: CloudNativePgWorld, alert: string) => ({ alert, summary: summaryOf(rulesOf(world), alert) });
const hasBackup = (seen: Sample[]) =>
  valuesOf(seen, `${PLUGIN_METRICS}_last_available_backup_timestamp`).some((age) => age > -3600);

export async function noAlert(watched: Watched): Promise<Figures> {
  return expectAlerts(watched, await scrapeUntil(watched.world, 'the metrics show the backup', hasBackup), []);
}

/** The busy users wait for their own pools, and the alert names them. Others still log in, in both ways. */
export function busyUsers(watched: Watched): Promise<Figures> {
  const { world } = watched;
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
    await expectAlerts(watched, seen, firing);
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

function startBackup({ api, namespace }: CloudNativePgWorld, name: string, plugin: string): Promise<unknown> {
  const spec = { cluster: { name: CLUSTER }, method: 'plugin', pluginConfiguration: { name: plugin } };
  return api.apply({ apiVersion: API_VERSION, kind: 'Backup', metadata: { name, namespace }, spec });
}

/** Expects the alert as soon as the metric of `reporter` shows a failure, and its end with the next good backup. */
async function alertsUntilMended(watched: Watched, reporter: string, mend = () => {}): Promise<Figures> {
  const { world } = watched;
  const hasFailed = (seen: Sample[]) =>
    Math.max(...valuesOf(seen, `${reporter}_last_failed_backup_timestamp`)) >
    Math.max(...valuesOf(seen, `${PLUGIN_METRICS}_last_available_backup_timestamp`));
  try {
    const seen = await scrapeUntil(world, 'the metrics show the failure', hasFailed);
    await expectAlerts(watched, seen, [fires(world, 'PostgresBackupFailed')]);
  } finally {
    mend();
  }
  await world.backUp(`mended-${reporter.split('_')[0]}`);
  return expectAlerts(watched, await scrapeUntil(world, 'the metrics show the backup', (all) => !hasFailed(all)), []);
}

/** The operator fails a backup that names no installed plugin. */
export async function failedBackup(watched: Watched): Promise<Figures> {
  await startBackup(watched.world, 'broken', 'missing.example.com');
  return alertsUntilMended(watched, 'cnpg_collector');
}

/** The plugin fails a backup, because the store can't write to the folder of base backups. */
export async function refusedBackup(watched: Watched): Promise<Figures> {
  const folder = join(backupFolder(watched.world), 'base');
  const { mode } = statSync(folder);
  chmodSync(folder, 0o555);
  await startBackup(watched.world, 'refused', 'barman-cloud.cloudnative-pg.io');
  return alertsUntilMended(watched, PLUGIN_METRICS, () => chmodSync(folder, mode));
}

export async function poolerDown(watched: Watched): Promise<Figures> {
  const { world } = watched;
  await world.api.delete(world.objects().find(({ kind }) => kind === 'Pooler')!);
  await world.api.until(
    'the poolers are gone',
    world.of('Pod', 'v1', 'cnpg.io/poolerName'),
    (pods) => pods.length === 0,
    HEALING_SECONDS,
  );
  return expectAlerts(watched, await scraped(world), [fires(world, 'PostgresPoolerDown')]);
}
