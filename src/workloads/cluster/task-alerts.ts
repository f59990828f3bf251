import { Rule } from '../../core/guarantees/rule';
import { Alert, MINUTE, THRESHOLD } from '../../core/metrics/alerts';
import { failedJobsCondition, failedCronJobCondition, missedScheduleCondition } from '../../core/metrics/job-outcomes';
import { AlertSeverity, BackupPlan, TaskKind, WorkloadPlan } from '../../core/plan';
import { BACKUP_TASK, DRILL_TASK } from '../../render/backup-schedules';
import { partName, TASK_HASH_LENGTH } from '../../render/builtin/names';

/*
 * The alerts that follow from a cluster's plan, whatever its system. They read kube-state-metrics, so they need no
 * exporter.
 */

/**
 * Returns the alerts for failed Jobs and drills, and for backups if a task makes them. `prefix`: the first word of
 * their names, such as `Valkey`. `taskPattern`: as for `jobFailedAlert()`.
 */
export function taskAlerts(prefix: string, plan: WorkloadPlan, taskPattern?: string): Alert[] {
  const { backup, tasks } = plan;
  const makesBackups =
    backup !== undefined && tasks.some(({ name, kind }) => name === BACKUP_TASK && kind === TaskKind.CRON_JOB);
  return [
    jobFailedAlert(prefix, plan, taskPattern),
    ...(makesBackups ? [backupFailedAlert(prefix, plan), backupOldAlert(prefix, plan, backup)] : []),
    ...drillAlerts(prefix, plan),
  ];
}

/**
 * Returns the alert for a failed Job of a task. It matches the Jobs by a name pattern, because grants add tasks after
 * the plan is made. By default a task's name is one word, so that the Jobs of `db-two` are not taken for those of `db`.
 */
export function jobFailedAlert(
  prefix: string,
  { name, namespaceName }: Pick<WorkloadPlan, 'name' | 'namespaceName'>,
  taskPattern = '[a-z]+',
): Alert {
  return {
    name: `${prefix}JobFailed`,
    rule: Rule.GUARANTEES_CONTRADICTION.id,
    severity: AlertSeverity.WARNING,
    expression: failedJobsCondition(namespaceName, `${name}-${taskPattern}-[0-9a-f]{${TASK_HASH_LENGTH}}`),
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
  return {
    name: `${prefix}BackupOld`,
    rule: Rule.RECOVERY_PROVIDED.id,
    severity: plan.guarantees.recoveryPointSeconds === undefined ? AlertSeverity.WARNING : AlertSeverity.CRITICAL,
    expression: `${backupAgeQuery(plan)} > ${THRESHOLD}`,
    threshold: maxBackupAgeSeconds(plan, backup),
    // for the start of the backup's pod, and for a restart of kube-state-metrics
    forSeconds: 5 * MINUTE,
    summary: `There is no backup of the last ${THRESHOLD}, or kube-state-metrics reports none.`,
  };
}

/**
 * Returns the alerts of a cluster's drill, if it has one. `prefix`: the first word of their names, such as `Valkey`.
 */
function drillAlerts(prefix: string, plan: WorkloadPlan): Alert[] {
  const drill = plan.backup?.drill;
  if (!drill) return [];
  const { namespaceName } = plan;
  const cronJob = partName(plan, DRILL_TASK);
  const failed = failedCronJobCondition(namespaceName, cronJob);
  // kube-state-metrics reports an empty reason for those that it does not list, such as PodFailurePolicy
  // (internal/store/job.go).
  const failedByPolicy = `max by (job_name) (kube_job_status_failed{namespace="${namespaceName}", job_name=~"${cronJob}-[0-9]+", reason=~"|PodFailurePolicy"}) > 0`;
  const overdue = missedScheduleCondition(
    namespaceName,
    cronJob,
    { cron: drill.schedule, timeZone: 'Etc/UTC' },
    drill.deadlineSeconds,
  );
  return [
    {
      name: `${prefix}DrillFailed`,
      severity: AlertSeverity.CRITICAL,
      expression: `${failed} unless ${failedByPolicy}`,
      summary: 'The drill {{ $labels.job_name }} could not restore the newest backup, or the data failed its check.',
    },
    {
      name: `${prefix}DrillMissedGuarantee`,
      severity: AlertSeverity.WARNING,
      expression: `${failed} and ${failedByPolicy}`,
      summary:
        'The drill {{ $labels.job_name }} has restored the newest backup, but the data is too old, or the restore was too slow.',
    },
    {
      name: `${prefix}DrillOverdue`,
      severity: AlertSeverity.WARNING,
      expression: `(${overdue.expression}) or (${lastRunFailedQuery(namespaceName, cronJob)} unless on () (${failed}))`,
      summary: `No drill has passed for ${Math.floor(overdue.seconds / 3600)} hours, or since the last failed one.`,
    },
  ].map((alert) => ({ ...alert, rule: Rule.RECOVERY_PROVIDED.id, forSeconds: MINUTE }));
}

/** Returns the condition that the last scheduled run has ended without success. It still holds when its Job is gone. */
function lastRunFailedQuery(namespaceName: string, cronJob: string): string {
  const metric = (name: string) => `max(kube_cronjob_${name}{namespace="${namespaceName}", cronjob="${cronJob}"})`;
  const lastSuccess = `${metric('status_last_successful_time')} or vector(0)`;
  const isIdle = `${metric('status_active')} == 0 unless ${metric('spec_suspend')} == 1`;
  return `${metric('status_last_schedule_time')} > (${lastSuccess}) and ${isIdle}`;
}
