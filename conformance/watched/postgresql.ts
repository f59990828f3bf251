// The experiments with PostgreSQL's exporter and alerts.
import { turnOn } from './common';
import { MAX_CONNECTIONS, USER } from './declaration';
import { WatchedWorld } from './world';
import { Disk } from '../harness/cluster/disks';
import { expected } from '../harness/guarantees/broken';
import { containerId } from '../harness/kubernetes/status';
import { Figures } from '../harness/record';

const EXPORTER = { role: 'cdk8s_data_metrics', secret: 'db-metrics-login' };
const CLIENT = { role: USER, secret: `db-${USER}-password` };

async function inServer(world: WatchedWorld, ...command: string[]): Promise<string> {
  const { out, err } = await world.api.exec(world.namespace, 'db-server-0', 'server', command);
  return (out + err).trim();
}

/** Runs a statement as the superuser, and returns its output or its error. */
function asSuperuser(world: WatchedWorld, sql: string): Promise<string> {
  return inServer(world, 'psql', '-At', '-c', sql);
}

/** The same with a password. */
async function as(
  world: WatchedWorld,
  { role, secret }: typeof CLIENT,
  database: string,
  sql: string,
): Promise<string> {
  return inServer(
    world,
    'env',
    `PGPASSWORD=${await world.secret(secret)}`,
    'psql',
    '-At',
    '-h',
    'localhost',
    '-U',
    role,
    '-d',
    database,
    '-c',
    sql,
  );
}

/** Adding `metrics` does not restart the server, and a client reads its rows with its password. */
export async function turnOnPostgres(world: WatchedWorld): Promise<Figures> {
  await as(world, CLIENT, 'orders', 'CREATE TABLE orders AS SELECT generate_series(1, 1000) AS id');
  const [before] = await world.pods('db-server-0');
  const figures = await turnOn(world);
  const [after] = await world.pods('db-server-0');
  expected(containerId(after) === containerId(before), 'the server has restarted');
  const rows = await as(world, CLIENT, 'orders', 'SELECT count(*) FROM orders');
  expected(rows === '1000', `the client reads: ${rows}`);
  return figures;
}

/** The exporter's role reads statistics and nothing else, and the exporter needs no more. */
export async function postgresRights(world: WatchedWorld): Promise<Figures> {
  const failed = await world.prometheus.query('pg_scrape_collector_success == 0 or pg_exporter_last_scrape_error == 1');
  expected(failed.length === 0, `collectors fail: ${JSON.stringify(failed)}`);
  const refused = [
    ['orders', 'SELECT 1'],
    ...['CREATE DATABASE own', 'CREATE TABLE own ()', 'TABLE pg_authid', 'SHOW data_directory'].map((sql) => [
      'postgres',
      sql,
    ]),
  ];
  for (const [database, sql] of refused) {
    const answer = await as(world, EXPORTER, database, sql);
    expected(answer.includes('permission denied'), `${sql} in ${database}: ${answer}`);
  }
  return { refused: refused.length };
}

/** The exporter reports the state of a replication slot. The slot stays for the dashboard. */
export async function slots(world: WatchedWorld): Promise<Figures> {
  await asSuperuser(world, "SELECT pg_create_physical_replication_slot('forgotten', true)");
  const metrics = [
    'slot_slot_is_active',
    'slot_safe_wal_size_bytes',
    'slot_wal_status',
    'slots_active',
    'slots_pg_wal_lsn_diff',
  ];
  for (const metric of metrics.map((name) => `pg_replication_${name}{slot_name="forgotten"}`)) {
    await world.eventually(
      `the exporter has ${metric}`,
      async () => (await world.prometheus.query(metric)).length === 1,
      20,
    );
  }
  return { metrics: metrics.length };
}

export async function postgresConnections(world: WatchedWorld): Promise<Figures> {
  const connections = MAX_CONNECTIONS - 7;
  await world.isSilent('ConnectionsNearLimit');
  const clients = inServer(
    world,
    'bash',
    '-c',
    `pgbench --no-vacuum --client=${connections} --transactions=1 --file=- postgres <<< 'SELECT pg_sleep(100)'`,
  );
  await world.fires('ConnectionsNearLimit', /use 9\d/, 60);
  await asSuperuser(world, "SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'pgbench'");
  await clients;
  await world.ends('ConnectionsNearLimit');
  return { connections };
}

/**
 * The disk hangs while a client commits. The position of the runbook stands still, and the commit completes when the
 * disk returns.
 */
export async function stalledDisk(world: WatchedWorld): Promise<Figures> {
  const untracked = 'PGOPTIONS=-c pg_stat_statements.track=none';
  const position = () => inServer(world, 'env', untracked, 'psql', '-At', '-c', 'SELECT pg_current_wal_flush_lsn()');
  // The first login after a restart and the first insert write other files. They would hang before the commit, without
  // a wait event.
  await as(world, CLIENT, 'orders', 'INSERT INTO orders VALUES (-1)');
  await world.isSilent('DiskStalled');
  const disk = await Disk.at(world.disk);
  await disk.freeze();
  const commit = as(world, CLIENT, 'orders', 'INSERT INTO orders VALUES (0)');
  try {
    await world.fires('DiskStalled', /db-server-0/, 300);
    const positions = [await position(), await position()];
    expected(/^\w+\/\w+$/.test(positions[0]) && positions[0] === positions[1], `the positions are ${positions}`);
  } finally {
    await disk.thaw();
  }
  await commit;
  await world.ends('DiskStalled');
  const rows = await as(world, CLIENT, 'orders', 'SELECT count(*) FROM orders WHERE id = 0');
  expected(rows === '1', `the client reads: ${rows}`);
  return {};
}

/** A database has an error in its `initSql`. Reverting the commit ends the alert. */
export async function failedSetup(world: WatchedWorld): Promise<Figures> {
  await world.isSilent('JobFailed');
  await world.apply({ metrics: true, extended: true });
  const job = world.declared('Job', 'setup').metadata.name;
  await world.giveUp(job, /failed to set up the database faulty/);
  await world.fires('JobFailed', new RegExp(job));
  await world.apply({ metrics: true });
  await world.settled();
  await world.ends('JobFailed');
  return {};
}

/** Without `metrics`, the exporter's password is worthless. */
export async function turnOff(world: WatchedWorld): Promise<Figures> {
  await world.apply({});
  await world.settled();
  const answer = await as(world, EXPORTER, 'postgres', 'SELECT 1');
  expected(/rejects connection|not permitted to log in/.test(answer), `the exporter's role gets: ${answer}`);
  const canLogIn = await asSuperuser(world, `SELECT rolcanlogin FROM pg_roles WHERE rolname = '${EXPORTER.role}'`);
  expected(canLogIn === 'f', `rolcanlogin is ${canLogIn}`);
  return {};
}
