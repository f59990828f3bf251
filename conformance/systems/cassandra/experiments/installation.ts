// Experiments with new rings and new members.
import { expected } from '../../../harness/guarantees/broken';
import { isReady } from '../../../harness/kubernetes/status';
import { Figures, seconds, secondsSince } from '../../../harness/record';
import { oneRing, nothingLost, survived, writesContinue } from '../judge';
import { CassandraWorld } from '../world';

export async function install(world: CassandraWorld): Promise<Figures> {
  const ready = await seconds(() => world.apply().then(() => world.settled()));
  await oneRing(world, await world.members());
  await world.setUp();
  await writesContinue(world);
  return { ready };
}

/** The members of two zones must form a ring that accepts writes. The third must join it when its zone is back. */
export async function installWithoutZone(world: CassandraWorld, zone: string): Promise<Figures> {
  await world.cluster.loseZone(zone);
  const began = Date.now();
  let readyWithoutZone: number;
  try {
    await world.apply();
    const pods = await world.members('of two zones are Ready', (all) => all.filter(isReady).length === 2);
    await world.setUp();
    await writesContinue(world);
    readyWithoutZone = secondsSince(began);
    await oneRing(world, pods.filter(isReady));
  } finally {
    await world.cluster.regainZone(zone);
  }
  const back = Date.now(),
    pods = await world.settled(),
    readyAfterZone = secondsSince(back);
  await oneRing(world, pods);
  return { ...(await nothingLost(world, back)), readyWithoutZone, readyAfterZone };
}

/**
 * Only the number changes. No container may exit, as a member does that joins at the same time as another. The old pods
 * are replaced afterwards, because the limit of members in a zone is part of their template.
 */
export function grow(world: CassandraWorld, replicas: number): Promise<Figures> {
  return survived(world, async () => {
    const ready = await seconds(() => world.apply({ replicas }).then(() => world.settled()));
    const restarted = (await world.members()).filter(({ status }) => status.containerStatuses[0].restartCount > 0);
    expected(restarted.length === 0, `members have exited: ${restarted.map(({ metadata }) => metadata.name)}`);
    return { ready };
  });
}
