import { RuleViolation, RuleDefinition } from './rule-definition';
import { ClaimAccess, ClaimPlan, WorkloadPlan } from '../../plan';
import { fix } from '../fix';

const MANY_NODES = fix`use a PVC with ClaimAccess.MANY_NODES (NFS, Azure Files, EFS, Filestore)`;

export const STORAGE_SHARED: RuleDefinition = {
  id: 'storage/shared',
  proves:
    'Shared volumes can be mounted on all nodes where their pods may run, with write access where pods write. The storage class of a new volume supports this access mode.',
  source:
    'Kubernetes, Persistent Volumes, Access Modes: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes',
  check: (plan) =>
    (plan.claims ?? []).flatMap((claim) => {
      const { pods, writers, onOneNode } = claimUsage(plan, claim);
      if (claim.access === ClaimAccess.MANY_READERS && writers.length > 0) {
        return [
          {
            problem: `the PVC ${claim.name} is read-only (ClaimAccess.MANY_READERS), but the ${writers.join(' and ')} pods write to it`,
            inProps: [MANY_NODES],
          },
        ];
      }
      const found = findUnsupportedAccessMode(plan, claim, pods);
      if (found) return [found];
      if (claim.access !== ClaimAccess.ONE_NODE || pods < 2 || onOneNode) return [];
      if (plan.onOneNode !== undefined) {
        return [
          {
            problem: `only one node can mount the PVC ${claim.name} (ClaimAccess.ONE_NODE), but no pod affinity keeps its ${pods} pods on one node`,
            inPatch: [fix`keep affinity.podAffinity in your patch`],
          },
        ];
      }
      return [
        {
          problem: `only one node can mount the PVC ${claim.name} (ClaimAccess.ONE_NODE), but ${pods} pods share it`,
          inProps: [
            ...(writers.length > 0 ? [] : [fix`use a PVC with ClaimAccess.MANY_READERS`]),
            MANY_NODES,
            fix`use an object store`,
          ],
        },
      ];
    }),
};

/** Reports a new claim with a storage class that does not support the access mode. It would never be bound. */
function findUnsupportedAccessMode(
  { site }: WorkloadPlan,
  { name, access, bytes, storageClass: declaredClass }: ClaimPlan,
  pods: number,
): RuleViolation | undefined {
  const storageClass = declaredClass ?? site.storageClass;
  if (bytes === undefined || access !== ClaimAccess.MANY_NODES) return undefined;
  if (storageClass === undefined || !site.storage?.oneNode.includes(storageClass)) return undefined;
  return {
    problem: `the PVC ${name} would stay pending, because the storage class ${storageClass}${declaredClass === undefined ? ` (the default on ${site.platform})` : ''} does not support ReadWriteMany`,
    inProps: [
      fix`write storageClass: ${site.storage.manyNodes}`,
      ...(pods === 1 ? [fix`write access: ClaimAccess.ONE_NODE, which is enough for one pod`] : []),
    ],
  };
}

function claimUsage(plan: WorkloadPlan, claim: ClaimPlan): { pods: number; writers: string[]; onOneNode: boolean } {
  const mounting = plan.components.filter(({ shared }) => shared?.some((volume) => volume.claimName === claim.name));
  return {
    pods: mounting.reduce((sum, { replicas }) => sum + replicas, 0),
    onOneNode: mounting.every(({ name }) => plan.onOneNode?.includes(name)),
    writers: mounting
      .filter(({ shared }) => shared!.some((volume) => volume.claimName === claim.name && !volume.readOnly))
      .map(({ name }) => name),
  };
}
