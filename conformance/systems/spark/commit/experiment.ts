// The experiment with the default committer for S3.
import * as fs from 'fs';
import * as path from 'path';
import { declareLabels, FOLDER, RUN } from './declaration';
import { expected } from '../../../harness/guarantees/broken';
import { Figures } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { JOB } from '../declaration';

/** Returns the labels in all objects below a folder, also in temporary ones. */
function labelsIn(folder: string): string[] {
  return (fs.existsSync(folder) ? fs.readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
    .filter((file) => /^part-.*\.json$/.test(path.basename(file)))
    .flatMap((file) => fs.readFileSync(path.join(folder, file), 'utf8').split('\n').filter(Boolean))
    .map((line) => JSON.parse(line).label);
}

/** Kills the driver after the first of two tasks has committed. Only the next attempt writes objects with rows. */
export async function killWriter(world: BatchWorld): Promise<Figures> {
  const folder = path.join(world.bucket, FOLDER);
  await world.applyRun(RUN, declareLabels());
  await world.until('the second task hangs', async () => {
    await world.notFailed();
    const [executor] = await world.running('executor');
    return executor && (await world.events(executor, 'stalled')).length > 0;
  });
  const [first] = await world.running('driver');
  expected(/Finished task 0\.0 in stage 0\.0/.test(await world.log(first)), 'the first task has not committed');
  world.kill(first);
  fs.writeFileSync(`${folder}.go`, '');
  const left = labelsIn(folder).length;
  expected(left === 0, `the killed attempt has left ${left} rows in the bucket`);

  await world.complete(first);
  const { committer } = JSON.parse(fs.readFileSync(path.join(folder, '_SUCCESS'), 'utf8') || '{}');
  expected(committer === 'magic', `the committer is ${committer ?? 'the one that renames files'}`);
  const labels = labelsIn(folder).sort();
  const known = Array.from({ length: 1000 }, (_, number) => `number ${number} of ${JOB}-${RUN}-driver`).sort();
  expected(labels.join() === known.join(), `got ${labels.length} rows such as ${labels[0]}, expected each once`);
  return { left, rows: labels.length };
}
