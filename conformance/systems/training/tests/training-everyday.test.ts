// JAX, sweeps, jobs that follow others, schedules, networks and alerts.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { Defect } from '../../../harness/guarantees/defect';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { KubeObject } from '../../../harness/kubernetes/api';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { recorder } from '../../../harness/record';
import { TrainingDeclaration } from '../declared';
import { alertsFire } from '../everyday/alerts';
import {
  ignoringEvictions,
  notWaiting,
  withoutAffinity,
  withoutProbe,
  withSharedFolder,
  withSharedLimit,
  withVolumeForEachMount,
} from '../everyday/broken';
import {
  evictable,
  failing,
  HANGING,
  idle,
  ON_FABRIC,
  ON_SPOT,
  overrunning,
  scheduled,
  swept,
  WATCHED,
} from '../everyday/declared';
import { AT_DEFAULT_PATH, AT_FSX, trainFromEntryPoint } from '../everyday/entry-point';
import { follow, followFailure, placeTogether, progress, reclaim, repeat, sweep } from '../everyday/experiments';
import { Jobs } from '../everyday/jobs';
import { onlyLimiting, onSlice, reserveScratch, reserving, takePools } from '../everyday/placement';
import { ONE_CLAIM, passOutputOn, steps, trainOnOneClaim } from '../everyday/stores';
import { evictTwice, hang, neverProgress, overrun } from '../everyday/waste';
import { interrupt } from '../experiments';
import { TrainingWorld } from '../world';

const record = recorder('training-everyday', false);
const mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
const namespaces: string[] = [];

function world(declaration: TrainingDeclaration, defect?: Defect): TrainingWorld {
  const made = new TrainingWorld(cluster.api, cluster, declaration, defect);
  namespaces.push(made.namespace);
  return made;
}

function jobs(
  namespace: string,
  declared: (namespace: string) => KubeObject[],
  defect: Defect = (objects) => objects,
): Jobs {
  const made = new Jobs(cluster, namespace, defect(declared(namespace)));
  namespaces.push(made.namespace);
  return made;
}

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});

/** Each experiment has its own namespace, so the next one does not wait until it is gone. */
afterEach(() => Promise.all(namespaces.splice(0).map((name) => cluster.api.delete(namespaceOf(name)))));

afterAll(() => cluster?.api.close());

test('each alert fires only when it should', () => record('alerts', alertsFire));

// Experiments that mostly wait run at the same time.

test('JAX reports its progress, and continues after one of two processes is killed; on spot nodes with S3, it loses no step to a reclaim', async () => {
  const nodes = world(WATCHED);
  await Promise.all([
    record('progress', () => progress(nodes, 'r1')).then(() =>
      record('kill-jax', () => interrupt(nodes, 'r1', () => nodes.kill('node-1'))),
    ),
    record('reclaim', () => reclaim(world(ON_SPOT), 'r1')),
  ]);
});

test('limits end trainers that hang and jobs that are evicted too often; without the limits, both continue', async () => {
  await Promise.all([
    record('hang', () => hang(world(HANGING), 'r1')),
    mustFail('no-probe', /not in \d+ s: the job trains/, () =>
      hang(world({ ...HANGING, namespace: 'no-probe' }, withoutProbe), 'r1'),
    ),
    record('never-progress', () => neverProgress(jobs('idle', idle))),
    record('overrun', () => overrun(jobs('overrun', overrunning))),
    record('evict-twice', () => evictTwice(jobs('evicted', evictable))),
    mustFail('free-evictions', /restarted after the second/, () =>
      evictTwice(jobs('free-evictions', evictable, ignoringEvictions)),
    ),
  ]);
});

test('one claim holds checkpoints, data, cache and output; with a volume for each mount, the pod never starts', async () => {
  const repeated = world({ ...ONE_CLAIM, namespace: 'repeated-claim' }, withVolumeForEachMount);
  await Promise.all([
    record('one-claim', () => trainOnOneClaim(world(ONE_CLAIM))),
    mustFail('repeated-claim', /the job trains; \S+ Pending/, () => trainOnOneClaim(repeated)),
    record('steps', () => passOutputOn(jobs('steps', steps))),
  ]);
  await repeated.kubeletLogs(/unmounted volumes=\[\w/);
});

test("an image's entry point trains on two nodes, and writes to a claim at a chosen path; at the default path, it fails", async () => {
  await record('entry-point', () => trainFromEntryPoint(world(AT_FSX)));
  const readOnly = world(AT_DEFAULT_PATH);
  await mustFail('read-only-output', /^failed: /, () => trainFromEntryPoint(readOnly));
  await readOnly.shows(/Read-only file system: '\/fsx'/);
});

test('scratch space is reserved, but not by a limit alone', async () => {
  await record('scratch', () => reserveScratch(cluster, (declared) => jobs('scratch', declared), reserving));
  await mustFail('only-limit', /4 pods got the disks/, () =>
    reserveScratch(cluster, (declared) => jobs('only-limit', declared), onlyLimiting),
  );
});

test('each TPU slice has its own node pool, but only with the affinity', async () => {
  const three = (name: string, defect?: Defect) =>
    [1, 2, 3].map((number) => jobs(`${name}-${number}`, onSlice, defect));
  await record('slices', () => takePools(cluster, three('slice')));
  await mustFail('shared-pools', /the jobs got the pools/, () =>
    takePools(cluster, three('shared-pool', withoutAffinity)),
  );
});

test('the pods of a job run in one fabric', () => record('fabric', () => placeTogether(world(ON_FABRIC), 'r1')));

test('without the affinity, the pods run in several fabrics', () =>
  mustFail('no-affinity', /run in 3 fabrics/, () =>
    placeTogether(world({ ...ON_FABRIC, namespace: 'no-affinity' }, withoutAffinity), 'r1'),
  ));

test('a sweep ranks its trials although one fails, and an evaluation and a report follow it; no job follows one that has failed', async () => {
  const chain = jobs('sweep', swept);
  await Promise.all([
    record('sweep', () => sweep(chain)).then(() => record('after', () => follow(chain))),
    record('after-failure', () => followFailure(jobs('failing', failing))),
  ]);
});

test('with one limit for all trials, a failing trial stops the sweep; an evaluation that does not wait starts too early', async () => {
  await Promise.all([
    mustFail('shared-limit', /the completed trials are (none|1|1,2|1-2), expected/, () =>
      sweep(jobs('shared-limit', swept, withSharedLimit)),
    ),
    mustFail('not-waiting', /started before/, () => follow(jobs('not-waiting', swept, notWaiting))),
  ]);
});

test('each start of a schedule trains from the beginning, but not if all starts share a folder', async () => {
  await Promise.all([
    record('schedule', () => repeat(jobs('schedule', scheduled))),
    mustFail('shared-folder', /a checkpoint of another start/, () =>
      repeat(jobs('shared-folder', scheduled, withSharedFolder)),
    ),
  ]);
});
