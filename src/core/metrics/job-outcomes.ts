import { SchedulePlan } from '../plan';
import { longestInterval } from '../props/schedule';

/** Covers the change from summer time. */
const MARGIN_SECONDS = 3600;

/** Returns the condition that no Job of a CronJob has succeeded for longer than its schedule allows, and that time. It reads kube-state-metrics. */
export function missedSchedule(
  namespaceName: string,
  cronJob: string,
  { cron }: SchedulePlan,
  deadlineSeconds = 0,
): { expression: string; seconds: number } {
  const of = (metric: string) => `max(kube_cronjob_${metric}{namespace="${namespaceName}", cronjob="${cronJob}"})`;
  const seconds = longestInterval(cronJob, 'schedule', cron) + deadlineSeconds + MARGIN_SECONDS;
  return {
    seconds,
    expression: `time() - (${of('status_last_successful_time')} or ${of('created')}) > ${seconds} unless ${of('spec_suspend')} == 1`,
  };
}

/** Returns the condition that a Job whose name matches a pattern has failed. */
export function failedJobs(namespaceName: string, names: string): string {
  return `max by (job_name) (kube_job_failed{namespace="${namespaceName}", job_name=~"${names}", condition="true"}) == 1`;
}

/** The same for the Jobs of a CronJob. Failed ones remain after later ones succeed, so only those count that were created after the last success. */
export function failedStarts(namespaceName: string, cronJob: string): string {
  const names = `${cronJob}-[0-9]+`;
  const created = `max by (job_name) (kube_job_created{namespace="${namespaceName}", job_name=~"${names}"})`;
  const lastSuccess = `max(kube_cronjob_status_last_successful_time{namespace="${namespaceName}", cronjob="${cronJob}"}) or vector(0)`;
  return `${failedJobs(namespaceName, names)} and ${created} > scalar(${lastSuccess})`;
}
