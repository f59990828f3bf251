// The experiments with the programs in SQL and Python. Each returns its measurements, or throws an error.
import { CHANGED_SQL } from './declaration';
import { EverydayWorld } from './world';
import { Broken } from '../../../harness/guarantees/broken';
import { Figures, secondsSince } from '../../../harness/record';

/** Installs the processor, together with Kafka if it is the first. */
export async function install(world: EverydayWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply();
  await world.goesOn();
  const running = secondsSince(began);
  await world.startClient();
  return { running, ...(await world.exactlyOnce()) };
}

/**
 * Changes a condition in the SQL with one commit. The new run continues from the last checkpoint, with its open files
 * and transactions.
 */
export async function changeSql(world: EverydayWorld): Promise<Figures> {
  const began = Date.now();
  await world.apply(CHANGED_SQL);
  await world.running();
  const running = secondsSince(began);
  if ((await world.beganWith()) === 'nothing') {
    throw new Broken('the new run started without state, expected the last checkpoint');
  }
  const { records } = await world.exactlyOnce();
  const changed = (await world.records()).filter(({ amount }) => amount < 100).length;
  if (changed === 0) {
    throw new Broken('no order below the previous amount is in the topic, expected the changed condition');
  }
  return { running, records, changedRecords: changed };
}
