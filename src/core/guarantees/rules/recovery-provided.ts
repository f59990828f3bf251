import { Finding, RuleDefinition } from './rule-definition';
import { BackupPlan, PromisePlan, WorkloadPlan } from '../../plan';
import { checkpointsOutside } from '../groups';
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
      ? ofBackup(plan.promise, plan.backup)
      : [...point(plan), ...refused('recoveryTime', 'RTO', plan.promise.recoveryTimeSeconds)],
};

function ofBackup(
  { recoveryPointSeconds = Infinity, recoveryTimeSeconds = Infinity }: PromisePlan,
  backup: BackupPlan,
): Finding[] {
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

function point(plan: WorkloadPlan): Finding[] {
  const promised = plan.promise.recoveryPointSeconds;
  const kept = checkpointsOutside(plan);
  if (promised === undefined) return [];
  if (kept.length === 0 && plan.groups.some(({ progress }) => progress)) {
    return [
      {
        problem: `recoveryPoint (RPO) is ${promised} s, but no checkpoints are stored outside of the pods`,
        change: `${DECLARE_CHECKPOINTS}, and make one every ${promised} s or less`,
      },
    ];
  }
  if (kept.length === 0) return refused('recoveryPoint', 'RPO', promised);
  const seconds = Math.max(...kept);
  return seconds <= promised
    ? []
    : [
        {
          problem: `recoveryPoint (RPO) is ${promised} s, but checkpoints are made every ${seconds} s`,
          change: `make a checkpoint every ${promised} s or less, or raise recoveryPoint`,
        },
      ];
}

function refused(guarantee: string, objective: 'RPO' | 'RTO', seconds: number | undefined) {
  return seconds === undefined
    ? []
    : [
        {
          problem: `${guarantee} (${objective}) is ${seconds} s, but that needs a backup or a mirror, which this workload does not have`,
          change: `remove ${guarantee}, and back up by other means`,
        },
      ];
}
