// Releases of a Flink job that change only the image and the number.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { Figures, recorder } from '../../../harness/record';
import { withPassiveConnections } from '../broken';
import { FlinkDeclaration } from '../declaration';
import { install, killWorker } from '../experiments';
import { Pipeline } from '../releases';
import { leaderOpensConnections } from '../rpc-connections';
import { FlinkWorld } from '../world';
import { CRASHING, RELEASED, RELEASED_IN_BUCKET } from '../worlds';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('the JobManager', () => {
  const record = recorder('flink-releases', false);
  const mustFail = mustFailWith(record, Broken);
  let world: FlinkWorld;

  afterEach(() => world.remove());

  test('opens its own connections, and continues after a TaskManager is killed', () => {
    world = new FlinkWorld(cluster, CRASHING);
    return record('kill-worker', async () => {
      await install(world);
      await leaderOpensConnections(world);
      return killWorker(world);
    });
  });

  test('answers on the connections of its TaskManagers without the option for Pekko', async () => {
    world = new FlinkWorld(cluster, { ...CRASHING, namespace: 'flink-passive' }, withPassiveConnections);
    await install(world);
    await mustFail('shared-connections', /has opened connections to 0 of/, () => leaderOpensConnections(world));
  });
});

describe('a job that a pipeline releases', () => {
  const record = recorder('flink-releases', true);
  let world: FlinkWorld;
  let pipeline: Pipeline;

  beforeAll(() => {
    world = new FlinkWorld(cluster, RELEASED);
    pipeline = new Pipeline(world);
  });
  afterAll(() => world.remove());

  test('counts each record once in five releases, one of them without an image', () =>
    record('five-releases', () => pipeline.releaseFiveTimes()));

  test('never starts a lower release', () => record('lower-release', () => pipeline.revert()));

  test('continues by itself after the loss of the Kubernetes cluster', () =>
    record('cluster-lost', () => pipeline.loseCluster()));

  test('is rolled back once', () => record('roll-back-once', () => pipeline.rollBack()));

  test('starts without state once', () => record('without-state-once', () => pipeline.startWithoutState()));
});

function runAlone(id: string, first: FlinkDeclaration, run: (pipeline: Pipeline) => Promise<Figures>) {
  const world = new FlinkWorld(cluster, first);
  return recorder('flink-releases', false)(id, () => run(new Pipeline(world))).finally(() => world.remove());
}

test('a TaskManager refuses the image of an updater', () =>
  runAlone('image-updater', RELEASED, (pipeline) => pipeline.updateImage()));

test('a release waits after another cluster has used its folder', () =>
  runAlone('shared-folder', RELEASED, (pipeline) => pipeline.shareFolder()));

test('a job with its state in a bucket is rescaled and rolled back', () =>
  runAlone('bucket', RELEASED_IN_BUCKET, (pipeline) => pipeline.releaseInBucket()));
