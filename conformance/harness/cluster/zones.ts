// The zones of a cluster and its nodes.
import { Api } from '../kubernetes/api';

export const ZONE_LABEL = 'topology.kubernetes.io/zone';

export const ZONES = ['zone-a', 'zone-b', 'zone-c'];

/** Returns the zone of node `index`. Consecutive nodes are in different zones, so three nodes cover three zones. */
export function zoneOf(index: number): string {
  return ZONES[index % ZONES.length];
}

/** Returns the zone of each node, from the API server. */
export async function zonesOfNodes(api: Api): Promise<Map<string, string>> {
  return new Map(
    (await api.list({ apiVersion: 'v1', kind: 'Node' })).map((n) => [
      n.metadata.name,
      n.metadata.labels?.[ZONE_LABEL] ?? '',
    ]),
  );
}
