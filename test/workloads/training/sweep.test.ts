import { Duration } from 'cdk8s';
import { declare, gang, objectOf, TIMES, variablesOf } from './declare';
import {
  Accelerator,
  BestScore,
  Checkpoints,
  JobSetController,
  Kueue,
  ObjectStore,
  Platform,
  PyTorch,
  Sweep,
  TrainingJobProps,
} from '../../../src';

const GRID = { lr: ['0.1', '0.01', '0.001'], batch: ['32', '64'] };
const specOf = (change: Partial<TrainingJobProps>) =>
  objectOf(declare({ sweep: Sweep.grid(GRID), ...change }), 'Job').spec;

test('a grid is one Job with an index for each combination, whose failures are counted separately', () => {
  const spec = specOf({ sweep: Sweep.grid(GRID, { atOnce: 2, maxFailed: 4 }), attempts: 2 });
  expect(spec).toMatchObject({ completions: 6, parallelism: 2, backoffLimitPerIndex: 2, maxFailedIndexes: 4 });
  expect(spec.backoffLimit).toBeUndefined();
  expect(spec.podFailurePolicy.rules.map(({ action }: { action: string }) => action)).toEqual([
    'Count',
    'Ignore',
    'Ignore',
    'FailIndex',
  ]);
  expect(variablesOf(spec.template).RUN_TRIALS!.split('\n').slice(2, 4)).toEqual([
    'TRIAL_BATCH=32 TRIAL_LR=0.001',
    'TRIAL_BATCH=64 TRIAL_LR=0.1',
  ]);
});

test('a trial that reaches its deadline fails alone, and spot nodes add no attempts', () => {
  const platform = Platform.onPrem({ kubernetesVersion: '1.34', spotLabels: { spot: 'true' } });
  const spec = specOf({ sweep: Sweep.numbered(2, { trialDeadline: Duration.hours(1) }), spot: true, platform });
  expect([spec.backoffLimitPerIndex, variablesOf(spec.template).RUN_TRIAL_SECONDS]).toEqual([3, '3600']);
  expect(spec.podFailurePolicy.rules.at(-1)).toMatchObject({
    action: 'FailIndex',
    onExitCodes: { values: [2, 124, 126, 127] },
  });
});

test('all trials run at the same time by default, and need no queue', () => {
  expect(specOf({}).parallelism).toBe(6);
  expect(specOf({ sweep: Sweep.numbered(3, { atOnce: 8 }) })).toMatchObject({ completions: 3, parallelism: 3 });
});

test('each trial has its own checkpoints, and the ranking is in the folder of the run', () => {
  expect(variablesOf(specOf({ sweep: Sweep.grid(GRID, { best: BestScore.HIGHEST }) }).template)).toMatchObject({
    CHECKPOINT_DIR: '/checkpoints/words/r1/trial-$(JOB_COMPLETION_INDEX)',
    RUN_RANKING: '/checkpoints/words/r1',
    RUN_RANKING_ORDER: '-gr',
  });
});

test('each trial is the only node of its framework, and can use several GPUs', () => {
  const { template } = specOf({
    framework: PyTorch.distributed({ nodes: 1 }),
    command: ['torchrun', 'train.py', '--lr={lr}'],
    accelerators: Accelerator.nvidia({ perWorker: 4 }),
  });
  expect(variablesOf(template)).toMatchObject({
    PET_NNODES: '1',
    PET_NODE_RANK: '0',
    PET_MASTER_ADDR: 'localhost',
    PET_NPROC_PER_NODE: '4',
  });
  expect(template.spec.containers[0].command.at(-1)).toBe('--lr=@TRIAL_LR@');
});

test.each<[string, () => unknown, string | RegExp]>([
  ['no parameters', () => Sweep.grid({}), 'the sweep has no trials, because it has no parameters'],
  ['a parameter without values', () => Sweep.grid({ lr: [] }), 'Sweep.grid: lr: the sweep has no trials'],
  ['an empty list', () => Sweep.list([]), 'the sweep has no trials'],
  ['zero trials', () => Sweep.numbered(0), 'trials: got 0'],
  ['a million trials', () => Sweep.numbered(1e6), 'at most 100000'],
  [
    'trials with different parameters',
    () => Sweep.list([{ lr: '1' }, { batch: '2' }]),
    'trial 1: got the parameters batch',
  ],
  ['a name that is no variable', () => Sweep.grid({ 'learning-rate': ['1'] }), "got 'learning-rate'"],
  ['the name of the index', () => Sweep.grid({ index: ['1'] }), 'other than index'],
  ['no trials at a time', () => Sweep.numbered(2, { atOnce: 0 }), 'atOnce: got 0'],
  ['a limit that all trials may reach', () => Sweep.numbered(2, { maxFailed: 2 }), 'fewer than the 2 trials'],
  ['several nodes', () => specOf(gang(2)), 'each trial is one pod, but the framework has 2'],
  [
    'a queue and no atOnce',
    () => specOf({ queue: Kueue.existing({ version: '0.19.2', watches: ['research'] }).queue('gpus') }),
    'quota for all 6 trials',
  ],
  ['a placeholder in upper case', () => specOf({ command: ['python', 'train.py', '--lr={LR}'] }), 'got --lr={LR}'],
  ['no shell', () => specOf({ shell: false }), 'a sweep needs a shell'],
  [
    'a misspelled placeholder',
    () => specOf({ command: ['python', 'train.py', '--lr={rate}'] }),
    'expected a parameter of the sweep: batch, lr',
  ],
  [
    'a parameter that is also a variable',
    () => specOf({ pods: { environment: { TRIAL_LR: '1' } } }),
    'TRIAL_LR is a parameter',
  ],
  [
    'Kubernetes 1.28',
    () => specOf({ platform: Platform.onPrem({ kubernetesVersion: '1.28' }) }),
    'expected 1.29 or later',
  ],
  [
    'parameters that fill a variable',
    () => specOf({ sweep: Sweep.grid({ a: ['x'.repeat(70_000), 'y'.repeat(70_000)] }) }),
    'Sweep.numbered(2)',
  ],
  [
    'a controller',
    () => specOf({ operator: JobSetController.existing({ version: '0.12.0' }) }),
    /sweep: got 6 trials for a JobSet(.|\n )*remove operator/,
  ],
  [
    'a ranking in an object store',
    () =>
      specOf({
        sweep: Sweep.grid(GRID, { best: BestScore.LOWEST }),
        checkpoints: Checkpoints.store(ObjectStore.s3({ bucket: 'models', region: 'eu-west-1' }), TIMES),
      }),
    'they are in an object store',
  ],
])('a sweep with %s is refused', (_, wrong, error) => expect(wrong).toThrow(error));

test('braces after a dollar sign are left to the shell and the trainer', () => {
  const { command } = specOf({ command: ['sh', '-c', 'exec python train.py --lr "${TRIAL_LR}" "$0"', 'name=${lr}'] })
    .template.spec.containers[0];
  expect(command.slice(-2)).toEqual(['exec python train.py --lr "${TRIAL_LR}" "$0"', 'name=${lr}']);
});
