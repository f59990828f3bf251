// The experiments with the whole shop. Each returns its measurements, or throws an error.
import { useApplications } from './applications';
import { Customer } from './customer';
import { commandsOf, PROGRAMS, Project, STEPS } from './guide';
import { World } from './world';
import { Broken, expected } from '../harness/guarantees/broken';
import { Figures, seconds } from '../harness/record';

/** Runs the commands of a step of the guide, and returns their output. */
function follow(world: World, project: Project, step: string): Promise<string> {
  return project.run(commandsOf(step)).catch(async (failed) => {
    throw new Broken(`${failed.message}\n${await world.logs()}`);
  });
}

export async function firstQuery(world: World, project: Project): Promise<Figures> {
  project.write(PROGRAMS.first);
  let output = '';
  const secondsUntilAnswer = await seconds(async () => (output = await follow(world, project, STEPS.query)));
  expected(/psql +\| orders/.test(output), `the query printed ${output}`);
  return { secondsUntilAnswer };
}

export async function applyAllSteps(world: World, project: Project): Promise<Figures> {
  project.write(PROGRAMS.whole);
  await follow(world, project, STEPS.chart);
  const secondsUntilAvailable = await seconds(() => follow(world, project, STEPS.apply));
  const pods = await world.pods(),
    nodes = new Set(pods.map(({ spec }) => spec.nodeName));
  // The nodes of a cluster from --kubeconfig are not cordoned.
  expected(nodes.size === 1 || !process.env.CONFORMANCE_RUN, `the pods are on ${nodes.size} nodes`);
  return { secondsUntilAvailable, pods: pods.length };
}

export async function sendOrder(world: World, project: Project): Promise<Figures> {
  const secondsUntilSold = await seconds(() => follow(world, project, STEPS.order));
  await new Customer(world).reaches(1, 'mailed');
  await useApplications(world);
  return { secondsUntilSold };
}

/** Sends an order through Django, Celery, BullMQ, Kafka and Flink. */
export async function sell(world: World): Promise<void> {
  const customer = new Customer(world);
  await customer.ship(await customer.order('coffee', 100));
}

/** The forecast is the mean revenue of the products. */
export async function runNightlyJobs(world: World, project: Project): Promise<Figures> {
  let output = '';
  const secondsForBoth = await seconds(async () => (output = await follow(world, project, STEPS.night)));
  const sales = await world.sql('orders', 'SELECT product, sum(cents) FROM orders_sale GROUP BY 1 ORDER BY 1');
  const report = await world.sql('reports', 'SELECT product, cents FROM revenue ORDER BY 1');
  expected(report === sales && report.includes('tea|450'), `Spark wrote ${report}, expected ${sales}`);
  const mean = await world.sql('reports', 'SELECT round(avg(cents)) FROM revenue');
  expected(output.includes(`forecast: ${mean}\n`), `the training printed ${output}, expected the forecast ${mean}`);
  return { secondsForBoth, sales: Number(await world.sql('orders', 'SELECT count(*) FROM orders_sale')) };
}
