// Runs of Spark have a limited number of attempts, add executors on demand, and overlap on a schedule only if that is
// allowed.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { CONCURRENT, RUNS, SERIAL } from '../declaration';
import { backfill } from '../experiments/backfill';
import { allocate, failTwice } from '../experiments/batch';
import { oneAtATime, overlap } from '../experiments/schedule';

const record = recorder('spark-runs', false);
let cluster: LocalCluster;
let world: BatchWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterEach(() => world.remove());
afterAll(() => cluster?.api.close());

test('a program that always fails uses its attempts, and leaves no executor', async () => {
  world = new BatchWorld(cluster, RUNS.failing.namespace);
  await world.create();
  await record('fail', () => failTwice(world));
});

test('dynamic allocation adds an executor, and loses no shuffle files', async () => {
  world = new BatchWorld(cluster, RUNS.dynamic.namespace);
  await world.create();
  await record('allocate', () => allocate(world));
});

test('the days of a backfill start one after the other, until one fails', async () => {
  world = new BatchWorld(cluster, RUNS.plain.namespace);
  await world.create();
  await record('backfill', () => backfill(world));
});

test('a run that is due waits for the previous one', async () => {
  world = new BatchWorld(cluster, SERIAL.namespace);
  await world.create();
  await record('one-at-a-time', () => oneAtATime(world, SERIAL));
});

test('concurrent runs keep their own executors', async () => {
  world = new BatchWorld(cluster, CONCURRENT.namespace);
  await world.create();
  await record('overlap', () => overlap(world, CONCURRENT));
});
