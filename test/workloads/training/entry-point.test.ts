import { Duration } from 'cdk8s';
import { CONTROLLERS, declare, gang, research, templatesOf, variablesOf, warningsOf } from './declare';
import { BestScore, JobSetController, PyTorch, Sweep, TensorFlow, TrainingJobProps } from '../../../src';

const ARGS = ['--output_dir=$(CHECKPOINT_DIR)', '--epochs', '3'];
const ENTRY_POINT = { command: undefined, args: ARGS };
const TWO_NODES = { ...gang(2), framework: PyTorch.distributed({ nodes: 2 }) };
const SERVERS = { ...gang(3), framework: TensorFlow.parameterServer({ workers: 1, parameterServers: 1 }) };

const containersOf = (change: Partial<TrainingJobProps>) =>
  templatesOf(declare({ ...ENTRY_POINT, ...change })).map(({ spec }) => spec.containers[0]);

test.each(CONTROLLERS)('the pods of a %s start the entry point with references for Kubernetes', (kind, operator) => {
  for (const template of templatesOf(declare({ ...ENTRY_POINT, ...TWO_NODES, operator }))) {
    const [container] = template.spec.containers;
    expect(container).not.toHaveProperty('command');
    expect(container.args).toEqual(ARGS);
    const variables = variablesOf(template);
    expect(Object.keys(variables).filter((name) => name.startsWith('RUN_'))).toEqual([]);
    expect(variables.NODE_RANK).toBe(kind === 'PyTorchJob' ? undefined : '$(JOB_COMPLETION_INDEX)');
  }
});

test.each<[string, Partial<TrainingJobProps>]>([
  ['a single process', { framework: undefined }],
  ['JAX', gang(2)],
  ['TensorFlow with workers', { ...gang(2), framework: TensorFlow.multiWorker({ workers: 2 }) }],
  ['parameter servers in a JobSet', { ...SERVERS, operator: JobSetController.existing({ version: '0.12.0' }) }],
  ['an elastic job', { framework: PyTorch.distributed({ nodes: 3, elastic: { minNodes: 2 } }) }],
  ['a numbered sweep', { sweep: Sweep.numbered(3) }],
  ['an image without a shell', { shell: false, sweep: Sweep.numbered(3) }],
  ['a schedule', { ...gang(2), schedule: '@daily', deadline: Duration.hours(2), startDeadline: Duration.hours(1) }],
])('%s can start the entry point', (_, change) => {
  for (const { command, args } of containersOf(change)) expect([command, args]).toEqual([undefined, ARGS]);
});

test('a job that follows another starts the entry point', () => {
  const chart = research();
  const later = declare({ ...ENTRY_POINT, after: declare({}, chart, 'first') }, chart);
  expect(templatesOf(later)[0].spec.containers[0].args).toEqual(ARGS);
});

test('an empty list keeps the arguments of the image', () => {
  const [container] = containersOf({ args: [] });
  expect([container.command, container.args]).toEqual([undefined, undefined]);
});

test("the user's NODE_RANK wins", () => {
  const job = declare({ ...ENTRY_POINT, ...TWO_NODES, pods: { environment: { NODE_RANK: '7' } } });
  expect(variablesOf(templatesOf(job)[0]).NODE_RANK).toBe('7');
});

test.each<[string, Partial<TrainingJobProps>, string]>([
  [
    'stalledAfter',
    { stalledAfter: Duration.minutes(30) },
    'research/words: stalledAfter: it needs a script that records the progress, and none can run before the entry point of the image\n  fix: write the entry point and its arguments in command instead of args\n  or:  remove stalledAfter',
  ],
  ['startDeadline', { ...gang(2), startDeadline: Duration.minutes(5) }, 'or:  remove startDeadline'],
  ['several roles in a Job', SERVERS, 'or:  operator: JobSetController.existing('],
  ['parameters of a sweep', { sweep: Sweep.grid({ lr: ['1', '2'] }) }, 'or:  Sweep.numbered(2)'],
  ['a ranking', { sweep: Sweep.numbered(2, { best: BestScore.LOWEST }) }, 'or:  remove best'],
  ['a limit for trials', { sweep: Sweep.numbered(2, { trialDeadline: Duration.hours(1) }) }, 'remove trialDeadline'],
  ['neither command nor args', { args: undefined }, 'fix: args: [] to start the entry point of the image\n  or:'],
])('%s is refused', (_, change, error) => {
  expect(() => declare({ ...ENTRY_POINT, ...change })).toThrow(error);
});

test('a reference in the form of a shell is refused, unless it may be in a script', () => {
  const warnings = (args: string[]) => warningsOf(() => declare({ ...ENTRY_POINT, args }));
  expect(() => warnings(['--out=${CHECKPOINT_DIR}/a'])).toThrow('fix: write $(CHECKPOINT_DIR)');
  expect(warnings(['python train.py --out "$CHECKPOINT_DIR"'])).toBe('');
  expect(warnings(ARGS)).toBe('');
});
