import { Kept, Settings } from './kept-records';
import { bytes } from '../../../core/guarantees/words';

/*
 * A broker refuses batches of records that are larger than max.message.bytes of the topic, or else message.max.bytes of the brokers:
 * https://kafka.apache.org/43/configuration/topic-configs/ (max.message.bytes)
 */

export const TOPIC_SIZE = 'max.message.bytes';
export const BROKER_SIZE = 'message.max.bytes';
const DEFAULT = 1048588;

/** Describes what happens to producers if a topic only accepts smaller batches than before. Returns undefined otherwise. */
export function refusedSizes(before: Kept, after: Kept): string | undefined {
  return before.topic[TOPIC_SIZE] === after.topic[TOPIC_SIZE]
    ? undefined
    : lowered(largestOf(before), largestOf(after));
}

/** Returns the same for a changed setting of the brokers, for topics without their own setting. */
export function refusedByBrokers(was: Settings, is: Settings, topics: Iterable<Settings>): string | undefined {
  if ([...topics].every((topic) => topic[TOPIC_SIZE] !== undefined)) return undefined;
  return lowered(largestOf({ topic: {}, brokers: was }), largestOf({ topic: {}, brokers: is }));
}

/** Returns the size of the largest batch that a topic accepts. */
export function largestOf({ topic, brokers }: Kept): number {
  return Number(topic[TOPIC_SIZE] ?? brokers[BROKER_SIZE] ?? DEFAULT);
}

function lowered(was: number, is: number): string | undefined {
  if (!(is < was)) return undefined;
  return (
    `the brokers refuse batches of records that are larger than ${size(is)} (before: ${size(was)}), and running producers may send them. ` +
    `Set max.request.size of the producers to ${is} or less first, and then let this rule through`
  );
}

/** Kafka's default is 12 bytes more than 1 MiB. */
function size(limit: number): string {
  return limit < 2 ** 20 / 10 ? `${limit} bytes` : bytes(limit);
}
