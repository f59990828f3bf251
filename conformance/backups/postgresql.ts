// The drills of PostgreSQL: of dumps without an operator, and of CloudNativePG's archive.
import { existsSync, readdirSync, readFileSync, rmSync } from 'fs';
import { join } from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { CLUSTER, DATABASE, declare } from './declaration';
import {
  alertsFire,
  backdate,
  backupsIn,
  damage,
  drillFails,
  drillIsIsolated,
  drillPasses,
  FAILED,
  MISSED,
} from './drills';
import { BackupWorld } from './world';
import { condition } from '../harness/kubernetes/status';
import { recorder } from '../harness/record';
import { Prometheus } from '../harness/watching/prometheus';

type Recorder = ReturnType<typeof recorder>;

const ROWS = 20000;
const TABLE = 'CREATE TABLE orders (id int, note text)';
const INSERT = `INSERT INTO orders SELECT id, md5(id::text) FROM generate_series(1, ${ROWS}) id`;
const CHECK = `SELECT count(*) = ${ROWS} FROM orders`;
/** `recoveryPoint`, the interval of the heartbeats, and the start of their pods. */
const OLDEST_ARCHIVE_SECONDS = 150;

async function install(world: BackupWorld): Promise<void> {
  await world.install();
  await world.eventually(
    'the setup Job is complete',
    async () =>
      (await world.api.list(world.of('Job', 'batch/v1', 'app.kubernetes.io/component=setup'))).some((job) =>
        condition(job, 'Complete'),
      ),
    300,
  );
}

function sqlIn(world: BackupWorld, pod: string, container: string): (sql: string) => Promise<string> {
  return (sql) =>
    world.exec(
      pod,
      container,
      'psql',
      '--no-psqlrc',
      '--quiet',
      '--no-align',
      '--tuples-only',
      `--dbname=${DATABASE}`,
      `--command=${sql}`,
    );
}

export async function drillDumps(world: BackupWorld, record: Recorder): Promise<void> {
  const sql = sqlIn(world, `${CLUSTER}-server-0`, 'server');
  await install(world);
  await sql(TABLE);
  await world.backUp();
  await world.copyBackups('empty');
  await sql(INSERT);
  await world.backUp();
  const damaged = await world.copyBackups('damaged'),
    newest = join(damaged, backupsIn(damaged).at(-1)!);
  damage(
    join(
      newest,
      readdirSync(newest).find((name) => name.startsWith(DATABASE))!,
    ),
  );
  backdate(await world.copyBackups('old'));

  await record('dump-drill', () => drillPasses(world, CHECK));
  await record('dump-damaged', () => drillFails(world, { drillPath: 'damaged' }, FAILED, /can't be restored/));
  await record('dump-empty', () => drillFails(world, { drillPath: 'empty' }, FAILED, /is empty/));
  await record('dump-old', () => drillFails(world, { drillPath: 'old' }, MISSED, /missed recoveryPoint/));
  await record('dump-isolated', () => drillIsIsolated(world, 'backup', `${CLUSTER}-rw`, 5432));
  const prometheus = new Prometheus(world.cluster, world.namespace, 19090);
  try {
    await prometheus.start(declare({ ...world.declaration, metrics: true }));
    await record('dump-alerts', () =>
      alertsFire(world, prometheus, { PostgresDrillFailed: 2, PostgresDrillMissedGuarantee: 1 }),
    );
  } finally {
    await prometheus.stop();
  }
}

function fullBackup(folder: string): string {
  return join(folder, 'base', backupsIn(join(folder, 'base'))[0]);
}

function logFile(folder: string, name: string): string {
  return join(folder, 'wals', name.slice(0, 16), `${name}.gz`);
}

export async function drillArchive(world: BackupWorld, record: Recorder): Promise<void> {
  const sql = sqlIn(world, `${CLUSTER}-1`, 'postgres');
  const archived = async (statement: string) => {
    await sql(statement);
    const name = await sql('SELECT pg_walfile_name(pg_switch_wal())');
    await world.eventually(`${name} is archived`, async () => existsSync(logFile(world.folder(), name)));
    return name;
  };
  await install(world);
  await world.eventually('the first backup is complete', async () =>
    readFileSync(join(fullBackup(world.folder()), 'backup.info'), 'utf8').includes('status=DONE'),
  );
  await archived(TABLE);
  await world.copyBackups('empty');
  const withRows = await archived(INSERT);
  await archived("COMMENT ON TABLE orders IS 'the last change'");
  await world.copyBackups('old');
  const idle = sleep((OLDEST_ARCHIVE_SECONDS + 2) * 1000);
  damage(join(fullBackup(await world.copyBackups('damaged', 'old')), 'data.tar.gz'));
  rmSync(logFile(await world.copyBackups('gap', 'old'), withRows));

  await record('archive-damaged', () => drillFails(world, { drillPath: 'damaged' }, FAILED, /can't be restored/));
  await record('archive-gap', () => drillFails(world, { drillPath: 'gap' }, FAILED, /has a gap/));
  await record('archive-empty', () => drillFails(world, { drillPath: 'empty' }, FAILED, /is empty/));
  await record('archive-isolated', () => drillIsIsolated(world, 'heartbeat', `${CLUSTER}-rw`, 5432));
  // Both archives have the same last change, and only the heartbeats tell them apart.
  await idle;
  await Promise.all([
    record('archive-drill', () => drillPasses(world, CHECK)),
    record('archive-old', () => drillFails(world, { drillPath: 'old', check: CHECK }, MISSED, /missed recoveryPoint/)),
  ]);
}
