import { formatMiBOrGiB, formatCount } from '../../../core/guarantees/words';

/*
 * Which records a changed setting deletes. Sources: https://kafka.apache.org/43/configuration/topic-configs/
 * (cleanup.policy, retention.ms, retention.bytes) and https://kafka.apache.org/43/configuration/broker-configs/
 * (log.retention.*: ms before minutes before hours); records without a key: Cleaner.shouldRetainRecord.
 */

/** The settings of a topic, or of the brokers. */
export type KafkaSettings = Readonly<Record<string, unknown>>;

/** The settings of topics and of brokers that define how long records are kept. */
const TOPIC_RETENTION_KEYS = ['cleanup.policy', 'retention.bytes', 'retention.ms'];
export const BROKER_RETENTION_KEYS = [
  'log.cleanup.policy',
  'log.retention.bytes',
  'log.retention.hours',
  'log.retention.minutes',
  'log.retention.ms',
];

/** A topic, and the settings of the brokers, which apply if the topic has none. */
export interface TopicAndBrokerSettings {
  readonly topic: KafkaSettings;
  readonly brokers: KafkaSettings;
}

/** Records that are deleted after a change. */
interface RecordLoss {
  /** The setting of the topic that causes the loss. */
  readonly key: string;
  readonly description: string;
  /** The value with which the records are kept. */
  readonly safeValue: string;
}

/**
 * Returns the ways in which changed settings delete records of a topic: compaction, or a lower limit of age or size.
 */
export function recordLosses(before: TopicAndBrokerSettings, after: TopicAndBrokerSettings): RecordLoss[] {
  const [previous, next] = [readRetention(before), readRetention(after)];
  const policyCause = { key: 'cleanup.policy', safeValue: previous.policy };
  const limitCause = (key: string, previousLimit: number) =>
    previous.deletes ? { key, safeValue: previousLimit === Infinity ? '-1' : String(previousLimit) } : policyCause;
  return [
    ...(next.compacts && !previous.compacts
      ? [
          {
            ...policyCause,
            description: 'Kafka keeps only the last record of each key, and deletes all others and those without a key',
          },
        ]
      : []),
    ...(next.maxAgeMs < previous.maxAgeMs
      ? [
          {
            ...limitCause('retention.ms', previous.maxAgeMs),
            description: `Kafka deletes all records that are older than ${formatTimeLimit(next.maxAgeMs)} (before: ${formatTimeLimit(previous.maxAgeMs)})`,
          },
        ]
      : []),
    ...(next.maxBytes < previous.maxBytes
      ? [
          {
            ...limitCause('retention.bytes', previous.maxBytes),
            description: `Kafka deletes the oldest records of each partition that is larger than ${formatMiBOrGiB(next.maxBytes)} (before: ${formatSizeLimit(previous.maxBytes)})`,
          },
        ]
      : []),
  ];
}

/** Whether a topic's own settings change how long its records are kept. */
export function hasRetentionChange(before: KafkaSettings, after: KafkaSettings): boolean {
  return TOPIC_RETENTION_KEYS.some((key) => before[key] !== after[key]);
}

/** The end of a message about deleted records. */
export const ACCEPT_LOSS_HINT = 'If these records are not needed, let this rule through';

interface Retention {
  /** The value from the manifest. */
  readonly policy: string;
  readonly compacts: boolean;
  readonly deletes: boolean;
  /** Infinity if nothing is deleted by age, NaN if the value is not a number. */
  readonly maxAgeMs: number;
  readonly maxBytes: number;
}

function readRetention({ topic, brokers }: TopicAndBrokerSettings): Retention {
  const policy = String(topic['cleanup.policy'] ?? brokers['log.cleanup.policy'] ?? 'delete');
  const policies = policy.split(',').map((one) => one.trim());
  const deletes = policies.includes('delete');
  return {
    policy,
    compacts: policies.includes('compact'),
    deletes,
    maxAgeMs: deletes ? parseLimit(topic['retention.ms'] ?? readBrokerRetentionMs(brokers)) : Infinity,
    maxBytes: deletes ? parseLimit(topic['retention.bytes'] ?? brokers['log.retention.bytes'] ?? -1) : Infinity,
  };
}

function readBrokerRetentionMs(brokers: KafkaSettings): unknown {
  const { 'log.retention.ms': ms, 'log.retention.minutes': minutes, 'log.retention.hours': hours = 168 } = brokers;
  return ms ?? (minutes === undefined ? Number(hours) * HOUR : Number(minutes) * MINUTE);
}

function parseLimit(value: unknown): number {
  const number = Number(value);
  return number < 0 ? Infinity : number;
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const UNITS: [number, string][] = [
  [24 * HOUR, 'day'],
  [HOUR, 'hour'],
  [MINUTE, 'minute'],
  [1000, 'second'],
  [1, 'millisecond'],
];

function formatTimeLimit(milliseconds: number): string {
  if (milliseconds === Infinity) return 'no limit';
  const [length, unit] = UNITS.find(([unitMs]) => milliseconds >= unitMs && milliseconds % unitMs === 0) ?? [
    1,
    'millisecond',
  ];
  return formatCount(milliseconds / length, unit);
}

function formatSizeLimit(maxBytes: number): string {
  return maxBytes === Infinity ? 'no limit' : formatMiBOrGiB(maxBytes);
}
