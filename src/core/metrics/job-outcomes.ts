import { SchedulePlan } from '../plan';
import { maxCronIntervalSeconds } from '../props/schedule';

/** Covers the change from summer time. */
const MARGIN_SECONDS = 3600;

/**
 * Returns the condition that no Job of a CronJob has succeeded for longer than its schedule allows, and that time. It
 * reads kube-state-metrics.
 */
export function missedScheduleCondition(
  namespaceName: string,
  cronJob: string,
  { cron }: SchedulePlan,
  deadlineSeconds = 0,
): { expression: string; seconds: number } {
  const cronJobMetric = (metric: string) =>
    `max(kube_cronjob_${metric}{namespace="${namespaceName}", cronjob="${cronJob}"})`;
  const seconds = maxCronIntervalSeconds(cronJob, 'schedule', cron) + deadlineSeconds + MARGIN_SECONDS;
  return {
    seconds,
    expression: `time() - (${cronJobMetric('status_last_successful_time')} or ${cronJobMetric('created')}) > ${seconds} unless ${cronJobMetric('spec_suspend')} == 1`,
  };
}

/** Returns the condition that a Job whose name matches a pattern has failed. */
export function failedJobsCondition(namespaceName: string, namePattern: string): string {
  return `max by (job_name) (kube_job_failed{namespace="${namespaceName}", job_name=~"${namePattern}", condition="true"}) == 1`;
}

/**
 * Returns the condition that a Job of a CronJob has failed. Failed Jobs remain after later ones succeed, so only those
 * count that were created after the last success.
 */
export function failedCronJobCondition(namespaceName: string, cronJob: string): string {
  const namePattern = `${cronJob}-[0-9]+`;
  const created = `max by (job_name) (kube_job_created{namespace="${namespaceName}", job_name=~"${namePattern}"})`;
  const lastSuccess = `max(kube_cronjob_status_last_successful_time{namespace="${namespaceName}", cronjob="${cronJob}"}) or vector(0)`;
  return `${failedJobsCondition(namespaceName, namePattern)} and ${created} > scalar(${lastSuccess})`;
}
