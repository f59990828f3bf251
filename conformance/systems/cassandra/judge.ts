// Checks the guarantees: one ring with a rack for each zone, writes that continue, and no lost row.
import { setTimeout as sleep } from 'timers/promises';
import { PATIENCE_SECONDS } from './client';
import { TABLE } from './declaration';
import { CassandraWorld } from './world';
import { ZONES } from '../../harness/cluster/zones';
import { Broken, expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures } from '../../harness/record';

const ROWS = 12;

/** A line of `nodetool status`. */
interface Status {
  readonly state: string;
  readonly address: string;
  readonly rack: string;
}

/** Returns the ring as that member reports it. */
async function ringOf(world: CassandraWorld, pod: KubeObject): Promise<Status[]> {
  const lines = (await world.run(pod, 'nodetool', 'status')).matchAll(/^([UD?][NLJM]) +(\S+) .* \S{36} +(\S+) *$/gm);
  return [...lines].map(([, state, address, rack]) => ({ state, address, rack }));
}

/** Returns the line of a pod, which has the address of its Service or its own. */
async function lineOf(world: CassandraWorld, ring: readonly Status[], pod: KubeObject): Promise<Status | undefined> {
  const service = (await world.api.get('v1', 'Service', pod.metadata.name, world.namespace))!;
  return ring.find(({ address }) => [service.spec.clusterIP, pod.status.podIP].includes(address));
}

/** Returns the address that a member has in the ring. */
export async function addressOf(world: CassandraWorld, pod: KubeObject): Promise<string> {
  return (await lineOf(world, await ringOf(world, pod), pod))!.address;
}

/** The ring that this member reports, as soon as all its members are up. */
function ringWhenUp(world: CassandraWorld, reporter: KubeObject): Promise<Status[]> {
  return world.eventually(`${reporter.metadata.name} reports all members as up`, async () => {
    const seen = await ringOf(world, reporter);
    if (seen.some(({ state }) => state !== 'UN')) {
      throw new Error(JSON.stringify(seen));
    }
    return seen;
  });
}

/**
 * Each of these pods must report a ring of exactly these pods, all of them up. Unless there is only one, each rack must
 * be the zone of its pod, and have its share of the members.
 */
export async function oneRing(world: CassandraWorld, pods: readonly KubeObject[]): Promise<void> {
  // All members answer before the first check. Otherwise a failed check can leave the others polling a deleted
  // namespace.
  const rings = await Promise.all(pods.map((reporter) => ringWhenUp(world, reporter)));
  for (const [index, ring] of rings.entries()) {
    const { name } = pods[index].metadata;
    expected(
      ring.length === pods.length,
      `there is not exactly one ring: that of ${name} has ${ring.length} members, expected ${pods.length}`,
    );
    if (world.declaration.oneCopy || world.declaration.size === 'development') {
      continue;
    }
    for (const pod of pods) {
      const rack = (await lineOf(world, ring, pod))?.rack,
        zone = world.cluster.zoneOfNode(pod.spec.nodeName);
      expected(rack === zone, `${pod.metadata.name} is in ${zone}, but ${name} reports the rack ${rack}`);
      expected(
        ring.filter((line) => line.rack === rack).length <= Math.ceil(pods.length / ZONES.length),
        `the racks are unequal: ${ring.map((line) => line.rack)}`,
      );
    }
  }
}

/** Waits until each of these members reports another one as down. */
export async function seenAsDown(world: CassandraWorld, reporters: readonly KubeObject[]): Promise<void> {
  await Promise.all(
    reporters.map((pod) =>
      world.eventually('a member is down', async () => (await ringOf(world, pod)).some(({ state }) => state === 'DN')),
    ),
  );
}

/** Waits until further rows are acknowledged. */
export async function writesContinue(
  { ledger }: CassandraWorld,
  seconds = PATIENCE_SECONDS,
  count = ROWS,
): Promise<void> {
  const since = Date.now();
  while (ledger.acknowledged.filter(({ at }) => at > since).length < count) {
    if (Date.now() > since + seconds * 1000) {
      throw new Broken(`writes did not continue; last error: ${ledger.errors.at(-1)?.message ?? 'none'}`);
    }
    await sleep(200);
  }
}

/** No write may have been rejected since then because too few copies were available. */
export function alwaysAvailable({ ledger }: CassandraWorld, since: number): void {
  const rejected = ledger.errors.filter(({ at, message }) => at > since && message.includes('Unavailable'));
  expected(rejected.length === 0, `${rejected.length} writes found no quorum: ${rejected[0]?.message}`);
}

/** Returns the stored rows: those that a quorum has, or those of one member. */
export async function stored(world: CassandraWorld, member?: string): Promise<string[]> {
  return (await world.query({ cql: `SELECT id FROM ${TABLE}`, member })).map(({ id }) => String(id));
}

/**
 * Waits until writes continue, and returns the measurements of an event that began at `since`. A quorum must return
 * each acknowledged row.
 */
export async function nothingLost(
  world: CassandraWorld,
  since: number,
): Promise<{ acknowledged: number; lost: number; longestGap: number }> {
  await writesContinue(world);
  const now = Date.now();
  return { ...world.ledger.keptIn(await stored(world), now), longestGap: world.ledger.longestGap(since, now) };
}

/**
 * Runs an event during which a quorum must always be available, unless writes may pause. Afterwards the ring must be
 * complete, and no row may be lost.
 */
export async function survived(
  world: CassandraWorld,
  event: (pods: KubeObject[]) => Promise<Figures | void>,
  mayPause = false,
): Promise<Figures> {
  const pods = await world.settled();
  await writesContinue(world);
  const began = Date.now(),
    figures = await event(pods);
  await oneRing(world, await world.settled());
  if (!mayPause) {
    alwaysAvailable(world, began);
  }
  return { ...(await nothingLost(world, began)), ...figures };
}
