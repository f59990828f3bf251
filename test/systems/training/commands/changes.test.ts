import { Duration, Size, Testing } from 'cdk8s';
import {
  Checkpoints,
  Metrics,
  ObjectStore,
  PyTorch,
  SharedVolume,
  Sweep,
  TensorFlow,
  TrainingFiles,
  TrainingJobProps,
} from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { CONTROLLERS, declare, gang, research, TIMES } from '../../../workloads/training/declare';

/** `cdk8s-data check` agrees with docs/training about each change of a job. */

type Props = Partial<TrainingJobProps>;

const created = (gibibytes: number, storageClass?: string) =>
  Checkpoints.create(Size.gibibytes(gibibytes), { ...TIMES, storageClass });
const COMMON: Props = { ...gang(2), framework: PyTorch.distributed({ nodes: 2 }), run: 'r7' };
const NIGHTLY: Props = { schedule: '0 3 * * *', deadline: Duration.hours(20) };
const [, [, OPERATOR], , [, JOB_SETS]] = CONTROLLERS;

/** Returns the manifests of a job, and of an evaluation that follows it. */
function manifests(job: Props, evaluation?: Props) {
  const chart = research();
  const training = declare({ ...COMMON, ...job }, chart);
  if (evaluation) declare({ after: training, ...evaluation }, chart, 'evaluation');
  return Testing.synth(chart);
}

function check(before: ReturnType<typeof manifests>, after: ReturnType<typeof manifests>) {
  const { exitCode, findings } = decideVerdict(compareManifests(before, after), []);
  expect(findings.length).toBeGreaterThan(0);
  return { exitCode, said: findings.map(({ class: of, remedy }) => `${of}: ${remedy}`).join('\n') };
}

const stopped = (advice: string | RegExp) => ({ exitCode: 1, said: expect.stringMatching(advice) });
const passed = (hint: string | RegExp = '') => ({ exitCode: 0, said: expect.stringMatching(hint) });

describe.each(CONTROLLERS)('a %s', (kind, operator) => {
  const changed = (change: Props, common: Props = {}) =>
    check(manifests({ operator, ...common }), manifests({ operator, ...common, ...change }));

  test('that is replaced by a run with an empty folder is stopped, and passes with continues', () => {
    expect(changed({ run: 'r8' })).toEqual(stopped("write continues: 'r7'"));
    expect(changed({ run: 'r8', continues: 'r7' })).toEqual(passed('r8 continues from its checkpoints'));
  });

  test('that continues another folder than its predecessor is stopped', () => {
    expect(changed({ run: 'r8', continues: 'r7' }, { continues: 'r5' })).toEqual(stopped("write continues: 'r5'"));
    expect(changed({ run: 'r8' }, { continues: 'r5' })).toEqual(passed());
  });

  test.each<[string, Props]>([
    ['another image', { image: 'words:2' }],
    ['another command', { command: ['python', 'other.py'] }],
    ['more nodes', { framework: PyTorch.distributed({ nodes: 3 }) }],
    ['more memory', { resources: { memory: { limit: Size.gibibytes(2) } } }],
    [
      'scratch space',
      { resources: { memory: { limit: Size.gibibytes(1) }, ephemeralStorage: { limit: Size.gibibytes(100) } } },
    ],
    [
      'another time between checkpoints',
      { checkpoints: Checkpoints.claim('kept', { ...TIMES, every: Duration.minutes(5) }) },
    ],
    ['another mount path', { checkpoints: Checkpoints.claim('kept', { ...TIMES, mountAt: '/fsx' }) }],
    ['a token', { pods: { secretVariables: [{ name: 'HF_TOKEN', secretName: 'hugging-face', key: 'token' }] } }],
    ['metrics', { metrics: Metrics.ofSystem() }],
  ])('needs another run for %s', (_, change) => {
    expect(changed(change)).toEqual(stopped('another run'));
    expect(changed({ ...change, run: 'r8', continues: 'r7' })).toEqual(passed());
  });

  test('needs another run for more nodes, also if nothing else depends on their number', () => {
    expect(changed({ framework: PyTorch.distributed({ nodes: 3 }) }, { attempts: 0 })).toEqual(stopped('another run'));
  });

  test('needs a new run for a rollback', () => {
    expect(changed({ run: 'r6' })).toEqual(stopped('an earlier run starts again'));
  });

  test('is stopped by pruning when a new run replaces it', () => {
    expect(changed({ run: 'r10', continues: 'r7' })).toEqual(passed('pruning stops the run if it still trains'));
  });

  test('can have a second run beside it', () => {
    expect(
      check(manifests({ operator }), [
        ...manifests({ operator }),
        ...manifests({ operator, run: 'r6' }).filter((object) => object.kind !== 'ServiceAccount'),
      ]),
    ).toEqual({ exitCode: 0, said: expect.not.stringContaining('pruning') });
  });

  test(`${operator ? 'needs another run for' : 'can get'} more attempts`, () => {
    expect(changed({ attempts: 9 })).toEqual(operator ? stopped('another run') : passed());
  });

  if (kind !== 'Volcano Job') {
    test('can be suspended without another run', () => {
      expect(changed({ suspended: true })).toEqual(passed());
    });
  }
});

