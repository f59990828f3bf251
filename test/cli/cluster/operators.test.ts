import { stored } from './installed';
import { findRefusedOperator } from '../../../src/cli/cluster/operators';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { Inventory } from '../../../src/support/model/read/inventory';
import { appsOf } from '../../examples/programs';

const NAME = 'app.kubernetes.io/name';

function refusalOf(objects: KubeObject[], kind: string, name: string, namespace: string, labels: Fields) {
  const spec = { template: { metadata: { labels } } };
  const controller = stored('apps/v1/Deployment', name, { metadata: { namespace }, spec });
  const refused = findRefusedOperator(
    objects.find((one) => one.kind === kind)!,
    new Inventory(objects),
    [controller],
  );
  return refused && `${refused.text} -> ${refused.fix}`;
}

/** The example of Flink admits its operator from all namespaces, so it gets one. */
function objectsOf(example: string): KubeObject[] {
  const json = JSON.stringify(appsOf(example)[0].charts.flatMap((chart) => chart.toJson()));
  const named = '"namespaceSelector":{"matchLabels":{"kubernetes.io/metadata.name":"flink"}},"podSelector"';
  return JSON.parse(json.replaceAll('"namespaceSelector":{},"podSelector"', named));
}

describe.each([
  ['postgresql-operator', 'Cluster', 'cnpg-controller-manager', 'cnpg-system', { [NAME]: 'cloudnative-pg' }],
  [
    'cassandra-operator',
    'K8ssandraCluster',
    'k8ssandra-operator',
    'k8ssandra-operator',
    { 'control-plane': 'k8ssandra-operator' },
  ],
  ['kafka-confluent', 'Kafka', 'confluent-operator', 'confluent', { app: 'confluent-operator' }],
  ['flink-operator', 'FlinkDeployment', 'flink-kubernetes-operator', 'flink', { [NAME]: 'flink-kubernetes-operator' }],
])('the operator of the example %s', (example, kind, name, declared, labels) => {
  const objects = objectsOf(example);

  test('is admitted from the declared namespace', () => {
    expect(refusalOf(objects, kind, name, declared, labels)).toBeUndefined();
  });

  test('is refused in another one', () => {
    expect(refusalOf(objects, kind, name, 'elsewhere', labels)).toMatch(
      /but it runs in elsewhere -> write namespaceName: 'elsewhere' in \w+\.existing\(\)$/,
    );
  });

  test('is refused without its label', () => {
    expect(refusalOf(objects, kind, name, declared, { app: 'other' })).toContain(
      'which its pods lack -> add that label',
    );
  });

  test.each([
    ['all ports', undefined, false],
    ['another port', [{ port: 1 }], true],
  ])("may be admitted by the user's own policy: %s", (_, ports, isRefused) => {
    const { namespace } = objects.find((one) => one.kind === kind)!.metadata;
    const spec = { podSelector: {}, ingress: [{ from: [{ namespaceSelector: {} }], ports }] };
    const own = stored('networking.k8s.io/v1/NetworkPolicy', 'own', { metadata: { namespace }, spec });
    expect(refusalOf([...objects, own], kind, name, 'elsewhere', labels) !== undefined).toBe(isRefused);
  });
});
