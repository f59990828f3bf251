import { Judgement, RuleDefinition } from './rule-definition';
import { KubeObject, nameOf, nameText } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { BUDGET_KIND, budgetsOf, Disruptions, disruptionsOf, endangersMajority } from '../budget';
import { under } from '../change';
import { ChangeClass } from '../change-class';
import { Difference } from '../difference';
import { counterpartOf } from '../lookup';
import { World } from '../world';

export const BUDGET: RuleDefinition = {
  id: 'change/budget',
  class: ChangeClass.TWO_STEPS,
  proves:
    'While all pods are healthy, a PodDisruptionBudget lets a node drain evict at least one pod, and never so many members with volumes that less than a majority remains.',
  source:
    'Kubernetes, Specifying a Disruption Budget for your Application: https://kubernetes.io/docs/tasks/run-application/configure-pdb/#think-about-how-your-application-reacts-to-disruptions; ' +
    'pkg/controller/disruption/disruption.go: https://github.com/kubernetes/kubernetes/blob/v1.37.3/pkg/controller/disruption/disruption.go',
  judge: (change, open, world) => {
    if (!change.after) return [];
    if (change.kind === BUDGET_KIND) return ofBudget(change.before, change.after, open, world);
    return change.before ? ofReplicas(change.after, open, world) : [];
  },
};

function ofBudget(
  before: KubeObject | undefined,
  after: KubeObject,
  open: Difference[],
  { previous, next }: World,
): Judgement[] {
  const now = disruptionsOf(after, next);
  // in a first installation no pods run yet that a drain could interrupt
  if (!now || !now.workloads.some((workload) => counterpartOf(workload, previous))) return [];
  const todo = problem(after, now, before && disruptionsOf(before, previous));
  return todo === undefined ? [] : (before ? under(open, ['spec']) : open).map((field) => ({ ...field, todo }));
}

/** Judges a changed number of pods under a budget that fitted the previous number. */
function ofReplicas(after: KubeObject, open: Difference[], { previous, next }: World): Judgement[] {
  const [field] = under(open, ['spec', 'replicas']);
  if (!field) return [];
  for (const budget of budgetsOf(after, next)) {
    const former = counterpartOf(budget, previous);
    const [was, is] = [former && disruptionsOf(former, previous), disruptionsOf(budget, next)];
    const todo = was && is && was.pods > 1 ? problem(budget, is, was) : undefined;
    if (todo !== undefined) return [{ ...field, todo: `${nameText(nameOf(budget))}: ${todo}` }];
  }
  return [];
}

/** Returns the problem, if the budget did not have it before, and how to fix it. */
function problem(budget: KubeObject, is: Disruptions, was: Disruptions | undefined): string | undefined {
  const { pods, allowed } = is;
  if (allowed === 0 && was?.allowed !== 0) {
    const fix = suggestLooserBudget(budget, pods);
    return `none of the ${pods} selected pods may be evicted, so a drain of their nodes, also by an upgrade of the cluster, never ends: ${fix}`;
  }
  if (!was || !endangersMajority(is) || endangersMajority(was)) return undefined;
  return `drains may evict ${allowed} of ${pods} members at once, and a system that needs a majority then stops: write maxUnavailable: 1`;
}

function suggestLooserBudget(budget: KubeObject, pods: number): string {
  if (pods === 1) return 'run a second pod, or remove the PDB';
  return at(budget, 'spec', 'maxUnavailable') === undefined
    ? `write minAvailable: ${pods - 1}`
    : 'write maxUnavailable: 1';
}
