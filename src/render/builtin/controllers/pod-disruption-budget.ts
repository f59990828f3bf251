import { refuse } from '../../../core/guarantees/message';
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
  path: string,
  plan: WorkloadPlan,
  pdb: PdbPlan,
  isScalable = hasScalableOwner,
): k8s.PodDisruptionBudget {
  const what = `PDB of ${pdb.components.join(', ') || 'nothing'}`;
  const components = pdb.components.map(
    (name) =>
      plan.components.find((component) => component.name === name) ??
      refuse({
        path,
        what,
        got: `component "${name}"`,
        expected: `one of ${plan.components.map((component) => component.name).join(', ')}`,
        change: 'use an existing component',
      }),
  );
  const pods = components.reduce((sum, component) => sum + component.replicas, 0);
  if (pods === 0 || !Number.isInteger(pdb.maxUnavailable) || pdb.maxUnavailable < 1) {
    refuse({
      path,
      what,
      got: `${pdb.maxUnavailable} of ${pods} pods`,
      expected: 'components, and a maxUnavailable of 1 or more, because 0 blocks every node drain',
      change: 'set maxUnavailable: 1',
    });
  }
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

/** @throws if a component is in two PDBs, because its pods could not be evicted */
export function checkPdbs(path: string, plan: WorkloadPlan): void {
  const componentNames = plan.pdbs.flatMap((pdb) => pdb.components);
  const duplicate = componentNames.find((name, at) => componentNames.indexOf(name) !== at);
  if (duplicate !== undefined) {
    refuse({
      path,
      what: 'pdbs',
      got: `component ${duplicate} in two PDBs`,
      expected: 'each component in at most one',
      change: 'remove it from one of them',
    });
  }
}
