import { each, RuleDefinition } from './rule-definition';
import { Failure, GroupPlan, LossEffect, WorkloadPlan } from '../../plan';
import { componentsOf, countGroupMembers } from '../groups';
import { describeGroupPods, suggestState } from '../words';

export const CHECKPOINT_DURABLE: RuleDefinition = {
  id: 'checkpoint/durable',
  proves:
    'Interrupted work continues from a checkpoint that was saved outside of the pods, and does not start from the beginning. ' +
    'One worker without accelerators needs no checkpoints, unless it must survive a failure.',
  source:
    'Flink, Checkpoint Storage: https://nightlies.apache.org/flink/flink-docs-stable/docs/ops/state/checkpoints/ ' +
    '(highly available storage for production setups); TensorFlow, Fault tolerance: ' +
    'https://www.tensorflow.org/tutorials/distribute/multi_worker_with_keras#fault_tolerance',
  checks: [
    each(
      ({ groups }) => groups.filter(({ lossOfOne, progress }) => lossOfOne !== LossEffect.NOTHING && progress),
      {
        isMet: (group, plan) => group.progress!.everySeconds !== undefined || mayStartOver(plan, group),
        problem: (group, plan) =>
          `the ${describeGroupPods(plan, group)} make no checkpoints, so the loss of one pod discards all work`,
        inProps: (_, { site }) => [suggestState(site)],
      },
      {
        appliesTo: ({ progress }) => progress!.everySeconds !== undefined,
        isMet: ({ progress }) => progress!.keptOutside,
        problem: (group, plan) =>
          `the ${describeGroupPods(plan, group)} make a checkpoint every ${group.progress!.everySeconds} s, but store it locally, so it is lost with them`,
        inProps: (_, { site }) => [suggestState(site)],
      },
    ),
  ],
};

/**
 * Whether the work is cheap enough to restart without a checkpoint. The rules for `delivery`, `recoveryPoint` and
 * interruptible nodes still demand checkpoints of such work.
 */
function mayStartOver(plan: WorkloadPlan, group: GroupPlan): boolean {
  const hasAccelerators = componentsOf(plan, group).some(
    ({ resources }) => Object.keys(resources.extendedResources ?? {}).length > 0,
  );
  return plan.guarantees.survives === Failure.NONE && countGroupMembers(plan, group) === 1 && !hasAccelerators;
}
