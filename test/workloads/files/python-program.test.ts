import { parse } from 'yaml';
import {
  BatchJob,
  Failure,
  FlinkApplication,
  FlinkOperator,
  FlinkVersion,
  ObjectStore,
  Platform,
  PodOptions,
  SharedVolume,
  StreamProcessor,
  StreamProcessorProps,
  TrainingFiles,
} from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { decideVerdict } from '../../../src/cli/check/verdict';
import { started } from '../../render/builtin/pods/kubelet';
import { driverOf, EKS, manifestsOf, OPERATOR, python, report, sessions, shop } from '../../systems/spark/declare';

interface Program {
  readonly code?: string;
  readonly script?: string;
  readonly setup?: string;
  readonly pods?: PodOptions;
}
type Work = BatchJob | StreamProcessor;

const filesOf = ({ code = 'import lib.udfs' }: Program) => [
  TrainingFiles.fromTexts({ 'main.py': code, 'lib/udfs.py': '' }),
];

function spark(program: Program) {
  const { script = 'main.py', setup, pods } = program;
  return { application: python({ files: filesOf(program), file: script, setup }), pods };
}

function flink(program: Program, props: Partial<StreamProcessorProps>): StreamProcessor {
  const { script = 'main.py', setup, pods } = program;
  const options = { version: FlinkVersion.of('2.2.0'), image: 'pyflink:1', files: filesOf(program), script, setup };
  const application = FlinkApplication.python(options);
  return new StreamProcessor(shop(), 'totals', {
    application,
    parallelism: 1,
    guarantees: { survives: Failure.NONE },
    pods,
    ...props,
  });
}

const state = ObjectStore.s3({ bucket: 'shop-flink' });
const operator = FlinkOperator.existing({ version: '1.15.0', watches: ['shop'] });
const schedule = '0 3 * * *';

/** The declarations in which other files need a new name, with the advice of `check`. */
const RUNS: [string, (program: Program, next?: boolean) => Work, string][] = [
  ['a run of Spark', (each, next) => report({ ...spark(each), run: next ? 'r4' : 'r3' }), 'write a new name in run'],
  [
    "a run on Spark's operator",
    (each, next) => report({ ...spark(each), run: next ? 'r4' : 'r3', operator: OPERATOR }),
    'write a new name in run',
  ],
  ['a release of Flink', (each, next) => flink(each, { state, release: next ? '2' : '1' }), 'raise release'],
];
const WITHOUT_RUNS: [string, (program: Program) => Work][] = [
  ['a schedule of Spark', (each) => report({ ...spark(each), schedule })],
  ["a schedule on Spark's operator", (each) => report({ ...spark(each), schedule, operator: OPERATOR })],
  ['a stream of Spark', (each) => sessions(spark(each))],
  ["a stream on Spark's operator", (each) => sessions({ ...spark(each), operator: OPERATOR })],
  ['Flink without state', (each) => flink(each, {})],
  ["Flink's operator", (each) => flink(each, { state, operator })],
];
const ALL = [...RUNS.map(([name, declare]) => [name, declare] as const), ...WITHOUT_RUNS];

/** Returns the specs of the pods that run the program, wherever the manifests have them. */
function podsOf(work: Work) {
  const search = (value: unknown): ReturnType<typeof driverOf>['pod'][] => {
    if (typeof value !== 'object' || value === null) return [];
    return 'containers' in value ? [value] : Object.values(value).flatMap(search);
  };
  const pods = search(manifestsOf(work));
  const all = pods.length === 1 ? [...pods, parse(started(pods[0].containers[0]).variables.EXECUTOR_POD).spec] : pods;
  expect(all).toHaveLength(2);
  return all;
}

const configMapOf = (work: Work) => manifestsOf(work).filter(({ metadata }) => /-files\b/.test(metadata.name!));

function judged(was: Work, is: Work) {
  const findings = compareManifests(manifestsOf(was), manifestsOf(is));
  return { fails: decideVerdict(findings, []).exitCode !== 0, text: JSON.stringify(findings) };
}

