import { FlinkLogLevel, FlinkOptions } from './flink-options';
import { SHADED_PACKAGE } from './kafka-connector';
import { refuse } from '../../core/guarantees/message';
import { ComponentPlan } from '../../core/plan';
import { StreamRequest } from '../../workloads/stream/stream-request';

/*
 * Stops a job that would skip records which Kafka has deleted.
 *
 * `auto.offset.reset=none` can't do that. Flink derives that setting from the startup mode (KafkaSourceBuilder), and
 * with `none` a partition without a committed offset fails, as at the first start. But the consumer logs a line before
 * it skips (FetchCollector; Fetcher before Kafka 3.5), and Log4j throws the error of an appender into the calling
 * thread. So that line goes to a file that can't be opened, and the name of the file is the job's error.
 */

const CONSUMER_PACKAGE = 'org.apache.kafka.clients.consumer.internals';
const APPENDER = 'appender.deleted.name = deleted';
const ERROR = 'Kafka has deleted records that this job has not read. To skip them, write ignoreDeletedRecords';

export function readsTopics({ servers = [] }: StreamRequest): boolean {
  return servers.some(({ partitions }) => Object.keys(partitions).length > 0);
}

/** Returns the lines for Log4j's configuration. */
export function deletedRecordsGuard(request: StreamRequest, options: FlinkOptions): string[] {
  const { ignoreDeletedRecords, logLevel = FlinkLogLevel.INFO } = options;
  if (ignoreDeletedRecords && !readsTopics(request)) {
    refuse({
      path: request.path,
      what: 'ignoreDeletedRecords',
      problem: 'it has no effect without a topic in reads',
      change: 'remove it',
    });
  }
  if (ignoreDeletedRecords || !readsTopics(request)) return [];
  return [
    APPENDER,
    'appender.deleted.type = File',
    `appender.deleted.fileName = /proc/${ERROR}`,
    'appender.deleted.createOnDemand = true',
    // Each line exceeds it. If it fitted, another thread could flush it, and get the error instead.
    'appender.deleted.bufferSize = 16',
    'appender.deleted.ignoreExceptions = false',
    'appender.deleted.filter.skip.type = RegexFilter',
    'appender.deleted.filter.skip.regex = .* is out of range for partition .*, resetting offset',
    'appender.deleted.filter.skip.onMatch = ACCEPT',
    'appender.deleted.filter.skip.onMismatch = DENY',
    ...consumerLogger('kafka', CONSUMER_PACKAGE, logLevel),
    ...consumerLogger('shaded', `${SHADED_PACKAGE}.${CONSUMER_PACKAGE}`, logLevel),
  ];
}

export function hasDeletedRecordsGuard({ files = [] }: ComponentPlan): boolean {
  return files.some(({ content }) => content.includes(APPENDER));
}

/** The line has the level INFO. The console gets it first, because it names the partition. */
function consumerLogger(id: string, name: string, level: FlinkLogLevel): string[] {
  const hidesInfo = [FlinkLogLevel.WARN, FlinkLogLevel.ERROR].includes(level);
  return [
    `name = ${name}`,
    `level = ${hidesInfo ? FlinkLogLevel.INFO : level}`,
    'additivity = false',
    'appenderRef.1.ref = console',
    `appenderRef.1.level = ${level}`,
    'appenderRef.2.ref = deleted',
  ].map((line) => `logger.${id}.${line}`);
}
