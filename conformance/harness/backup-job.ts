// Takes a backup on demand, for the systems whose backups are a CronJob.
import { expected } from './guarantees/broken';
import { Api } from './kubernetes/api';
import { condition } from './kubernetes/status';

/** Starts a Job from the CronJob of a cluster, and waits until it is complete. */
export async function runBackupJob(
  api: Api,
  namespace: string,
  cluster: string,
  seconds: number,
  name = `${cluster}-on-demand`,
): Promise<void> {
  const { code, err } = api.run('create', 'job', '-n', namespace, `--from=cronjob/${cluster}-backup`, name);
  expected(code === 0, err);
  const jobs = await api.until(
    `the Job ${name} has ended`,
    { apiVersion: 'batch/v1', kind: 'Job', namespace },
    (all) => all.some((job) => job.metadata.name === name && (condition(job, 'Complete') || condition(job, 'Failed'))),
    seconds,
  );
  const log = () => api.run('logs', '-n', namespace, '--selector', `job-name=${name}`).out;
  if (jobs.some((job) => job.metadata.name === name && condition(job, 'Failed'))) {
    throw new Error(`the backup has failed: ${log()}`);
  }
}
