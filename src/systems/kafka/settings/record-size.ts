import { TopicAndBrokerSettings, KafkaSettings } from './retention';
import { formatMiBOrGiB } from '../../../core/guarantees/words';

/*
 * A broker refuses batches of records that are larger than max.message.bytes of the topic, or else message.max.bytes of
 * the brokers:
 * https://kafka.apache.org/43/configuration/topic-configs/ (max.message.bytes)
 */

export const TOPIC_MAX_BATCH_KEY = 'max.message.bytes';
export const BROKER_MAX_BATCH_KEY = 'message.max.bytes';
const DEFAULT_MAX_BATCH_BYTES = 1048588;

/**
 * Describes what happens to producers if a topic only accepts smaller batches than before. Returns undefined otherwise.
 */
export function describeLowerTopicLimit(
  before: TopicAndBrokerSettings,
  after: TopicAndBrokerSettings,
): string | undefined {
  return before.topic[TOPIC_MAX_BATCH_KEY] === after.topic[TOPIC_MAX_BATCH_KEY]
    ? undefined
    : describeLowerLimit(readMaxBatchBytes(before), readMaxBatchBytes(after));
}

/**
 * Describes what happens to producers if the brokers lower the batch size limit. Returns undefined if it is not lower,
 * or if each topic has its own limit.
 */
export function describeLowerBrokerLimit(
  before: KafkaSettings,
  after: KafkaSettings,
  topics: Iterable<KafkaSettings>,
): string | undefined {
  if ([...topics].every((topic) => topic[TOPIC_MAX_BATCH_KEY] !== undefined)) return undefined;
  return describeLowerLimit(
    readMaxBatchBytes({ topic: {}, brokers: before }),
    readMaxBatchBytes({ topic: {}, brokers: after }),
  );
}

/** Returns the size of the largest batch that a topic accepts. */
export function readMaxBatchBytes({ topic, brokers }: TopicAndBrokerSettings): number {
  return Number(topic[TOPIC_MAX_BATCH_KEY] ?? brokers[BROKER_MAX_BATCH_KEY] ?? DEFAULT_MAX_BATCH_BYTES);
}

function describeLowerLimit(before: number, after: number): string | undefined {
  if (!(after < before)) return undefined;
  return (
    `the brokers refuse batches of records that are larger than ${formatBatchSize(after)} (before: ${formatBatchSize(before)}), and running producers may send them. ` +
    `Set max.request.size of the producers to ${after} or less first, and then let this rule through`
  );
}

/** Formats a batch size limit. Large ones are rounded, because Kafka's default is 12 bytes more than 1 MiB. */
function formatBatchSize(limit: number): string {
  return limit < 2 ** 20 / 10 ? `${limit} bytes` : formatMiBOrGiB(limit);
}
