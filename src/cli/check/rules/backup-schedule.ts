import { ChangeJudgement, ChangeRule } from './rule-definition';
import { SUPPORTED_SYSTEMS } from '../../../catalogue/systems';
import { KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { BACKUP_CRON_JOB, BackupScheduleKind, readSchedule } from '../../../render/backup-schedules';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { INSTANCE_LABEL } from '../../../render/builtin/names';
import { readDeclaredGuarantees } from '../../model/read/declared-guarantees';
import { differencesUnder } from '../diff/change';
import { Change } from '../diff/manifest-diff';
import { ChangeClass } from '../risk/change-class';

const BACKUP_SCHEDULE_KINDS = [BACKUP_CRON_JOB, ...SUPPORTED_SYSTEMS.flatMap((one) => one.backupSchedule ?? [])];

export const BACKUP_SCHEDULE: ChangeRule = {
  id: 'change/backup-schedule',
  class: ChangeClass.TWO_STEPS,
  proves:
    "The schedule of a cluster's backups is not suspended or removed while the cluster stays, and does not become too rare for its `recoveryPoint` (RPO).",
  source:
    'Kubernetes, CronJob, Schedule suspension: https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#schedule-suspension',
  judge: (change, remaining, { next }) => {
    const object = (change.after ?? change.before)!;
    const kind = isLibraryObject(object) ? BACKUP_SCHEDULE_KINDS.find(({ matches }) => matches(object)) : undefined;
    if (!kind || remaining.length === 0) return [];
    const problem = findNewProblem(kind, change, next.filter(belongsToClusterOf(object)));
    if (!problem) return [];
    const fields = change.before && change.after ? differencesUnder(remaining, problem.path) : remaining;
    return fields.map((field) => ({ ...field, remedy: problem.remedy }));
  },
};

function belongsToClusterOf(schedule: KubeObject): (object: KubeObject) => boolean {
  return (object) =>
    labelOf(object, INSTANCE_LABEL) === labelOf(schedule, INSTANCE_LABEL) &&
    objectNameOf(object).namespace === objectNameOf(schedule).namespace;
}

/** `cluster`: the new objects of the schedule's cluster. */
function findNewProblem(
  kind: BackupScheduleKind,
  { before, after }: Change,
  cluster: KubeObject[],
): ChangeJudgement | undefined {
  const { recoveryPointSeconds: rpo } = readDeclaredGuarantees(cluster);
  const stated = `the cluster states a recoveryPoint (RPO) of ${rpo} s`;
  const stopped = `no more backups are made${rpo === undefined ? '' : `, although ${stated}`}: keep the schedule running, or let this rule through`;
  // The comparison of a system reports its removed CronJob, and that of a custom resource the end of its backups.
  if (!after) return cluster.some((one) => kind.expectsBackups?.(one)) ? { path: [], remedy: stopped } : undefined;

  const previous = before && readSchedule(kind, before);
  const schedule = readSchedule(kind, after);
  if ('stoppedBy' in schedule) {
    const isNew = previous ? 'cron' in previous : rpo !== undefined;
    return isNew ? { path: ['spec', ...schedule.stoppedBy.split('.')], remedy: stopped } : undefined;
  }
  const { intervalSeconds } = schedule;
  const isRarer = !previous || ('cron' in previous && intervalSeconds > previous.intervalSeconds);
  // a copy takes time too, so an interval as long as the RPO is too long
  if (kind.archivesLog || !isRarer || intervalSeconds < (rpo ?? Infinity)) return undefined;
  return {
    path: ['spec', kind.scheduleField],
    remedy: `backups start up to ${intervalSeconds} s apart, although ${stated}: start them more often, or raise recoveryPoint`,
  };
}
