// The experiments with a stream processor. A client writes all the time, and each experiment checks the whole sink.
import { expected } from '../../../harness/guarantees/broken';
import { Figures, secondsSince } from '../../../harness/record';
import { CHANGED_STREAM, STREAM } from '../declaration';
import { markOutOfService, withoutNode } from '../nodes';
import { Commit, StreamWorld } from '../stream-world';

export async function install(world: StreamWorld): Promise<Figures> {
  await world.install(STREAM);
  return world.countedOnce(await world.caughtUp());
}

/**
 * Kills all executors, which hold the state in memory. The same driver starts new ones, which load it from the
 * checkpoint.
 */
export async function killExecutors(world: StreamWorld): Promise<Figures> {
  const before = await world.caughtUp(),
    executors = await world.running('executor');
  expected(executors.length > 0, 'no executor runs');
  await world.midBatch();
  for (const pod of executors) {
    world.kill(pod);
  }
  const began = Date.now(),
    now = await world.caughtUp(),
    caughtUp = secondsSince(began);
  expected(now.started === before.started, 'the driver restarted');
  return { caughtUp, ...(await world.countedOnce(now)) };
}

/** Waits until another driver has caught up, and checks that it continued after the commit `before`. */
export async function continued(world: StreamWorld, before: Commit, began: number): Promise<Figures> {
  const now = await world.until('another driver commits', async () => {
    const commit = await world.caughtUp();
    return commit.started > before.started && commit;
  });
  const caughtUp = secondsSince(began);
  return { caughtUp, ...(await world.countedOnce(now, before)) };
}

/**
 * Kills the driver during a micro-batch. With `losesCheckpoint`, for a negative control, the checkpoint is deleted
 * before the next one starts.
 */
export async function killDriver(world: StreamWorld, losesCheckpoint = false): Promise<Figures> {
  const before = await world.caughtUp(),
    driver = await world.driver(),
    executors = await world.running('executor');
  await world.midBatch();
  world.kill(driver);
  if (losesCheckpoint) {
    for (const pod of executors) {
      world.kill(pod);
    } // they would write state again
    await world.deleteCheckpoint();
  }
  const figures = await continued(world, before, Date.now());
  await world.gone('the executors of the killed driver', executors);
  return figures;
}

/** Applies manifests that replace the driver. */
export async function change(world: StreamWorld): Promise<Figures> {
  const before = await world.caughtUp(),
    pods = await world.pods(),
    began = Date.now();
  await world.apply(CHANGED_STREAM);
  await world.gone('the earlier driver and its executors', pods);
  return continued(world, before, began);
}

/** Loses the node of the driver, and marks it as out of service. */
export async function loseDriverNode(world: StreamWorld): Promise<Figures> {
  const before = await world.caughtUp(),
    node = (await world.driver()).spec.nodeName,
    pods = await world.pods(),
    began = Date.now();
  return withoutNode(world.cluster, node, async () => {
    markOutOfService(world.api, node);
    await world.gone('the lost driver and its executors', pods);
    return continued(world, before, began);
  });
}
