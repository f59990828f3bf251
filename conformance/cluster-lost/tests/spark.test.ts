// Deletes all objects of a Spark stream except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { STREAM } from '../../systems/spark/declaration';
import * as spark from '../../systems/spark/experiments/cluster-lost';
import { StreamWorld } from '../../systems/spark/stream-world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('a Spark stream', () => {
  const record = recorder('cluster-lost-spark', true);
  let world: StreamWorld;

  beforeAll(async () => {
    world = new StreamWorld(cluster, STREAM.namespace);
    await world.install(STREAM);
  });
  afterAll(() => world.remove());

  test('continues from its checkpoint after it was suspended', () =>
    record('spark-suspended', () => spark.suspendAndResume(world)));

  test('continues from its checkpoint after the loss', () => record('spark', () => spark.loseCluster(world)));
});
