/*
 * Reads the zones of nodes.
 */

import { KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { ZONE_LABEL } from '../../../core/platform/site';
import { isZoneKey, toLabels } from '../../../support/model/read/selectors';

/** All nodes of AKS have this label. */
export const AKS_NODE_LABEL = 'kubernetes.azure.com/cluster';

/**
 * Returns the zone in a label of a node. On AKS, a node outside of availability zones has the number of its fault
 * domain there, which is a rack. Source: https://cloud-provider-azure.sigs.k8s.io/topics/availability-zones/
 */
export function zoneOfNode(node: KubeObject, label: string = ZONE_LABEL): string | undefined {
  const zone = labelOf(node, label);
  const isFaultDomain = label === ZONE_LABEL && /^\d+$/.test(zone ?? '') && labelOf(node, AKS_NODE_LABEL) !== undefined;
  return isFaultDomain || zone === '' ? undefined : zone;
}

/** Returns the zones of nodes, sorted. Another label counts only on a node without the usual one. */
export function zonesOfNodes(nodes: readonly KubeObject[]): string[] {
  const zones = nodes.flatMap((node) => {
    const labels = zoneLabelsOf(node);
    return zoneOfNode(node, labels.includes(ZONE_LABEL) ? ZONE_LABEL : labels[0]) ?? [];
  });
  return [...new Set(zones)].sort();
}

/** Returns the values that a pod can select in the labels for zones, including those of storage drivers. */
export function selectableZones(nodes: readonly KubeObject[]): Set<string | undefined> {
  return new Set(nodes.flatMap((node) => zoneLabelsOf(node).map((label) => labelOf(node, label))));
}

function zoneLabelsOf(node: KubeObject): string[] {
  return Object.keys(toLabels(node.metadata.labels)).filter(isZoneKey);
}
