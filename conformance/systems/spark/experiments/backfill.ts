// Tests runs that follow each other with `after`.
import { expected } from '../../../harness/guarantees/broken';
import { condition } from '../../../harness/kubernetes/status';
import { Figures } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { DAYS, declareBackfill, JOB } from '../declaration';
import { names } from '../world';

/**
 * The first day succeeds and the second fails. Each must start only after the previous one has succeeded, so the later
 * ones never start.
 */
export async function backfill(world: BatchWorld): Promise<Figures> {
  const started = async () => names(await world.jobs()).filter((name) => name.endsWith('-driver')).length;
  await world.applyRun(DAYS[0], declareBackfill());
  const first = await world.shuffled();
  expected((await started()) === 1, 'other days have started during the first');
  world.order(first, 'go');
  await world.result(first);

  await world.applyRun(DAYS[1], declareBackfill());
  world.order(await world.shuffled(), 'fail');
  await world.until('the last day gives up', async () =>
    (await world.jobs()).some((job) => job.metadata.name === `${JOB}-${DAYS.at(-1)}-wait` && condition(job, 'Failed')),
  );
  expected((await started()) === 2, 'a day has started after a failed one');
  return { days: DAYS.length, started: 2 };
}