test('a Kubernetes Job can get another deadline, and a sweep more trials at once', () => {
  const sweep = (atOnce: number): Props => ({
    framework: undefined,
    acceptedRisks: [],
    sweep: Sweep.numbered(4, { atOnce }),
  });
  expect(check(manifests({}), manifests({ deadline: Duration.hours(1) }))).toEqual(passed());
  expect(check(manifests(sweep(1)), manifests(sweep(2)))).toEqual(passed());
});

test('a sweep needs another run for other parameters', () => {
  const sweep = (...lr: string[]): Props => ({ framework: undefined, acceptedRisks: [], sweep: Sweep.grid({ lr }) });
  expect(check(manifests(sweep('1')), manifests(sweep('1', '2')))).toEqual(stopped('another run'));
});

test.each<[string, Props, Props]>([
  ['a controller', {}, { operator: JOB_SETS }],
  ['another controller', { operator: OPERATOR }, { operator: JOB_SETS }],
  ['another framework', {}, { framework: TensorFlow.multiWorker({ workers: 2 }) }],
  ['a schedule', {}, NIGHTLY],
  ['the end of its schedule', NIGHTLY, {}],
])('a run would start again with %s, so it needs another name', (_, before, after) => {
  expect(check(manifests(before), manifests(after))).toEqual(stopped('the run starts again as another object'));
  const continues = (before.schedule ?? after.schedule) ? undefined : 'r7';
  expect(check(manifests(before), manifests({ ...after, run: 'r8', continues }))).toEqual(passed());
});

test('runs without a number have no order', () => {
  expect(check(manifests({ run: 'lr-10' }), manifests({ run: 'lr-5', continues: 'lr-10' }))).toEqual(passed());
});

describe('a job after another', () => {
  test('needs another run if the earlier job has one', () => {
    expect(check(manifests({}, {}), manifests({ run: 'r8' }, {}))).toEqual(stopped('give this job another run too'));
    expect(check(manifests({}, {}), manifests({ run: 'r8', continues: 'r7' }, { run: 'r2', continues: 'r1' }))).toEqual(
      passed(),
    );
  });

  test('needs another run for another template, which would have no effect on its Job', () => {
    expect(check(manifests({}, {}), manifests({}, { image: 'words:2' }))).toEqual(
      stopped('no effect once the Job exists'),
    );
    expect(check(manifests({}, {}), manifests({}, { image: 'words:2', run: 'r2', continues: 'r1' }))).toEqual(passed());
  });

  test('would run again if after is added or removed', () => {
    expect(check(manifests({}, {}), manifests({}, { after: undefined }))).toEqual(stopped('the run starts again'));
    expect(check(manifests({}, { after: undefined }), manifests({}, {}))).toEqual(stopped('the run starts again'));
  });

  test('is deleted with its run', () => {
    expect(check(manifests({}, {}), manifests({}))).toEqual(passed('pruning stops the run'));
  });
});

describe('a schedule', () => {
  test.each<[string, Props]>([
    ['another image', { image: 'words:2' }],
    ['more nodes', { framework: PyTorch.distributed({ nodes: 3 }) }],
    ['another time', { schedule: '0 4 * * *' }],
    ['a suspension', { suspended: true }],
    ['an earlier run, because each start has a new folder', { run: 'r6' }],
  ])('accepts %s', (_, change) => {
    expect(check(manifests(NIGHTLY), manifests({ ...NIGHTLY, ...change }))).toEqual(passed());
  });

  test('is stopped if it leaves a claim', () => {
    expect(
      check(manifests(NIGHTLY), manifests({ ...NIGHTLY, checkpoints: Checkpoints.claim('other', TIMES) })),
    ).toEqual(stopped('no longer use PVC kept'));
  });
});

