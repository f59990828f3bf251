// Compares the acknowledged writes with the data of a cluster.
import { CLIENT } from './declaration';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { TIMEOUT_SECONDS, Writer } from './writer';
import { expected } from '../../harness/guarantees/broken';
import { Figures } from '../../harness/record';

/** Returns the documented limit: a failure loses the writes of at most this many seconds. */
export function lossSeconds({ declaration }: ValkeyWorld): number {
  return declaration.failoverSeconds ?? 5;
}

const OLD_KEY = 'session:old';

/** Writes a key that no event may lose, because all replicas have it. */
export async function writeOldKey(world: ValkeyWorld): Promise<void> {
  await world.eventually('a first write', () => world.send(CLIENT, 'SET', OLD_KEY, 'kept'));
  for (const pod of await world.pods()) {
    await world.eventually(
      `${pod.metadata.name} has the first write`,
      async () => (await world.send(await world.login(CLIENT, { pod, port: 6379 }), 'GET', OLD_KEY)) === 'kept',
    );
  }
}

/**
 * Stops a writer, and returns the times at which its lost writes were acknowledged. Throws a Broken error if older data
 * is lost.
 */
export async function lostWrites(world: ValkeyWorld, writer: Writer): Promise<number[]> {
  await writer.stop();
  const read = (...command: string[]) => world.eventually(command[0], () => world.send(CLIENT, ...command));
  expected((await read('GET', OLD_KEY)) === 'kept', 'the data is wiped: a key that all servers had is gone');
  const stored = new Set((await read('SMEMBERS', writer.key)) as string[]);
  return [...writer.acknowledged].filter(([member]) => !stored.has(member)).map(([, at]) => at);
}

/**
 * Runs a planned event while clients are connected. No acknowledged write may be lost, and no client without a timeout
 * may wait for longer than `seconds` afterwards.
 */
export async function planned(
  world: ValkeyWorld,
  event: () => Promise<Figures | void>,
  seconds = PATIENCE_SECONDS,
): Promise<Figures> {
  const untimed = await world.untimedClients();
  return { ...(await withoutLoss(world, event)), ...(await untimed.finish(seconds)) };
}

/** Runs an event while a client writes. No acknowledged write may be lost. */
export async function withoutLoss(world: ValkeyWorld, event: () => Promise<Figures | void>): Promise<Figures> {
  const writer = await world.writer();
  const figures = await event();
  await world.settled();
  await writer.goesOn(PATIENCE_SECONDS);
  const { length: lost } = await lostWrites(world, writer);
  expected(lost === 0, `${lost} of ${writer.acknowledged.size} acknowledged writes are lost`);
  return { acknowledged: writer.acknowledged.size, lost, longestGap: writer.longestGap, ...figures };
}

/** Runs a failure while a client writes. The lost writes must be within the documented limit. */
export async function unplanned(
  world: ValkeyWorld,
  failure: (writer: Writer) => Promise<Figures | void>,
): Promise<Figures> {
  const writer = await world.writer();
  const figures = await failure(writer);
  await writer.goesOn(PATIENCE_SECONDS);
  await world.settled();
  return { ...(await judgeFailure(world, writer)), ...figures };
}

/**
 * Returns the time from the first lost write to the last, without outages. An outage is a time without any
 * acknowledgement that exceeds the writer's timeout.
 */
export function secondsOfLoss(lost: readonly number[], acknowledged: readonly number[]): number {
  if (lost.length === 0) return 0;
  const times = acknowledged.filter((time) => time >= lost[0] && time <= lost.at(-1)!);
  const gaps = times.slice(1).map((time, i) => time - times[i]);
  return gaps.filter((gap) => gap <= TIMEOUT_SECONDS * 1000).reduce((sum, gap) => sum + gap, 0) / 1000;
}

/** Stops a writer after a failure. Its lost writes must be within the documented limit. */
export async function judgeFailure(world: ValkeyWorld, writer: Writer): Promise<Figures> {
  const lost = await lostWrites(world, writer);
  const seconds = secondsOfLoss(lost, [...writer.acknowledged.values()]);
  const limit = lossSeconds(world);
  expected(seconds <= limit, `the writes of ${seconds} s are lost, expected at most ${limit} s`);
  return { acknowledged: writer.acknowledged.size, lostInFailure: lost.length, longestGap: writer.longestGap };
}
