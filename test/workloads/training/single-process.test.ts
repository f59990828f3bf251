import { Size } from 'cdk8s';
import { CONTROLLERS, declare, objectOf, templatesOf, TIMES, variablesOf, warningsOf } from './declare';
import { Accelerator, Checkpoints, ClaimAccess, Platform, PyTorch, SharedVolume, TrainingJobProps } from '../../../src';

const FOUR_GPUS = { accelerators: Accelerator.nvidia({ perWorker: 4 }) };
const STEP = { framework: undefined, checkpoints: undefined };
const EKS = Platform.eks({ region: 'eu-central-1', storageClass: 'gp3' });

test.each(CONTROLLERS)(
  'without a framework, a %s has one process with all GPUs and no variable of distributed training',
  (_, operator) => {
    const [template, ...others] = templatesOf(declare({ ...FOUR_GPUS, framework: undefined, operator }));
    expect(others).toEqual([]);
    expect(template.spec.containers[0].resources.limits['nvidia.com/gpu']).toBe('4');
    expect(Object.keys(variablesOf(template)).filter((name) => /RANK|WORLD|MASTER|PET_|RUN_COPIES/.test(name))).toEqual(
      [],
    );
  },
);

test('PyTorch with one process for several GPUs is told to remove the framework', () => {
  expect(() => declare({ ...FOUR_GPUS, framework: PyTorch.distributed({ nodes: 1 }) })).toThrow(
    'or:  remove framework',
  );
  expect(
    warningsOf(() => declare({ ...FOUR_GPUS, framework: PyTorch.distributed({ nodes: 1, processesPerNode: 1 }) })),
  ).toMatch(/LOCAL_RANK.*\n {2}fix: remove framework/);
});

describe('a job without checkpoints', () => {
  test.each<[string, Partial<TrainingJobProps>]>([
    ['on CPUs', {}],
    ['on spot nodes', { spot: true, platform: EKS }],
    ['with GPUs and output', { ...FOUR_GPUS, output: SharedVolume.existing('results') }],
  ])('is a step that accepts no risk, %s', (_, props) => {
    expect(
      warningsOf(() =>
        expect(
          objectOf(declare({ ...STEP, ...props }), 'Job').metadata.annotations?.['cdk8s-data/accepted-risks'],
        ).toBeUndefined(),
      ),
    ).toBe('');
  });

  test.each<[string, Partial<TrainingJobProps>]>([
    ['with GPUs but no output', FOUR_GPUS],
    ['with a framework', { framework: PyTorch.distributed({ nodes: 2 }), output: SharedVolume.existing('results') }],
  ])('is refused as a training, %s', (_, props) => {
    expect(() => objectOf(declare({ ...STEP, ...props }), 'Job')).toThrow(
      /checkpoint\/durable(.|\n )*declare output and no framework/,
    );
  });
});

test('one pod on EKS is told to create its claim for one node, which works', () => {
  const claimWith = (access?: ClaimAccess) =>
    objectOf(
      declare({ platform: EKS, checkpoints: Checkpoints.create(Size.gibibytes(1), { ...TIMES, access }) }),
      'PersistentVolumeClaim',
    );
  expect(() => claimWith()).toThrow('or:  access: ClaimAccess.ONE_NODE');
  expect(claimWith(ClaimAccess.ONE_NODE).spec).toMatchObject({
    accessModes: ['ReadWriteOnce'],
    storageClassName: 'gp3',
  });
});
