import { RuleViolation, RuleDefinition } from './rule-definition';
import { BackupPlan, PromisePlan, WorkloadPlan } from '../../plan';
import { durableCheckpointIntervals } from '../groups';
import { DECLARE_CHECKPOINTS } from '../words';

export const RECOVERY_PROVIDED: RuleDefinition = {
  id: 'recovery/provided',
  proves:
    '`recoveryPoint` (RPO) is guaranteed only by backups or checkpoints outside of the pods that are frequent enough, and `recoveryTime` (RTO) only by backups that are restored in time.',
  source:
    'By definition: replicas protect from failures, but not from disasters such as a deleted namespace or a wrong write that is replicated to all copies. ' +
    'Those need a backup or a mirror elsewhere.',
  check: (plan) =>
    plan.backup
      ? validateBackupObjectives(plan.promise, plan.backup)
      : [
          ...validateRecoveryPoint(plan),
          ...missingBackupFindings('recoveryTime', 'RTO', plan.promise.recoveryTimeSeconds),
        ],
};

function validateBackupObjectives(
  { recoveryPointSeconds = Infinity, recoveryTimeSeconds = Infinity }: PromisePlan,
  backup: BackupPlan,
): RuleViolation[] {
  return [
    ...(backup.losesSeconds <= recoveryPointSeconds
      ? []
      : [
          {
            problem: `recoveryPoint (RPO) is ${recoveryPointSeconds} s, but a restore can lose the writes of ${backup.losesSeconds} s`,
            change: `raise recoveryPoint to ${backup.losesSeconds} s, or make backups more often and faster: their duration is the volume's size divided by backup.speed`,
          },
        ]),
    ...(backup.restoresSeconds <= recoveryTimeSeconds
      ? []
      : [
          {
            problem: `recoveryTime (RTO) is ${recoveryTimeSeconds} s, but restoring a full volume takes ${backup.restoresSeconds} s`,
            change: `measure a restore and write its speed in backup.speed, or raise recoveryTime to ${backup.restoresSeconds} s`,
          },
        ]),
  ];
}

function validateRecoveryPoint(plan: WorkloadPlan): RuleViolation[] {
  const rpoSeconds = plan.promise.recoveryPointSeconds;
  const intervals = durableCheckpointIntervals(plan);
  if (rpoSeconds === undefined) return [];
  if (intervals.length === 0 && plan.groups.some(({ progress }) => progress)) {
    return [
      {
        problem: `recoveryPoint (RPO) is ${rpoSeconds} s, but no checkpoints are stored outside of the pods`,
        change: `${DECLARE_CHECKPOINTS}, and make one every ${rpoSeconds} s or less`,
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
          change: `make a checkpoint every ${rpoSeconds} s or less, or raise recoveryPoint`,
        },
      ];
}

function missingBackupFindings(guarantee: string, objective: 'RPO' | 'RTO', seconds: number | undefined) {
  return seconds === undefined
    ? []
    : [
        {
          problem: `${guarantee} (${objective}) is ${seconds} s, but that needs a backup or a mirror, which this workload does not have`,
          change: `remove ${guarantee}, and back up by other means`,
        },
      ];
}
