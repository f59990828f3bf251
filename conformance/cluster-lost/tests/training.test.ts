// Deletes all objects of a training job except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as training from '../../systems/training/cluster-lost';
import { TrainingWorld } from '../../systems/training/world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('A training job', () => {
  const record = recorder('cluster-lost-training', true);
  let onClaim: TrainingWorld;
  let inBucket: TrainingWorld;

  beforeAll(() => {
    onClaim = new TrainingWorld(cluster.api, cluster, training.ON_CLAIM);
    inBucket = new TrainingWorld(cluster.api, cluster, training.IN_BUCKET);
  });
  afterAll(() => Promise.all([onClaim.remove(), inBucket.remove()]));

  test('continues from its checkpoint, in a bucket or on a claim', async () => {
    await Promise.all([
      recorder('cluster-lost-training', false)('training-bucket', () => training.loseWhileTraining(inBucket)),
      record('training-claim', () => training.loseWhileTraining(onClaim)),
    ]);
  });
  test('repeats no step if it had ended', () => record('training-finished', () => training.loseAfterEnd(onClaim)));
  test('starts from step 0 without its claim', () =>
    record('training-no-volume', () => training.loseWithClaim(onClaim)));
});
