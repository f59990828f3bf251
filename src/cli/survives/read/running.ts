import { Inventory } from './inventory';
import { labelsOf, textOf } from './selectors';
import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { Positions } from '../judge/layout';
import { Pod } from '../model';

/** The zone of a node that the input lacks. */
const NO_ZONE = 'unknown';

/** Returns the nodes and zones of the pods, if the input has a scheduled Pod for each of them. */
export function runningPositions(pods: readonly Pod[], inventory: Inventory): Positions | undefined {
  const [nodes, zones] = [new Map<Pod, string>(), new Map<Pod, string>()];
  for (const pod of pods) {
    const object = inventory.named('Pod', pod.name, pod.pool.source) ?? ofDeployment(pod, inventory);
    const node = textOf(at(object, 'spec', 'nodeName'));
    if (node === undefined) return undefined;
    const labels = labelsOf(at(inventory.named('Node', node, pod.pool.source), 'metadata', 'labels'));
    nodes.set(pod, node);
    zones.set(pod, labels['topology.kubernetes.io/zone'] ?? NO_ZONE);
  }
  return { nodes, zones };
}

/** The name of such a pod ends in the hash of its template and a random suffix. */
function ofDeployment({ pool, ordinal }: Pod, inventory: Inventory): KubeObject | undefined {
  return pool.source.kind === 'Deployment'
    ? inventory.belongingTo(pool.source, 'Pod', (pod) => nameOf(pod).name.replace(/-\w+-\w+$/, ''))[ordinal]
    : undefined;
}
