import { App, Chart, Testing } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import { ValkeyCluster, ValkeyClusterProps, ValkeyVersion } from '../../../src';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { at } from '../../../src/core/manifests/value';

export type Use = (cache: ValkeyCluster, shop: Deployment) => unknown;

/** A cache of three pods in the namespace shop, beside a workload. */
export function sessions(props: Partial<ValkeyClusterProps> = {}, use?: Use) {
  const chart = new Chart(new App(), 'c', { namespace: 'shop' });
  const shop = new Deployment(chart, 'shop', {
    metadata: { name: 'shop' },
    containers: [{ image: 'registry.example.com/shop:1.0' }],
  });
  const cache = new ValkeyCluster(chart, 'sessions', { version: ValkeyVersion.V8, replicas: 3, ...props });
  use?.(cache, shop);
  const objects: KubeObject[] = Testing.synth(chart);
  const find = (kind: string, name: string) =>
    objects.find((object) => object.kind === kind && at(object, 'metadata', 'name') === name);
  return {
    cache,
    objects,
    find,
    file: (name: string) => at(find('ConfigMap', 'sessions-server'), 'data', name) as string,
    template: at(find('StatefulSet', 'sessions-server'), 'spec', 'template'),
  };
}
