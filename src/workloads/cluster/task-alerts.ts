import { drillAlerts } from './drill-alerts';
import { Rule } from '../../core/guarantees/rule';
import { Alert, MINUTE } from '../../core/metrics/alerts';
import { failedJobsCondition, failedCronJobCondition } from '../../core/metrics/job-outcomes';
import { AlertSeverity, BackupPlan, TaskKind, WorkloadPlan } from '../../core/plan';
import { BACKUP_TASK } from '../../render/backup-schedules';
import { partName, TASK_HASH_LENGTH } from '../../render/builtin/names';

/*
 * The alerts that follow from a cluster's plan, whatever its system. They read kube-state-metrics, so they need no
 * exporter.
 */

/**
 * Returns the alerts for failed Jobs and drills, and for backups if a task makes them. `prefix`: the first word of
 * their names, such as `Valkey`.
 */
export function taskAlerts(prefix: string, plan: WorkloadPlan): Alert[] {
  const { backup, tasks } = plan;
  const makesBackups =
    backup !== undefined && tasks.some(({ name, kind }) => name === BACKUP_TASK && kind === TaskKind.CRON_JOB);
  return [
    jobFailedAlert(prefix, plan),
    ...(makesBackups ? [backupFailedAlert(prefix, plan), backupOldAlert(prefix, plan, backup)] : []),
    ...drillAlerts(prefix, plan),
  ];
}

/**
 * Returns the alert for a failed Job of a task. It matches the Jobs by a name pattern, because grants add tasks after
 * the plan is made.
 */
export function jobFailedAlert(
  prefix: string,
  { name, namespaceName }: Pick<WorkloadPlan, 'name' | 'namespaceName'>,
): Alert {
  return {
    name: `${prefix}JobFailed`,
    rule: Rule.GUARANTEES_CONTRADICTION.id,
    severity: AlertSeverity.WARNING,
    expression: failedJobsCondition(namespaceName, `${name}-[a-z]+-[0-9a-f]{${TASK_HASH_LENGTH}}`),
    forSeconds: 2 * MINUTE,
    summary:
      'The Job {{ $labels.job_name }} has failed and does not try again, so the cluster may differ from its declaration.',
  };
}

function backupFailedAlert(prefix: string, plan: WorkloadPlan): Alert {
  return {
    name: `${prefix}BackupFailed`,
    rule: Rule.RECOVERY_PROVIDED.id,
    severity: AlertSeverity.WARNING,
    expression: failedCronJobCondition(plan.namespaceName, partName(plan, BACKUP_TASK)),
    forSeconds: 2 * MINUTE,
    summary: 'The backup {{ $labels.job_name }} has failed, and no later one has succeeded.',
  };
}

/**
 * Returns PromQL for the age of the newest backup in seconds. A backup has the data of its start. Without any metric,
 * the age counts from 1970.
 */
export function backupAgeQuery(plan: WorkloadPlan): string {
  const namespace = `namespace="${plan.namespaceName}"`;
  const cronJob = partName(plan, BACKUP_TASK);
  // Jobs of `kubectl create job --from` have any name, but the same owner.
  const succeeded = `kube_job_complete{${namespace}, condition="true"} == 1 and on (job_name) kube_job_owner{${namespace}, owner_kind="CronJob", owner_name="${cronJob}"}`;
  const start = `max(kube_job_status_start_time{${namespace}} and on (job_name) (${succeeded}))`;
  // for Jobs that were deleted, and for the time before the first backup
  const fallbacks = ['status_last_successful_time', 'created'].map(
    (metric) => `max(kube_cronjob_${metric}{${namespace}, cronjob="${cronJob}"})`,
  );
  return `time() - (${[start, ...fallbacks, 'vector(0)'].join(' or ')})`;
}

/**
 * Returns the age that the newest backup may have. The schedule provides less than `recoveryPoint` only if the user has
 * accepted that risk.
 */
export function maxBackupAgeSeconds({ guarantees }: WorkloadPlan, { losesSeconds }: BackupPlan): number {
  return Math.max(guarantees.recoveryPointSeconds ?? 0, losesSeconds);
}

function backupOldAlert(prefix: string, plan: WorkloadPlan, backup: BackupPlan): Alert {
  const seconds = maxBackupAgeSeconds(plan, backup);
  return {
    name: `${prefix}BackupOld`,
    rule: Rule.RECOVERY_PROVIDED.id,
    severity: plan.guarantees.recoveryPointSeconds === undefined ? AlertSeverity.WARNING : AlertSeverity.CRITICAL,
    expression: `${backupAgeQuery(plan)} > ${seconds}`,
    // for the start of the backup's pod, and for a restart of kube-state-metrics
    forSeconds: 5 * MINUTE,
    summary: `There is no backup of the last ${seconds} s, or kube-state-metrics reports none.`,
  };
}
