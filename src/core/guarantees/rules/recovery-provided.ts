import { RuleViolation, RuleDefinition } from './rule-definition';
import { BackupPlan, GuaranteeFacts, WorkloadPlan } from '../../plan';
import { allOf, Fix } from '../fix';
import { durableCheckpointIntervals } from '../groups';
import { suggestCheckpointEvery, suggestState, USUAL_CHECKPOINT_SECONDS } from '../words';

export const RECOVERY_PROVIDED: RuleDefinition = {
  id: 'recovery/provided',
  proves:
    '`recoveryPoint` (RPO) is guaranteed only by backups or checkpoints outside of the pods that are frequent enough, and `recoveryTime` (RTO) only by backups that are restored in time.',
  source:
    'By definition: replicas protect from failures, but not from disasters such as a deleted namespace or a wrong write that is replicated to all copies. ' +
    'Those need a backup or a mirror elsewhere.',
  check: (plan) =>
    plan.backup
      ? validateBackupObjectives(plan.guarantees, plan.backup)
      : [
          ...validateRecoveryPoint(plan),
          ...missingBackupFindings('recoveryTime', 'RTO', plan.guarantees.recoveryTimeSeconds),
        ],
};

function validateBackupObjectives(
  { recoveryPointSeconds = Infinity, recoveryTimeSeconds = Infinity }: GuaranteeFacts,
  backup: BackupPlan,
): RuleViolation[] {
  return [
    ...(backup.losesSeconds <= recoveryPointSeconds
      ? []
      : [
          {
            problem: `recoveryPoint (RPO) is ${recoveryPointSeconds} s, but a restore can lose the writes of ${backup.losesSeconds} s`,
          },
        ]),
    ...(backup.restoresSeconds <= recoveryTimeSeconds
      ? []
      : [
          {
            problem: `recoveryTime (RTO) is ${recoveryTimeSeconds} s, but restoring a full volume takes ${backup.restoresSeconds} s`,
          },
        ]),
  ];
}

function validateRecoveryPoint(plan: WorkloadPlan): RuleViolation[] {
  const rpoSeconds = plan.guarantees.recoveryPointSeconds;
  const intervals = durableCheckpointIntervals(plan);
  if (rpoSeconds === undefined) return [];
  // Checkpoints are at least one second apart.
  const ifPossible = (fix: Fix) => (rpoSeconds > 0 ? [fix] : []);
  if (intervals.length === 0 && plan.groups.some(({ progress }) => progress)) {
    return [
      {
        problem: `recoveryPoint (RPO) is ${rpoSeconds} s, but no checkpoints are stored outside of the pods`,
        inProps: ifPossible(
          allOf(suggestState(plan.site), suggestCheckpointEvery(Math.min(rpoSeconds, USUAL_CHECKPOINT_SECONDS))),
        ),
      },
    ];
  }
  if (intervals.length === 0) return missingBackupFindings('recoveryPoint', 'RPO', rpoSeconds);
  const seconds = Math.max(...intervals);
  return seconds <= rpoSeconds
    ? []
    : [
        {
          problem: `recoveryPoint (RPO) is ${rpoSeconds} s, but checkpoints are made every ${seconds} s`,
          inProps: ifPossible(suggestCheckpointEvery(rpoSeconds)),
        },
      ];
}

function missingBackupFindings(guarantee: string, objective: 'RPO' | 'RTO', seconds: number | undefined) {
  return seconds === undefined
    ? []
    : [
        {
          problem: `${guarantee} (${objective}) is ${seconds} s, but that needs a backup or a mirror, which this workload does not have`,
        },
      ];
}
