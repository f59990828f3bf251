// Experiments with failures of processes and zones.
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, seconds, secondsSince } from '../../../harness/record';
import { MEMBER } from '../declaration';
import { alwaysAvailable, nothingLost, oneRing, seenAsDown, survived, writesContinue } from '../judge';
import { CassandraWorld } from '../world';

export function kill(world: CassandraWorld): Promise<Figures> {
  return survived(world, async ([pod]) => {
    world.cluster.killContainer(pod, MEMBER);
    return { restartedAfter: await seconds(() => world.settled([pod])) };
  });
}

/** While a member is frozen, no other may be evicted. Then it must restart. */
export function freeze(world: CassandraWorld): Promise<Figures> {
  return survived(world, async ([pod, other]) => {
    const began = Date.now();
    world.cluster.signalContainer(pod, MEMBER, 'SIGSTOP');
    await world.eventually('an eviction is refused', async () => (await world.api.evict(other, true)).status === 429);
    const rejectedAfter = secondsSince(began);
    await world.settled([pod]);
    return { rejectedAfter, restartedAfter: secondsSince(began) };
  });
}

/**
 * The zone of the first member is lost. Writes must continue, a new client must log in, and a quorum must return all
 * rows before the zone is back.
 */
export function loseZone(world: CassandraWorld): Promise<Figures> {
  return survived(world, async ([pod, ...others]) => {
    const { cluster } = world,
      zone = cluster.zoneOfNode(pod.spec.nodeName),
      began = Date.now();
    await cluster.loseZone(zone);
    let gapWithoutZone: number;
    try {
      await seenAsDown(world, others);
      await writesContinue(world);
      alwaysAvailable(world, began);
      gapWithoutZone = (await nothingLost(world, began)).longestGap;
    } finally {
      await cluster.regainZone(zone);
    }
    return { gapWithoutZone, heal: await seconds(() => world.settled([pod])) };
  });
}

/**
 * All members are killed at the same time, and come back in new pods with new addresses. `meanwhile` runs before the
 * pods are deleted.
 */
export async function stopAll(
  world: CassandraWorld,
  meanwhile?: (pods: KubeObject[]) => Promise<void>,
): Promise<Figures> {
  const pods = await world.settled();
  await writesContinue(world);
  const began = Date.now();
  pods.forEach((pod) => world.cluster.killContainer(pod, MEMBER));
  await meanwhile?.(pods);
  await Promise.all(pods.map((pod) => world.api.delete(pod, { gracePeriodSeconds: 1 })));
  const heal = await seconds(() => world.settled(pods));
  await oneRing(world, await world.members());
  return { ...(await nothingLost(world, began)), heal };
}
