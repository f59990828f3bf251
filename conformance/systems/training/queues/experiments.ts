// The experiments with a job in a queue. Each returns its measurements, or throws an error.
import { QUEUES, urgent } from './declared';
import { FluxWorld, QueuedWorld } from './world';
import { expected } from '../../../harness/guarantees/broken';
import { Figures, seconds } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../world';

/** Waits until all pods run, and checks that they are on the nodes of the flavor with quota. */
async function runsOnFlavor(world: QueuedWorld): Promise<void> {
  const pods = await world.api.until(
    'both pods have a node',
    world.selection,
    (all) => all.filter(({ spec }) => spec.nodeName).length === 2,
    PATIENCE_SECONDS,
  );
  const zone = QUEUES[world.queued.queueName].at(-1);
  const zones = pods.map(({ spec }) => world.local.zoneOfNode(spec.nodeName));
  expected(
    zones.every((one) => one === zone),
    `the pods are in ${zones}, expected ${zone} of the flavor`,
  );
}

/** Occupies the quota with a job of higher priority while `meanwhile` runs. */
async function whileUrgentJobRuns(world: QueuedWorld, meanwhile: () => Promise<void>): Promise<void> {
  const other = new QueuedWorld(world.local, urgent(world.queued));
  try {
    await other.apply('r1');
    await other.workloadIs('Admitted', 'True');
    await meanwhile();
    await other.deleteJob();
  } finally {
    await other.remove();
  }
}

/**
 * Lets a job wait for quota, train, be preempted and continue. The same manifests are applied again in each of these
 * states.
 */
export async function preempt(world: QueuedWorld, run: string): Promise<Figures> {
  await whileUrgentJobRuns(world, async () => {
    await world.apply(run);
    await world.workloadIs('QuotaReserved', 'False', /insufficient unused quota for memory/);
    await world.applyAgain();
    expected((await world.pods()).length === 0, 'the job has pods, although it has no quota');
  });

  await runsOnFlavor(world);
  await world.checkpoint();
  await world.applyAgain();

  let gone = 0;
  await whileUrgentJobRuns(world, async () => {
    await world.workloadIs('Preempted', 'True');
    gone = await seconds(() =>
      world.api.until('all pods are gone', world.selection, (all) => all.length === 0, PATIENCE_SECONDS),
    );
    await world.workloadIs('QuotaReserved', 'False');
    await world.applyAgain();
  });

  const checkpoint = world.checkpoints().at(-1)!;
  const { begun } = await world.done();
  expected(begun === checkpoint, `the job continued from step ${begun}, expected its last checkpoint ${checkpoint}`);
  await world.applyAgain();
  return { gone, begun };
}

/** Applies a job again after its admission. */
export async function admit(world: QueuedWorld, run: string): Promise<Figures> {
  await world.apply(run);
  await runsOnFlavor(world);
  return { unchangedObjects: await world.applyAgain() };
}

/**
 * Commits another run of a TrainJob. Flux must create it with its runtime, and prune both objects of the former run.
 */
export async function replaceRun(world: FluxWorld, run: string): Promise<Figures> {
  const figures = await admit(world, run);
  for (const kind of ['TrainJob', 'TrainingRuntime']) {
    await world.api.until(
      `only the ${kind} of ${run} is left`,
      { apiVersion: world.job.apiVersion, kind, namespace: world.namespace },
      (all) => all.length === 1 && all[0].metadata.name.startsWith(world.job.metadata.name),
      PATIENCE_SECONDS,
    );
  }
  return figures;
}
