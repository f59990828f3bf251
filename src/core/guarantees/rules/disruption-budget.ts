import { RuleViolation, RuleDefinition } from './rule-definition';
import { GroupPlan, WorkloadPlan } from '../../plan';
import { fix, fixesOfHint } from '../fix';
import { componentsOf, redundantGroups, replicatesData, countGroupMembers } from '../groups';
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
  check: (plan) => [
    ...validateDrainsComplete(plan),
    ...(plan.guarantees.servesDuringMaintenance ? [...validatePdbsExist(plan), ...validateEvictionLimits(plan)] : []),
  ],
};

function pdbsOfComponent(plan: WorkloadPlan, component: string) {
  return plan.pdbs.filter((pdb) => pdb.components.includes(component));
}

function validateDrainsComplete(plan: WorkloadPlan): RuleViolation[] {
  const withoutEvictions = plan.pdbs
    .filter((pdb) => pdb.maxUnavailable < 1)
    .map((pdb) => ({
      problem: `the PodDisruptionBudget (PDB) of the ${pdb.components.join(' and ')} pods allows ${pdb.maxUnavailable} evictions, so node drains never complete`,
      ...suggestMaxUnavailable(1),
    }));
  const inSeveralPdbs = plan.components
    .filter((c) => pdbsOfComponent(plan, c.name).length > 1)
    .map((component) => ({
      problem: `the ${component.name} pods are in ${pdbsOfComponent(plan, component.name).length} PodDisruptionBudgets (PDBs), so they can't be evicted`,
    }));
  return [...withoutEvictions, ...inSeveralPdbs];
}

/** Reports components without a PDB: drains may evict all of their pods at once. */
function validatePdbsExist(plan: WorkloadPlan): RuleViolation[] {
  const needingPdb = new Set(redundantGroups(plan).flatMap((group) => componentsOf(plan, group)));
  return [...needingPdb]
    .filter((component) => pdbsOfComponent(plan, component.name).length === 0)
    .map((component) => ({
      problem: `the ${component.name} pods have no PodDisruptionBudget (PDB), so drains may evict all ${component.replicas} pods at once`,
    }));
}

function validateEvictionLimits(plan: WorkloadPlan): RuleViolation[] {
  return redundantGroups(plan).flatMap((group) => {
    // Pods in two PDBs can't be evicted. validateDrainsComplete() reports them.
    if (group.components.some((name) => pdbsOfComponent(plan, name).length > 1)) {
      return [];
    }
    const allowed = maxConcurrentEvictions(plan, group);
    const left = totalCopies(plan, group) - Math.min(totalCopies(plan, group), allowed);
    if (allowed === 0 || left >= copiesNeededToServe(group)) {
      return [];
    }
    return [
      {
        problem:
          `drains may evict ${formatCount(allowed, 'pod')} at once (${describePdbs(plan, group)}), ` +
          `which leaves ${left} of ${totalCopies(plan, group)} ${replicatesData(group) ? 'copies' : 'pods'}, but serving needs ${copiesNeededToServe(group)}`,
        ...suggestTighterPdb(plan, group),
      },
    ];
  });
}

function suggestTighterPdb(plan: WorkloadPlan, group: GroupPlan): Partial<RuleViolation> {
  const spare = totalCopies(plan, group) - copiesNeededToServe(group);
  if (spare < 1) return { inProps: fixesOfHint(group.moreBy) };
  return pdbsOfGroup(plan, group).length > 1 ? {} : suggestMaxUnavailable(spare);
}

function suggestMaxUnavailable(pods: number): Partial<RuleViolation> {
  return { inPatch: [fix`set maxUnavailable: ${pods}`] };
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

/**
 * Returns the number of copies from which evictions are subtracted, because all drained members may hold copies of the
 * same piece of data. In groups of interchangeable pods, each pod counts as a copy.
 */
function totalCopies(plan: WorkloadPlan, group: GroupPlan): number {
  return replicatesData(group) ? group.copies : countGroupMembers(plan, group);
}

function copiesNeededToServe(group: GroupPlan): number {
  return replicatesData(group) ? group.servesWith : 1;
}

function describePdbs(plan: WorkloadPlan, group: GroupPlan): string {
  return pdbsOfGroup(plan, group)
    .map((pdb) => `${pdb.maxUnavailable} of ${pdb.components.join(', ')}`)
    .join(' + ');
}
