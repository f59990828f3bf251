// Maintenance and failures of the three systems, after which the topic must give exactly the table.
import { BROKERS, CONTROL, COPIED_AGAIN, declare, ENLARGED, WITHOUT_CONTROL } from './declaration';
import { FailoverWorld } from './world';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { Figures } from '../../../../harness/record';
import { avoiding, kubectl } from '../../../postgresql/cloudnative-pg/scheduling';
import { CONTAINER } from '../../../postgresql/cloudnative-pg/world';
import { CAPTURE, EVENTS } from '../declaration';
import { WORKERS } from '../world';

/** Promotes an instance, by default a standby. */
export async function switchOver(world: FailoverWorld, to?: KubeObject): Promise<Figures> {
  await world.copied();
  const [standby] = await world.standbys();
  return world.table.exactAfter(() => world.promote(to ?? standby));
}

/** Kills the primary. Its pod can't return before a standby is promoted. */
export async function killPrimary(world: FailoverWorld): Promise<Figures> {
  await world.copied();
  const primary = await world.db.primary();
  return world.table.exactAfter(async () => {
    await avoiding(world.api, [primary.spec.nodeName], async () => {
      world.cluster.killContainer(primary, CONTAINER);
      await world.api.delete(primary, { gracePeriodSeconds: 0 });
      await world.db.replaced(primary);
    });
    await world.db.healthy();
  });
}

/**
 * Removes the control. The workers restart, because they no longer mount its password. No instance may keep its slot.
 */
export async function rollWorkers(world: FailoverWorld): Promise<Figures> {
  const before = await world.pods(WORKERS, 2);
  const figures = await world.table.exactAfter(async () => {
    await world.change(declare(WITHOUT_CONTROL));
    await world.pods(WORKERS, 2, before);
  });
  const left = `SELECT slot_name FROM pg_replication_slots WHERE slot_name LIKE '%${CONTROL}'`;
  for (const instance of await world.db.instances()) {
    await world.until(
      `${instance.metadata.name} has no slot of the control`,
      async () => (await world.db.sql(instance, left)) === '',
    );
  }
  return figures;
}

export async function rollKafka(world: FailoverWorld): Promise<Figures> {
  const name = `${EVENTS}-broker`;
  const before = await world.pods(name, BROKERS);
  return world.table.exactAfter(async () => {
    kubectl(world.api, 'rollout', 'restart', '-n', world.namespace, `statefulset/${name}`);
    await world.pods(name, BROKERS, before);
  });
}

/**
 * Gives the instances more memory. The operator replaces the standbys, switches over, and replaces the former primary.
 */
export async function rollDatabase(world: FailoverWorld): Promise<Figures> {
  await world.copied();
  const before = await world.db.instances();
  return world.table.exactAfter(async () => {
    await world.change(declare(ENLARGED));
    await Promise.all(before.map(({ metadata: { name } }) => world.pods(name, 1, before)));
    await world.db.healthy();
  });
}

/** Replaces the slot while no row changes, because rows that are deleted between both slots get no record. */
export async function snapshotAgain(world: FailoverWorld): Promise<Figures> {
  const { table } = world,
    { changes } = table.replay,
    rows = await table.count();
  await world.change(declare(COPIED_AGAIN));
  table.connector = `${CAPTURE}-${COPIED_AGAIN.snapshotAgain}`;
  await world.until('the new connector reads its slot', async () => {
    // It fails if it starts before the setup Job has created its publication.
    if ((await world.task(table.connector))?.state === 'FAILED') {
      await world.run('connect-restart');
    }
    return (await table.slot('active')) === 't';
  });
  await world.until('all rows are copied again', async () => table.replay.changes >= changes + rows);
  const slots = await table.query("SELECT slot_name FROM pg_replication_slots WHERE slot_type = 'logical'");
  expected(slots === table.slotName, `the primary has the slots ${slots}`);
  return { rows };
}
