import { Size } from 'cdk8s';
import { Kueue, SparkOperator, SparkOperatorProps } from '../../../../src';
import { BY, EVERYTHING, operators, valuesOf } from '../../../operators/in-the-cluster';

function asked(props: Partial<SparkOperatorProps> = {}) {
  const chart = operators('spark-operator');
  new SparkOperator(chart, 'spark', { version: '2.5.2', ...BY.argoCd, ...props });
  return chart;
}

test("Argo CD installs the project's chart without its ServiceAccount for applications", () => {
  expect(asked({ watches: ['shop'] }).toJson()[0].spec.source).toEqual({
    repoURL: 'https://kubeflow.github.io/spark-operator',
    chart: 'spark-operator',
    targetRevision: '2.5.2',
    helm: {
      releaseName: 'spark',
      valuesObject: { spark: { jobNamespaces: ['shop'], rbac: { create: false }, serviceAccount: { create: false } } },
    },
  });
});

test('all props become values of the chart that Flux installs', () => {
  const memory = { memory: { limit: Size.gibibytes(4) } };
  expect(
    valuesOf(
      asked({
        ...BY.flux,
        watchesAll: true,
        volcano: true,
        replicas: 2,
        resources: memory,
        webhookResources: memory,
        imageRegistry: 'registry.example.com/mirror',
        pods: EVERYTHING,
      }),
    ),
  ).toMatchSnapshot();
});

test('a Kueue that suspends Spark applications gets their feature gate', () => {
  const chart = operators('kueue-system');
  new Kueue(chart, 'kueue', {
    version: '0.19.2',
    ...BY.argoCd,
    watches: ['shop'],
    frameworks: ['sparkoperator.k8s.io/sparkapplication'],
  });
  expect(valuesOf(chart).controllerManager.featureGates).toEqual([
    { name: 'SparkApplicationIntegration', enabled: true },
  ]);
});
