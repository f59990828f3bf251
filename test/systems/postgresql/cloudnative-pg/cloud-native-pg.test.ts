import { createServer } from 'http';
import { AddressInfo } from 'net';
import { App, Chart, Size } from 'cdk8s';
import { stringify } from 'yaml';
import { operatorRelease, pluginRelease } from './stand-ins';
import { CertManager, CloudNativePg, CloudNativePgProps, OperatorInstall, Platform } from '../../../../src';
import { run } from '../../../../src/cli/main';
import { KubeObject } from '../../../../src/core/manifests/kube-object';
import { folderWith, vendored } from '../../../operators/vendor/stand-ins';
import { declare, OPERATED, STORE } from '../declare';

let folder: string;
beforeAll(async () => {
  folder = await vendored({
    'cloudnative-pg@1.30.2': operatorRelease(),
    'plugin-barman-cloud@0.15.0': pluginRelease(),
  });
});

const PLUGIN = { backupPluginVersion: '0.15.0', certManager: CertManager.existing({ version: '1.21.1' }) };
const SOON = ['not-ready', 'unreachable'].map((taint) => ({
  key: `node.kubernetes.io/${taint}`,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: 5,
}));
const HELM = { install: OperatorInstall.argoCd(), chartVersion: '0.29.0' };

function chartIn(kubernetesVersion = '1.34'): Chart {
  const app = new App();
  Platform.onPrem({ kubernetesVersion, zones: ['a', 'b', 'c'] }).applyTo(app);
  return new Chart(app, 'operators', { namespace: 'databases' });
}

function installed(props: Partial<CloudNativePgProps> = {}, chart = chartIn()) {
  const operator = new CloudNativePg(chart, 'cnpg', {
    version: '1.30.2',
    install: OperatorInstall.vendored({ folder }),
    ...props,
  });
  const objects = chart.toJson() as KubeObject[];
  const object = (kind: string, name: string) =>
    objects.find((one) => one.kind === kind && one.metadata.name === name)!;
  return {
    operator,
    objects,
    object,
    container: (name: string) => object('Deployment', name).spec.template.spec.containers[0],
  };
}

describe('a vendored release', () => {
  test('moves to the namespace of the chart, and watches all namespaces', () => {
    const { operator, objects, container } = installed();
    expect(JSON.stringify(objects)).not.toContain('cnpg-system');
    expect([operator.namespaceName, operator.watchedNamespaces]).toEqual(['databases', undefined]);
    expect(container('cnpg-controller-manager').env).toHaveLength(1);
  });

  test('watches the declared namespaces, and its own for plugins', () => {
    const { operator, container } = installed({ watches: ['shop', 'billing'] });
    expect(container('cnpg-controller-manager').env).toContainEqual({
      name: 'WATCH_NAMESPACE',
      value: 'billing,databases,shop',
    });
    expect(() => operator._checkUsable('db', 'other')).toThrow(
      "fix: watches: ['billing', 'databases', 'other', 'shop']",
    );
  });

  test('takes all images from another registry, also those of the containers that it adds to instances', () => {
    const { objects, container } = installed({ ...PLUGIN, imageRegistry: 'registry.example.com' });
    expect(JSON.stringify(objects)).not.toContain('ghcr.io');
    expect(container('barman-cloud').env).toEqual([
      { name: 'SIDECAR_IMAGE', value: 'registry.example.com/cloudnative-pg/plugin-barman-cloud-sidecar:v0.15.0' },
    ]);
    expect(objects.map(({ kind }) => kind)).not.toContain('Secret');
  });

  test("has a plugin that only the operator's namespace may reach", () => {
    const { operator, object } = installed({ ...PLUGIN, replicas: 2 });
    expect(object('NetworkPolicy', 'barman-cloud').spec.ingress).toEqual([
      {
        from: [{ namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'databases' } } }],
        ports: [{ port: 9090, protocol: 'TCP' }],
      },
    ]);
    expect(operator.definitions.map(({ name }) => name)).toContain('objectstores.barmancloud.cnpg.io');
    expect(operator.object('Deployment', 'barman-cloud').name).toBe('barman-cloud');
  });

  test('replaces the plugin soon after its node is lost, because failovers wait for it', () => {
    const { object } = installed({ ...PLUGIN, pods: { tolerations: [{ key: 'system' }] } });
    expect(object('Deployment', 'barman-cloud').spec.template.spec.tolerations).toEqual([
      ...SOON,
      { key: 'system', operator: 'Exists' },
    ]);
  });

  test('gives the plugin as many pods as the operator, which all listen', () => {
    const { object } = installed({ ...PLUGIN, replicas: 2 });
    const { replicas, template } = object('Deployment', 'barman-cloud').spec;
    expect(replicas).toBe(2);
    expect(template.spec.containers[0].args).toEqual(['operator', '--leader-elect', '--leader-elect=false']);
    expect(template.spec.topologySpreadConstraints).toHaveLength(2);
    expect(object('PodDisruptionBudget', 'barman-cloud')).toBeDefined();
  });

  test('leaves the election of a single pod of the plugin', () => {
    expect(JSON.stringify(installed(PLUGIN).objects)).not.toContain('--leader-elect=false');
  });

  test('of the plugin is refused if its Secret names a test image', async () => {
    const from = folderWith(pluginRelease('ghcr.io/cloudnative-pg/plugin-barman-cloud-sidecar-testing:main'));
    expect(await run(['vendor', 'plugin-barman-cloud@0.15.0', '--from', from, '--to', folderWith({})])).toMatchObject({
      exitCode: 1,
      err: expect.stringContaining('sidecar-testing:main, expected a released image'),
    });
  });
});

