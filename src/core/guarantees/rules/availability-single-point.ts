import { RuleDefinition, RuleViolation } from './rule-definition';
import { Failure, GroupPlan, Takeover, WorkloadPlan } from '../../plan';
import { fixesOfHint } from '../fix';
import { replicatesData, countGroupMembers, pausesOnPodLoss } from '../groups';
import { formatCount, describeGroupPods } from '../words';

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
    if (plan.guarantees.survives === Failure.NONE && !plan.guarantees.servesDuringMaintenance) {
      return [];
    }
    return plan.groups
      .filter((group) => !pausesOnPodLoss(group))
      .flatMap((group) => findSinglePointOfFailure(plan, group) ?? []);
  },
};

function findSinglePointOfFailure(plan: WorkloadPlan, group: GroupPlan): RuleViolation | undefined {
  const members = countGroupMembers(plan, group);
  if (members === 1) {
    return {
      problem: `there is only 1 ${describeGroupPods(plan, group, 'pod')}, so no other can take over while it is down`,
      inProps: fixesOfHint(group.moreBy),
    };
  }
  if (group.takeover === Takeover.SAME_POD) {
    return {
      problem: `none of the ${members} ${describeGroupPods(plan, group)} takes over when another is lost, so the same pod must come back`,
    };
  }
  // With other values of survives, replication/copies and quorum/majority do this calculation.
  if (plan.guarantees.survives === Failure.NONE && replicatesData(group) && group.copies <= group.servesWith) {
    return {
      problem: `the ${describeGroupPods(plan, group)} keep ${formatCount(group.copies, 'copy', 'copies')} of the data and need ${group.servesWith} to serve, so none of them can restart`,
    };
  }
  return undefined;
}
