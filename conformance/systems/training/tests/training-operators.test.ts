// Training jobs with an operator reach the same final loss with and without failures.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import {
  JOB_SET,
  JOB_SET_CROWDED,
  JOB_SET_SERVERS,
  PYTORCH_JOB,
  TF_JOB_SERVERS,
  TF_JOB_WORKERS,
  TrainingDeclaration,
} from '../declared';
import { accept, applyTwice, beginBroken, change, giveUp, hang, interrupt, outlive, train } from '../experiments';
import { InstalledRelease } from '../operators';
import { TrainingWorld } from '../world';

/** How long a broken job is observed. A correct one starts to train within this time. */
const LONG_ENOUGH_SECONDS = 45;
const record = recorder('training-operators', false);
const mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
const releases: InstalledRelease[] = [];
const worlds: TrainingWorld[] = [];

function world(declaration: TrainingDeclaration): TrainingWorld {
  const made = new TrainingWorld(cluster.api, cluster, declaration);
  worlds.push(made);
  return made;
}

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  releases.push(...['training-operator', 'jobset'].map((name) => new InstalledRelease(cluster, name)));
  for (const release of releases) {
    release.apply();
  }
  await record('install', async () => {
    const began = Date.now();
    for (const release of releases) {
      await release.ready();
    }
    return { ready: (Date.now() - began) / 1000 };
  });
});

/** Jobs run one at a time, because each uses all cores. */
afterEach(async () => {
  for (const left of worlds.splice(0)) {
    await left.remove();
  }
});

afterAll(() => {
  for (const release of releases) {
    release.remove();
  } // with their CRDs, because another suite has other CRDs with the same names
  cluster?.api.close();
});

test.each([
  ['TFJob', TF_JOB_SERVERS],
  ['PyTorchJob', PYTORCH_JOB],
  ['JobSet', JOB_SET],
])('a second apply does not change a running %s', (kind, declaration) =>
  record(`${kind.toLowerCase()}-again`, () => applyTwice(world(declaration), 'r0')),
);

test('a JobSet fails without a restart if some of its pods are still pending at the start deadline', () =>
  record('jobset-start-deadline', () => giveUp(world(JOB_SET_CROWDED), 'r0', /FailJobSet/)));

test('a PyTorchJob that hangs fails at its deadline, and keeps no running pod', () =>
  record('pytorchjob-deadline', () => hang(world(PYTORCH_JOB), 'r0')));

test('a TFJob with parameter servers is not interrupted when a worker is killed', () =>
  record('tfjob-kill-worker', () => outlive(world(TF_JOB_SERVERS), 'r1', 'worker-1')));

test('a TFJob with synchronous workers continues from the last checkpoint after one is killed', async () => {
  const workers = world(TF_JOB_WORKERS);
  await record('tfjob-kill', () => interrupt(workers, 'r1', () => workers.kill('worker-1')));
});

test('a PyTorchJob continues from the last checkpoint after a node is killed', async () => {
  const nodes = world(PYTORCH_JOB);
  await record('pytorchjob-kill', () => interrupt(nodes, 'r1', () => nodes.kill('worker-0')));
});

test('an existing PyTorchJob accepts another image without changing its pods, which is why each run is a new job', async () => {
  const nodes = world(PYTORCH_JOB);
  await record('pytorchjob-change', () => accept(nodes, 'r2'));
});

test('a PyTorchJob does not start under the pod security level restricted, because the operator adds a container that violates it', () =>
  mustFail(
    'pytorchjob-restricted',
    /not in \d+ s: the job trains; .*container "init-pytorch" must set securityContext/s,
    () =>
      beginBroken(
        world({ ...PYTORCH_JOB, namespace: 'restricted', unrestricted: false }),
        'r1',
        /init-pytorch/,
        LONG_ENOUGH_SECONDS,
      ),
  ));

test('a JobSet restarts from the last checkpoint after a node is killed, and rejects another image', async () => {
  const nodes = world(JOB_SET);
  await record('jobset-kill', () => interrupt(nodes, 'r1', () => nodes.kill('node-0-1')));
  await record('jobset-change', () => change(nodes, 'r1'));
});

test('a JobSet with parameter servers ends when its chief ends', () =>
  record('jobset-servers', () => train(world(JOB_SET_SERVERS), 'r1')));
