import { readWorkloadUsage } from './workloads';
import { KubeObject } from '../../../core/manifests/kube-object';
import { permittedLabelValues } from '../../../core/manifests/node-selection';
import { DataFacts, PodUsage } from '../../../support/cost/model';
import { readPodUsage } from '../../../support/cost/pods';
import { Inventory } from '../../../support/model/read/inventory';
import { isZoneKey } from '../../../support/model/read/selectors';
import { Pool, totalReplicas, System } from '../../../support/model/system';

/** The roles that store no data of clients, although they may have a volume. */
const ROLES_WITHOUT_DATA = ['controller', 'master', 'config server', 'arbiter', 'proxy'];

/** Returns the pods of a data system, and its facts. `claimsOf` returns the claims that a workload mounts by name. */
export function readSystemUsage(
  system: System,
  inventory: Inventory,
  claimsOf: (workload: KubeObject) => PodUsage,
): { pods: PodUsage[]; data: DataFacts } {
  const podsOfPool = ({ source, replicas, demand, scheduling, role }: Pool): PodUsage[] => {
    const pods = demand
      ? [readPodUsage(replicas, demand, scheduling.spec)]
      : [...(readWorkloadUsage(source, inventory)?.pods ?? []), claimsOf(source)];
    return pods.map((one) => ({ ...one, role }));
  };
  const byPool = new Map(system.pools.map((pool) => [pool, podsOfPool(pool)]));
  const dataPools = system.pools.filter(
    ({ role, storage }) => !ROLES_WITHOUT_DATA.includes(role) && storage.value !== 'none',
  );
  const members = dataPools.length > 0 ? dataPools : system.pools;
  const pinnedZones = members.map(({ scheduling }) => permittedLabelValues(scheduling.spec, isZoneKey));
  return {
    pods: [
      ...[...byPool.values()].flat(),
      ...(system.helpers ?? []).map(({ replicas, demand }) => readPodUsage(replicas, demand)),
    ],
    data: {
      engine: system.engine,
      members: members.flatMap((pool) => byPool.get(pool) ?? []),
      copies: replicationFactor(system) || 1,
      zones: pinnedZones.includes(undefined) ? undefined : new Set(pinnedZones.flat()).size,
      hasBackups: system.hasBackups ?? false,
    },
  };
}

/**
 * Returns the number of copies of each write. If clients choose it, the safest choice counts. If no part declares it,
 * each member of a quorum has all data.
 */
function replicationFactor({ conditions }: System): number {
  const chosen = conditions.map((part) => ('cases' in part ? part.cases[part.cases.length - 1].condition : part));
  const declared = chosen.flatMap(({ copies }) => copies ?? []);
  return declared.length > 0 ? Math.max(...declared) : totalReplicas(chosen[0]?.pools ?? []);
}
