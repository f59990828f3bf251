import { refuse } from '../guarantees/message';
import { PodOptions, SitePlan } from '../plan';
import { findSelectedValues } from '../plan/node-labels';

/** Returns the node selector and the tolerations for interruptible nodes (spot nodes). */
export function spotNodePlacement(path: string, { platform, interruptible }: SitePlan): PodOptions {
  if (!interruptible) {
    refuse({
      path,
      what: 'spot',
      got: `true on ${platform}`,
      expected: 'a platform whose spot nodes have known labels',
      change: "write the labels: Platform.onPrem({ spotLabels: { 'example.com/spot': 'true' } })",
    });
  }
  return { nodeSelector: interruptible!.labels, tolerations: interruptible!.taints };
}

/**
 * Karpenter does not remove nodes with such pods when it consolidates nodes. Pods on spot nodes don't have this
 * annotation: Karpenter would not evict them before an interruption, so they would write no last checkpoint.
 * https://karpenter.sh/docs/concepts/disruption/#pod-level-controls
 */
export const DO_NOT_DISRUPT = { 'karpenter.sh/do-not-disrupt': 'true' };

/** The label of Karpenter's spot nodes, on any platform. They lack the labels of the platform's own node pools. */
export const KARPENTER_SPOT = { 'karpenter.sh/capacity-type': 'spot' };

/** Returns the pod options with Karpenter's `do-not-disrupt` annotation, unless the user has set it. */
export function withDoNotDisrupt(pod: PodOptions | undefined): PodOptions {
  return { ...pod, annotations: { ...DO_NOT_DISRUPT, ...pod?.annotations } };
}

/** Whether pods require the labels of the platform's spot nodes, or of Karpenter's. */
export function selectsSpotNodes({ interruptible }: SitePlan, pod: PodOptions | undefined): boolean {
  const selects = (labels: Record<string, string> = {}) =>
    Object.keys(labels).length > 0 &&
    Object.entries(labels).every(([key, value]) => findSelectedValues(pod, key)?.every((one) => one === value));
  return selects(interruptible?.labels) || selects(KARPENTER_SPOT);
}

/** Returns the prop by which pods select spot nodes, for messages. */
export function spotSelectingProp(site: SitePlan, pod: PodOptions | undefined): string {
  return selectsSpotNodes(site, { nodeSelector: pod?.nodeSelector }) ? 'pods.nodeSelector' : 'pods.nodeAffinity';
}
