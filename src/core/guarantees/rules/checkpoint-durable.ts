import { Finding, RuleDefinition } from './rule-definition';
import { GroupPlan, LossEffect, WorkloadPlan } from '../../plan';
import { DECLARE_CHECKPOINTS, podsOf } from '../words';

export const CHECKPOINT_DURABLE: RuleDefinition = {
  id: 'checkpoint/durable',
  proves:
    'Interrupted work continues from a checkpoint that was saved outside of the pods, and does not start from the beginning.',
  source:
    'Flink, Checkpoint Storage: https://nightlies.apache.org/flink/flink-docs-stable/docs/ops/state/checkpoints/ ' +
    '(highly available storage for production setups); TensorFlow, Fault tolerance: ' +
    'https://www.tensorflow.org/tutorials/distribute/multi_worker_with_keras#fault_tolerance',
  check: (plan) =>
    plan.groups.filter(({ lossOfOne }) => lossOfOne !== LossEffect.NOTHING).flatMap((group) => missing(plan, group)),
};

function missing(plan: WorkloadPlan, group: GroupPlan): Finding[] {
  const { progress } = group;
  if (!progress) return [];
  if (progress.everySeconds === undefined) {
    return [
      {
        problem: `the ${podsOf(plan, group)} make no checkpoints, so the loss of one pod discards all work`,
        change: DECLARE_CHECKPOINTS,
      },
    ];
  }
  return progress.keptOutside
    ? []
    : [
        {
          problem: `the ${podsOf(plan, group)} make a checkpoint every ${progress.everySeconds} s, but store it locally, so it is lost with them`,
          change: 'store checkpoints in an object store or on a shared volume',
        },
      ];
}
