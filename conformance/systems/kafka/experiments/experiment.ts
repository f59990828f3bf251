// The common part of all experiments with writes: the measurements, and the conditions that must always hold.
import { Broken } from '../../../harness/guarantees/broken';
import { Figures as Measured } from '../../../harness/record';
import { Reading } from '../reader';
import { KafkaWorld } from '../world';

/** Measurements, in seconds unless the name says otherwise. */
export interface Figures extends Measured {
  readonly acknowledged: number;
  readonly lost: number;
  /** The longest time without an acknowledged message during the experiment. */
  readonly longestGap: number;
  /** The time until all members were Ready again. */
  readonly heal: number;
  /** The number of messages that were rejected because too few copies were in sync. */
  readonly refusedForCopies: number;
}

interface Expectation {
  /** The limit for interrupted writes in seconds, which follows from the guarantee. */
  readonly gapBelow?: number;
  /**
   * Whether no message may be rejected because of too few copies in sync. The guarantees allow for one missing member.
   */
  readonly copiesSuffice: boolean;
}

const FOR_COPIES = ['NotEnoughReplicasException', 'NotEnoughReplicasAfterAppendException'];

/** Runs `deed` while the witness writes, waits until the cluster is healthy, and verifies all messages. */
export async function underLoad(world: KafkaWorld, expected: Expectation, deed: () => Promise<void>): Promise<Figures> {
  await world.writer.goesOn(120);
  const since = Date.now();
  await deed();
  const heal = (Date.now() - since) / 1000;
  await world.writer.goesOn(120);
  const longestGap = world.writer.longestGap(since),
    refusals = world.writer.refusals(since);
  const refusedForCopies = FOR_COPIES.reduce((n, reason) => n + (refusals[reason] ?? 0), 0);
  const reading = await readEachOnce(world);
  if (reading.disordered.length > 0) {
    throw new Broken(
      `order: ${reading.disordered.length} messages are behind later ones, such as ${reading.disordered[0]}`,
    );
  }
  if (expected.copiesSuffice && refusedForCopies > 0) {
    throw new Broken(`refused for copies: ${refusedForCopies} messages had too few copies in sync`);
  }
  if (expected.gapBelow !== undefined && longestGap > expected.gapBelow) {
    throw new Broken(`gap: no message was acknowledged for ${longestGap} s, longer than ${expected.gapBelow} s`);
  }
  return { acknowledged: reading.acknowledged, lost: 0, longestGap, heal, refusedForCopies };
}

/** Reads the topic, and throws if an acknowledged message is missing or any message is duplicated. */
export async function readEachOnce(world: KafkaWorld): Promise<Reading> {
  const reading = await world.read();
  if (reading.lost.length > 0) {
    const [first] = reading.lost;
    throw new Broken(
      `lost: ${reading.lost.length} of ${reading.acknowledged} acknowledged messages, such as ${first.value}, acknowledged for ${first.partition}:${first.offset}`,
    );
  }
  if (reading.twice.length > 0) {
    throw new Broken(
      `twice: ${reading.twice.length} messages are in the log more than once, such as ${reading.twice[0]}`,
    );
  }
  return reading;
}
