// The experiments with faults that crash nothing.
import { setTimeout as sleep } from 'timers/promises';
import { recovers } from './experiments';
import { FlinkWorld } from './world';
import { whileFrozen } from '../../harness/cluster/frozen';
import { expected } from '../../harness/guarantees/broken';
import { containerId } from '../../harness/kubernetes/status';
import { whileStoreHangs } from '../../harness/object-store';
import { Figures, seconds, secondsSince } from '../../harness/record';

/** Longer than Flink's heartbeat timeout, the failures of the liveness probe and the start of a worker together. */
const RESTART_SECONDS = 300;
/** Longer than the failures of the liveness probe. */
const OBSERVED_SECONDS = 120;

/** A worker stays frozen. The job must continue from a checkpoint without a person. */
export async function freezeWorker(world: FlinkWorld): Promise<Figures> {
  const [worker] = await world.members('worker');
  const freeze = () =>
    whileFrozen(world.cluster, worker, 'worker', async () => {
      await world.until('a task stops', async () => !(await world.job())?.whole || undefined, RESTART_SECONDS);
      await world.running(RESTART_SECONDS);
    });
  return recovers(world, freeze, async () => {});
}

/** The leader stays frozen until the standby runs the job. When it wakes up, it must not disturb the results. */
export async function freezeLeader(world: FlinkWorld): Promise<Figures> {
  await world.goesOn();
  const leader = await world.until('a pod is the leader', () => world.leader());
  const running = await seconds(() =>
    whileFrozen(world.cluster, leader, 'leader', async () => {
      await world.leadsAnother(leader);
      await world.ready('leader', 1); // until then the Service also leads to the frozen one
      await world.running(RESTART_SECONDS);
    }),
  );
  await world.ready('leader', 2);
  await world.goesOn();
  return { running, records: (await world.exactlyOnce()).records };
}

/** The store answers no request. No container may be restarted, and checkpoints must continue afterwards. */
export async function hangStore(world: FlinkWorld): Promise<Figures> {
  await world.goesOn();
  const before = await containers(world);
  const checkpoints = await whileStoreHangs(world.cluster, world.namespace, () => watchCheckpoints(world));
  const faultEnded = Date.now();
  await world.until('a checkpoint is completed', async () => {
    const id = await world.lastCheckpoint();
    return (id !== undefined && id !== checkpoints.lastId) || undefined;
  });
  const heal = secondsSince(faultEnded);
  const pause = Math.max(checkpoints.longestGap, secondsSince(checkpoints.lastSeen));
  const blockedToEnd = Number(faultEnded - checkpoints.lastSeen > (OBSERVED_SECONDS / 2) * 1000);
  await world.goesOn();
  expected((await containers(world)) === before, 'a container was restarted because the store hung');
  const { records } = await world.exactlyOnce();
  return { faultSeconds: OBSERVED_SECONDS, blockedToEnd, heal, pause, records };
}

/**
 * The job commits its results with each checkpoint. Returns the last one, when it was first seen, and the longest wait
 * for one.
 */
async function watchCheckpoints(world: FlinkWorld): Promise<{ lastId?: number; lastSeen: number; longestGap: number }> {
  const began = Date.now();
  let seen = { lastId: await world.lastCheckpoint(), lastSeen: began, longestGap: 0 };
  while (secondsSince(began) < OBSERVED_SECONDS) {
    await sleep(1000);
    const id = (await world.lastCheckpoint()) ?? seen.lastId;
    if (id === seen.lastId) continue;
    seen = { lastId: id, lastSeen: Date.now(), longestGap: Math.max(seen.longestGap, secondsSince(seen.lastSeen)) };
  }
  return seen;
}

/** A worker runs for only one second in every six. It must not be restarted. */
export async function slowWorker(world: FlinkWorld): Promise<Figures> {
  await world.goesOn();
  const before = await containers(world);
  const [worker] = await world.members('worker');
  for (let second = 0; second < OBSERVED_SECONDS; second += 6) {
    await whileFrozen(world.cluster, worker, 'worker', () => sleep(5000));
    await sleep(1000);
  }
  await world.goesOn();
  expected((await containers(world)) === before, 'a container was restarted because a worker was slow');
  return { observed: OBSERVED_SECONDS, records: (await world.exactlyOnce()).records };
}

async function containers(world: FlinkWorld): Promise<string> {
  const pods = [...(await world.members('leader')), ...(await world.members('worker'))];
  return pods.map(containerId).sort().join();
}
