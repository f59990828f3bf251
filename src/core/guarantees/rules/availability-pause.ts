import { eachGroup, RuleDefinition } from './rule-definition';
import { LossEffect } from '../../plan';
import { pausesOnPodLoss } from '../groups';
import { describeGroupPods } from '../words';

export const AVAILABILITY_PAUSE: RuleDefinition = {
  id: 'availability/pause',
  proves: "With `servesDuringMaintenance`, no group's work pauses or restarts when one pod restarts.",
  source:
    'By definition of the guarantee; seen for example in Flink, Task Failure Recovery: ' +
    'https://nightlies.apache.org/flink/flink-docs-stable/docs/ops/state/task_failure_recovery/ (a lost task restarts its region from the last checkpoint)',
  appliesTo: ({ guarantees }) => guarantees.servesDuringMaintenance,
  checks: [
    eachGroup({
      isMet: (group) => !pausesOnPodLoss(group),
      problem: (group, plan) =>
        `the work of the ${describeGroupPods(plan, group)} ${group.lossOfOne === LossEffect.START_OVER ? 'restarts from its last checkpoint' : 'pauses'} whenever one pod restarts`,
    }),
  ],
};
