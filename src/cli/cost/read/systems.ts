import { podsOf } from './pods';
import { workloadOf } from './workloads';
import { KubeObject } from '../../../core/manifests/kube-object';
import { isZoneKey, valuesOf } from '../../survives/judge/rules';
import { Pool, sizeOf, System } from '../../survives/model';
import { Inventory } from '../../survives/read/inventory';
import { DataFacts, Pods } from '../model';

/** The roles that store no data of clients, although they may have a volume. */
const WITHOUT_DATA = ['controller', 'master', 'config server', 'arbiter', 'proxy'];

/** Returns the pods of a data system, and its facts. `claimsOf` returns the claims that a workload mounts by name. */
export function readSystem(
  system: System,
  inventory: Inventory,
  claimsOf: (workload: KubeObject) => Pods,
): { pods: Pods[]; data: DataFacts } {
  const podsOfPool = ({ source, replicas, demand, scheduling, role }: Pool): Pods[] => {
    const pods = demand
      ? [podsOf(replicas, demand, scheduling.spec)]
      : [...(workloadOf(source, inventory)?.pods ?? []), claimsOf(source)];
    return pods.map((one) => ({ ...one, role }));
  };
  const byPool = new Map(system.pools.map((pool) => [pool, podsOfPool(pool)]));
  const storing = system.pools.filter(({ role, storage }) => !WITHOUT_DATA.includes(role) && storage.value !== 'none');
  const members = storing.length > 0 ? storing : system.pools;
  const pinned = members.map(({ scheduling }) => valuesOf(scheduling.spec, isZoneKey));
  return {
    pods: [
      ...[...byPool.values()].flat(),
      ...(system.helpers ?? []).map(({ replicas, demand }) => podsOf(replicas, demand)),
    ],
    data: {
      engine: system.engine,
      members: members.flatMap((pool) => byPool.get(pool) ?? []),
      copies: copiesOf(system) || 1,
      zones: pinned.includes(undefined) ? undefined : new Set(pinned.flat()).size,
      hasBackups: system.hasBackups ?? false,
    },
  };
}

/** If clients choose the copies, the most careful choice counts. Without such a part, each member of a quorum has all data. */
function copiesOf({ parts }: System): number {
  const chosen = parts.map((part) => ('cases' in part ? part.cases[part.cases.length - 1].part : part));
  const declared = chosen.flatMap(({ copies }) => copies ?? []);
  return declared.length > 0 ? Math.max(...declared) : sizeOf(chosen[0]?.pools ?? []);
}
