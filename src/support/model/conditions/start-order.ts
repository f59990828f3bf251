import { at } from '../../../core/manifests/value';
import { ServerPool } from '../definition';
import { ServingCondition } from '../system';
import { decidingField, describeShare } from '../words';

/**
 * Returns a condition for each StatefulSet that can't start again after all its pods stopped: it creates the second pod
 * only when the first is Ready, and the readiness probe of the first, which matches `needsPeers`, needs the others.
 * Source: https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#pod-management-policies
 */
export function startDeadlockConditions(servers: readonly ServerPool[], needsPeers: RegExp): ServingCondition[] {
  return servers.flatMap((pool): ServingCondition[] => {
    const { source, replicas, role, probe, readiness } = pool;
    const policy = at(source, 'spec', 'podManagementPolicy');
    if (source.kind !== 'StatefulSet' || policy === 'Parallel' || replicas < 2 || !needsPeers.test(probe)) return [];
    return [
      {
        pools: [pool],
        fields: [decidingField(source, 'spec.podManagementPolicy', policy), readiness.field],
        judge: ({ down, cause }) =>
          down.length < replicas || cause === 'restart'
            ? { verdict: 'serves', reason: `one ${role} is left for the others to join` }
            : {
                verdict: 'stops-until-repaired',
                reason: `${describeShare(replicas, replicas, role)} are down; the first waits for the others, which start only when it is Ready`,
                change: 'set podManagementPolicy: Parallel, after deleting the StatefulSet with --cascade=orphan',
              },
      },
    ];
  });
}
