// The start of a Flink job, and its use with little input.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { FlinkWorld } from '../../systems/flink/world';
import { FLINK } from '../declarations/flink';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-flink', true);
let world: FlinkWorld;
let subject: Subject;

async function firstWrite() {
  await world.running();
  return world.until('a record is committed', async () =>
    (await world.counted()).records > 0 ? Date.now() : undefined,
  );
}

async function settled() {
  await world.running();
  await world.allReady();
  return [...(await world.members('leader')), ...(await world.members('worker'))];
}

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new FlinkWorld(cluster, FLINK);
  subject = { cluster, namespace: world.namespace, apply: () => world.apply(), firstWrite, settled };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the job is installed, and commits its output', () => record('install', () => install(subject)));

test('the job has little input', () => record('idle', () => idle(subject)));