test.each(ALL)('all pods of %s get the files from one immutable ConfigMap, and then run setup', (_, declare) => {
  const setup = 'pip install "$(cat requirements.txt)" # $$';
  const work = declare({ setup, pods: { environment: { PYTHONPATH: '/app', PIP_INDEX_URL: 'https://example.com' } } });
  const [configMap, ...others] = configMapOf(work);
  expect([configMap, others]).toMatchObject([{ immutable: true, data: { 'main.py': 'import lib.udfs' } }, []]);
  expect(JSON.stringify(manifestsOf(work))).toContain('/tmp/workdir/main.py"');
  for (const { containers, initContainers, volumes } of podsOf(work)) {
    const [copy, install] = initContainers.filter(({ name }: { name: string }) => /files|setup/.test(name));
    expect(volumes).toContainEqual({
      name: copy.name,
      configMap: expect.objectContaining({ name: configMap.metadata.name }),
    });
    expect(started(install).variables).toMatchObject({ RUN_SETUP: setup, PIP_INDEX_URL: 'https://example.com' });
    for (const container of [install, containers[0]]) {
      expect(container.workingDir).toBe('/tmp/workdir');
      expect(container.volumeMounts).toContainEqual({ name: 'tmp', mountPath: '/tmp' });
      expect(started(container).variables).toMatchObject({ HOME: '/tmp', PYTHONPATH: '/tmp/workdir:/app' });
    }
  }
});

test("setup has the job's shared volumes in all pods", () => {
  const writes = [SharedVolume.existing('lake', { mountAt: '/mnt/lake' })];
  for (const { initContainers } of podsOf(report({ ...spark({ setup: 'mkdir -p /mnt/lake/out' }), writes }))) {
    const { volumeMounts } = initContainers.find(({ name }: { name: string }) => name === 'setup');
    expect(volumeMounts).toContainEqual({ name: 'shared-0', mountPath: '/mnt/lake' });
  }
});

test.each(RUNS)('check stops other files in %s until it has another name', (_, declare, advice) => {
  expect(judged(declare({}), declare({ code: 'pass' }))).toEqual({
    fails: true,
    text: expect.stringContaining(advice),
  });
  expect(judged(declare({}), declare({ code: 'pass' }, true)).fails).toBe(false);
});

test.each(WITHOUT_RUNS)('other files of %s get another ConfigMap, and change all pods', (_, declare) => {
  const [was, is] = [declare({}), declare({ code: 'pass' })];
  expect(configMapOf(is)[0].metadata.name).not.toBe(configMapOf(was)[0].metadata.name);
  expect(JSON.stringify(podsOf(is))).not.toContain(configMapOf(was)[0].metadata.name);
  expect(judged(was, is).fails).toBe(false);
});

test.each(WITHOUT_RUNS.slice(0, 2))('an active run of %s does not wait for pruned files', (_, declare) => {
  expect(judged(declare({}), declare({ code: 'pass' })).text).toContain('apply it between two runs');
  for (const { volumes } of podsOf(declare({}))) {
    expect(volumes).toContainEqual({ name: 'working-files', configMap: expect.objectContaining({ optional: true }) });
  }
});

test.each([RUNS[0], RUNS[2]])('the script of %s must be one of the files', (_, declare) => {
  expect(() => declare({ script: 'udfs.py' })).toThrow(/fix: (file|script): 'lib\/udfs.py'/);
  expect(() => declare({ script: '../main.py' })).toThrow('../main.py is none of them');
  for (const script of ['lib/udfs.py', './main.py']) expect(podsOf(declare({ script }))).toBeDefined();
});

test('executors find the modules beside a script in a subfolder', () => {
  const [container] = driverOf(report(spark({ script: 'lib/udfs.py' }))).executor.spec.containers;
  expect(started(container).variables.PYTHONPATH).toBe('/tmp/workdir/lib:/tmp/workdir');
});

test('a script in the image can import the files, and a relative one needs files', () => {
  expect(driverOf(report(spark({ script: 'local:///app/report.py' }))).command.at(-1)).toBe('local:///app/report.py');
  expect(() => python({ file: 'main.py' })).toThrow('name it relative to files');
});

test("the executors' init containers get the platform's replacement of the image", () => {
  const images = { 'registry.example.com/report:1': 'mirror.example.com/report:1' };
  const job = report(spark({}), shop(Platform.eks({ ...EKS, images })));
  expect(driverOf(job).executor.spec.initContainers[0].image).toBe('mirror.example.com/report:1');
});