describe('with Helm', () => {
  test('the charts have their own versions, and the images have the declared ones', () => {
    const { objects } = installed({
      ...HELM,
      ...PLUGIN,
      backupPluginChartVersion: '0.7.0',
      watches: ['shop'],
      replicas: 2,
      imageRegistry: 'mirror.example.com',
      resources: { memory: { limit: Size.mebibytes(512) } },
    });
    const [operator, plugin] = objects.map(({ spec }) => spec.source);
    expect(operator).toMatchObject({
      repoURL: 'https://cloudnative-pg.github.io/charts',
      chart: 'cloudnative-pg',
      targetRevision: '0.29.0',
    });
    expect(operator.helm.valuesObject).toEqual({
      image: { repository: 'mirror.example.com/cloudnative-pg/cloudnative-pg', tag: '1.30.2' },
      replicaCount: 2,
      topologySpreadConstraints: [
        expect.objectContaining({ topologyKey: 'kubernetes.io/hostname' }),
        expect.objectContaining({ topologyKey: 'topology.kubernetes.io/zone' }),
      ],
      resources: { limits: { memory: '512Mi' }, requests: { memory: '512Mi' } },
      additionalEnv: [{ name: 'WATCH_NAMESPACE', value: 'databases,shop' }],
    });
    const image = { registry: 'mirror.example.com', tag: 'v0.15.0' };
    expect([plugin.chart, plugin.targetRevision, plugin.helm.valuesObject]).toEqual([
      'plugin-barman-cloud',
      '0.7.0',
      {
        image,
        sidecarImage: image,
        tolerations: SOON,
        replicaCount: 2,
        additionalArgs: ['--leader-elect=false'],
        topologySpreadConstraints: [expect.anything(), expect.anything()],
      },
    ]);
  });

  test('Flux gets the version of the chart', () => {
    expect(
      installed({ ...HELM, install: OperatorInstall.flux() }).object('HelmRelease', 'cnpg').spec.chart.spec.version,
    ).toBe('0.29.0');
  });
});

test.each<[string, Partial<CloudNativePgProps>, RegExp]>([
  [
    'Helm without the version of the chart',
    { install: HELM.install },
    /chartVersion: got none, .* app version 1.30.2(.|\n )*helm search repo cnpg\/cloudnative-pg --versions/,
  ],
  [
    "Helm without the version of the plugin's chart",
    { ...HELM, ...PLUGIN },
    /^operators\/cnpg: backupPluginChartVersion: got none, .* app version v0.15.0/,
  ],
  ['the version of a chart for a vendored release', { chartVersion: '0.29.0' }, /a vendored release has no chart/],
  [
    'a cert-manager without the plugin',
    { certManager: PLUGIN.certManager },
    /certManager: got a value without backupPluginVersion/,
  ],
  [
    'the plugin without cert-manager',
    { backupPluginVersion: '0.15.0' },
    /cert-manager, which issues the certificates of plugin-barman-cloud/,
  ],
  ['an empty list of namespaces', { watches: [] }, /remove watches for all/],
  ['namespaces in the variable', { pods: { environment: { WATCH_NAMESPACE: 'shop' } } }, /fix: write watches/],
  ['an older version', { version: '1.29.1' }, /expected 1.30.0 or later/],
])('%s is refused', (_, props, error) => {
  const chart = chartIn();
  expect(() => {
    installed(props, chart);
    App.of(chart).synthYaml();
  }).toThrow(error);
});

test('a cluster with backups is refused unless the operator is installed with its plugin', () => {
  const backedUp = (props: Partial<CloudNativePgProps>) =>
    declare({ ...OPERATED, operator: installed(props).operator, backup: { store: STORE } }).find('Cluster');
  expect(() => backedUp({})).toThrow(
    /backup: the operator is installed without its backup plugin(.|\n )* backupPluginVersion/,
  );
  expect(backedUp(PLUGIN).spec.plugins).toHaveLength(1);
});

test('an existing operator is in cnpg-system, and needs Kubernetes 1.29', () => {
  const operator = CloudNativePg.existing({ version: '1.30.2', watches: ['shop'] });
  expect([operator.namespaceName, operator.watchedNamespaces]).toEqual(['cnpg-system', ['shop']]);
  expect(() => operator._checkUsable('db', 'shop', 28)).toThrow('expected 1.29 or later');
});

test('its release can be vendored from the address of its manifest', async () => {
  const text = Object.values(operatorRelease())[0]
    .map((object) => stringify(object))
    .join('---\n');
  const server = createServer(({ url }, response) => response.writeHead(url === '/cnpg.yaml' ? 200 : 404).end(text));
  await new Promise<void>((listening) => server.listen(0, '127.0.0.1', listening));
  const from = `http://127.0.0.1:${(server.address() as AddressInfo).port}/cnpg.yaml`;
  const answer = await run(['vendor', 'cloudnative-pg@1.30.2', '--from', from, '--to', folderWith({})]).finally(() =>
    server.close(),
  );
  expect(answer).toMatchObject({ exitCode: 0, err: '' });
});
