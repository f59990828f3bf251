// The experiment with the scheduled repair.
import { setTimeout as sleep } from 'timers/promises';
import { Broken } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, secondsSince } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../client';
import { addressOf, seenAsDown, stored, survived, writesContinue } from '../judge';
import { CassandraWorld } from '../world';

const onAll = (world: CassandraWorld, pods: readonly KubeObject[], ...args: string[]) =>
  Promise.all(pods.map((pod) => world.run(pod, 'nodetool', ...args)));

/** The first member misses writes for which no hints are kept, as after an outage of more than three hours. */
async function missWrites(world: CassandraWorld, [absent, ...others]: KubeObject[]): Promise<void> {
  await onAll(world, others, 'disablehandoff');
  for (const verb of ['disablebinary', 'disablegossip']) {
    await world.run(absent, 'nodetool', verb);
  }
  await seenAsDown(world, others);
  await writesContinue(world);
  for (const verb of ['enablegossip', 'enablebinary']) {
    await world.run(absent, 'nodetool', verb);
  }
  await world.eventually('the member is up', async () =>
    (await onAll(world, others, 'status')).every((status) => !/^DN/m.test(status)),
  );
  await onAll(world, others, 'enablehandoff');
}

/**
 * Only a repair can bring the missed rows, because the table has no read repair. The experiment makes the next repairs
 * due, but starts none.
 */
export function repair(world: CassandraWorld, seconds = PATIENCE_SECONDS): Promise<Figures> {
  return survived(world, async (pods) => {
    const address = await addressOf(world, pods[0]);
    await missWrites(world, pods);
    const due = world.ledger.acknowledged.map(({ id }) => id);
    const missing = async () => {
      const own = new Set(await stored(world, address));
      return due.filter((id) => !own.has(id)).length;
    };
    const rows = await missing(),
      began = Date.now();
    if (rows === 0) {
      throw new Error('the member has missed no row, so the experiment proves nothing');
    }
    await onAll(world, pods, 'setautorepairconfig', '--repair-type', 'full', 'min_repair_interval', '1s');
    try {
      for (let left = rows; left > 0; left = await sleep(10_000).then(missing)) {
        if (secondsSince(began) > seconds) {
          throw new Broken(
            `no repair: ${pods[0].metadata.name} still lacks ${left} of ${rows} rows after ${seconds} s`,
          );
        }
      }
    } finally {
      await onAll(world, pods, 'setautorepairconfig', '--repair-type', 'full', 'min_repair_interval', '24h');
    }
    return { rows, heal: secondsSince(began) };
  });
}
