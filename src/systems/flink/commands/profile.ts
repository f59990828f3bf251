import { Skill } from '../../../core/props/decision';
import { BUILT_IN_MECHANISM, operatorMechanism, SystemProfile } from '../../../support/decide/profile';
import { Project } from '../../../support/decide/projects';
import { pauseGaps } from '../../../support/decide/risks';
import { operations } from '../operations';
import { operations as onOperator } from '../operator/operations';

const FLINK_OPERATOR_PROJECT: Project = {
  id: 'flink-operator',
  title: 'Flink operator',
  version: '1.15',
  apiVersion: 'v1beta1',
  topTwoPercent: 41,
  latestReleaseDate: '2026-05-26',
  source: 'https://github.com/apache/flink-kubernetes-operator/tree/release-1.15.0',
};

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
