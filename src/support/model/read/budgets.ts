import { Inventory } from './inventory';
import { SelectInNamespace } from './selectors';
import { evictionsAllowed } from '../../../core/manifests/evictions';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { DisruptionBudget, totalReplicas, PodSet } from '../system';
import { decidingField } from '../words';

/**
 * Returns a budget over a number of pods. One with neither limit allows no eviction (Kubernetes,
 * pkg/controller/disruption/disruption.go).
 */
export function readBudget(source: KubeObject, path: string, spec: unknown, pods: number): DisruptionBudget {
  const key =
    at(spec, 'minAvailable') !== undefined && at(spec, 'maxUnavailable') === undefined
      ? 'minAvailable'
      : 'maxUnavailable';
  return {
    allowedEvictions: evictionsAllowed(spec, pods) ?? 0,
    field: decidingField(source, `${path}.${key}`, at(spec, key)),
  };
}

/**
 * Returns the PodDisruptionBudgets of the input, by the pod sets that they select. It omits those that a pod set
 * `alreadyHas`.
 */
export function declaredBudgets(
  inventory: Inventory,
  select: SelectInNamespace,
  alreadyHas: (podSet: PodSet, budget: KubeObject) => boolean,
): Map<PodSet, DisruptionBudget[]> {
  const budgetsByPodSet = new Map<PodSet, DisruptionBudget[]>();
  for (const object of inventory.ofKind('policy/PodDisruptionBudget')) {
    const selected = select(objectNameOf(object).namespace, at(object, 'spec', 'selector'));
    const budget = readBudget(object, 'spec', object.spec, totalReplicas(selected));
    for (const podSet of selected.filter((one) => !alreadyHas(one, object))) {
      budgetsByPodSet.set(podSet, [...(budgetsByPodSet.get(podSet) ?? []), budget]);
    }
  }
  return budgetsByPodSet;
}
