import { Size } from 'cdk8s';
import { JobSetController, JobSetControllerProps, OperatorInstall } from '../../../../../src';
import { JOBSET } from '../../../../../src/systems/training/controllers/jobset/release';
import { BY, EVERYTHING, operators, valuesOf } from '../../../../operators/in-the-cluster';
import { definition, vendored } from '../../../../operators/vendor/stand-ins';

function asked(props: Partial<JobSetControllerProps> = {}, kubernetesVersion?: string) {
  const chart = operators('jobs', kubernetesVersion);
  new JobSetController(chart, 'jobset', { version: '0.12.0', ...BY.argoCd, ...props });
  return chart;
}

/** Returns the manifest file of a release, with the same structure as the output of the project's config/default. */
function release(image = 'registry.k8s.io/jobset/jobset:v0.12.0'): Record<string, any[]> {
  const metadata = (name: string) => ({ name: `jobset-${name}`, namespace: 'jobset-system' });
  return {
    'manifests.yaml': [
      { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'jobset-system' } },
      ...JOBSET.crdNames.map((name) =>
        definition(name, { versions: [{ ...definition(name).spec.versions[0], name: 'v1alpha2' }] }),
      ),
      { apiVersion: 'v1', kind: 'ServiceAccount', metadata: metadata('controller-manager') },
      {
        apiVersion: 'v1',
        kind: 'ConfigMap',
        metadata: metadata('manager-config'),
        data: { 'controller_manager_config.yaml': 'kind: Configuration\ninternalCertManagement:\n  enable: true\n' },
      },
      { apiVersion: 'v1', kind: 'Secret', metadata: metadata('webhook-server-cert') },
      {
        apiVersion: 'apps/v1',
        kind: 'Deployment',
        metadata: metadata('controller-manager'),
        spec: {
          replicas: 1,
          selector: { matchLabels: { 'control-plane': 'controller-manager' } },
          template: {
            metadata: { labels: { 'control-plane': 'controller-manager' } },
            spec: {
              serviceAccountName: 'jobset-controller-manager',
              containers: [{ name: 'manager', image, args: ['--config=/controller_manager_config.yaml'] }],
            },
          },
        },
      },
      {
        apiVersion: 'admissionregistration.k8s.io/v1',
        kind: 'ValidatingWebhookConfiguration',
        metadata: { name: 'jobset-validating-webhook-configuration' },
        webhooks: [
          {
            name: 'vjobset.kb.io',
            clientConfig: {
              service: { name: 'jobset-webhook-service', namespace: 'jobset-system', path: '/validate' },
            },
            failurePolicy: 'Fail',
            sideEffects: 'None',
            admissionReviewVersions: ['v1'],
          },
        ],
      },
    ],
  };
}

test('Argo CD installs the chart with its defaults', () => {
  expect(asked().toJson()[0].spec.source).toEqual({
    repoURL: 'oci://registry.k8s.io/jobset/charts/jobset',
    path: '.',
    targetRevision: '0.12.0',
    helm: { releaseName: 'jobset', valuesObject: {} },
  });
});

test('all props that the chart supports become its values', () => {
  const { labels: _, priorityClass: __, ...pods } = EVERYTHING;
  expect(
    valuesOf(
      asked({
        ...BY.flux,
        replicas: 2,
        resources: { memory: { limit: Size.gibibytes(1) } },
        imageRegistry: 'registry.example.com',
        pods,
      }),
    ),
  ).toMatchSnapshot();
});

test('a prop that the chart does not support is refused', () => {
  expect(() => asked({ pods: { labels: { team: 'a' } } })).toThrow(
    'operators/jobset: pods.labels: got {"team":"a"}, expected none, because the chart does not support it\n  fix: remove it',
  );
});

test('a vendored release is installed in the declared namespace, with an empty Secret', async () => {
  const install = OperatorInstall.vendored({ folder: await vendored({ 'jobset@0.12.0': release() }) });
  const objects = asked({ install, replicas: 2 }).toJson();
  expect(JSON.stringify(objects)).not.toContain('jobset-system');
  expect(objects.map(({ kind }) => kind).sort()).toEqual([
    'ConfigMap',
    'CustomResourceDefinition',
    'Deployment',
    'NetworkPolicy',
    'PodDisruptionBudget',
    'Secret',
    'ServiceAccount',
    'ValidatingWebhookConfiguration',
  ]);
  expect(objects.find(({ kind }) => kind === 'Secret').data).toBeUndefined();
});

test('a Kubernetes version that the controller does not support is refused', () => {
  expect(() => asked({}, '1.31')).toThrow(
    'operators/jobset: kubernetesVersion: got 1.31, expected 1.32 or later, which JobSetController 0.12.0 requires',
  );
});

test('an existing controller has its default namespace', () => {
  const operator = JobSetController.existing({ version: '0.12.0' });
  expect([operator.operatorName, operator.version, operator.namespaceName]).toEqual([
    'jobset',
    '0.12.0',
    'jobset-system',
  ]);
});
