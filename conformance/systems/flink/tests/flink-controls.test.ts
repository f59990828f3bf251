// Negative controls: the same experiments fail with manifests that have an intentional defect, each with the expected
// error.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { forgetful, unguarded, withoutHighAvailability } from '../broken';
import { changeOverOldId, install, killOnlyLeader, killWorkerOfNothing, stopByHand } from '../experiments';
import { FlinkWorld } from '../world';
import { PAIR, STATELESS } from '../worlds';

const record = recorder('flink-controls', false);
const mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
let world: FlinkWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterEach(() => world.remove());
afterAll(() => cluster?.api.close());

test('a job that does not store its state starts from the beginning after a worker is lost', async () => {
  world = new FlinkWorld(cluster, STATELESS);
  await mustFail('nothing-kept', /the job started from nothing, expected a checkpoint/, () =>
    killWorkerOfNothing(world),
  );
});

test('a leader without high availability does not find its checkpoints after it is killed', async () => {
  world = new FlinkWorld(cluster, { ...PAIR, namespace: 'alone' }, withoutHighAvailability);
  await install(world, 1);
  await mustFail('no-high-availability', /the job did not continue from a checkpoint/, () => killOnlyLeader(world));
  await world.goesOn();
  await mustFail('no-high-availability-twice', /got [1-9]\d* records twice/, () => world.exactlyOnce());
});

test("with Flink's default settings, the standby runs a stopped job again from the beginning", async () => {
  world = new FlinkWorld(cluster, { ...PAIR, namespace: 'forgetful' }, forgetful);
  await install(world);
  await mustFail('forgetful-standby', /^stopped: got [1-9]\d* records twice/, () => stopByHand(world));
});

test("with the library's settings, the standby ends after the job is stopped", async () => {
  world = new FlinkWorld(cluster, { ...PAIR, namespace: 'mindful' });
  await install(world);
  await record('mindful-standby', () => stopByHand(world));
});

test('a changed program with an HA ID that is in use is ignored silently, and the old one continues', async () => {
  world = new FlinkWorld(cluster, { ...PAIR, namespace: 'mixture' }, unguarded);
  await install(world);
  await mustFail('reused-id', /got 0 lines of the new jar and 0 of the new arguments/, () => changeOverOldId(world));
});
