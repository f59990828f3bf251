import { App } from 'cdk8s';
import { CONTROLLERS, declare, gang, research, templatesOf, warningsOf } from './declare';
import {
  Accelerator,
  JobSetController,
  Platform,
  PyTorch,
  TensorFlow,
  TrainingJobProps,
  TrainingOperator,
} from '../../../src';

const POOL = 'cloud.google.com/gke-nodepool',
  LABEL = 'cdk8s-data/exclusive';

function onSlice(exclusivePool?: boolean, topology = '2x4'): Partial<TrainingJobProps> {
  return {
    ...gang(2),
    framework: PyTorch.distributed({ nodes: 2, processesPerNode: 1 }),
    accelerators: Accelerator.tpu({ perWorker: 4, model: 'tpu-v6e-slice', topology, exclusivePool }),
    platform: Platform.gke({ region: 'us-central1', kubernetesVersion: '1.34' }),
  };
}

test.each(CONTROLLERS)(
  'the workers of a %s join each other in a node pool, and avoid the pools of other slices',
  (_, controller) => {
    for (const {
      metadata: { labels },
      spec: { affinity },
    } of templatesOf(declare({ ...onSlice(true), controller }))) {
      expect(affinity.podAffinity.requiredDuringSchedulingIgnoredDuringExecution).toEqual([
        { labelSelector: { matchLabels: { [LABEL]: expect.stringMatching(labels[LABEL]) } }, topologyKey: POOL },
      ]);
      expect(affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toEqual([
        {
          labelSelector: {
            matchExpressions: [
              { key: LABEL, operator: 'Exists' },
              { key: LABEL, operator: 'NotIn', values: [labels[LABEL]] },
            ],
          },
          namespaceSelector: {},
          topologyKey: POOL,
        },
      ]);
    }
  },
);

test('other runs, and the same run in another namespace, get other pools', () => {
  const jobs = [
    declare(onSlice(true)),
    declare({ ...onSlice(true), run: 'r2' }),
    declare(onSlice(true), research(new App(), 'other')),
  ];
  expect(new Set(jobs.map((job) => templatesOf(job)[0].metadata.labels[LABEL])).size).toBe(3);
});

test.each([JobSetController.existing({ version: '0.12.0' }), TrainingOperator.existing({ version: '1.9.3' })])(
  'roles without TPUs run outside of the pool',
  (controller) => {
    const framework = TensorFlow.parameterServer({ workers: 2, parameterServers: 1 });
    const templates = templatesOf(declare({ ...onSlice(true), framework, controller }));
    const inPool = templates.filter(({ metadata, spec }) => spec.affinity ?? metadata.labels[LABEL]);
    expect(templates).toHaveLength(3);
    expect(inPool.map(({ spec }) => spec.containers[0].resources.limits['google.com/tpu'])).toEqual(['4']);
  },
);

test('without the option, a job keeps its template and gets a warning', () => {
  expect(warningsOf(() => expect(templatesOf(declare(onSlice()))[0].spec.affinity).toBeUndefined())).toContain(
    'Write exclusivePool: true',
  );
});

test('there is no warning with false, with a selected pool, or if each worker has a whole slice', () => {
  for (const props of [
    onSlice(false),
    { ...onSlice(), pods: { nodeSelector: { [POOL]: 'slice-a' } } },
    onSlice(undefined, '2x2'),
    onSlice(true, '2x2'),
  ]) {
    expect(warningsOf(() => expect(templatesOf(declare(props))[0].spec.affinity).toBeUndefined())).toBe('');
  }
});
