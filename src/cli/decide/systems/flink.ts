import { pauseGaps } from './pause';
import { Skill } from '../../../core/props/decision';
import { operations } from '../../../systems/flink/operations';
import { operations as onOperator } from '../../../systems/flink/operator/operations';
import { FLINK_OPERATOR_PROJECT } from '../projects';
import { BUILT_IN_MECHANISM, operatorMechanism, SystemProfile } from '../system';

export const FLINK_PROFILE: SystemProfile = {
  id: 'flink',
  title: 'Flink',
  kind: 'stream',
  skill: Skill.FLINK,
  features: { autoscaling: 'autoscaling' },
  // The leading JobManager is elected through the API server, so a standby in a second zone is enough.
  minimumSize: () => ({ zones: 2 }),
  gaps: pauseGaps,
  mechanisms: () => [
    { ...BUILT_IN_MECHANISM, operations: operations(true) },
    { ...operatorMechanism(FLINK_OPERATOR_PROJECT), operations: onOperator(true) },
  ],
};
