import { findPodTemplate } from './workload';
import { evictionsAllowed } from '../../../core/manifests/evictions';
import { stringifyJson } from '../../../core/manifests/json-text';
import { objectKeyOf, groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { selectsLabels } from '../../../core/manifests/node-selection';
import { at, asMap, asMaps } from '../../../core/manifests/value';
import { claimTemplatesOf } from '../../../support/model/read/workload';
import { objectsOfKind } from '../diff/lookup';
import { groupByKeys, memoize } from '../diff/memoize';

export const BUDGET_KIND = 'policy/PodDisruptionBudget';

/** The pods that a PodDisruptionBudget selects, and how many of them may be evicted while all are healthy. */
export interface Disruptions {
  readonly workloads: KubeObject[];
  readonly podCount: number;
  readonly allowedEvictions: number;
}

/** The kinds with a scale that the disruption controller reads. */
const SCALABLE_KINDS = ['ReplicationController', 'apps/Deployment', 'apps/ReplicaSet', 'apps/StatefulSet'];

/**
 * Calculates the disruptions as Kubernetes does: pkg/controller/disruption/disruption.go, getExpectedPodCount.
 * Returns undefined if the manifests lack required information, such as the number of pods of an autoscaled workload.
 */
export function calculateDisruptions(budget: KubeObject, objects: readonly KubeObject[]): Disruptions | undefined {
  const workloads = selectedWorkloads(budget, objects);
  if (
    workloads.length === 0 ||
    workloads.some((one) => !SCALABLE_KINDS.includes(groupKindOf(one)) || isAutoscaled(one, objects))
  ) {
    return undefined;
  }
  const podCount = workloads.reduce((sum, one) => sum + Number(at(one, 'spec', 'replicas') ?? 1), 0);
  const allowedEvictions = evictionsAllowed(budget.spec, podCount);
  return !Number.isInteger(podCount) || podCount < 1 || allowedEvictions === undefined
    ? undefined
    : { workloads, podCount, allowedEvictions };
}

/** Returns a key for the namespace of the object, and one for each label in that namespace. */
function labelKeys(object: KubeObject, labels: unknown): string[] {
  const { namespace = '' } = objectNameOf(object);
  return [namespace, ...Object.entries(asMap(labels)).map((label) => stringifyJson([namespace, label]))];
}

const workloadsByLabel = memoize((objects: readonly KubeObject[]) =>
  groupByKeys(objects, (object) => {
    const template = findPodTemplate(object);
    return template === undefined ? [] : labelKeys(object, at(template, 'metadata', 'labels'));
  }),
);

/** Returns the selected workloads. Only those with the rarest label of the selector are tested. */
function selectedWorkloads(budget: KubeObject, objects: readonly KubeObject[]): KubeObject[] {
  return labelKeys(budget, at(budget, 'spec', 'selector', 'matchLabels'))
    .map((key) => workloadsByLabel(objects).get(key) ?? [])
    .reduce((fewest, others) => (others.length < fewest.length ? others : fewest))
    .filter((workload) => selectsWorkload(budget, workload));
}

const budgetsByWorkload = memoize((objects: readonly KubeObject[]) =>
  groupByKeys(objectsOfKind(BUDGET_KIND, objects), (budget) => selectedWorkloads(budget, objects).map(objectKeyOf)),
);

/** Returns the budgets that select the pods of a workload. */
export function budgetsSelecting(workload: KubeObject, objects: readonly KubeObject[]): KubeObject[] {
  return budgetsByWorkload(objects).get(objectKeyOf(workload)) ?? [];
}

function selectsWorkload(budget: KubeObject, workload: KubeObject): boolean {
  const selector = at(budget, 'spec', 'selector');
  if (selector === undefined) return false;
  const expressions = asMaps(at(selector, 'matchExpressions')).filter(
    ({ values }) => values === undefined || Array.isArray(values),
  );
  return selectsLabels(
    { matchLabels: asMap(at(selector, 'matchLabels')), matchExpressions: expressions },
    asMap(at(findPodTemplate(workload), 'metadata', 'labels')),
  );
}

const autoscalersByTarget = memoize((objects: readonly KubeObject[]) =>
  groupByKeys(objects, (object) => {
    const target = at(object, 'spec', 'scaleTargetRef');
    return target === undefined
      ? []
      : [stringifyJson([at(target, 'kind'), objectNameOf(object).namespace, at(target, 'name')])];
  }),
);

function isAutoscaled(workload: KubeObject, objects: readonly KubeObject[]): boolean {
  const { kind, name, namespace } = objectNameOf(workload);
  return autoscalersByTarget(objects).has(stringifyJson([kind, namespace, name]));
}

/**
 * Whether the pods are members of one StatefulSet with volumes, and so many may be evicted at once that less than a
 * majority remains.
 */
export function endangersMajority({ workloads, podCount, allowedEvictions }: Disruptions): boolean {
  const majority = Math.floor(podCount / 2) + 1;
  return (
    podCount >= 3 &&
    podCount - allowedEvictions < majority &&
    workloads.length === 1 &&
    groupKindOf(workloads[0]) === 'apps/StatefulSet' &&
    claimTemplatesOf(workloads[0]).length > 0
  );
}
