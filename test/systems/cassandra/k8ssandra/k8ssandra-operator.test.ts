import { App, Chart, Size, Testing } from 'cdk8s';
import { declare } from './declare';
import { CertManager, K8ssandraOperator, K8ssandraOperatorProps, OperatorInstall } from '../../../../src';

function install(props: Partial<K8ssandraOperatorProps> = {}) {
  const app = new App();
  const chart = new Chart(app, 'operators', { namespace: 'k8ssandra' });
  const certManager = CertManager.existing({ version: '1.21.1' });
  const operator = new K8ssandraOperator(chart, 'k8ssandra', {
    version: '1.32.5',
    install: OperatorInstall.flux(),
    certManager,
    ...props,
  });
  return { operator, objects: Testing.synth(chart) };
}

test('Flux installs the chart for its own namespace, without the Job that downloads CRDs', () => {
  const [repository, release] = install().objects;
  expect(repository.spec.url).toBe('https://helm.k8ssandra.io/stable');
  expect(release.spec.chart.spec).toMatchObject({ chart: 'k8ssandra-operator', version: '1.32.5' });
  expect(release.spec.values).toMatchObject({
    global: { clusterScoped: false },
    image: { tag: 'v1.32.5' },
    disableCrdUpgraderJob: true,
  });
});

test('with other namespaces it has cluster-wide permissions and still watches its own, and their clusters admit the operators', () => {
  const { operator, objects } = install({ watches: ['shop'] });
  expect(objects[1].spec.values.global).toEqual({ clusterScoped: true, watchNamespaces: ['k8ssandra', 'shop'] });
  expect(
    declare({ operator }).find('NetworkPolicy', 'users').spec.ingress[1].from[0].namespaceSelector.matchLabels,
  ).toEqual({ 'kubernetes.io/metadata.name': 'k8ssandra' });
});

test('Argo CD gives both operators the registry, the resources and the settings of pods', () => {
  const pods = { nodeSelector: { pool: 'system' }, imagePullSecrets: ['mirror'], labels: { team: 'data' } };
  const resources = { memory: { limit: Size.mebibytes(512) } };
  const values = install({
    install: OperatorInstall.argoCd(),
    watchesAll: true,
    imageRegistry: 'mirror.example.com',
    pods,
    resources,
  }).objects[0].spec.source.helm.valuesObject;
  expect(values.global).toEqual({
    clusterScoped: true,
    commonLabels: { team: 'data' },
    imageConfig: { defaults: { registry: 'mirror.example.com' } },
  });
  for (const each of [values, values['cass-operator']]) {
    expect(each).toMatchObject({
      image: { registry: 'mirror.example.com' },
      imagePullSecrets: [{ name: 'mirror' }],
      nodeSelector: { pool: 'system' },
      resources: { limits: { memory: '512Mi' } },
    });
  }
});

test.each<[string, Partial<K8ssandraOperatorProps>, RegExp]>([
  ['a vendored release', { install: undefined }, /OperatorInstall\.argoCd\(\) or/],
  ['an app without cert-manager', { certManager: undefined }, /certManager: got none in this app/],
  ['two pods', { replicas: 2 }, /no leader election/],
  ['an older version', { version: '1.31.0' }, /1\.32\.0 or later/],
  ['variables, which the chart lacks', { pods: { environment: { TZ: 'UTC' } } }, /pods\.environment/],
])('refuses %s', (_, props, error) => {
  expect(() => install(props)).toThrow(error);
});

test('a cluster in a namespace that the operator does not watch is refused', () => {
  expect(() => declare({ operator: K8ssandraOperator.existing({ version: '1.32.5' }) })).toThrow(/shop/);
});
