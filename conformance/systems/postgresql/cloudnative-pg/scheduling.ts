// Decides on which nodes pods start. It uses a taint, because CloudNativePG moves the primary away from a cordoned
// node.
import { Api, KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { PATIENCE_SECONDS } from '../client';

export const NODES = ['node-0', 'node-1', 'node-2'];

/** Runs kubectl. @throws if it fails */
export function kubectl(api: Api, ...args: string[]): void {
  const { code, err } = api.run(...args);
  if (code !== 0) {
    throw new Error(`kubectl ${args.join(' ')}: ${err}`);
  }
}

/** No pod is scheduled to the closed nodes while the function runs. */
export async function avoiding<T>(api: Api, closed: readonly string[], during: () => Promise<T>): Promise<T> {
  kubectl(api, 'taint', 'nodes', ...closed, 'conformance/closed:NoSchedule');
  try {
    return await during();
  } finally {
    kubectl(api, 'taint', 'nodes', ...closed, 'conformance/closed:NoSchedule-');
  }
}

/** Replaces a pod of a Deployment if it runs on one of the closed nodes. */
export async function moveAway(api: Api, { metadata, spec }: KubeObject, closed: readonly string[]): Promise<void> {
  if (!closed.includes(spec.nodeName)) {
    return;
  }
  const siblings = {
    apiVersion: 'v1',
    kind: 'Pod',
    namespace: metadata.namespace,
    labels: `pod-template-hash=${metadata.labels!['pod-template-hash']}`,
  };
  const { length } = await api.list(siblings);
  await avoiding(api, closed, async () => {
    await api.delete({ apiVersion: 'v1', kind: 'Pod', metadata });
    await api.until(
      `${metadata.name} is replaced`,
      siblings,
      (pods) => pods.length === length && pods.every((pod) => isReady(pod) && pod.metadata.uid !== metadata.uid),
      PATIENCE_SECONDS,
    );
  });
}
