import { App, Duration, Size, Testing } from 'cdk8s';
import { CONTROLLERS, declare, gang, research, templatesOf, TIMES, variablesOf } from './declare';
import {
  BestScore,
  Checkpoints,
  ObjectStore,
  PyTorch,
  SharedVolume,
  Sweep,
  TrainingFiles,
  TrainingJob,
  TrainingJobProps,
} from '../../../src';

const bucket = (path?: string) => ObjectStore.s3({ bucket: 'models', region: 'eu-central-1', path });
const inBucket = (path?: string) => ({ checkpoints: Checkpoints.store(bucket(path), TIMES) });
const variables = (job: TrainingJob) => variablesOf(templatesOf(job)[0]);
const CONTINUED = { run: 'r2', continues: 'r1', jobName: 'words' };

describe.each(CONTROLLERS)('a %s', (_, operator) => {
  const common = { operator, framework: PyTorch.distributed({ nodes: 1 }) };

  test('with continues has the former checkpoints and its own output, and only its init container reads pods', () => {
    const chart = research();
    const job = declare({ ...common, ...CONTINUED, output: SharedVolume.existing('results') }, chart);
    expect(variables(job)).toMatchObject({ CHECKPOINT_DIR: '/checkpoints/words/r1', OUTPUT_DIR: '/output/words/r2' });
    const [{ metadata, spec }] = templatesOf(job);
    expect(metadata.labels['cdk8s-data/continues']).toBe('words-r1');
    const withToken = [...spec.initContainers!, ...spec.containers].filter(({ volumeMounts }) =>
      volumeMounts.some(({ name }: { name: string }) => name === 'api'),
    );
    expect(withToken.map(({ name }) => name)).toEqual(['start']);
    const objects = Testing.synth(chart);
    expect(objects.find(({ kind }) => kind === 'Role').rules).toEqual([
      { apiGroups: [''], resources: ['pods'], verbs: ['list'] },
    ]);
    expect(objects.find(({ kind }) => kind === 'RoleBinding').subjects[0].name).toBe('words-node');
  });

  test('with localCopy gets folders, and downloads them without the tokens of the trainer', () => {
    const data = [
      { name: 'text', store: bucket(), folder: 'text' },
      { name: 'video', store: bucket(), localCopy: false },
    ];
    const pods = { secretVariables: [{ name: 'HF_TOKEN', secretName: 'hub', key: 'token' }] };
    const job = declare({ ...common, ...inBucket(), output: bucket('out'), data, pods, localCopy: true });
    expect(variables(job)).toMatchObject({
      CHECKPOINT_DIR: '/tmp/checkpoints/words/r1',
      OUTPUT_DIR: '/tmp/output/words/r1',
      DATA_TEXT: '/tmp/data/text/text',
      DATA_VIDEO: 's3://models',
    });
    const [{ spec }] = templatesOf(job);
    expect(spec.containers[0].command[2]).toMatch(/# upload-checkpoints\.sh.*# upload-output\.sh.*# run\.sh/s);
    const start = variablesOf({ spec: { containers: spec.initContainers!.slice(-1) } });
    expect(start.RUN_DOWNLOADS).toMatch(/^\/tmp\/data\/text\/text\t:s3,.*:models\/text$/);
    expect(start).not.toHaveProperty('HF_TOKEN');
  });
});

test.each<[string, Partial<TrainingJobProps>, RegExp]>([
  ['continues with its own run', { continues: 'r1' }, /r1 is this run/],
  ['continues without checkpoints', { ...CONTINUED, framework: undefined, checkpoints: undefined }, /no checkpoints/],
  ['continues with a schedule', { ...CONTINUED, schedule: '0 3 * * *', deadline: Duration.hours(1) }, /its own folder/],
  ['localCopy without a bucket', { localCopy: true }, /no effect/],
  ['a copy of a PVC', { data: [{ name: 'a', store: SharedVolume.existing('a'), localCopy: true }] }, /needs no copy/],
  ['uploads without a command', { ...inBucket(), localCopy: true, command: undefined, args: [] }, /in command instead/],
  ['uploads without a shell', { output: bucket(), localCopy: true, shell: false }, /remove shell/],
  ['rcloneImage without a bucket', { rcloneImage: 'rclone:1' }, /no effect/],
  [
    'a ranking in a local copy',
    { ...inBucket(), localCopy: true, sweep: Sweep.numbered(2, { best: BestScore.LOWEST }) },
    /they are in an object store/,
  ],
])('%s is refused', (_, props, message) => {
  expect(() => declare(props)).toThrow(message);
});

test('several nodes can copy their data and output, but not their checkpoints', () => {
  const props = { ...gang(2), output: bucket('out'), localCopy: true };
  expect(() => declare({ ...props, ...inBucket() })).toThrow(/Checkpoints\.claim.*\n {2}or: {2}localCopy: false/);
  expect(() => declare(props)).not.toThrow();
  const checkpoints = Checkpoints.store(bucket(), { ...TIMES, localCopy: false });
  expect(variables(declare({ ...props, checkpoints })).CHECKPOINT_DIR).toBe('s3://models/words/r1');
});

test('the download requests no more memory than the trainer', () => {
  const resources = { memory: { request: Size.gibibytes(1), limit: Size.gibibytes(4) } };
  const [{ spec }] = templatesOf(declare({ ...inBucket(), resources }));
  expect(spec.initContainers!.at(-1).resources.requests.memory).toBe('1Gi');
});

test('a later job copies the checkpoints and the output of the earlier one', () => {
  const chart = research();
  const after = declare({ ...inBucket(), output: bucket('out') }, chart);
  expect(variables(declare({ after, data: [after.outputAs('model')], localCopy: true }, chart, 'score'))).toMatchObject(
    {
      AFTER_CHECKPOINT_DIR: '/tmp/after/words/r1',
      DATA_MODEL: '/tmp/data/model/words/r1',
    },
  );
});

test.each([{ shell: false }, { command: undefined, args: [] }])(
  'the working directory is read-only with %j, because no script could store its files',
  (props) => {
    const [{ spec }] = templatesOf(declare({ files: [TrainingFiles.fromTexts({ 'train.py': '' })], ...props }));
    expect(spec.containers[0].volumeMounts).toContainEqual(
      expect.objectContaining({ mountPath: '/tmp/workdir', subPath: 'workdir', readOnly: true }),
    );
  },
);

describe('two runs with one folder', () => {
  test.each<[string, (path?: string) => Partial<TrainingJobProps>]>([
    ['checkpoints', inBucket],
    ['output', (path) => ({ output: bucket(path) })],
  ])('for their %s are refused in two namespaces, unless one has another path', (_, stores) => {
    const declareBoth = (path?: string) => {
      const app = new App();
      declare(stores(), research(app, 'staging'));
      declare(stores(path), research(app, 'production'));
    };
    expect(declareBoth).toThrow(/staging\/words writes to the same folder, models\/words\/r1.*path: 'production'/s);
    expect(() => declareBoth('production')).not.toThrow();
  });

  test.each([
    ['a PVC', {}],
    ['a bucket', inBucket()],
  ])('on %s are refused if both are active', (_, stores) => {
    const declareBoth = (first: Partial<TrainingJobProps>, waits = false) => {
      const chart = research();
      const former = declare({ ...stores, ...first }, chart);
      declare({ ...stores, ...CONTINUED, after: waits ? former : undefined }, chart, 'second');
    };
    expect(() => declareBoth({})).toThrow(/is active too.*\n {2}fix: remove the former run/s);
    expect(() => declareBoth({ suspended: true })).not.toThrow();
    expect(() => declareBoth({}, true)).not.toThrow();
  });
});
