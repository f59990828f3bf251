import { bytes, count } from '../../../core/guarantees/words';

/*
 * Which records a changed setting deletes. Sources: https://kafka.apache.org/43/configuration/topic-configs/ (cleanup.policy, retention.ms,
 * retention.bytes) and https://kafka.apache.org/43/configuration/broker-configs/ (log.retention.*: ms before minutes before hours); records
 * without a key: Cleaner.shouldRetainRecord.
 */

/** The settings of a topic, or of the brokers. */
export type Settings = Readonly<Record<string, unknown>>;

/** The settings of topics and of brokers that define how long records are kept. */
const TOPIC_KEYS = ['cleanup.policy', 'retention.bytes', 'retention.ms'];
export const BROKER_KEYS = [
  'log.cleanup.policy',
  'log.retention.bytes',
  'log.retention.hours',
  'log.retention.minutes',
  'log.retention.ms',
];

/** A topic, and the settings of the brokers, which apply if the topic has none. */
export interface Kept {
  readonly topic: Settings;
  readonly brokers: Settings;
}

/** Records that are deleted after a change. */
interface Loss {
  /** The setting of the topic that causes the loss. */
  readonly key: string;
  readonly what: string;
  /** The value with which the records are kept. */
  readonly keep: string;
}

export function lossesOf(before: Kept, after: Kept): Loss[] {
  const [was, is] = [keepingOf(before), keepingOf(after)];
  const policy = { key: 'cleanup.policy', keep: was.policy };
  const limits = (key: string, former: number) =>
    was.deletes ? { key, keep: former === Infinity ? '-1' : String(former) } : policy;
  return [
    ...(is.compacts && !was.compacts
      ? [
          {
            ...policy,
            what: 'Kafka keeps only the last record of each key, and deletes all others and those without a key',
          },
        ]
      : []),
    ...(is.milliseconds < was.milliseconds
      ? [
          {
            ...limits('retention.ms', was.milliseconds),
            what: `Kafka deletes all records that are older than ${time(is.milliseconds)} (before: ${time(was.milliseconds)})`,
          },
        ]
      : []),
    ...(is.bytes < was.bytes
      ? [
          {
            ...limits('retention.bytes', was.bytes),
            what: `Kafka deletes the oldest records of each partition that is larger than ${bytes(is.bytes)} (before: ${size(was.bytes)})`,
          },
        ]
      : []),
  ];
}

/** Whether a topic's own settings change how long its records are kept. */
export function ownsChange(former: Settings, topic: Settings): boolean {
  return TOPIC_KEYS.some((key) => former[key] !== topic[key]);
}

/** The end of a message about deleted records. */
export const ACCEPT = 'If these records are not needed, let this rule through';

/** Returns the changed settings of a topic that delete records. */
export function topicLosses(before: Kept, after: Kept): { readonly key: string; readonly todo: string }[] {
  return ownsChange(before.topic, after.topic)
    ? lossesOf(before, after).map(({ key, what, keep }) => ({
        key,
        todo: `${what}. Write '${key}': '${keep}'. ${ACCEPT}`,
      }))
    : [];
}

interface Keeping {
  /** The value from the manifest. */
  readonly policy: string;
  readonly compacts: boolean;
  readonly deletes: boolean;
  /** Infinity if nothing is deleted by age, NaN if the value is not a number. */
  readonly milliseconds: number;
  readonly bytes: number;
}

function keepingOf({ topic, brokers }: Kept): Keeping {
  const policy = String(topic['cleanup.policy'] ?? brokers['log.cleanup.policy'] ?? 'delete');
  const policies = policy.split(',').map((one) => one.trim());
  const deletes = policies.includes('delete');
  return {
    policy,
    compacts: policies.includes('compact'),
    deletes,
    milliseconds: deletes ? limit(topic['retention.ms'] ?? ofBrokers(brokers)) : Infinity,
    bytes: deletes ? limit(topic['retention.bytes'] ?? brokers['log.retention.bytes'] ?? -1) : Infinity,
  };
}

function ofBrokers(brokers: Settings): unknown {
  const { 'log.retention.ms': ms, 'log.retention.minutes': minutes, 'log.retention.hours': hours = 168 } = brokers;
  return ms ?? (minutes === undefined ? Number(hours) * HOUR : Number(minutes) * MINUTE);
}

function limit(value: unknown): number {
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

function time(milliseconds: number): string {
  if (milliseconds === Infinity) return 'no limit';
  const [length, unit] = UNITS.find(([of]) => milliseconds >= of && milliseconds % of === 0) ?? [1, 'millisecond'];
  return count(milliseconds / length, unit);
}

function size(most: number): string {
  return most === Infinity ? 'no limit' : bytes(most);
}
