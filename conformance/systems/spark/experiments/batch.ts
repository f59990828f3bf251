// The experiments with one run of a batch job. Each compares the result with the known one, and returns its
// measurements.
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { condition } from '../../../harness/kubernetes/status';
import { Figures, secondsSince } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { RUNS } from '../declaration';
import { labelSpotNodes, markOutOfService, scheduleOn, SPOT, STABLE, withoutNode } from '../nodes';
import { names } from '../world';

/** The time that Spark gets to delete pods after it has asked for that. */
const CLEANUP_SECONDS = 60;

/** Lets a driver finish. It must leave no executor. */
async function finish(world: BatchWorld, driver: KubeObject, since: number): Promise<Figures> {
  world.order(driver, 'go');
  const repeated = await world.result(driver),
    done = secondsSince(since);
  await world.gone('the executors', await world.pods('executor'));
  return { done, repeated };
}

/**
 * Runs the job without failures. Only its executors use spot nodes, and the API server denies the driver no request.
 */
export async function complete(world: BatchWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(RUNS.plain);
  const driver = await world.shuffled(),
    nodes = (await world.running('executor')).map(({ spec }) => spec.nodeName);
  expected(driver.spec.nodeName === STABLE, `the driver runs on the spot node ${driver.spec.nodeName}`);
  expected(
    nodes.length === 2 && nodes.every((node) => SPOT.includes(node)),
    `the executors run on ${nodes}, expected two on spot nodes`,
  );
  const figures = await finish(world, driver, began);
  const denied = (await world.log(driver)).split('\n').find((line) => /forbidden/i.test(line));
  expected(!denied, `the API server denied a request of the driver: ${denied}`);
  expected(figures.repeated === 0, `${figures.repeated} tasks were repeated without a failure`);
  return figures;
}

/** Kills all executors while a task runs. The same driver starts new ones, and repeats the lost work. */
export async function killExecutors(world: BatchWorld): Promise<Figures> {
  await world.apply(RUNS.killedExecutors);
  const driver = await world.shuffled(),
    executors = await world.running('executor');
  world.order(driver, 'stall');
  await world.until(
    'a task hangs',
    async () => (await Promise.all(executors.map((pod) => world.events(pod, 'stalled')))).flat().length > 0,
  );
  for (const pod of executors) {
    world.kill(pod);
  }
  const began = Date.now(),
    repeated = await world.result(driver);
  expected(repeated > 0, 'no task was repeated, so the executors had no shuffle files');
  return { done: secondsSince(began), repeated };
}

/** Evicts an executor that has shuffle files. It copies them to another executor, so no task is repeated. */
export async function evictExecutor(world: BatchWorld): Promise<Figures> {
  await world.apply(RUNS.evicted);
  const driver = await world.shuffled(),
    executor = await busiest(world),
    began = Date.now();
  const { status } = await world.api.evict(executor);
  expected(status === 201, `the eviction got ${status}`);
  await world.gone('the evicted pods', [executor]);
  const evictedAfter = secondsSince(began),
    { repeated } = await finish(world, driver, began);
  expected(repeated === 0, `${repeated} tasks were repeated after an eviction`);
  return { evictedAfter, repeated };
}

/** Returns the executor that ran the most map tasks. */
async function busiest(world: BatchWorld): Promise<KubeObject> {
  const executors = await world.running('executor');
  const tasks = await Promise.all(
    executors.map(async (pod) => (await world.log(pod)).match(/Finished task \S+ in stage 0\.0/g)?.length ?? 0),
  );
  expected(Math.max(...tasks) > 0, `none of the executors ${names(executors)} ran a map task`);
  return executors[tasks.indexOf(Math.max(...tasks))];
}

/** Kills the driver. The Job starts another one, which deletes the executors of the first and repeats the run. */
export async function killDriver(world: BatchWorld): Promise<Figures> {
  await world.apply(RUNS.killedDriver);
  const first = await world.shuffled(),
    executors = await world.pods('executor'),
    began = Date.now();
  world.kill(first);
  const second = await world.shuffled(first);
  await world.gone('the executors of the killed driver', executors, CLEANUP_SECONDS);
  return { done: (await finish(world, second, began)).done };
}

/** The program fails in both attempts. The Job fails, and no executor is left. */
export async function failTwice(world: BatchWorld): Promise<Figures> {
  await world.apply(RUNS.failing);
  const first = await world.shuffled();
  world.order(first, 'fail');
  world.order(await world.shuffled(first), 'fail');
  await world.until('the Job has failed', async () => (await world.jobs()).some((job) => condition(job, 'Failed')));
  await world.gone('the executors', await world.pods('executor'));
  const drivers = await world.pods('driver');
  expected(drivers.length === 2, `got the drivers ${names(drivers)}, expected two attempts`);
  return { failedPods: drivers.length };
}

/**
 * Loses the node of an executor that has shuffle files. Nothing removes the node or its pods, and the same driver
 * finishes.
 */
export async function loseExecutorNode(world: BatchWorld): Promise<Figures> {
  await world.apply(RUNS.lostNode);
  const driver = await world.shuffled(),
    executor = await busiest(world),
    began = Date.now();
  return withoutNode(world.cluster, executor.spec.nodeName, async () => {
    world.order(driver, 'go');
    const repeated = await world.result(driver);
    expected(repeated > 0, 'no task was repeated, so the node had no shuffle files');
    return { done: secondsSince(began), repeated };
  });
}

/** Loses the node of the driver, and marks it as out of service. Another driver repeats the run. */
export async function loseDriverNode(world: BatchWorld): Promise<Figures> {
  const [node, other] = SPOT;
  await labelSpotNodes(world.api, false);
  await scheduleOn(world.api, [node]);
  await world.apply(RUNS.lostDriverNode);
  await world.until('the driver has a node', async () => (await world.pods('driver'))[0]?.spec.nodeName);
  await scheduleOn(world.api, [STABLE, other]);
  const first = await world.shuffled(),
    executors = await world.pods('executor'),
    began = Date.now();
  return withoutNode(world.cluster, node, async () => {
    markOutOfService(world.api, node);
    const second = await world.shuffled(first);
    await world.gone('the executors of the lost driver', executors, CLEANUP_SECONDS);
    return { done: (await finish(world, second, began)).done };
  });
}

/**
 * With dynamic allocation, waiting tasks add an executor. Idle executors stay while they have shuffle files, or copy
 * them first.
 */
export async function allocate(world: BatchWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(RUNS.dynamic);
  await world.until('a second executor is created', async () => (await world.pods('executor')).length === 2);
  const driver = await world.shuffled();
  await new Promise((go) => setTimeout(go, 20_000)); // four times the declared timeout for idle executors
  const figures = await finish(world, driver, began);
  expected(figures.repeated === 0, `${figures.repeated} tasks were repeated after the executors were idle`);
  return figures;
}