describe('a claim that the job creates', () => {
  const claims = { checkpoints: created(10), output: SharedVolume.create(Size.gibibytes(1)) };
  const before = () => manifests(claims);
  const changed = (change: Props) => check(before(), manifests({ ...claims, ...change }));

  test('is kept for the next run, and can grow', () => {
    expect(changed({ run: 'r8', continues: 'r7' })).toEqual(passed());
    expect(changed({ checkpoints: created(20) })).toEqual(passed());
  });

  test('can neither shrink nor change its class', () => {
    expect(changed({ checkpoints: created(5) })).toEqual(stopped("can't shrink"));
    expect(changed({ checkpoints: created(10, 'fast') })).toEqual(stopped('forbidden by Kubernetes'));
  });

  test('would be lost with the last run, with another name, and with its prop', () => {
    expect(check(before(), [])).toEqual(stopped('destroys data'));
    expect(changed({ jobName: 'other' })).toEqual(stopped('destroys data'));
    expect(changed({ run: 'r8', output: undefined })).toEqual(stopped('destroys data'));
  });
});

describe('files', () => {
  const code = (text: string, more = {}): Props => ({
    files: [TrainingFiles.fromTexts({ 'train.py': text, ...more })],
  });
  const CHANGED = code('print(2)', { 'model/layers.py': '' });

  describe.each(CONTROLLERS)('of a %s', (_, operator) => {
    const before = () => manifests({ operator, ...code('print(1)') });

    test('need another run to change', () => {
      expect(check(before(), manifests({ operator, ...CHANGED }))).toEqual(
        stopped('keeps its files: write another run'),
      );
      expect(check(before(), manifests({ operator, ...CHANGED, run: 'r8', continues: 'r7' }))).toEqual(
        passed('pruning stops the run'),
      );
    });

    test('need another run to be added or removed', () => {
      expect(check(manifests({ operator }), before())).toEqual(stopped(/another (run|name)/));
      expect(check(before(), manifests({ operator }))).toEqual(stopped(/another (run|name)/));
    });
  });

  test('of a schedule need another run to change or to be removed, unlike its image', () => {
    const before = manifests({ ...NIGHTLY, ...code('print(1)') });
    expect(check(before, manifests({ ...NIGHTLY, ...CHANGED }))).toEqual(stopped('keeps its files: write another run'));
    expect(check(before, manifests(NIGHTLY))).toEqual(stopped('could not replace a pod'));
    expect(check(before, manifests({ ...NIGHTLY, ...CHANGED, run: 'r8' }))).toEqual(passed());
    expect(check(before, manifests({ ...NIGHTLY, ...code('print(1)'), image: 'words:2' }))).toEqual(passed());
    expect(check(manifests(NIGHTLY), before)).toEqual(passed());
  });

  test('of a job that follows another need another run to change', () => {
    expect(check(manifests({}, code('print(1)')), manifests({}, CHANGED))).toEqual(stopped('keeps its files'));
  });
});

describe('a run with continues', () => {
  const continued = (before: Props, after: Props) =>
    check(manifests(before), manifests({ ...before, ...after, run: 'r8', continues: 'r7' }));
  const inBucket = (path: string): Props => ({
    framework: undefined,
    checkpoints: Checkpoints.store(ObjectStore.s3({ bucket: 'models', region: 'eu-central-1', path }), TIMES),
  });

  test('may copy its checkpoints', () => {
    expect(continued(inBucket('a'), { localCopy: true })).toEqual(passed());
  });

  test('is stopped with another store', () => {
    expect(continued({}, { checkpoints: Checkpoints.claim('other', TIMES) })).toEqual(stopped('keep the store'));
    expect(continued(inBucket('a'), inBucket('b'))).toEqual(stopped('keep the store'));
  });

  test('may add trials, but not reorder them', () => {
    const sweep = (...lr: string[]): Props => ({ framework: undefined, sweep: Sweep.grid({ lr }) });
    expect(continued(sweep('1', '2'), sweep('1', '2', '3'))).toEqual(passed());
    expect(continued(sweep('1', '2'), sweep('1', '3', '2'))).toEqual(stopped('trial 1 would resume'));
  });
});
