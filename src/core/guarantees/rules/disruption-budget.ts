import { Finding, RuleDefinition } from './rule-definition';
import { GroupPlan, WorkloadPlan } from '../../plan';
import { componentsOf, groupsOfSeveral, livesOnCopies, membersOf } from '../groups';
import { count } from '../words';

export const DISRUPTION_BUDGET: RuleDefinition = {
  id: 'disruption/budget',
  proves:
    'With `servesDuringMaintenance`, the PodDisruptionBudgets together leave each group enough members to serve. ' +
    'No PodDisruptionBudget (PDB) blocks a node drain permanently.',
  source:
    'Kubernetes, Specifying a Disruption Budget: https://kubernetes.io/docs/tasks/run-application/configure-pdb/ ' +
    '(with maxUnavailable 0 "the drain never completes"); ' +
    'Kubernetes, API-initiated Eviction: https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/ ' +
    "(a pod in two PDBs can't be evicted: 500; a pod in none always can)",
  check: (plan) => [
    ...blockedDrains(plan),
    ...(plan.promise.servesDuringMaintenance ? [...unguarded(plan), ...tooGenerous(plan)] : []),
  ],
};

function budgetsOver(plan: WorkloadPlan, component: string) {
  return plan.budgets.filter((budget) => budget.components.includes(component));
}

function blockedDrains(plan: WorkloadPlan): Finding[] {
  const zero = plan.budgets
    .filter((budget) => budget.maxUnavailable < 1)
    .map((budget) => ({
      problem: `the PodDisruptionBudget (PDB) of the ${budget.components.join(' and ')} pods allows ${budget.maxUnavailable} evictions, so node drains never complete`,
      change: 'set maxUnavailable: 1',
    }));
  const twice = plan.components
    .filter((c) => budgetsOver(plan, c.name).length > 1)
    .map((component) => ({
      problem: `the ${component.name} pods are in ${budgetsOver(plan, component.name).length} PodDisruptionBudgets (PDBs), so they can't be evicted`,
      change: `keep ${component.name} in only one of them`,
    }));
  return [...zero, ...twice];
}

/** Components without a budget: drains may evict all of their pods at once. */
function unguarded(plan: WorkloadPlan): Finding[] {
  const guarded = new Set(groupsOfSeveral(plan).flatMap((group) => componentsOf(plan, group)));
  return [...guarded]
    .filter((component) => budgetsOver(plan, component.name).length === 0)
    .map((component) => ({
      problem: `the ${component.name} pods have no PodDisruptionBudget (PDB), so drains may evict all ${component.replicas} pods at once`,
      change: `add a PDB for ${component.name} with maxUnavailable: 1`,
    }));
}

function tooGenerous(plan: WorkloadPlan): Finding[] {
  return groupsOfSeveral(plan).flatMap((group) => {
    // Pods in two budgets can't be evicted. blockedDrains() reports them.
    if (group.components.some((name) => budgetsOver(plan, name).length > 1)) {
      return [];
    }
    const allowed = allowedAtOnce(plan, group);
    const left = pieces(plan, group) - Math.min(pieces(plan, group), allowed);
    if (allowed === 0 || left >= needed(group)) {
      return [];
    }
    return [
      {
        problem:
          `drains may evict ${count(allowed, 'pod')} at once (${words(plan, group)}), ` +
          `which leaves ${left} of ${pieces(plan, group)} ${livesOnCopies(group) ? 'copies' : 'pods'}, but serving needs ${needed(group)}`,
        change: suggestTighterBudget(plan, group),
      },
    ];
  });
}

function suggestTighterBudget(plan: WorkloadPlan, group: GroupPlan): string {
  const spare = pieces(plan, group) - needed(group);
  const budgets = budgetsOf(plan, group);
  if (spare < 1) return group.moreBy ?? `keep ${needed(group) + 1} copies`;
  return budgets.length > 1
    ? `count ${group.components.join(' and ')} in one PDB with maxUnavailable: ${spare}`
    : `set maxUnavailable: ${spare}`;
}

function budgetsOf(plan: WorkloadPlan, group: GroupPlan) {
  return plan.budgets.filter((budget) => budget.components.some((name) => group.components.includes(name)));
}

/** The worst case: all evictions that the budgets allow hit this group. */
function allowedAtOnce(plan: WorkloadPlan, group: GroupPlan): number {
  return budgetsOf(plan, group).reduce((sum, budget) => {
    const pods = componentsOf(plan, group)
      .filter((c) => budget.components.includes(c.name))
      .reduce((n, c) => n + c.replicas, 0);
    return sum + Math.min(pods, budget.maxUnavailable);
  }, 0);
}

/** All drained members may hold copies of the same piece. In groups of interchangeable pods, all pods count as one piece. */
function pieces(plan: WorkloadPlan, group: GroupPlan): number {
  return livesOnCopies(group) ? group.copies : membersOf(plan, group);
}

function needed(group: GroupPlan): number {
  return livesOnCopies(group) ? group.servesWith : 1;
}

function words(plan: WorkloadPlan, group: GroupPlan): string {
  return budgetsOf(plan, group)
    .map((budget) => `${budget.maxUnavailable} of ${budget.components.join(', ')}`)
    .join(' + ');
}
