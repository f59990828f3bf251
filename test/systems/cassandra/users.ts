import { App, Chart, Size, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { parse } from 'yaml';
import { CassandraCluster, CassandraClusterProps, CassandraVersion, DataStorage, Platform } from '../../../src';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { at } from '../../../src/core/manifests/value';

export type Use = (cluster: CassandraCluster, shop: Deployment) => unknown;

export const inZones = (count: number, kubernetesVersion = '1.34') => ({
  platform: Platform.onPrem({ zones: ['a', 'b', 'c', 'd', 'e'].slice(0, count), kubernetesVersion }),
});

/** A ring of three members in three zones, beside a workload. */
export function users(props: Partial<CassandraClusterProps> = {}, use?: Use) {
  const chart = new Chart(new App(), 'c', { namespace: 'shop' });
  const shop = new Deployment(chart, 'shop', {
    metadata: { name: 'shop' },
    containers: [{ image: 'registry.example.com/shop:1.0' }],
  });
  const cluster = new CassandraCluster(chart, 'users', {
    version: CassandraVersion.V5_0_9,
    replicas: 3,
    storage: DataStorage.persistent(Size.gibibytes(200)),
    ...inZones(3),
    ...props,
  });
  use?.(cluster, shop);
  const objects: KubeObject[] = Testing.synth(chart);
  const find = (kind: string, name: string): any =>
    objects.find((object) => object.kind === kind && at(object, 'metadata', 'name') === name);
  const file = (name: string): string => find('ConfigMap', 'users-node').data[name];
  const variables = (kind: string, name: string) =>
    Object.fromEntries(
      find(kind, name).spec.template.spec.containers[0].env.map((each: any) => [
        each.name,
        each.value ?? each.valueFrom,
      ]),
    );
  return {
    cluster,
    objects,
    find,
    file,
    variables,
    template: find('StatefulSet', 'users-node').spec.template,
    environment: variables('StatefulSet', 'users-node'),
    settings: parse(file('cassandra.yaml')),
  };
}
