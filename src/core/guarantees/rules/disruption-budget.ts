import { eachComponent, each, RuleDefinition } from './rule-definition';
import { GroupPlan, WorkloadPlan } from '../../plan';
import { Fix, fix, fixesOfHint } from '../fix';
import { componentsOf, countGroupMembers, redundantGroups, replicatesData } from '../groups';
import { formatCount } from '../words';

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
  checks: [
    each(({ pdbs }) => pdbs, {
      isMet: ({ maxUnavailable }) => maxUnavailable >= 1,
      problem: ({ components, maxUnavailable }) =>
        `the PodDisruptionBudget (PDB) of the ${components.join(' and ')} pods allows ${maxUnavailable} evictions, so node drains never complete`,
      inPatch: () => [suggestMaxUnavailable(1)],
    }),
    eachComponent(
      {
        isMet: ({ name }, plan) => countPdbs(plan, name) <= 1,
        problem: ({ name }, plan) =>
          `the ${name} pods are in ${countPdbs(plan, name)} PodDisruptionBudgets (PDBs), so they can't be evicted`,
      },
      {
        appliesTo: ({ name }, plan) => servingGroups(plan).some(({ components }) => components.includes(name)),
        isMet: ({ name }, plan) => countPdbs(plan, name) > 0,
        problem: ({ name, replicas }) =>
          `the ${name} pods have no PodDisruptionBudget (PDB), so drains may evict all ${replicas} pods at once`,
      },
    ),
    each((plan) => servingGroups(plan).map((group) => worstDrain(plan, group)), {
      // Pods in two PDBs can't be evicted.
      appliesTo: ({ group }, plan) => group.components.every((name) => countPdbs(plan, name) <= 1),
      isMet: ({ evicted, spare }) => evicted === 0 || evicted <= spare,
      problem: ({ group, evicted, total, spare }, plan) =>
        `drains may evict ${formatCount(evicted, 'pod')} at once (${describePdbs(plan, group)}), ` +
        `which leaves ${Math.max(0, total - evicted)} of ${total} ${replicatesData(group) ? 'copies' : 'pods'}, but serving needs ${total - spare}`,
      inProps: ({ group, spare }) => (spare < 1 ? fixesOfHint(group.moreBy) : []),
      inPatch: ({ group, spare }, plan) =>
        spare >= 1 && pdbsOfGroup(plan, group).length === 1 ? [suggestMaxUnavailable(spare)] : [],
    }),
  ],
};

/** Returns the groups that must serve during a drain. */
function servingGroups(plan: WorkloadPlan): GroupPlan[] {
  return plan.guarantees.servesDuringMaintenance ? redundantGroups(plan) : [];
}

function countPdbs({ pdbs }: WorkloadPlan, component: string): number {
  return pdbs.filter(({ components }) => components.includes(component)).length;
}

function suggestMaxUnavailable(pods: number): Fix {
  return fix`set maxUnavailable: ${pods}`;
}

/**
 * Returns the copies that a group has, can spare, and loses. All drained members may hold copies of the same piece of
 * data. In groups of interchangeable pods, each pod counts as a copy.
 */
function worstDrain(plan: WorkloadPlan, group: GroupPlan) {
  const [total, needed] = replicatesData(group)
    ? [group.copies, group.servesWith]
    : [countGroupMembers(plan, group), 1];
  return { group, total, spare: total - needed, evicted: maxConcurrentEvictions(plan, group) };
}

function pdbsOfGroup(plan: WorkloadPlan, group: GroupPlan) {
  return plan.pdbs.filter((pdb) => pdb.components.some((name) => group.components.includes(name)));
}

/**
 * Returns how many pods of a group can be evicted at once in the worst case, in which all evictions that its PDBs allow
 * hit this group.
 */
function maxConcurrentEvictions(plan: WorkloadPlan, group: GroupPlan): number {
  return pdbsOfGroup(plan, group).reduce((sum, pdb) => {
    const pods = componentsOf(plan, group)
      .filter((c) => pdb.components.includes(c.name))
      .reduce((n, c) => n + c.replicas, 0);
    return sum + Math.min(pods, pdb.maxUnavailable);
  }, 0);
}

function describePdbs(plan: WorkloadPlan, group: GroupPlan): string {
  return pdbsOfGroup(plan, group)
    .map((pdb) => `${pdb.maxUnavailable} of ${pdb.components.join(', ')}`)
    .join(' + ');
}
