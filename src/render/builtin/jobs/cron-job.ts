import type * as k8s from '../../../core/manifests/k8s';
import { SchedulePlan, TaskPlan, WorkloadPlan } from '../../../core/plan';
import { Manifest, objectMetadata } from '../manifest';
import { componentLabels, RESERVED_LABELS, partName } from '../names';

/** Renders a task on a schedule. `schedule` and `jobSpec` may be Lazy. */
export function cronJob(
  plan: WorkloadPlan,
  task: string,
  schedule: string,
  jobSpec: k8s.JobSpec,
  { concurrent, timeZone }: TaskPlan,
): k8s.CronJob {
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: objectMetadata(plan, partName(plan, task), task),
    spec: {
      concurrencyPolicy: concurrent ? 'Allow' : 'Forbid',
      jobTemplate: { metadata: { labels: componentLabels(plan, task) }, spec: jobSpec },
      schedule,
      timeZone,
    },
  };
}

/**
 * The number of successful runs of a schedule that are kept, and of failed ones. By default each failure would delete
 * the logs of the previous one.
 */
export const JOB_HISTORY_LIMIT = 3;

/**
 * Returns the CronJob that creates a Job on a schedule, or the Job if there is no schedule. The label of a queue is
 * only on the Jobs.
 */
export function wrapInCronJob(job: k8s.Job, schedule?: SchedulePlan): k8s.Job | k8s.CronJob {
  if (!schedule) return job;
  const { suspend, ...spec } = job.spec;
  const jobLabels = job.metadata?.labels ?? {};
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: {
      ...job.metadata,
      labels: Object.fromEntries(Object.entries(jobLabels).filter(([key]) => RESERVED_LABELS.includes(key))),
    },
    spec: {
      concurrencyPolicy: schedule.concurrent ? 'Allow' : 'Forbid',
      failedJobsHistoryLimit: JOB_HISTORY_LIMIT,
      jobTemplate: { metadata: { labels: jobLabels }, spec },
      schedule: schedule.cron,
      startingDeadlineSeconds: schedule.startingDeadlineSeconds,
      suspend,
      timeZone: schedule.timeZone,
    },
  };
}

/** Returns the Job that a CronJob creates, under the name of the CronJob. Other objects are returned unchanged. */
export function unwrapCronJob(object: Manifest): Manifest {
  return object.kind === 'CronJob' ? { ...object, kind: 'Job', spec: object.spec?.jobTemplate?.spec } : object;
}
