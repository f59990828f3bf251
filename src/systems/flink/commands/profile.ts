import { Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, operatorMechanism, SystemProfile } from '../../../support/decide/profile';
import { FLINK_OPERATOR_PROJECT } from '../../../support/decide/projects';
import { pauseGaps } from '../../../support/decide/risks';
import { operations } from '../operations';
import { operations as onOperator } from '../operator/operations';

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
