// Training jobs wait in the queues of Kueue, continue after a preemption, and can be applied again, also by Flux.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { FLUX_NAMESPACE } from '../../../harness/cluster/flux';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { poll } from '../../../harness/poll';
import { recorder, seconds } from '../../../harness/record';
import { InstalledRelease } from '../operators';
import {
  clusterQueues,
  idle,
  JOB,
  JOB_SET,
  kueueConfiguration,
  NAMESPACES,
  PYTORCH_JOB,
  QueuedDeclaration,
  SLOW_TRAIN_JOB,
  TF_JOB,
  TRAIN_JOB,
  withUnknownFlavors,
} from '../queues/declared';
import { admit, preempt, replaceRun } from '../queues/experiments';
import { FluxChanges, FluxWorld, QueuedWorld } from '../queues/world';
import { PATIENCE_SECONDS } from '../world';

const record = recorder('training-queues', false);
const mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
const releases: InstalledRelease[] = [];
const worlds: QueuedWorld[] = [];
let hasStartedFlux = false;

function remembered<T extends QueuedWorld>(made: T): T {
  worlds.push(made);
  return made;
}

const world = (declaration: QueuedDeclaration) => remembered(new QueuedWorld(cluster, declaration));

/** Kueue comes last, because it only manages the kinds that exist when it starts. */
async function install(): Promise<void> {
  const others = ['training-operator', 'jobset', 'trainer'].map(
    (name) => new InstalledRelease(cluster, name, { watches: NAMESPACES }),
  );
  const files = { 'components/manager/controller_manager_config.yaml': kueueConfiguration() };
  releases.push(...others, new InstalledRelease(cluster, 'kueue', { watches: NAMESPACES, files }));
  for (const release of releases) {
    release.apply();
  }
  for (const release of releases) {
    await release.ready();
  }
  await poll('the queues are created', () => cluster.api.applyAll(clusterQueues()), { seconds: PATIENCE_SECONDS });
}

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  await record('install', async () => ({ ready: await seconds(install) }));
});

/** Jobs run one at a time, because they share the quota. */
afterEach(async () => {
  for (const left of worlds.splice(0)) {
    await left.remove();
  }
  if (hasStartedFlux) await cluster.stopFlux();
  hasStartedFlux = false;
});

afterAll(() => {
  // Kueue must remove the finalizers of the queues before it is deleted.
  cluster?.api.run('delete', 'clusterqueues,resourceflavors', '--all', `--timeout=${PATIENCE_SECONDS}s`);
  for (const release of releases.reverse()) {
    release.remove();
  }
  cluster?.api.close();
});

describe('with server-side apply', () => {
  test.each([
    ['Job', JOB],
    ['JobSet', JOB_SET],
    ['TrainJob', TRAIN_JOB],
  ])('a %s waits for quota, is preempted, and continues from its checkpoint', (kind, declaration) =>
    record(`${kind.toLowerCase()}-preempted`, () => preempt(world(declaration), 'r1')),
  );

  test.each([
    ['PyTorchJob', PYTORCH_JOB],
    ['TFJob', TF_JOB],
  ])('a second apply does not change an admitted %s', (kind, declaration) =>
    record(`${kind.toLowerCase()}-admitted`, () => admit(world(declaration), 'r1')),
  );

  test.each([
    ['Job', JOB],
    ['JobSet', JOB_SET],
    ['PyTorchJob', PYTORCH_JOB],
  ])('without flavors, a second apply of an admitted %s conflicts with Kueue', (kind, declaration) =>
    mustFail(`${kind.toLowerCase()}-conflict`, /conflicts with "kueue".*nodeSelector.*tolerations/s, () =>
      admit(world(idle(withUnknownFlavors(declaration))), 'r1'),
    ),
  );
});

describe('with Flux', () => {
  async function byFlux(declaration: QueuedDeclaration, changes?: FluxChanges, flags?: string[]): Promise<FluxWorld> {
    await cluster.api.apply(namespaceOf(FLUX_NAMESPACE));
    await cluster.startFlux(flags);
    hasStartedFlux = true;
    return remembered(new FluxWorld(cluster, declaration, changes));
  }

  test('a TrainJob is created, is preempted and continues, and the next run replaces it', async () => {
    const training = await byFlux(SLOW_TRAIN_JOB);
    await record('flux-preempted', () => preempt(training, 'r1'));
    await record('flux-next-run', () => replaceRun(training, 'r2'));
  });

  test("one Kustomization can't create a TrainJob with its runtime", () =>
    mustFail('flux-no-runtime', /TrainJob.* dry-run failed.*(TrainingRuntime|runtime).* not found/s, async () =>
      admit(await byFlux(idle(TRAIN_JOB), { withoutLayout: true }), 'r1'),
    ));

  test('one Kustomization creates a TrainJob if the controller applies runtimes in an earlier stage', async () => {
    const flags = ['--custom-apply-stage-kinds=trainer.kubeflow.org/TrainingRuntime'];
    const training = await byFlux(idle(TRAIN_JOB), { withoutLayout: true }, flags);
    await record('flux-stage', () => admit(training, 'r1'));
  });

  test('without flavors, the chart of an admitted Job is still applied', () =>
    record('flux-unknown-flavors', async () => admit(await byFlux(idle(withUnknownFlavors(JOB))), 'r1')));

  test('without flavors and the annotation, an admitted Job blocks its chart', () =>
    mustFail('flux-immutable', /Job.* dry-run failed.*field is immutable/s, async () =>
      admit(await byFlux(idle(withUnknownFlavors(JOB)), { alwaysApplied: true }), 'r1'),
    ));
});
