// The experiment with a sink connector.
import { MIRRORED, SINK, SINK_FOLDER } from './declaration';
import { RECORDS } from './mirror';
import { ConnectWorld, WORKER, WORKERS } from './world';
import { Figures } from '../../../harness/record';

/** Runs a script in both workers, and returns the lines. */
async function inWorkers(world: ConnectWorld, script: string): Promise<string[]> {
  const workers = await world.pods(WORKERS, 2);
  const answers = await Promise.all(
    workers.map(({ metadata }) => world.api.exec(world.namespace, metadata.name, WORKER, ['bash', '-c', script])),
  );
  return answers.flatMap(({ out }) => out.split('\n')).filter(Boolean);
}

/** Removes the cause of the sink's failure. The CronJob must restart its task, which then writes all records. */
export async function restartSink(world: ConnectWorld): Promise<Figures> {
  await world.until('the task of the sink has failed', async () => (await world.task(SINK))?.state === 'FAILED');
  await inWorkers(world, `mkdir ${SINK_FOLDER}`);
  await world.run('connect-restart');
  await world.until(
    'the file has all records',
    async () => new Set(await inWorkers(world, `cat ${SINK_FOLDER}/${MIRRORED}`)).size === RECORDS,
  );
  return { records: RECORDS };
}
