// Training jobs as built-in Jobs reach the same final loss with and without failures.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { Stranger } from '../../../harness/guarantees/stranger';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { recorder } from '../../../harness/record';
import { indexLast, nameless } from '../broken';
import {
  BELOW_SHELL,
  CROWDED,
  DIRECT,
  DISTRIBUTED,
  ELASTIC,
  ENDS_WITH_ZERO,
  IN_BUCKET,
  JOB,
  MULTI_WORKER,
  PARAMETER_SERVER,
  TrainingDeclaration,
} from '../declared';
import {
  beginBroken,
  change,
  evict,
  failToStart,
  giveUp,
  interrupt,
  loseNode,
  outlive,
  suspend,
  train,
  waitForRoom,
} from '../experiments';
import { TrainingWorld } from '../world';

/** How long a broken job is observed. A correct one starts to train within this time. */
const LONG_ENOUGH_SECONDS = 45;
const record = recorder('training', false);
const mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
const worlds: TrainingWorld[] = [];

function world(
  declaration: TrainingDeclaration,
  broken?: ConstructorParameters<typeof TrainingWorld>[3],
): TrainingWorld {
  const made = new TrainingWorld(cluster.api, cluster, declaration, broken);
  worlds.push(made);
  return made;
}

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});

/** Jobs run one at a time, because each uses all cores. */
afterEach(async () => {
  for (const left of worlds.splice(0)) {
    await left.remove();
  }
});

afterAll(() => cluster?.api.close());

test('a job with a missing script fails without another attempt, and can be deleted', () =>
  record('failed-start', () => failToStart(world(DIRECT), 'r0')));

test('a job fails if some of its pods are still pending at the start deadline, and its other pods free their GPUs', () =>
  record('start-deadline', () => giveUp(world(CROWDED), 'r0', /exit code 126 /)));

test('all PyTorch nodes continue from the last checkpoint in an object store after one is killed', async () => {
  const nodes = world(IN_BUCKET);
  await record('bucket', () => interrupt(nodes, 'r1', () => nodes.kill('node-1')));
});

test('a job continues from the last checkpoint after an eviction, even if the trainer exits with code 0 after SIGTERM', () =>
  record('evict-zero', () => evict(world(ENDS_WITH_ZERO), 'r1', 'node-1')));

test('a trainer below a shell writes its last checkpoint at an eviction', () =>
  record('evict-shell', () => evict(world(BELOW_SHELL), 'r1', 'node-1')));

test('PyTorch nodes train, and another image for the same run is rejected', async () => {
  const nodes = world(DISTRIBUTED);
  await record('train-distributed', () => train(nodes, 'r1'));
  await record('change', () => change(nodes, 'r1'));
});

test('PyTorch nodes refuse a pod without a grant', () =>
  record('stranger', async () => {
    const nodes = world(DISTRIBUTED);
    await cluster.api.apply(namespaceOf(nodes.namespace));
    const stranger = await Stranger.start(cluster, nodes.namespace); // first, because the job ends soon
    await nodes.apply('r1');
    await nodes.trains(0);
    return { refusedPorts: await stranger.isRefused({ servers: `${JOB}-r1-node-0`, granted: `${JOB}-r1-node-1` }) };
  }));

test('all PyTorch nodes continue from the last checkpoint after one is killed', async () => {
  const nodes = world(DISTRIBUTED);
  await record('kill-distributed', () => interrupt(nodes, 'r2', () => nodes.kill('node-1')));
});

test('all PyTorch nodes continue from the last checkpoint after a cluster node is lost and marked as out of service', () =>
  record('lose-node', () => loseNode(world(DISTRIBUTED), 'r3', 'node-1')));

test('a job writes a checkpoint when a pod is evicted, and counts no failure', () =>
  record('evict', () => evict(world(DIRECT), 'r1', 'node-1')));

test('a suspended job writes a checkpoint, and continues from it when it is resumed', () =>
  record('suspend', () => suspend(world(DIRECT), 'r2')));

test('an elastic PyTorch job continues after a node is killed, and the replacement joins', async () => {
  const nodes = world(ELASTIC);
  await record('kill-elastic', () => interrupt(nodes, 'r1', () => nodes.kill('node-2')));
});

test('synchronous TensorFlow workers train', () =>
  record('train-multi-worker', () => train(world(MULTI_WORKER), 'r1')));

test('all synchronous TensorFlow workers continue from the last checkpoint after one is killed', async () => {
  const workers = world(MULTI_WORKER);
  await record('kill-multi-worker', () => interrupt(workers, 'r2', () => workers.kill('task-1')));
});

test('the chief of a job with parameter servers continues without a restart after a worker is killed', () =>
  record('kill-worker', () => outlive(world(PARAMETER_SERVER), 'r1', 'task-1')));

test('the chief of a job with parameter servers continues from the last checkpoint after it is killed', async () => {
  const tasks = world(PARAMETER_SERVER);
  await record('kill-chief', () => interrupt(tasks, 'r2', () => tasks.kill('task-0')));
});

test('two running pods wait until the third can be scheduled', () =>
  record('half-gang', () => waitForRoom(world(CROWDED), 'r1', LONG_ENOUGH_SECONDS)));

test('no pod trains if the index is declared after TF_CONFIG, because TF_CONFIG then contains the literal reference', () =>
  mustFail('index-last', /\$\(JOB_COMPLETION_INDEX\)/, () =>
    beginBroken(world(MULTI_WORKER, indexLast), 'r1', /JOB_COMPLETION_INDEX/, LONG_ENOUGH_SECONDS),
  ));

test('no pod trains without the headless Service, because the nodes do not find each other', () =>
  mustFail('nameless', /not in \d+ s: the job trains; .*0 of 3 have an address/s, () =>
    beginBroken(world(DISTRIBUTED, nameless), 'r1', /have an address/, LONG_ENOUGH_SECONDS),
  ));
