import { ofKind } from './lookup';
import { indexed, once } from './once';
import { claimTemplatesOf, templateOf } from './workload';
import { evictionsAllowed } from '../../core/manifests/evictions';
import { jsonText } from '../../core/manifests/json-text';
import { keyOf, kindOf, KubeObject, nameOf } from '../../core/manifests/kube-object';
import { at, mapOf, mapsOf } from '../../core/manifests/value';
import { selects } from '../../render/builtin/read-back';

export const BUDGET_KIND = 'policy/PodDisruptionBudget';

/** The pods that a PodDisruptionBudget selects, and how many of them may be evicted while all are healthy. */
export interface Disruptions {
  readonly workloads: KubeObject[];
  readonly pods: number;
  readonly allowed: number;
}

/** The kinds with a scale that the disruption controller reads. */
const SCALED = ['ReplicationController', 'apps/Deployment', 'apps/ReplicaSet', 'apps/StatefulSet'];

/**
 * Calculates the disruptions as Kubernetes does: pkg/controller/disruption/disruption.go, getExpectedPodCount.
 * Returns undefined if the manifests lack required information, such as the number of pods of an autoscaled workload.
 */
export function disruptionsOf(budget: KubeObject, objects: readonly KubeObject[]): Disruptions | undefined {
  const workloads = selectedBy(budget, objects);
  if (workloads.length === 0 || workloads.some((one) => !SCALED.includes(kindOf(one)) || isAutoscaled(one, objects))) {
    return undefined;
  }
  const pods = workloads.reduce((sum, one) => sum + Number(at(one, 'spec', 'replicas') ?? 1), 0);
  const allowed = evictionsAllowed(budget.spec, pods);
  return !Number.isInteger(pods) || pods < 1 || allowed === undefined ? undefined : { workloads, pods, allowed };
}

/** Returns a key for the namespace of the object, and one for each label in that namespace. */
function labelKeys(object: KubeObject, labels: unknown): string[] {
  const { namespace = '' } = nameOf(object);
  return [namespace, ...Object.entries(mapOf(labels)).map((label) => jsonText([namespace, label]))];
}

const workloadsByLabel = once((objects: readonly KubeObject[]) =>
  indexed(objects, (object) => {
    const template = templateOf(object);
    return template === undefined ? [] : labelKeys(object, at(template, 'metadata', 'labels'));
  }),
);

/** Returns the selected workloads. Only those with the rarest label of the selector are tested. */
function selectedBy(budget: KubeObject, objects: readonly KubeObject[]): KubeObject[] {
  return labelKeys(budget, at(budget, 'spec', 'selector', 'matchLabels'))
    .map((key) => workloadsByLabel(objects).get(key) ?? [])
    .reduce((fewest, others) => (others.length < fewest.length ? others : fewest))
    .filter((workload) => isSelected(budget, workload));
}

const budgetsByWorkload = once((objects: readonly KubeObject[]) =>
  indexed(ofKind(BUDGET_KIND, objects), (budget) => selectedBy(budget, objects).map(keyOf)),
);

/** Returns the budgets that select the pods of a workload. */
export function budgetsOf(workload: KubeObject, objects: readonly KubeObject[]): KubeObject[] {
  return budgetsByWorkload(objects).get(keyOf(workload)) ?? [];
}

function isSelected(budget: KubeObject, workload: KubeObject): boolean {
  const selector = at(budget, 'spec', 'selector');
  if (selector === undefined) return false;
  const expressions = mapsOf(at(selector, 'matchExpressions')).filter(
    ({ values }) => values === undefined || Array.isArray(values),
  );
  return selects(
    { matchLabels: mapOf(at(selector, 'matchLabels')), matchExpressions: expressions },
    mapOf(at(templateOf(workload), 'metadata', 'labels')),
  );
}

const autoscalers = once((objects: readonly KubeObject[]) =>
  indexed(objects, (object) => {
    const target = at(object, 'spec', 'scaleTargetRef');
    return target === undefined ? [] : [jsonText([at(target, 'kind'), nameOf(object).namespace, at(target, 'name')])];
  }),
);

function isAutoscaled(workload: KubeObject, objects: readonly KubeObject[]): boolean {
  const { kind, name, namespace } = nameOf(workload);
  return autoscalers(objects).has(jsonText([kind, namespace, name]));
}

/** Whether the pods are members of one StatefulSet with volumes, and so many may be evicted at once that less than a majority remains. */
export function endangersMajority({ workloads, pods, allowed }: Disruptions): boolean {
  const majority = Math.floor(pods / 2) + 1;
  return (
    pods >= 3 &&
    pods - allowed < majority &&
    workloads.length === 1 &&
    kindOf(workloads[0]) === 'apps/StatefulSet' &&
    claimTemplatesOf(workloads[0]).length > 0
  );
}
