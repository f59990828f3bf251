import { App, Chart, Size, Testing } from 'cdk8s';
import { declare } from './declare';
import { PVC_RISK } from './risk';
import {
  ConfluentOperator,
  ConfluentOperatorProps,
  DataStorage,
  KafkaCluster,
  KafkaVersion,
  Metrics,
  OperatorInstall,
  Platform,
} from '../../../../src';

function install(props: Partial<ConfluentOperatorProps> = {}) {
  const app = new App();
  Platform.onPrem({ kubernetesVersion: '1.34' }).applyTo(app);
  const chart = new Chart(app, 'operators', { namespace: 'confluent' });
  const operator = new ConfluentOperator(chart, 'confluent', {
    version: '3.4.0',
    install: OperatorInstall.flux(),
    ...props,
  });
  return { operator, objects: Testing.synth(chart) };
}

let stderr: jest.SpyInstance;
beforeEach(() => {
  stderr = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
});
afterEach(() => stderr.mockRestore());
const licenceWarnings = () => stderr.mock.calls.filter(([text]) => /licence after 30 days/.test(text));

test('an app with two clusters warns of the trial once', () => {
  const operator = ConfluentOperator.existing({ version: '3.4.0', watches: ['orders'] });
  const { chart, brokers } = declare({ operator });
  new KafkaCluster(chart, 'audit', {
    version: KafkaVersion.V4_3_1,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(1)),
    acceptedRisks: [PVC_RISK],
    operator,
  });
  expect(brokers().spec.license).toBeUndefined();
  expect(licenceWarnings()).toHaveLength(1);
});

test("with the operator's licence, the members use it and nothing is printed", () => {
  const { operator, objects } = install({ watches: ['orders'], licenseSecret: 'confluent-license' });
  const { brokers, controllers } = declare({ operator });
  expect(objects[1].spec.values.license).toEqual({ secretRef: 'confluent-license' });
  expect([brokers().spec.license, controllers().spec.license]).toEqual([
    { globalLicense: true },
    { globalLicense: true },
  ]);
  expect(licenceWarnings()).toEqual([]);
});

test("Confluent's own settings cause a warning only without its operator", () => {
  const config = { 'confluent.balancer.heal.uneven.load.trigger': 'ANY_UNEVEN_LOAD' };
  declare({ config, metrics: Metrics.ofSystem() });
  expect(stderr).not.toHaveBeenCalled();
  declare({ config, operator: undefined });
  expect(stderr).toHaveBeenCalledWith(expect.stringContaining('brokers ignore'));
});

test('Flux installs the chart that belongs to the version, and the operator also watches its own namespace', () => {
  const [repository, release] = install({ watches: ['orders'] }).objects;
  expect(repository.spec.url).toBe('https://packages.confluent.io/helm');
  expect(release.spec.chart.spec).toMatchObject({ chart: 'confluent-for-kubernetes', version: '0.2038.1' });
  expect(release.spec.values).toEqual({ namespaced: true, namespaceList: ['confluent', 'orders'] });
});

test('Argo CD installs it for all namespaces, with the settings of its pods', () => {
  const pods = {
    nodeSelector: { pool: 'system' },
    imagePullSecrets: ['mirror'],
    labels: { team: 'data' },
    environment: { TZ: 'UTC' },
    priorityClass: 'high',
  };
  const [{ spec }] = install({
    install: OperatorInstall.argoCd(),
    watchesAll: true,
    replicas: 2,
    imageRegistry: 'mirror.example.com',
    pods,
  }).objects;
  expect(spec.source.helm.valuesObject).toEqual({
    namespaced: false,
    kRaftEnabled: true,
    image: { registry: 'mirror.example.com' },
    imagePullSecretRef: 'mirror',
    replicas: 2,
    affinity: { nodeAffinity: expect.anything(), podAntiAffinity: expect.anything() },
    priorityClassName: 'high',
    pod: { labels: { team: 'data' } },
    customEnvVars: [{ name: 'TZ', value: 'UTC' }],
  });
});

test.each<[string, Partial<ConfluentOperatorProps>, RegExp]>([
  ['a vendored release', { install: undefined }, /OperatorInstall\.argoCd\(\) or/],
  ['a version with an unknown chart', { version: '3.4.1' }, /chartVersion: got none(.|\n )*helm search repo/],
  ["the operator's version as that of the chart", { chartVersion: '3.4.0' }, /numbers its charts separately/],
  ['two pull Secrets', { pods: { imagePullSecrets: ['a', 'b'] } }, /only one/],
  [
    'a licence instead of its Secret, without printing it',
    { licenseSecret: 'eyJhbGci.eyJpc3Mi' },
    /^(?!.*eyJ).*licenseSecret: /,
  ],
])('refuses %s', (_, props, error) => {
  expect(() => install(props)).toThrow(error);
});
