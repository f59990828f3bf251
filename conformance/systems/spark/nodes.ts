// Chooses the nodes for the pods of an experiment, and loses nodes.
import { SPOT_LABEL } from './declaration';
import { LocalCluster } from '../../harness/cluster/cluster';
import { Api } from '../../harness/kubernetes/api';

/** The object store and Kafka run on this node, which no experiment loses. */
export const STABLE = 'node-0';
/** These nodes have the label of spot nodes. */
export const SPOT = ['node-1', 'node-2'];

function patch(api: Api, name: string, change: object): Promise<unknown> {
  return api.patch({ apiVersion: 'v1', kind: 'Node', metadata: { name } }, change);
}

/** Cordons all other nodes. */
export async function scheduleOn(api: Api, open: readonly string[]): Promise<void> {
  for (const name of [STABLE, ...SPOT]) {
    await patch(api, name, { spec: { unschedulable: !open.includes(name) } });
  }
}

export async function labelSpotNodes(api: Api, labelled: boolean): Promise<void> {
  for (const name of SPOT) {
    await patch(api, name, { metadata: { labels: { [SPOT_LABEL]: labelled ? 'true' : null } } });
  }
}

/** Kills all processes of a node. The node returns after `meanwhile`. */
export async function withoutNode<T>(cluster: LocalCluster, name: string, meanwhile: () => Promise<T>): Promise<T> {
  const zone = cluster.zoneOfNode(name);
  await cluster.loseZone(zone);
  try {
    return await meanwhile();
  } finally {
    cluster.api.run('taint', 'node', name, `${OUT_OF_SERVICE}-`); // fails if the node has no such taint
    await cluster.regainZone(zone);
  }
}

const OUT_OF_SERVICE = 'node.kubernetes.io/out-of-service';

/** Confirms that a lost node is shut down, as an administrator does. Kubernetes then deletes its pods. */
export function markOutOfService(api: Api, name: string): void {
  const { code, err } = api.run('taint', 'node', name, `${OUT_OF_SERVICE}=nodeshutdown:NoExecute`);
  if (code !== 0) {
    throw new Error(`taint ${name}: ${err}`);
  }
}
