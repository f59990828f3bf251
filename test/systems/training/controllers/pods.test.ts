import { Duration } from 'cdk8s';
import { rendered } from './declare';
import { JobSetController, KubeflowTrainer, ObjectStore, TrainingOperator, Volcano } from '../../../../src';

const trainingOperator = TrainingOperator.existing({ version: '1.9.4' });
const jobsets = JobSetController.existing({ version: '0.12.0' });
const trainer = KubeflowTrainer.existing({ version: '2.3.0' });
const CONTROLLERS = Object.entries({
  'Job': undefined,
  'PyTorchJob': trainingOperator,
  'JobSet': jobsets,
  'TrainJob': trainer,
  'Volcano Job': Volcano.existing({ version: '1.15.1' }),
});

/** Returns all nested objects that have a field. */
function having(field: string, value: any): any[] {
  if (typeof value !== 'object' || value === null) return [];
  return field in value ? [value] : Object.values(value).flatMap((inner) => having(field, inner));
}

const variables = ({ env }: any) => Object.fromEntries(env.map(({ name, value }: any) => [name, value]));

describe.each(CONTROLLERS)('a %s', (_, operator) => {
  test.each([
    ['AWS_DEFAULT_REGION', 'eu-west-1'],
    ['PET_RDZV_CONF', 'timeout=60'],
    ['TORCH_ELASTIC_SHUTDOWN_TIMEOUT', '60'],
  ])('keeps the %s of the user', (name, value) => {
    const store = ObjectStore.s3Compatible({
      bucket: 'images',
      endpoint: 'https://s3.example.com',
      region: 'us-east-1',
      secretName: 'keys',
    });
    const [{ env }] = having(
      'env',
      rendered('single', operator, { data: [{ name: 'images', store }], pods: { environment: { [name]: value } } }),
    );
    expect(env.filter((variable: any) => variable.name === name)).toEqual([{ name, value }]);
  });

  test('starts the command directly if the image has no shell', () => {
    expect(having('command', rendered('single', operator, { shell: false }))[0].command).toEqual([
      'python',
      'train.py',
    ]);
  });
});

test('a Job with several roles needs a shell', () => {
  expect(() => rendered('servers', undefined, { shell: false })).toThrow('fix: add sh to the image');
});

test.each([
  ['JobSet', jobsets],
  ['TrainJob', trainer],
])('a %s fails without a restart if its pods miss the start deadline', (_, operator) => {
  const objects = rendered('single', operator, { startDeadline: Duration.minutes(5) });
  const [container] = having('command', objects);
  expect(container.command[2]).toContain('RUN_START_SECONDS');
  expect(variables(container)).toMatchObject({
    RUN_FIRST: 'mnist-r7-node-0-0.mnist-r7',
    RUN_SERVICE: 'mnist-r7',
    RUN_PODS: '3',
    RUN_START_SECONDS: '300',
  });
  expect(having('onExitCodes', objects).at(-1)).toMatchObject({ action: 'FailJob', onExitCodes: { values: [126] } });
  expect(having('onJobFailureReasons', objects)).toMatchObject([
    { action: 'FailJobSet', onJobFailureReasons: ['PodFailurePolicy'] },
  ]);
});

test('in a JobSet with parameter servers only the chief waits for all pods, because each role has an index 0', () => {
  expect(having('env', rendered('servers', jobsets)).map((container) => variables(container).RUN_PODS)).toEqual([
    '4',
    '1',
    '1',
    '1',
  ]);
});

test.each([
  ['TFJob', 'workers'],
  ['PyTorchJob', 'single'],
])('the pods of a %s have its deadline, because the operator has no timer', (_, framework) => {
  const pods = having('containers', rendered(framework, trainingOperator, { deadline: Duration.hours(1) }));
  expect(new Set(pods.map(({ activeDeadlineSeconds }) => activeDeadlineSeconds))).toEqual(new Set([3600]));
});
