import { each, RuleDefinition } from './rule-definition';
import { ClaimAccess, ClaimPlan, ComponentPlan, WorkloadPlan } from '../../plan';
import { fix } from '../fix';

const MANY_NODES = fix`use a PVC with ClaimAccess.MANY_NODES (NFS, Azure Files, EFS, Filestore)`;

export const STORAGE_SHARED: RuleDefinition = {
  id: 'storage/shared',
  proves:
    'Shared volumes can be mounted on all nodes where their pods may run, with write access where pods write. The storage class of a new volume supports this access mode.',
  source:
    'Kubernetes, Persistent Volumes, Access Modes: https://kubernetes.io/docs/concepts/storage/persistent-volumes/#access-modes',
  checks: [
    each(
      (plan) => (plan.claims ?? []).map((claim) => ({ ...claim, ...claimUsage(plan, claim) })),
      {
        isMet: ({ access, writers }) => access !== ClaimAccess.MANY_READERS || writers.length === 0,
        problem: ({ name, writers }) =>
          `the PVC ${name} is read-only (ClaimAccess.MANY_READERS), but the ${writers.join(' and ')} pods write to it`,
        inProps: () => [MANY_NODES],
      },
      {
        appliesTo: ({ access, bytes }) => access === ClaimAccess.MANY_NODES && bytes !== undefined,
        isMet: ({ storageClass }, { site }) =>
          !site.storage?.oneNode.some((name) => name === (storageClass ?? site.storageClass)),
        problem: ({ name, storageClass }, { site }) =>
          `the PVC ${name} would stay pending, because the storage class ${storageClass ?? `${site.storageClass} (the default on ${site.platform})`} does not support ReadWriteMany`,
        inProps: ({ pods }, { site }) => [
          fix`write storageClass: ${site.storage!.manyNodes}`,
          ...(pods === 1 ? [fix`write access: ClaimAccess.ONE_NODE, which is enough for one pod`] : []),
        ],
      },
      {
        appliesTo: (_, { onOneNode }) => onOneNode !== undefined,
        isMet: ({ isMountable }) => isMountable,
        problem: ({ name, pods }) =>
          `only one node can mount the PVC ${name} (ClaimAccess.ONE_NODE), but no pod affinity keeps its ${pods} pods on one node`,
        inPatch: () => [fix`keep affinity.podAffinity in your patch`],
      },
      {
        isMet: ({ isMountable }) => isMountable,
        problem: ({ name, pods }) =>
          `only one node can mount the PVC ${name} (ClaimAccess.ONE_NODE), but ${pods} pods share it`,
        inProps: ({ writers }) => [
          ...(writers.length > 0 ? [] : [fix`use a PVC with ClaimAccess.MANY_READERS`]),
          MANY_NODES,
          fix`use an object store`,
        ],
      },
    ),
  ],
};

/** Returns the pods that mount a claim, whether all of them can, and the components that write to it. */
function claimUsage({ components, onOneNode }: WorkloadPlan, claim: ClaimPlan) {
  const mountsOf = ({ shared = [] }: ComponentPlan) => shared.filter(({ claimName }) => claimName === claim.name);
  const mounting = components.filter((component) => mountsOf(component).length > 0);
  const pods = mounting.reduce((sum, { replicas }) => sum + replicas, 0);
  const isOnOneNode = pods < 2 || mounting.every(({ name }) => onOneNode?.includes(name));
  return {
    pods,
    isMountable: claim.access !== ClaimAccess.ONE_NODE || isOnOneNode,
    writers: mounting
      .filter((component) => mountsOf(component).some(({ readOnly }) => !readOnly))
      .map(({ name }) => name),
  };
}
