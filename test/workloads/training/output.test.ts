import { App, Duration, Size, Testing } from 'cdk8s';
import { declare, objectOf, research, templatesOf, variablesOf, warningsOf } from './declare';
import { IStore, ObjectStore, SharedVolume, Sweep, TrainingJob, TrainingJobProps } from '../../../src';
import { structuralFindings } from '../../render/builtin/structure';

const RESULTS = SharedVolume.existing('results');
const BUCKET = ObjectStore.gcs({ bucket: 'results', path: 'team' });

const preparation = (output: IStore, chart = research(), props: Partial<TrainingJobProps> = {}) =>
  declare({ framework: undefined, checkpoints: undefined, output, ...props }, chart, 'prepare');
const variables = (job: TrainingJob) => variablesOf(templatesOf(job)[0]);

test('each run, trial and start has its own folder for the output', () => {
  const folderWith = (props: Partial<TrainingJobProps>) =>
    variables(preparation(RESULTS, research(), props)).OUTPUT_DIR;
  expect(folderWith({})).toBe('/output/prepare/r1');
  expect(folderWith({ sweep: Sweep.numbered(2) })).toBe('/output/prepare/r1/trial-$(JOB_COMPLETION_INDEX)');
  expect(folderWith({ schedule: '0 3 * * *', deadline: Duration.hours(1) })).toBe('/output/prepare/r1/$(RUN_ID)');
});

test.each<[string, IStore, string]>([
  ['a new claim', SharedVolume.create(Size.gibibytes(1)), '/data/tokens/prepare/r1'],
  ['a bucket', BUCKET, 'gs://results/team/prepare/r1'],
])('a training and its evaluation both read what a preparation wrote to %s', (_, output, location) => {
  const chart = research();
  const first = preparation(output, chart);
  const data = [first.outputAs('tokens')];
  expect(
    warningsOf(() => {
      const training = declare({ after: first, data }, chart);
      const evaluation = declare({ after: training, data }, chart, 'evaluate');
      expect([training, evaluation].map((job) => variables(job).DATA_TOKENS)).toEqual([location, location]);
      expect(variables(evaluation).AFTER_CHECKPOINT_DIR).toBe('/checkpoints/words/r1');
    }),
  ).toBe('');
  expect(structuralFindings(Testing.synth(chart), { external: ['kept'], kubernetesMinor: 34 })).toEqual([]);
});

test('a reader that does not wait for the writer is refused, with a declaration that reads the same folder', () => {
  const chart = research();
  const data = [preparation(RESULTS, chart).outputAs('tokens')];
  expect(() => declare({ data }, chart)).toThrow(/does not wait for research\/prepare(.|\n )*folder: 'prepare\/r1'/);
  expect(variables(declare({ data: [{ name: 'tokens', store: RESULTS, folder: 'prepare/r1' }] })).DATA_TOKENS).toBe(
    '/data/tokens/prepare/r1',
  );
});

test('a reader of a scheduled writer is not told to wait for it', () => {
  const chart = research();
  const data = [preparation(RESULTS, chart, { schedule: '0 3 * * *', deadline: Duration.hours(1) }).outputAs('tokens')];
  expect(() => declare({ data }, chart)).toThrow(
    /research\/prepare has a schedule, so the data has one folder for each start/,
  );
});

test('a claim of another namespace is refused', () => {
  const app = new App();
  const data = [preparation(RESULTS, research(app, 'other')).outputAs('tokens')];
  expect(() => declare({ data }, research(app))).toThrow('fix: declare both jobs in the same namespace');
});

test('a job without output has none to read', () => {
  expect(() => declare().outputAs('tokens')).toThrow('the job declares no output');
});

test.each(['', '/images', 'images/', '../other'])('the folder "%s" is refused', (folder) => {
  expect(() => declare({ data: [{ name: 'images', store: RESULTS, folder }] })).toThrow('data.images.folder');
});

test('a new claim is created even if the data names it', () => {
  const job = preparation(SharedVolume.create(Size.gibibytes(1)), research(), {
    data: [{ name: 'before', store: SharedVolume.existing('prepare-output') }],
  });
  expect(objectOf(job, 'PersistentVolumeClaim').metadata.name).toBe('prepare-output');
});
