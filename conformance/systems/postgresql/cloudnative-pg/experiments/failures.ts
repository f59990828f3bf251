// Failures of the primary while the witness writes.
import { readFileSync } from 'fs';
import { expected } from '../../../../harness/guarantees/broken';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { containerId } from '../../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../../harness/record';
import { PATIENCE_SECONDS } from '../../client';
import { DATABASE } from '../declaration';
import { moveAway } from '../scheduling';
import { CloudNativePgWorld, CONTAINER, HEALING_SECONDS } from '../world';

/** The time for which standbys fall behind before a failure. */
const BEHIND_SECONDS = 4;

/**
 * Stops the processes that send the log to some standbys, so that these lack the newest commits. On one machine a
 * standby is otherwise never behind, and asynchronous replication would lose nothing either. The postmaster is stopped
 * too, because a standby connects again after 5 s; open sessions continue.
 */
async function holdBack(
  world: CloudNativePgWorld,
  primary: KubeObject,
  standbys: readonly KubeObject[],
): Promise<void> {
  const names = standbys.map(({ metadata }) => `'${metadata.name}'`);
  const senders = (await world.sql(primary, `SELECT pid FROM pg_stat_replication WHERE application_name IN (${names})`))
    .split('\n')
    .filter(Boolean);
  if (senders.length !== standbys.length) {
    throw new Error(`${senders.length} processes send the log to ${names}`);
  }
  await world.run(primary, 'bash', '-c', `kill -STOP "$(head -n 1 "$PGDATA/postmaster.pid")" ${senders.join(' ')}`);
  await new Promise((go) => setTimeout(go, BEHIND_SECONDS * 1000));
}

/**
 * Kills the primary's node, which is the only one of its zone, while the standbys on other nodes are behind. Returns
 * the former primary.
 */
async function losePrimaryNode(
  world: CloudNativePgWorld,
): Promise<{ primary: KubeObject; since: number; regain: () => Promise<void> }> {
  const { api, local } = world;
  const primary = await world.primary(),
    { nodeName } = primary.spec,
    zone = local.zoneOfNode(nodeName);
  // A real store is outside of the cluster.
  for (const store of await api.list(world.of('Pod', 'v1', 'app=s3'))) {
    await moveAway(api, store, [nodeName]);
  }
  await world.writer.goesOn();
  await holdBack(
    world,
    primary,
    (await world.instances()).filter(({ spec }) => spec.nodeName !== nodeName),
  );
  const since = Date.now();
  await local.loseZone(zone);
  return { primary, since, regain: () => local.regainZone(zone) };
}

/** Writes must continue without the node, and its instance must follow the new primary after the node has returned. */
export async function loseNode(world: CloudNativePgWorld, patienceSeconds?: number): Promise<Figures> {
  const { primary, since, regain } = await losePrimaryNode(world);
  const figures = await world.writer.judge(since, patienceSeconds).finally(regain);
  await world.replaced(primary);
  const heal = await seconds(() => world.healthy());
  return { ...(await world.writer.judge(since)), longestGap: figures.longestGap, heal };
}

/** Like `loseNode`, but reads the promoted instance directly, because it may accept no writes without a standby. */
export async function readPromoted(world: CloudNativePgWorld): Promise<Figures> {
  const { primary, regain } = await losePrimaryNode(world);
  try {
    await world.replaced(primary);
    return world.writer.keptIn(
      (await world.sql(await world.primary(), 'SELECT id FROM witness', DATABASE)).split('\n'),
      Date.now(),
    );
  } finally {
    await regain();
  }
}

/** Kills the primary's container, and waits until the kubelet has noticed it. */
async function killed(world: CloudNativePgWorld, primary: KubeObject): Promise<void> {
  world.local.killContainer(primary, CONTAINER);
  await world.api.until(
    `${primary.metadata.name} has restarted`,
    world.instancesOf(),
    (pods) =>
      pods.some((pod) => pod.metadata.uid === primary.metadata.uid && containerId(pod) !== containerId(primary)),
    HEALING_SECONDS,
  );
}

export async function kill(world: CloudNativePgWorld): Promise<Figures> {
  const primary = await world.primary(),
    since = Date.now();
  await killed(world, primary);
  await world.writer.goesOn();
  await world.healthy();
  return world.writer.judge(since);
}

/** Stops only PgBouncer, and not the operator's process beside it. Earlier failovers must have restarted no pooler. */
export async function freezePooler(world: CloudNativePgWorld): Promise<Figures> {
  const poolers = await world.poolers();
  const restarts = poolers.map(({ status }) => status.containerStatuses[0].restartCount);
  expected(
    restarts.every((count) => count === 0),
    `the poolers have restarted ${restarts.join(' and ')} times`,
  );
  const [frozen] = poolers;
  const isPgBouncer = (pid: number) => readFileSync(`/proc/${pid}/comm`, 'utf8').trim() === 'pgbouncer';
  process.kill(world.local.processesOf(frozen).find(isPgBouncer)!, 'SIGSTOP');
  const restarted = (pod: KubeObject) => containerId(pod) !== containerId(frozen);
  return { restartedAfter: await seconds(() => world.poolers(restarted, PATIENCE_SECONDS)) };
}

/**
 * Empties the primary's disk. After the fail-over its claim and its pod are deleted, as the documentation says, and the
 * operator copies the data.
 */
export async function loseDisk(world: CloudNativePgWorld): Promise<Figures> {
  const { api, local, namespace } = world;
  const primary = await world.primary(),
    { name } = primary.metadata,
    since = Date.now();
  await local.emptyVolume(namespace, name);
  await killed(world, primary);
  await world.replaced(primary);
  await world.writer.goesOn();
  const heal = await seconds(async () => {
    await api.delete({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace } });
    await api.delete(primary);
    await api.until(
      `${name} is gone`,
      world.instancesOf(),
      (pods) => !pods.some(({ metadata }) => metadata.uid === primary.metadata.uid),
      HEALING_SECONDS,
    );
    await world.healthy();
  });
  await inThreeZones(world);
  return { ...(await world.writer.judge(since)), heal };
}

export async function inThreeZones(world: CloudNativePgWorld): Promise<void> {
  const zones = (await world.instances()).map(({ spec }) => world.local.zoneOfNode(spec.nodeName));
  expected(new Set(zones).size === 3, `the instances are in ${zones.join(', ')}`);
}
