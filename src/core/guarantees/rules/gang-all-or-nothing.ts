import { eachGroup, RuleDefinition } from './rule-definition';
import { countGroupMembers, isGang } from '../groups';
import { describeGroupPods } from '../words';

export const GANG_ALL_OR_NOTHING: RuleDefinition = {
  id: 'gang/all-or-nothing',
  proves:
    "Pods that can only work together start together or not at all. Otherwise two half-started jobs could wait for each other's resources forever.",
  source:
    'Kueue, Setup All-or-nothing with ready Pods: https://kueue.sigs.k8s.io/docs/tasks/manage/setup_wait_for_pods_ready/ ' +
    '(two Jobs whose Pods all need to run at once may deadlock on the same resources)',
  checks: [
    eachGroup({
      appliesTo: (group, plan) => isGang(plan, group),
      isMet: ({ gangScheduler }) => gangScheduler !== undefined,
      problem: (group, plan) =>
        `the ${countGroupMembers(plan, group)} ${describeGroupPods(plan, group)} can only work together, but no queue or scheduler starts all of them or none`,
    }),
  ],
};
