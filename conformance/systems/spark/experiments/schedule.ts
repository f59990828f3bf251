// The experiments with a job that is due every minute, and whose runs take longer.
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { BatchDeclaration } from '../declaration';
import { names } from '../world';

/** The time until the next run is due, and a margin for the CronJob controller. */
const NEXT_RUN_MS = 80_000;

function suspend(world: BatchWorld, declaration: BatchDeclaration): Promise<void> {
  return world.apply({ ...declaration, job: { ...declaration.job, suspended: true } });
}

async function finish(world: BatchWorld, driver: KubeObject): Promise<void> {
  world.order(driver, 'go');
  const repeated = await world.result(driver);
  expected(repeated === 0, `${driver.metadata.name} repeated ${repeated} tasks, so it lost executors`);
}

/** Holds a run while the next one is due. The next one must start only after it. */
export async function oneAtATime(world: BatchWorld, declaration: BatchDeclaration): Promise<Figures> {
  await world.apply(declaration);
  await world.until('the first run starts', async () => (await world.jobs()).length > 0);
  await new Promise((go) => setTimeout(go, NEXT_RUN_MS));
  const jobs = await world.jobs();
  expected(jobs.length === 1, `two runs at once: ${names(jobs)}`);
  const first = await world.shuffled();
  await finish(world, first);
  await world.until('the second run starts', async () => (await world.jobs()).length > 1);
  await suspend(world, declaration);
  await finish(world, await world.shuffled(first));
  return { runs: (await world.jobs()).length };
}

/** Lets two runs overlap. The second driver must not take the executors of the first for those of a killed driver. */
export async function overlap(world: BatchWorld, declaration: BatchDeclaration): Promise<Figures> {
  await world.apply(declaration);
  await world.until('two runs exist', async () => (await world.jobs()).length > 1);
  await suspend(world, declaration);
  const first = await world.shuffled(),
    second = await world.shuffled(first),
    executors = await world.running('executor');
  expected(executors.length === 2, `got the executors ${names(executors)}, expected one for each run`);
  await finish(world, first);
  await finish(world, second);
  return { runs: (await world.jobs()).length };
}
