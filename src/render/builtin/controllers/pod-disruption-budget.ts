import type * as k8s from '../../../core/manifests/k8s';
import { PdbPlan, ComponentKind, ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { objectMetadata } from '../manifest';
import { partName, componentsSelector } from '../names';

/** Whether the owner of a component's pods has a number of replicas that the eviction API can read. A Job has none. */
export function hasScalableOwner({ kind }: ComponentPlan): boolean {
  return kind !== ComponentKind.JOB;
}

/** Renders a PodDisruptionBudget, which limits evictions such as node drains. Rolling updates ignore it. */
export function podDisruptionBudget(
  plan: WorkloadPlan,
  pdb: PdbPlan,
  isScalable = hasScalableOwner,
): k8s.PodDisruptionBudget {
  const components = plan.components.filter(({ name }) => pdb.components.includes(name));
  const pods = components.reduce((sum, component) => sum + component.replicas, 0);
  // Kubernetes supports maxUnavailable only if it can read the number of replicas from the owner.
  const scalable = components.every(isScalable);
  return {
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: objectMetadata(
      plan,
      partName(plan, pdb.components[0]),
      pdb.components.length === 1 ? pdb.components[0] : undefined,
    ),
    spec: {
      maxUnavailable: scalable ? pdb.maxUnavailable : undefined,
      minAvailable: scalable ? undefined : Math.max(0, pods - pdb.maxUnavailable),
      selector: componentsSelector(plan, pdb.components),
      unhealthyPodEvictionPolicy: pdb.evictsUnhealthyPods ? 'AlwaysAllow' : undefined,
    },
  };
}
