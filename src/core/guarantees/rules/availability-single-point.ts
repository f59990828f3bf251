import { RuleDefinition } from './rule-definition';
import { Failure, GroupPlan, PromisePlan, Takeover, WorkloadPlan } from '../../plan';
import { replicatesData, countGroupMembers, pausesOnPodLoss } from '../groups';
import { formatCount, suggestMorePods, describeGroupPods } from '../words';

export const AVAILABILITY_SINGLE_POINT: RuleDefinition = {
  id: 'availability/single-point',
  proves:
    'If the workload must survive a failure or serve during maintenance, no group depends on a single pod, on the return of the same pod, or on all of its copies.',
  source:
    'Kubernetes, Specifying a Disruption Budget, "Single-instance Stateful Application": ' +
    'https://kubernetes.io/docs/tasks/run-application/configure-pdb/ (a single instance either tolerates downtime or blocks drains); ' +
    'Kubernetes, Force Delete StatefulSet Pods: https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/ ' +
    '(a pod on a lost node is not replaced until someone confirms that the node is gone)',
  check: (plan) => {
    if (plan.promise.survives === Failure.NONE && !plan.promise.servesDuringMaintenance) {
      return [];
    }
    return plan.groups
      .filter((group) => !pausesOnPodLoss(group))
      .flatMap((group) => {
        const found = findSinglePointOfFailure(plan, group);
        return found
          ? [
              {
                ...found,
                change: `${found.change}, or lower the guarantees to ${formatLoweredGuarantees(plan.promise)}`,
              },
            ]
          : [];
      });
  },
};

function findSinglePointOfFailure(plan: WorkloadPlan, group: GroupPlan) {
  const members = countGroupMembers(plan, group);
  if (members === 1) {
    const minPods = group.votes || group.acknowledgedBy !== undefined ? 3 : 2;
    return {
      problem: `there is only 1 ${describeGroupPods(plan, group, 'pod')}, so no other can take over while it is down`,
      change: suggestMorePods(plan, group, minPods),
    };
  }
  if (group.takeover === Takeover.SAME_POD) {
    return {
      problem: `none of the ${members} ${describeGroupPods(plan, group)} takes over when another is lost, so the same pod must come back`,
      change: 'use an agent or an operator that promotes another member',
    };
  }
  // With other values of survives, replication/copies and quorum/majority do this calculation.
  if (plan.promise.survives === Failure.NONE && replicatesData(group) && group.copies <= group.servesWith) {
    return {
      problem: `the ${describeGroupPods(plan, group)} keep ${formatCount(group.copies, 'copy', 'copies')} of the data and need ${group.servesWith} to serve, so none of them can restart`,
      change: `keep ${group.servesWith + 1} copies`,
    };
  }
  return undefined;
}

function formatLoweredGuarantees(promise: PromisePlan): string {
  return [
    ...(promise.survives === Failure.NONE ? [] : ['survives: Failure.NONE']),
    ...(promise.servesDuringMaintenance ? ['servesDuringMaintenance: false'] : []),
  ].join(', ');
}
