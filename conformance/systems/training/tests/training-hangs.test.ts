// A training with `stalledAfter` reaches the same final loss while a worker or its store hangs.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { WATCHED } from '../declared';
import { freezeWorker, hangStore } from '../experiments';
import { TrainingWorld } from '../world';

const record = recorder('training-hangs', false);
let world: TrainingWorld;

beforeEach(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new TrainingWorld(cluster.api, cluster, WATCHED);
});

afterEach(async () => {
  await world.remove();
  world.api.close();
});

test('all nodes continue from the last checkpoint while one stays frozen', () =>
  record('frozen-worker', () => freezeWorker(world, 'r1', 'node-1')));

test('all nodes continue from the last checkpoint after the store has hung for longer than stalledAfter', () =>
  record('hung-store', () => hangStore(world, 'r2')));
