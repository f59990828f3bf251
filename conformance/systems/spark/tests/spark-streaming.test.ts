// A streaming query of Spark between two Kafka topics continues from its checkpoint, and counts each record once.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { onlyGrantedPodsConnect } from '../../../harness/guarantees/stranger';
import { recorder } from '../../../harness/record';
import { PROCESSOR, STREAM } from '../declaration';
import { change, install, killDriver, killExecutors, loseDriverNode } from '../experiments/stream';
import { StreamWorld } from '../stream-world';

const record = recorder('spark-streaming', true),
  mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
let world: StreamWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new StreamWorld(cluster, STREAM.namespace);
});
afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

test('counts each record once after it is installed', () => record('install', () => install(world)));

test('refuses a pod without a grant', () =>
  record('stranger', async () => {
    const driver = `${PROCESSOR}-driver`,
      [
        {
          metadata: { name: executor },
        },
      ] = await world.running('executor');
    return onlyGrantedPodsConnect(cluster, STREAM.namespace, [
      { servers: driver, granted: executor },
      { servers: executor, granted: driver },
    ]);
  }));

test('counts each record once after the executors are killed', () =>
  record('kill-executors', () => killExecutors(world)));

test('continues from the checkpoint after the driver is killed', () => record('kill-driver', () => killDriver(world)));

test('continues from the checkpoint after a change of the manifests', () => record('change', () => change(world)));

test('continues from the checkpoint after the node of the driver is lost', () =>
  record('lose-driver-node', () => loseDriverNode(world)));

test('starts from the beginning if the checkpoint is lost with the driver', () =>
  mustFail('no-checkpoint', /did not continue from the checkpoint/, () => killDriver(world, true)));
