// The experiments with a Kafka Streams program. Each returns its measurements, or throws an error.
import { CARELESS, INSTALLED, NAMESPACE, REJOINED, ROLLED, SAFE_ZONE, SCALED, StreamsDeclaration } from './declaration';
import { Member, PATIENCE_SECONDS, StreamsWorld, WORKER } from './world';
import { expected } from '../../harness/guarantees/broken';
import { Figures, secondsSince } from '../../harness/record';

export const restoredBy = (members: Member[]) => members.reduce((sum, { restored }) => sum + restored, 0);
const named = (members: Member[], { pod }: Member) =>
  members.filter((member) => member.pod.metadata.name === pod.metadata.name);

/** Installs Kafka with topics and rights in an empty namespace, and then the processor. */
export async function install(world: StreamsWorld, declaration = INSTALLED): Promise<Figures> {
  await world.installKafka(declaration);
  const began = Date.now();
  await world.apply(declaration);
  await world.watch();
  await world.settled(1);
  return { running: secondsSince(began), ...(await world.exactlyOnce()) };
}

/**
 * Applies a change that restarts all pods. No pod may restore its state, neither after its own restart nor during that
 * of the other pod.
 */
async function restartAll(world: StreamsWorld, to: StreamsDeclaration): Promise<Figures> {
  const before = await world.settled(1),
    generation = await world.generation(),
    began = Date.now();
  await world.apply(to);
  await world.rolledOut();
  const rolled = secondsSince(began),
    after = await world.settled(1);
  const moved = after.flatMap((member) =>
    member.active.filter((task) => !named(before, member)[0].active.includes(task)),
  ).length;
  const { records } = await world.exactlyOnce(),
    restored = restoredBy(after);
  expected(restored < records / 10, `the pods restored ${restored} records after ${records} orders`);
  return {
    rolled,
    rebalances: (await world.generation()) - generation,
    moved,
    restored,
    records,
    pause: world.totals.longestPause(began),
  };
}

/** Changes a setting. No task may move. */
export async function roll(world: StreamsWorld): Promise<Figures> {
  const figures = await restartAll(world, ROLLED);
  expected(figures.moved === 0, `${figures.moved} tasks moved to another pod`);
  return figures;
}

/**
 * Changes `topologyVersion`. The group must be rebalanced, and the transactions must outlast the wait for the former
 * members.
 */
export async function rejoin(world: StreamsWorld): Promise<Figures> {
  const figures = await restartAll(world, REJOINED);
  expected(figures.rebalances! > 0, 'the group was not rebalanced');
  return figures;
}

/** Kills the process of a pod with SIGKILL while it works. */
export async function kill(world: StreamsWorld, standbys = 1): Promise<Figures> {
  const [victim] = await world.settled(standbys);
  await world.caughtUp();
  const from = world.totals.all.length,
    began = Date.now();
  world.cluster.killContainer(victim.pod, WORKER);
  await world.restarted(victim.pod);
  const restored = restoredBy(named(await world.settled(standbys), victim));
  return { restored, ...(await world.exactlyOnce(from)), pause: world.totals.longestPause(began) };
}

/** Kills a pod and empties its volume. It must restore its state from the changelog. */
export async function loseVolume(world: StreamsWorld): Promise<Figures> {
  const [, victim] = await world.settled(1);
  const began = Date.now();
  world.cluster.killContainer(victim.pod, WORKER);
  await world.cluster.emptyVolume(NAMESPACE, `state-${victim.pod.metadata.name}`);
  await world.restarted(victim.pod);
  const restored = restoredBy(named(await world.settled(1), victim));
  return { restored, ...(await world.exactlyOnce()), pause: world.totals.longestPause(began) };
}

/**
 * Scales from two pods to four, of which two share a zone. Each must get a task, and each standby replica must be in
 * another zone than its task.
 */
export async function scaleOut(world: StreamsWorld): Promise<Figures> {
  const before = await world.settled(1),
    began = Date.now();
  await world.apply(SCALED);
  await world.rolledOut();
  const members = await world.settled(1);
  expected(
    before.every((member) => named(members, member)[0].pod.metadata.uid === member.pod.metadata.uid),
    'the former pods were replaced',
  );
  const scaled = secondsSince(began);
  const together = members.flatMap(({ active, zone }) =>
    active.filter((task) => members.some((other) => other.zone === zone && other.standby.includes(task))),
  );
  expected(together.length === 0, `the tasks ${together.join(', ')} have their standby replica in their own zone`);
  const zones = new Set(members.map(({ zone }) => zone)).size;
  return { scaled, zones, ...(await world.exactlyOnce()), pause: world.totals.longestPause(began) };
}

/** Scales back to two pods. The claims of the others must be deleted. */
export async function scaleIn(world: StreamsWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(REJOINED);
  await world.rolledOut();
  await world.settled(1);
  const scaled = secondsSince(began);
  await world.api.until(
    'two claims are left',
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: NAMESPACE },
    (claims) => claims.filter(({ metadata: { name } }) => name.startsWith('state-')).length === 2,
    PATIENCE_SECONDS,
  );
  return { scaled, ...(await world.exactlyOnce()), pause: world.totals.longestPause(began) };
}

/**
 * Stops the zone of one of two pods. The other must take over its tasks without restoring their state. Then the zone
 * comes back.
 */
export async function loseZone(world: StreamsWorld, standbys = 1): Promise<Figures> {
  const members = await world.settled(standbys);
  const victim = members.find(({ zone }) => zone !== SAFE_ZONE)!;
  const from = world.totals.all.length,
    began = Date.now();
  await world.cluster.loseZone(victim.zone);
  try {
    const restored = restoredBy(await world.settled(0, 1)) - restoredBy(members.filter((member) => member !== victim));
    expected(restored < from / 10, `the other pod restored ${restored} records after ${from} orders`);
    return { restored, ...(await world.exactlyOnce(from)), pause: world.totals.longestPause(began) };
  } finally {
    await world.cluster.regainZone(victim.zone);
  }
}

/** Removes the transactions and the standby replicas, for the negative controls. */
export async function beCareless(world: StreamsWorld): Promise<void> {
  await world.apply(CARELESS);
  await world.rolledOut();
}
