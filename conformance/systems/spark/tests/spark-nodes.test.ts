// A batch job of Spark writes its known result although a node is lost.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { RUNS } from '../declaration';
import { loseDriverNode, loseExecutorNode } from '../experiments/batch';

const record = recorder('spark-nodes', false);
let cluster: LocalCluster;
let world: BatchWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new BatchWorld(cluster, RUNS.lostNode.namespace);
  await world.create();
});
afterEach(() => world.delete());
afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

test('the node of an executor is lost', () => record('lose-executor-node', () => loseExecutorNode(world)));

test('the node of the driver is lost', () => record('lose-driver-node', () => loseDriverNode(world)));
