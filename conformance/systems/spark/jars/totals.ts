// The experiments with one run of Totals.java. They follow each other in the order of this file.
import * as fs from 'fs';
import * as path from 'path';
import { CLAIM, declareTotals, EVENT_LOGS, RUN } from './declaration';
import { startHistoryServer, stopHistoryServer } from './history-server';
import { scrape, servesAlerts } from './metrics';
import { volumeFolder } from '../../../harness/cluster/volumes';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, secondsSince } from '../../../harness/record';
import { BatchWorld, expectKnownResult } from '../batch-world';
import { JOB } from '../declaration';

async function folderOf({ api, cluster, namespace }: BatchWorld, claim: string): Promise<string> {
  const found = await api.get('v1', 'PersistentVolumeClaim', claim, namespace);
  expected(found !== undefined, `the claim ${claim} does not exist`);
  return volumeFolder(cluster.parts.folder, found!);
}

function claims({ api, namespace }: BatchWorld): Promise<KubeObject[]> {
  return api.list({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace });
}

/** Starts the run. Its shuffle files are on the volume of the executor. */
export async function localDisk(world: BatchWorld): Promise<Figures> {
  fs.mkdirSync(path.join(world.bucket, EVENT_LOGS));
  fs.chmodSync(path.join(world.bucket, EVENT_LOGS), 0o777); // the store runs as another user
  fs.writeFileSync(path.join(world.bucket, EVENT_LOGS, '.keep'), '');
  await world.applyRun(RUN, declareTotals());
  await world.shuffled();
  const [executor] = await world.running('executor'),
    folder = await folderOf(world, `${executor.metadata.name}-spark-local-dir-0`);
  const files = (fs.readdirSync(folder, { recursive: true }) as string[]).filter((file) =>
    /shuffle_[\d_]+\.data$/.test(file),
  );
  expected(files.length > 0, 'the volume of the executor has no shuffle files');
  return { files: files.length };
}

/** The driver serves the metrics that the alerts read, and counts its tasks. */
export async function metrics(world: BatchWorld): Promise<Figures> {
  const driver = await world.shuffled(),
    served = await servesAlerts(driver, world.objects);
  const tasks = (await scrape(driver)).get('metrics_spark_driver_appStatus_tasks_completedTasks_Count')!;
  expected(tasks > 0, `the driver counts ${tasks} completed tasks`);
  return { metrics: served };
}

/**
 * The run completes although a thread remains. The magic committer writes its output, and the volume of the executor is
 * deleted.
 */
export async function commit(world: BatchWorld): Promise<Figures> {
  const driver = await world.shuffled(),
    began = Date.now();
  world.order(driver, 'go');
  await world.result(driver);
  const done = secondsSince(began);
  for (const folder of ['totals', driver.metadata.name]) {
    // The default committer leaves this file empty.
    const { committer } = JSON.parse(fs.readFileSync(path.join(world.bucket, JOB, folder, '_SUCCESS'), 'utf8') || '{}');
    expected(committer === 'magic', `${folder} was written by the committer ${committer ?? 'that renames files'}`);
  }
  expectKnownResult(path.join(await folderOf(world, CLAIM), 'totals'));
  await world.until(
    'the claim of the executor is deleted',
    async () => !(await claims(world)).some(({ metadata }) => metadata.name.includes('-exec-')),
  );
  return { done };
}

/** The history server shows the run as completed, with its jobs. */
export async function eventLogs(world: BatchWorld): Promise<Figures> {
  const read = await startHistoryServer(world, (await world.pods('driver'))[0]);
  type Application = { id: string; attempts: { completed: boolean }[] };
  const { id, attempts } = await world.until(
    'the history server lists the run',
    async () => (await read<Application[]>('applications'))[0],
  );
  expected(attempts[0].completed, 'the event log lacks the end of the run');
  const jobs = await read<{ status: string }[]>(`applications/${id}/jobs`);
  expected(
    jobs.length >= 3 && jobs.every(({ status }) => status === 'SUCCEEDED'),
    `expected a job for each of three outputs, got ${JSON.stringify(jobs)}`,
  );
  await stopHistoryServer(world);
  return { jobs: jobs.length };
}
