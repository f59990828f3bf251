import { Size } from 'cdk8s';
import { CertManager, FlinkOperator, FlinkOperatorProps } from '../../../../src';
import { BY, EVERYTHING, operators, valuesOf } from '../../../operators/in-the-cluster';

const memory = (mebibytes: number) => ({ memory: { limit: Size.mebibytes(mebibytes) } });

function asked(props: Partial<FlinkOperatorProps> = {}) {
  const chart = operators('flink-operator');
  new FlinkOperator(chart, 'flink', {
    version: '1.15.0',
    certManager: CertManager.existing({ version: '1.21.1' }),
    ...BY.argoCd,
    ...props,
  });
  return chart;
}

test("Argo CD installs the project's chart from the archive, which keeps old releases", () => {
  expect(asked().toJson()[0].spec.source).toEqual({
    repoURL: 'https://archive.apache.org/dist/flink/flink-kubernetes-operator-1.15.0',
    chart: 'flink-kubernetes-operator',
    targetRevision: '1.15.0',
    helm: { releaseName: 'flink', valuesObject: { watchNamespaces: ['flink-operator'] } },
  });
});

test('all props become values of the chart that Flux installs', () => {
  const chart = asked({
    ...BY.flux,
    watches: ['streams', 'shop'],
    replicas: 2,
    resources: memory(1024),
    webhookResources: memory(512),
    imageRegistry: 'registry.example.com/mirror',
    pods: EVERYTHING,
    keystoreSecret: 'keystore',
  });
  expect(chart.toJson()).toMatchSnapshot();
});

test('an operator for all namespaces without a webhook needs neither a list of namespaces nor cert-manager', () => {
  expect(valuesOf(asked({ watchesAll: true, webhook: false, certManager: undefined }))).toEqual({
    webhook: { create: false },
  });
});

test('a webhook without cert-manager is refused', () => {
  expect(() => asked({ certManager: undefined }).toJson()).toThrow(
    'certManager: got none in this app, expected cert-manager, which issues the certificates of flink-operator 1.15.0',
  );
});

test('two pods elect a leader, and the default settings of the chart are kept', () => {
  expect(valuesOf(asked({ replicas: 2 })).defaultConfiguration['flink-conf.yaml'].split('\n')).toEqual(
    expect.arrayContaining([
      'kubernetes.operator.leader-election.enabled: true',
      'kubernetes.operator.leader-election.lease-name: flink-operator-lease',
      'kubernetes.operator.reconcile.interval: 15 s',
    ]),
  );
});

test('a keystore password without a webhook is refused', () => {
  expect(() => asked({ webhook: false, keystoreSecret: 'keystore' })).toThrow(
    "operators/flink: keystoreSecret: got 'keystore' with webhook: false, expected no value, because the keystore is for the certificate of the webhook\n  fix: remove one of them",
  );
});

test('a vendored release is refused, because the project publishes no manifests', () => {
  expect(() => new FlinkOperator(operators('flink-operator'), 'flink', { version: '1.15.0' })).toThrow(
    'operators/flink: install: got OperatorInstall.vendored(), expected OperatorInstall.argoCd() or OperatorInstall.flux(), because the manifests of FlinkOperator are not published as a file\n  ' +
      'fix: install: OperatorInstall.argoCd() or install: OperatorInstall.flux()',
  );
});

test('an existing operator has its default namespace and checks the watched namespaces', () => {
  const operator = FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] });
  expect([operator.operatorName, operator.version, operator.namespaceName, operator.watchedNamespaces]).toEqual([
    'flink-operator',
    '1.15.0',
    'flink-operator',
    ['streams'],
  ]);
  expect(() => operator._checkUsable('a/fraud', 'shop')).toThrow(
    'a/fraud: operator: got FlinkOperator in flink-operator, which watches streams, expected an operator that watches shop',
  );
  expect(() => FlinkOperator.existing({ version: '1.10.0' })).toThrow(
    "FlinkOperator.existing: version: got '1.10.0', expected 1.15.0 or later\n  fix: upgrade the operator first, for example to 1.15.0",
  );
});
