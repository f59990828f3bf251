// Negative controls: the same experiments fail with manifests that have an intentional defect, each with the expected
// error.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { noCleanup, noDecommissioning, readsSecrets } from '../broken';
import { CONCURRENT } from '../declaration';
import { evictExecutor, killDriver } from '../experiments/batch';
import { rights } from '../experiments/rights';
import { oneAtATime } from '../experiments/schedule';

const mustFail = mustFailWith(recorder('spark-controls', false), Broken);
let cluster: LocalCluster;
let world: BatchWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterEach(() => world.remove());
afterAll(() => cluster?.api.close());

test('without decommissioning an eviction loses work, and without the clean-up a killed driver leaves pods', async () => {
  world = new BatchWorld(cluster, 'careless', [noDecommissioning, noCleanup, readsSecrets]);
  await world.create();
  await mustFail('no-decommissioning', /tasks were repeated after an eviction/, () => evictExecutor(world));
  await mustFail('wide-role', /report-driver may .*get secrets/, () => rights(world));
  await world.delete();
  await mustFail('no-cleanup', /the executors of the killed driver are deleted/, () => killDriver(world));
});

test('a schedule that allows concurrent runs starts two at once', async () => {
  world = new BatchWorld(cluster, CONCURRENT.namespace);
  await world.create();
  await mustFail('two-at-once', /two runs at once/, () => oneAtATime(world, CONCURRENT));
});
