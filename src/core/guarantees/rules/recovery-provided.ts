import { each, RuleDefinition } from './rule-definition';
import { fastestRestoreSeconds } from '../../plan';
import { allOf } from '../fix';
import { durableCheckpointIntervals } from '../groups';
import { suggestCheckpointEvery, suggestState, USUAL_CHECKPOINT_SECONDS } from '../words';

const NO_BACKUP = 'that needs a backup or a mirror, which this workload does not have';

export const RECOVERY_PROVIDED: RuleDefinition = {
  id: 'recovery/provided',
  proves:
    '`recoveryPoint` (RPO) is guaranteed only by backups or checkpoints outside of the pods that are frequent enough, and `recoveryTime` (RTO) only by backups or volume snapshots that are restored in time.',
  source:
    'By definition: replicas protect from failures, but not from disasters such as a deleted namespace or a wrong write that is replicated to all copies. ' +
    'Those need a backup or a mirror elsewhere.',
  checks: [
    each(
      ({ guarantees }) => declared(guarantees.recoveryPointSeconds),
      {
        isMet: (rpo, { backup }) => !backup || backup.losesSeconds <= rpo,
        problem: (rpo, { backup }) =>
          `recoveryPoint (RPO) is ${rpo} s, but a restore can lose the writes of ${backup!.losesSeconds} s`,
      },
      {
        isMet: (_, { backup, groups }) => backup !== undefined || groups.some(({ progress }) => progress),
        problem: (rpo) => `recoveryPoint (RPO) is ${rpo} s, but ${NO_BACKUP}`,
      },
      {
        appliesTo: (_, { backup }) => !backup,
        isMet: (_, plan) => durableCheckpointIntervals(plan).length > 0,
        problem: (rpo) => `recoveryPoint (RPO) is ${rpo} s, but no checkpoints are stored outside of the pods`,
        // Checkpoints are at least one second apart.
        inProps: (rpo, { site }) =>
          rpo > 0 ? [allOf(suggestState(site), suggestCheckpointEvery(Math.min(rpo, USUAL_CHECKPOINT_SECONDS)))] : [],
      },
      {
        appliesTo: (_, { backup }) => !backup,
        isMet: (rpo, plan) => Math.max(...durableCheckpointIntervals(plan)) <= rpo,
        problem: (rpo, plan) =>
          `recoveryPoint (RPO) is ${rpo} s, but checkpoints are made every ${Math.max(...durableCheckpointIntervals(plan))} s`,
        inProps: (rpo) => (rpo > 0 ? [suggestCheckpointEvery(rpo)] : []),
      },
    ),
    each(
      ({ guarantees }) => declared(guarantees.recoveryTimeSeconds),
      {
        isMet: (_, { backup }) => backup !== undefined,
        problem: (rto) => `recoveryTime (RTO) is ${rto} s, but ${NO_BACKUP}`,
      },
      {
        isMet: (rto, { backup }) => fastestRestoreSeconds(backup!) <= rto,
        problem: (rto, { backup }) =>
          `recoveryTime (RTO) is ${rto} s, but restoring a full volume takes ${fastestRestoreSeconds(backup!)} s`,
      },
    ),
  ],
};

function declared(seconds: number | undefined): number[] {
  return seconds === undefined ? [] : [seconds];
}
