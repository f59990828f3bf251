import { TaskPlan, TaskKind } from '../../core/plan';

/** The settings of a task that runs every few minutes, and whose next run is its retry. */
export const FREQUENT_TASK: Pick<TaskPlan, 'kind' | 'backoffLimit' | 'concurrent' | 'ttlSecondsAfterFinished'> = {
  kind: TaskKind.CRON_JOB,
  backoffLimit: 0,
  concurrent: true,
  // Runs fail during an installation. Later successes would not remove them, and the common alert KubeJobFailed fires
  // after 15 minutes.
  ttlSecondsAfterFinished: 600,
};
