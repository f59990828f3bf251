// The situations in which a capture pauses or loses its slot: the control without a failover slot, and two traps of
// CloudNativePG.
import { firing, standbyMissing } from './alerts';
import { CONTROL, KEPT_FILES } from './declaration';
import { FailoverWorld } from './world';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { Figures } from '../../../../harness/record';
import { CLUSTER } from '../../../postgresql/cloudnative-pg/declaration';
import { avoiding } from '../../../postgresql/cloudnative-pg/scheduling';
import { Replay } from '../replay';

/** How long a stream is observed that is expected to stand still. A working one gets several changes a second. */
const OBSERVED_SECONDS = 15;

const pause = (seconds: number) => new Promise((go) => setTimeout(go, seconds * 1000));

/** Checks that the control works while the primary stays, and returns its reader. */
export async function readControl(world: FailoverWorld): Promise<Replay> {
  const replay = await world.table.read(CONTROL, new Replay());
  const table = await world.table.rows();
  await world.until('the topic of the control gives the table', async () => replay.differences(table) === 0);
  return replay;
}

/**
 * After a switchover, the control's task must fail instead of continuing after the gap, and its topic must lack
 * changes.
 */
export async function withoutFailoverSlot(world: FailoverWorld, replay: Replay): Promise<Figures> {
  try {
    await world.until(
      'the task of the control has failed',
      async () => (await world.task(CONTROL))?.state === 'FAILED',
      60,
    );
    const wrongRows = replay.differences(await world.table.rows());
    expected(wrongRows > 0, 'the control has lost no change, so the switchover proves nothing');
    return { wrongRows };
  } finally {
    replay.closed = true;
  }
}

/**
 * While one standby is down, the database must accept writes and Kafka gets none of them, which fires alerts. They
 * arrive when it is back.
 */
export async function missingStandby(world: FailoverWorld): Promise<Figures> {
  const { api, db, table } = world;
  await world.copied();
  await firing(world, []);
  const [standby] = await world.standbys();
  return table.exactAfter(async () => {
    const figures = await avoiding(api, [standby.spec.nodeName], async () => {
      await world.delete(standby);
      await pause(2); // for the changes that are on their way
      const rows = await table.count(),
        { changes } = table.replay;
      await pause(OBSERVED_SECONDS);
      const rowsAdded = (await table.count()) - rows,
        changesArrived = table.replay.changes - changes;
      await firing(world, standbyMissing(table.slotName));
      return { observed: OBSERVED_SECONDS, rowsAdded, changesArrived };
    });
    expected(figures.rowsAdded > 0, 'the database accepted no writes');
    expected(
      figures.changesArrived === 0,
      `${figures.changesArrived} changes arrived, although the manual says that they wait`,
    );
    await db.healthy();
    return figures;
  });
}

/**
 * Writes log until the slot of an instance is lost, in steps after which the connector catches up. Returns the amount
 * in MiB.
 */
async function outrun(world: FailoverWorld, instance: KubeObject): Promise<number> {
  const { db, table } = world;
  const step = KEPT_FILES / 2 - 2;
  for (let files = step; files <= 2 * KEPT_FILES; files += step) {
    await table.query(`SELECT pg_log_standby_snapshot(), pg_switch_wal() FROM generate_series(1, ${step})`);
    await world.until('the connector has caught up', async () => {
      await table.query('SELECT pg_log_standby_snapshot()'); // a slot advances only to such a record
      return (await table.slot('pg_current_wal_lsn() - restart_lsn < 32 * 1024 * 1024')) === 't';
    });
    await table.query('CHECKPOINT');
    await db.sql(instance, 'CHECKPOINT');
    if ((await world.slotOn(instance, 'wal_status')) === 'lost') {
      return 16 * files;
    }
  }
  throw new Error(`${instance.metadata.name} has not lost its slot`);
}

/**
 * Without the library's CronJob, the instance on which the slot was created keeps it as a standby, instead of a copy.
 * That slot is lost after enough log, and a switchover back ends the capture. The slot must have been created on the
 * present primary.
 */
export async function withoutCronJob(world: FailoverWorld): Promise<Figures> {
  const { api, db, table, namespace } = world;
  await world.copied();
  await api.patch(
    { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: `${CLUSTER}-captures`, namespace } },
    { spec: { suspend: true } },
  );
  const former = await db.primary(),
    [standby] = await world.standbys();
  const { logMebibytes } = await table.exactAfter(async () => {
    await world.promote(standby);
    expected(
      (await world.slotOn(former, 'synced')) === 'f',
      'the former primary has not kept its old slot, so the CronJob may no longer need to drop it',
    );
    return { logMebibytes: await outrun(world, former) };
  });
  await table.writeDuring(async () => {
    await world.promote(former);
    await pause(OBSERVED_SECONDS);
  });
  const wrongRows = table.replay.differences(await table.rows());
  expected(
    (await table.slot('wal_status')) === 'lost' && wrongRows > 0,
    'the capture has survived the second switchover',
  );
  const report = await world.run(`${CLUSTER}-captures`, 'Failed');
  expected(report.includes('is lost'), `the CronJob reports: ${report}`);
  return { logMebibytes, wrongRows, taskFailed: Number((await world.task(table.connector))?.state === 'FAILED') };
}
