import { each, RuleDefinition } from './rule-definition';
import { Failure, Takeover } from '../../plan';
import { fixesOfHint } from '../fix';
import { countGroupMembers, pausesOnPodLoss, replicatesData } from '../groups';
import { describeGroupPods, formatCount } from '../words';

export const AVAILABILITY_SINGLE_POINT: RuleDefinition = {
  id: 'availability/single-point',
  proves:
    'If the workload must survive a failure or serve during maintenance, no group depends on a single pod, on the return of the same pod, or on all of its copies.',
  source:
    'Kubernetes, Specifying a Disruption Budget, "Single-instance Stateful Application": ' +
    'https://kubernetes.io/docs/tasks/run-application/configure-pdb/ (a single instance either tolerates downtime or blocks drains); ' +
    'Kubernetes, Force Delete StatefulSet Pods: https://kubernetes.io/docs/tasks/run-application/force-delete-stateful-set-pod/ ' +
    '(a pod on a lost node is not replaced until someone confirms that the node is gone)',
  appliesTo: ({ guarantees }) => guarantees.survives !== Failure.NONE || guarantees.servesDuringMaintenance,
  checks: [
    each(
      ({ groups }) => groups.filter((group) => !pausesOnPodLoss(group)),
      {
        isMet: (group, plan) => countGroupMembers(plan, group) !== 1,
        problem: (group, plan) =>
          `there is only 1 ${describeGroupPods(plan, group, 'pod')}, so no other can take over while it is down`,
        inProps: ({ moreBy }) => fixesOfHint(moreBy),
      },
      {
        isMet: ({ takeover }) => takeover !== Takeover.SAME_POD,
        problem: (group, plan) =>
          `none of the ${countGroupMembers(plan, group)} ${describeGroupPods(plan, group)} takes over when another is lost, so the same pod must come back`,
      },
      {
        // With other values of survives, replication/copies and quorum/majority do this calculation.
        appliesTo: (group, { guarantees }) => guarantees.survives === Failure.NONE && replicatesData(group),
        isMet: ({ copies, servesWith }) => copies > servesWith,
        problem: (group, plan) =>
          `the ${describeGroupPods(plan, group)} keep ${formatCount(group.copies, 'copy', 'copies')} of the data and need ${group.servesWith} to serve, so none of them can restart`,
      },
    ),
  ],
};
