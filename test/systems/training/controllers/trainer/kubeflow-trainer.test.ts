import { Size } from 'cdk8s';
import { JobSetController, KubeflowTrainer, KubeflowTrainerProps } from '../../../../../src';
import { BY, EVERYTHING, operators, valuesOf } from '../../../../operators/in-the-cluster';

function asked(props: Partial<KubeflowTrainerProps> = {}, kubernetesVersion?: string) {
  const chart = operators('training', kubernetesVersion);
  new KubeflowTrainer(chart, 'trainer', { version: '2.3.0', ...BY.argoCd, ...props });
  return chart;
}

test('Argo CD installs the chart with its defaults, which include the JobSet controller but no runtimes', () => {
  expect(asked().toJson()[0].spec.source).toEqual({
    repoURL: 'oci://ghcr.io/kubeflow/charts/kubeflow-trainer',
    path: '.',
    targetRevision: '2.3.0',
    helm: { releaseName: 'trainer', valuesObject: {} },
  });
});

test('with an existing JobSet controller, the one in the chart is not installed', () => {
  expect(valuesOf(asked({ jobSet: JobSetController.existing({ version: '0.12.0' }) }))).toEqual({
    jobset: { install: false },
  });
});

test('all props that the chart supports become its values', () => {
  const { priorityClass: _, ...pods } = EVERYTHING;
  expect(
    valuesOf(
      asked({
        ...BY.flux,
        replicas: 2,
        resources: { memory: { limit: Size.gibibytes(1) } },
        imageRegistry: 'registry.example.com',
        jobSet: JobSetController.existing({ version: '0.12.0' }),
        pods,
      }),
    ),
  ).toMatchSnapshot();
});

test('another image registry without a separate JobSet controller is refused', () => {
  expect(() => asked({ imageRegistry: 'registry.example.com' })).toThrow(
    "operators/trainer: imageRegistry: got 'registry.example.com', expected no value without jobSet, because it does not apply to the JobSet controller in the chart\n  fix: jobSet: new JobSetController(...)",
  );
});

test('a prop that the chart does not support is refused', () => {
  expect(() => asked({ pods: { priorityClass: 'e' } })).toThrow(
    'operators/trainer: pods.priorityClass: got "e", expected none, because the chart does not support it\n  fix: remove it',
  );
});

test('a Kubernetes version that the trainer does not support is refused', () => {
  expect(() => asked({}, '1.30')).toThrow(
    'operators/trainer: kubernetesVersion: got 1.30, expected 1.31 or later, which KubeflowTrainer 2.3.0 requires',
  );
});
