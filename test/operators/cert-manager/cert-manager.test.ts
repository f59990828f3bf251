import { App, Chart, Size } from 'cdk8s';
import { stringify } from 'yaml';
import { CertManager, CertManagerProps, OperatorInstall, Platform } from '../../../src';
import { certManager, vendored } from '../vendor/stand-ins';

let install: OperatorInstall;
beforeAll(async () => {
  install = OperatorInstall.vendored({ folder: await vendored({ 'cert-manager@1.21.1': certManager() }) });
});

function newChart(): Chart {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  return new Chart(app, 'operators', { namespace: 'certificates' });
}

function installed(props: Partial<CertManagerProps> = {}, chart = newChart()): any[] {
  new CertManager(chart, 'cert-manager', { version: '1.21.1', install, ...props });
  return chart.toJson();
}

const text = (objects: any[]) => objects.map((object) => stringify(object)).join('---\n');

test('the objects of a vendored release match the snapshot, except CRDs', () => {
  expect(text(installed().filter(({ kind }) => kind !== 'CustomResourceDefinition'))).toMatchSnapshot();
});

test('leader election uses the namespace of cert-manager, and not kube-system', () => {
  const all = JSON.stringify(installed());
  expect(all).not.toContain('kube-system');
  expect(all).toContain('--leader-election-namespace=certificates');
});

test('the webhooks refer to the Service and the certificate authority in the namespace of cert-manager', () => {
  for (const { metadata, webhooks } of installed().filter(({ kind }) => kind.endsWith('WebhookConfiguration'))) {
    expect(metadata.annotations).toEqual({
      'cert-manager.io/inject-ca-from-secret': 'certificates/cert-manager-webhook-ca',
    });
    expect(webhooks[0].clientConfig.service.namespace).toBe('certificates');
  }
});

test('another image registry also applies to the image in a flag', () => {
  const all = JSON.stringify(installed({ imageRegistry: 'registry.example.com' }));
  expect(all).not.toContain('quay.io');
  expect(all).toContain('--acme-http01-solver-image=registry.example.com/jetstack/cert-manager-acmesolver:v1.21.1');
});

test('controller, webhook and CA injector have separate resources and the same number of pods', () => {
  const memory = (mebibytes: number) => ({ memory: { limit: Size.mebibytes(mebibytes) } });
  const objects = installed({
    replicas: 2,
    resources: memory(100),
    webhookResources: memory(200),
    cainjectorResources: memory(300),
  });
  const deployments = objects.filter(({ kind }) => kind === 'Deployment');
  expect(
    deployments.map(({ metadata, spec }) => [
      metadata.name,
      spec.replicas,
      spec.template.spec.containers[0].resources.limits.memory,
    ]),
  ).toEqual([
    ['cert-manager', 2, '100Mi'],
    ['cert-manager-cainjector', 2, '300Mi'],
    ['cert-manager-webhook', 2, '200Mi'],
  ]);
  expect(objects.filter(({ kind }) => kind === 'PodDisruptionBudget')).toHaveLength(3);
});

test('all props become values of the Helm chart', () => {
  const memory = (mebibytes: number) => ({ memory: { limit: Size.mebibytes(mebibytes) } });
  expect(
    text(
      installed({
        install: OperatorInstall.flux(),
        replicas: 2,
        resources: memory(100),
        webhookResources: memory(200),
        imageRegistry: 'registry.example.com/mirror',
        pods: {
          labels: { team: 'a' },
          annotations: { note: 'b' },
          nodeSelector: { pool: 'c' },
          tolerations: [{ key: 'd' }],
          priorityClass: 'e',
          imagePullSecrets: ['f'],
          environment: { G: 'h' },
        },
      }),
    ),
  ).toMatchSnapshot();
  expect(installed({ install: OperatorInstall.argoCd() })[0].spec.source).toEqual({
    repoURL: 'oci://quay.io/jetstack/charts/cert-manager',
    path: '.',
    targetRevision: 'v1.21.1',
    helm: {
      releaseName: 'cert-manager',
      valuesObject: { crds: { enabled: true, keep: true }, global: { leaderElection: { namespace: 'certificates' } } },
    },
  });
});

test('a second cert-manager is refused', () => {
  const chart = newChart();
  installed({}, chart);
  expect(
    () =>
      new CertManager(new Chart(chart.node.root, 'more', { namespace: 'more' }), 'other', {
        version: '1.21.1',
        install,
      }),
  ).toThrow(
    'more/other: operator: got a second CertManager that watches all namespaces, expected only one, and operators/cert-manager exists already',
  );
});

test('an existing cert-manager has its default namespace and watches all namespaces', () => {
  const operator = CertManager.existing({ version: '1.21.1' });
  expect([operator.operatorName, operator.version, operator.namespaceName, operator.watchedNamespaces]).toEqual([
    'cert-manager',
    '1.21.1',
    'cert-manager',
    undefined,
  ]);
  expect(() => operator._checkUsable('a/events', 'anywhere')).not.toThrow();
  expect(() => CertManager.existing({ version: '1.2.0' })).toThrow(
    "CertManager.existing: version: got '1.2.0', expected 1.20.0 or later\n  fix: upgrade the operator first, for example to 1.21.1",
  );
});
