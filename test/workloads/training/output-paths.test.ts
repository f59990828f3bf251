import { Duration, JsonPatch } from 'cdk8s';
import { CONTROLLERS, declare, templatesOf, TIMES, warningsOf } from './declare';
import { Checkpoints, ObjectStore, PyTorch, SharedVolume, TrainingFiles, TrainingJobProps } from '../../../src';

const warnings = (change: Partial<TrainingJobProps>) => warningsOf(() => templatesOf(declare(change)));
const passing = (...args: string[]) => ({ command: ['python', 'train.py', ...args] });
const script = (text: string) => ({ command: ['bash', '-ec', text] });

const TO_FSX = passing('--output_dir=/fsx/out');
const IMAGES = { data: [{ name: 'images', store: SharedVolume.existing('images') }] };
const IN_BUCKET = { checkpoints: Checkpoints.store(ObjectStore.s3({ bucket: 'models' }), TIMES) };
const ownVolume = (mountPath: string, readOnly?: boolean) => ({
  pods: { addedVolumes: [{ name: 'own', emptyDir: {} }], addedVolumeMounts: [{ name: 'own', mountPath, readOnly }] },
});

test.each(CONTROLLERS)('an output on the root file system of a %s gets one warning', (_, operator) => {
  expect(warnings({ ...TO_FSX, operator, framework: PyTorch.distributed({ nodes: 1 }) })).toBe(
    'warning: research/words: command: --output_dir is /fsx/out, which is on the read-only root file system, so the trainer fails when it ' +
      "first writes there\n  fix: write $(CHECKPOINT_DIR) instead\n  or:  mountAt: '/fsx' in the options of checkpoints\n",
  );
});

test.each<[string, Partial<TrainingJobProps>, string]>([
  ['a value in the next argument', passing('--checkpoint-dir', '/fsx/saved'), '--checkpoint-dir is /fsx/saved'],
  ['a setting of Hydra', passing('+trainer.default_root_dir=/runs'), '+trainer.default_root_dir is /runs'],
  ['a name in camel case', passing('--logDir=/train/logs'), '--logDir is /train/logs'],
  ['a script', script('cd /app && exec python train.py \\\n --save_dir "/fsx/$USER/a"'), '--save_dir is /fsx/$USER/a'],
  [
    'an argument that a script passes on',
    { command: ['bash', '-c', 'exec trl sft "$@"', '--', '--output_dir=/data/model'] },
    "mountAt: '/data'",
  ],
  ['a path that leaves the checkpoints', passing('--out=/checkpoints/../out'), '--out is /checkpoints/../out'],
  ['a path that begins like them', passing('--out=/checkpoints2'), '--out is /checkpoints2'],
  ['a variable', { pods: { environment: { WANDB_DIR: '/wandb' } } }, 'pods.environment: WANDB_DIR is /wandb'],
  ['the working directory', passing('--checkpoint_dir=./checkpoints'), "the image's read-only working directory"],
  ['a data set', { ...IMAGES, ...passing('--output_dir=/data/images/a') }, 'in the read-only mount /data/images'],
  ['a read-only volume of pods', { ...TO_FSX, ...ownVolume('/fsx', true) }, 'in the read-only mount /fsx'],
])('an output in %s gets a warning', (_, change, warning) => expect(warnings(change)).toContain(warning));

test.each<[string, Partial<TrainingJobProps>]>([
  ['inputs', passing('--data_dir=/fsx/data', '--model_dir=/models', '--checkpoint', '/a.pt', '--config', '/etc/a')],
  ['earlier results', passing('--resume_from_checkpoint=/a', '--load_checkpoint_dir=/a', '--teacher_output_dir=/a')],
  ['the weights that torchtune reads', passing('checkpointer.checkpoint_dir=/models/llama')],
  ['checkpoints among the data', { ...IMAGES, ...passing('--checkpoint_dir=/data/images/base') }],
  ['a cache that may be in the image', { pods: { environment: { HF_HOME: '/opt/hf' } } }],
  ['addresses', passing('--output_dir=s3://models/a', '--log_dir', 'gs://logs', '--save_path=hdfs:///a')],
  ['writable folders', passing('--logging_dir=/tmp/a', '--log_dir=/dev/shm', '--save_dir=/checkpoints/a/')],
  ['the standard output', passing('--log_file=/dev/stdout', '--output', '/dev/null')],
  ['values that are no paths', passing('--output', 'json', '--save_strategy=epoch', '--log_dir', 'logs', '--out')],
  ['variables of a shell', script('python train.py --output_dir "$CHECKPOINT_DIR/a" --log_dir=/$FOLDER/logs')],
  ['a comment', script('# --output_dir=/fsx\npython train.py')],
  ['a relative path after cd', script('cd "$CHECKPOINT_DIR"; python /app/train.py --output_dir=./out')],
  ['a relative path with a volume of pods', { ...passing('--output_dir=./out'), ...ownVolume('/workspace') }],
  ['a relative path with an entry point', { command: undefined, args: ['--output_dir=./out'] }],
  ['a volume of pods', { ...TO_FSX, ...ownVolume('/fsx/') }],
])('%s get no warning', (_, change) => expect(warnings(change)).toBe(''));

