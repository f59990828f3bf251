import { SchedulePlan } from '../plan';
import { longestInterval } from '../props/schedule';

/** Covers the change from summer time. */
const MARGIN_SECONDS = 3600;

/** Returns the condition that no Job of a CronJob has succeeded for longer than its schedule allows, and that time. It reads kube-state-metrics. */
export function missedSchedule(
  namespaceName: string, cronJob: string, { cron }: SchedulePlan, deadlineSeconds = 0,
): { expression: string; seconds: number } {
  const of = (metric: string) => `max(kube_cronjob_${metric}{namespace="${namespaceName}", cronjob="${cronJob}"})`;
  const seconds = longestInterval(cronJob, 'schedule', cron) + deadlineSeconds + MARGIN_SECONDS;
  return { seconds, expression: `time() - (${of('status_last_successful_time')} or ${of('created')}) > ${seconds} unless ${of('spec_suspend')} == 1` };
}
