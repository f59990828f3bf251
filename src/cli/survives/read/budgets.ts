import { Inventory } from './inventory';
import { SelectIn } from './selectors';
import { evictionsAllowed } from '../../../core/manifests/evictions';
import { KubeObject, nameOf } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { Budget, sizeOf, Template } from '../model';
import { fieldOf } from '../words';

/** Returns a budget over a number of pods. One with neither limit allows no eviction (Kubernetes, pkg/controller/disruption/disruption.go). */
export function budgetOf(source: KubeObject, path: string, spec: unknown, pods: number): Budget {
  const key =
    at(spec, 'minAvailable') !== undefined && at(spec, 'maxUnavailable') === undefined
      ? 'minAvailable'
      : 'maxUnavailable';
  return { allowed: evictionsAllowed(spec, pods) ?? 0, field: fieldOf(source, `${path}.${key}`, at(spec, key)) };
}

/** Returns the PodDisruptionBudgets of the input, by the templates that they select. */
export function declaredBudgets(inventory: Inventory, select: SelectIn): Map<Template, Budget[]> {
  const found = new Map<Template, Budget[]>();
  for (const object of inventory.all('policy/PodDisruptionBudget')) {
    const selected = select(nameOf(object).namespace, at(object, 'spec', 'selector'));
    const budget = budgetOf(object, 'spec', object.spec, sizeOf(selected));
    for (const template of selected) found.set(template, [...(found.get(template) ?? []), budget]);
  }
  return found;
}