test('a volume that a patch adds counts', () => {
  const patched = () => {
    const job = declare(TO_FSX);
    const pod = '/spec/template/spec';
    job
      .object('Job', 'words-r1-node')
      .addJsonPatch(
        JsonPatch.add(`${pod}/volumes/-`, { name: 'fsx', emptyDir: {} }),
        JsonPatch.add(`${pod}/containers/0/volumeMounts/-`, { name: 'fsx', mountPath: '/fsx' }),
      );
    job.node.validate();
  };
  expect(warningsOf(patched)).toBe('');
});

describe('the fix', () => {
  const fix = (change: Partial<TrainingJobProps>) => warnings(change).split('first writes there\n')[1].trim();

  test.each<[string, Partial<TrainingJobProps>]>([
    ['another argument', passing('--output_dir=/checkpoints/words/r1')],
    ['mounted checkpoints', { ...TO_FSX, checkpoints: Checkpoints.claim('kept', { ...TIMES, mountAt: '/fsx' }) }],
    ['a mounted output', { ...TO_FSX, ...IN_BUCKET, output: SharedVolume.existing('team', { mountAt: '/fsx' }) }],
  ])('with %s ends the warning', (_, change) => expect(warnings(change)).toBe(''));

  test.each<[string, Partial<TrainingJobProps>]>([
    ["root's home", passing('--checkpoint_dir', '/root/saved')],
    ['the folder of the trainer', { command: ['python', '/project/train.py', '--output_dir=/project/out'] }],
    ['the parent of data', { ...IMAGES, ...passing('--output_dir=/data/out') }],
  ])('mounts nothing over %s', (_, change) => expect(fix(change)).toBe('fix: write $(CHECKPOINT_DIR) instead'));

  test.each<[string, Partial<TrainingJobProps>, string]>([
    ['args', { command: undefined, args: ['--output_dir=/root/a'] }, 'fix: write $(CHECKPOINT_DIR) instead'],
    [
      'a schedule',
      { ...TO_FSX, schedule: '@daily', deadline: Duration.hours(2) },
      'fix: write $(CHECKPOINT_DIR) instead',
    ],
    [
      'checkpoints in a bucket',
      { ...TO_FSX, ...IN_BUCKET },
      "fix: output: SharedVolume.existing('<claim>', { mountAt: '/fsx' })",
    ],
    [
      'an output on a claim',
      { ...TO_FSX, ...IN_BUCKET, output: SharedVolume.existing('team') },
      "fix: write $(OUTPUT_DIR) instead\n  or:  mountAt: '/fsx' in the options of the output's volume",
    ],
    [
      'only buckets',
      { ...TO_FSX, ...IN_BUCKET, output: ObjectStore.s3({ bucket: 'results' }) },
      'fix: localCopy: true, and a folder below $(OUTPUT_DIR)',
    ],
  ])('suits a job with %s', (_, change, text) => expect(fix(change)).toContain(text));
});

test('args that name the folder of an undeclared output are refused', () => {
  const job = { command: undefined, args: ['--output_dir=$(OUTPUT_DIR)', '--save_dir=$(CHECKPOINT_DIR)'] };
  expect(() => warnings(job)).toThrow(
    'research/words: args: the job has no variable OUTPUT_DIR, so the trainer gets the text $(OUTPUT_DIR) as its folder\n  fix: declare output',
  );
  expect(warnings({ ...job, output: SharedVolume.existing('models') })).toBe('');
});

test('with files, a relative output gets a warning only if the working directory is read-only', () => {
  const job = { files: [TrainingFiles.fromTexts({ 'train.py': '' })], ...passing('--output_dir', 'results') };
  expect(warnings(job)).toBe('');
  expect(warnings({ ...job, shell: false })).toContain('--output_dir is results, which is in the read-only working');
});
