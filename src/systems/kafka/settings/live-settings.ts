import { MIN_IN_SYNC_KEY, UNCLEAN_ELECTION_KEY } from './replication';
import { Duty, TaskPlan } from '../../../core/plan';
import { newestOnlyTask, joinLines, TaskContext } from '../setup/tasks';

/**
 * Lists which settings can change at run time and which need a restart.
 *
 * Kafka calls the first kind cluster-wide (KIP-226; "Update Mode" in
 * https://kafka.apache.org/43/configuration/broker-configs/). Together the lists equal the output of
 * `DynamicBrokerConfig.dynamicConfigUpdateModes()` in Kafka 4.4.0. A test compares them with the recorded output in
 * test/systems/kafka/scripts/recorded/. Older versions have no others.
 */

/** Settings that a Job applies to the whole cluster at once. */
export const LIVE_SETTINGS: readonly string[] = [
  'compression.gzip.level',
  'compression.lz4.level',
  'compression.type',
  'compression.zstd.level',
  'follower.fetch.last.tiered.offset.enable',
  'group.consumer.assignment.interval.ms',
  'group.coordinator.cached.buffer.max.bytes',
  'group.share.assignment.interval.ms',
  'group.streams.assignment.interval.ms',
  'log.cleaner.backoff.ms',
  'log.cleaner.dedupe.buffer.size',
  'log.cleaner.delete.retention.ms',
  'log.cleaner.io.buffer.load.factor',
  'log.cleaner.io.buffer.size',
  'log.cleaner.io.max.bytes.per.second',
  'log.cleaner.max.compaction.lag.ms',
  'log.cleaner.min.cleanable.ratio',
  'log.cleaner.min.compaction.lag.ms',
  'log.cleanup.policy',
  'log.flush.interval.messages',
  'log.flush.interval.ms',
  'log.index.interval.bytes',
  'log.index.size.max.bytes',
  'log.local.retention.bytes',
  'log.local.retention.ms',
  'log.message.timestamp.after.max.ms',
  'log.message.timestamp.before.max.ms',
  'log.message.timestamp.type',
  'log.preallocate',
  'log.retention.bytes',
  'log.retention.ms',
  'log.roll.jitter.ms',
  'log.roll.ms',
  'log.segment.bytes',
  'log.segment.delete.delay.ms',
  'max.connection.creation.rate',
  'max.connections',
  'max.connections.per.ip',
  'max.connections.per.ip.overrides',
  'message.max.bytes',
  'producer.id.expiration.ms',
  'remote.fetch.max.wait.ms',
  'remote.list.offsets.request.timeout.ms',
  'remote.log.index.file.cache.total.size.bytes',
  'remote.log.manager.copy.max.bytes.per.second',
  'remote.log.manager.fetch.max.bytes.per.second',
  'share.coordinator.cached.buffer.max.bytes',
  'transaction.partition.verification.enable',
];

/**
 * Thread counts, which Kafka can only double or halve in one step, starting from the current value of the process.
 * After a restart that is the value in its file. If a broker restarts with 8 in the file and 32 in the cluster, it
 * ignores all cluster-wide settings, unless its last metadata snapshot contained them (KAFKA-20890,
 * https://github.com/apache/kafka/pull/23304).
 */
const THREADS = 'can only be doubled or halved in one step, and a restarted broker begins with the value in its file';
/** Settings that guarantees depend on. They must be in effect before any Job has run. */
const FROM_THE_START = 'must apply before any Job has run';
/** Throttles. Tools that move data set and remove them; brokers don't read them from their file. */
const THROTTLE = 'a throttle that tools for moving data set and remove';
/** Settings that Kafka 4.4 added. They are excluded because the Job uses the same list for all versions. */
const SINCE_4_4 = 'is unknown to older brokers';

/**
 * Cluster-wide settings that the Job does not apply, with the reasons. Those that users may set stay in the file, and a
 * change restarts the members.
 */
export const EXCLUDED_LIVE_SETTINGS: Readonly<Record<string, string>> = {
  'background.threads': THREADS,
  'config.providers': 'defines where the values of other settings come from',
  'follower.replication.throttled.rate': THROTTLE,
  'leader.replication.throttled.rate': THROTTLE,
  'log.cleaner.threads': THREADS,
  'metric.reporters': 'names classes, whose own settings are in the file',
  [MIN_IN_SYNC_KEY]: FROM_THE_START,
  'num.io.threads': THREADS,
  'num.network.threads': THREADS,
  'num.recovery.threads.per.data.dir': THREADS,
  'num.replica.fetchers': THREADS,
  'remote.log.manager.copier.thread.pool.size': THREADS,
  'remote.log.manager.expiration.thread.pool.size': THREADS,
  'remote.log.manager.follower.thread.pool.size': THREADS,
  'remote.log.reader.threads': THREADS,
  'replica.alter.log.dirs.io.max.bytes.per.second': THROTTLE,
  [UNCLEAN_ELECTION_KEY]: FROM_THE_START,
  'errors.deadletterqueue.auto.create.topics.enable': SINCE_4_4,
  'errors.deadletterqueue.topic.name.prefix': SINCE_4_4,
  'group.consumer.assignor.offload.enable': SINCE_4_4,
  'group.share.assignor.offload.enable': SINCE_4_4,
  'group.streams.assignor.offload.enable': SINCE_4_4,
  'log.remote.copy.lag.bytes': SINCE_4_4,
  'log.remote.copy.lag.ms': SINCE_4_4,
  'max.decompressed.message.bytes': SINCE_4_4,
};

const liveNames = new Set(LIVE_SETTINGS);

/** Returns the settings that are written into the file of every member. */
export function fileSettings(settings: Record<string, string>): Record<string, string> {
  return Object.fromEntries(Object.entries(settings).filter(([key]) => !liveNames.has(key)));
}

/**
 * Returns the Job that applies cluster-wide settings. Settings that guarantees depend on are in the files. Cluster-wide
 * values have priority over the files, so the Job also corrects such values if they exist.
 */
export function configTask(context: TaskContext, settings: Record<string, string>): TaskPlan {
  const declared = [MIN_IN_SYNC_KEY, UNCLEAN_ELECTION_KEY, ...LIVE_SETTINGS].filter((key) => key in settings);
  const environment = { SETTINGS: joinLines(declared.map((key) => `${key}=${settings[key]}`)) };
  return newestOnlyTask(context, 'config', Duty.SETTINGS, environment, [
    { name: 'live-settings.txt', content: wrapWords(LIVE_SETTINGS) },
  ]);
}

/** Wraps words to lines that fit on a screen. */
function wrapWords(words: readonly string[]): string {
  const rows = [''];
  for (const word of words) {
    const row = rows[rows.length - 1];
    if (row !== '' && row.length + word.length > 150) rows.push(word);
    else rows[rows.length - 1] = row === '' ? word : `${row} ${word}`;
  }
  return joinLines(rows);
}
