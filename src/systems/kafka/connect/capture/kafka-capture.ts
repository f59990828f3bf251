import { Chart, Duration, Size } from 'cdk8s';
import { KafkaCaptureOptions } from './capture-options';
import { checkCaptureValues, debeziumSettings, heartbeatTopic, OWNED_BY_CAPTURE } from './debezium';
import { CaptureConnection } from '../../../../core/flow/capture';
import { refuse, warn } from '../../../../core/guarantees/message';
import { GIB } from '../../../../core/props/bytes';
import { textsCode } from '../../../../core/props/typed-values';
import { required, shown, wholeSeconds, word } from '../../../../core/props/values';
import { BROKER_SIZE, TOPIC_SIZE } from '../../changes/record-size';
import { KafkaTopic, KafkaTopicOptions } from '../../kafka-topic';
import { Call, effectiveConverters, JSON_CONVERTERS, keepingNulls, warnOfSkippedConverter } from '../formats';
import { capturedTopics, ConnectorHome, mountSecret, OF_OPTIONS, userSettings } from '../kafka-connector';
import { LARGEST_RECORD, WrittenTopics } from '../written-topics';

/** Heartbeats only carry the position, which the workers store in their own topic. */
const HEARTBEATS = { partitions: 1, config: { 'retention.ms': '3600000', 'segment.ms': '3600000' } };
const TABLE = /^[A-Za-z_]\w{0,62}\.[A-Za-z_]\w{0,62}$/;

/**
 * Change data capture (CDC) of some tables of a database, each table in a topic. Debezium takes an initial snapshot of all rows, and then reads the
 * changes from the write-ahead log (WAL).
 */
export class KafkaCapture {
  /** @internal */
  public static _of(home: ConnectorHome, name: string, options: KafkaCaptureOptions): KafkaCapture {
    const { scope, connectName, namespaceName, exactlyOnce } = home;
    const call = { path: scope.node.path, what: `addCapture('${name}')` };
    const { database, wholeRows = false, snapshotAgain, suspended } = options;
    const topicOptions = withRecordLimit(home, options.topicOptions ?? { partitions: 1 });
    const tables = checkedTables(call, options.tables);
    const run =
      snapshotAgain === undefined
        ? undefined
        : word(call.path, `${call.what}.snapshotAgain`, snapshotAgain, 'lost-2026-12');
    const config = userSettings(home, call.what, options, [...OWNED_BY_CAPTURE, ...OF_OPTIONS]);
    checkCaptureValues(call.path, call.what, config);
    const compacted = isCompacted(home, topicOptions);
    const hasPlaceholders = options.wholeRows === undefined;
    if (compacted && hasPlaceholders) warnOfLostValues(call);
    const converters = chooseConverters(call, home, options.inheritsConverters, config);
    const connection = database._connectCapture({
      ...call,
      name: `${connectName}-${name}`,
      run,
      tables,
      wholeRows,
      peer: scope,
      chart: Chart.of(scope),
      namespaceName,
    });
    const absence = checkedAbsence(call, options, connection);
    const topics = new WrittenTopics(home, call.what, `the capture ${name}`);
    for (const table of tables) topics.add(table, `${name}.${table}`, topicOptions);
    new WrittenTopics(home, call.what, `the capture ${name}`).add('heartbeats', heartbeatTopic(name), HEARTBEATS);
    const debezium = debeziumSettings({
      prefix: name,
      tables,
      connection,
      mount: ({ secretName, key }) => mountSecret(home, secretName, { key }),
      exactlyOnce,
      compacted,
      heapBytes: home.heapBytes,
    });
    const settings = keepingNulls(call, { ...converters, ...debezium, ...topics.producerSettings, ...config });
    for (const table of tables) capturedTopics.set(topics.get(table), { settings, hasPlaceholders });
    const connectorName = run === undefined ? name : `${name}-${run}`;
    if (!connection.isReplica) {
      home.add({ name: connectorName, settings, suspended });
    }
    return new KafkaCapture(connectorName, connection.slot, absence, topics);
  }

  private constructor(
    /** The name of its connector in Kafka Connect. */
    public readonly connectorName: string,
    /** The name of its replication slot and of its publication. */
    public readonly slotName: string,
    /** How long the connector may be away until the server drops the log that it needs, at the rate of `logPerSecond`. */
    public readonly longestAbsence: Duration,
    private readonly topics: WrittenTopics,
  ) {}

  /**
   * Returns the topic of a table, for `reads` and grants.
   * @throws if the table is not captured
   */
  public topic(table: string): KafkaTopic {
    return this.topics.get(table);
  }
}

/** Ordinary rows exceed Kafka's default limit of 1 MiB. */
function withRecordLimit({ brokerSettings }: ConnectorHome, options: KafkaTopicOptions): KafkaTopicOptions {
  if (BROKER_SIZE in brokerSettings) return options;
  return { ...options, config: { [TOPIC_SIZE]: String(LARGEST_RECORD), ...options.config } };
}

function isCompacted({ brokerSettings }: ConnectorHome, { config }: KafkaTopicOptions): boolean {
  return /compact/.test(config?.['cleanup.policy'] ?? brokerSettings['log.cleanup.policy'] ?? '');
}

function warnOfLostValues(call: Call): void {
  warn({
    ...call,
    problem:
      'its compacted topics lose large (TOASTed) values, because the record of an update that does not change one ' +
      'has only a placeholder, and replaces the record with the value',
    change: 'write wholeRows: true, or wholeRows: false if no row exceeds 2 kB',
  });
}

function chooseConverters(
  call: Call,
  { workerSettings }: ConnectorHome,
  inherits: boolean | undefined,
  config: Record<string, string>,
): Record<string, string> {
  if (inherits === undefined) warnOfSkippedConverter(call, workerSettings, config);
  return inherits ? effectiveConverters(workerSettings, config) : JSON_CONVERTERS;
}

function checkedTables({ path, what: call }: Call, tables: string[]): string[] {
  const what = `${call}.tables`;
  if (!Array.isArray(tables) || tables.length === 0) {
    refuse({
      path,
      what,
      got: shown(tables),
      expected: 'a list of tables',
      change: `write tables: ${textsCode(tables, "['public.orders']")}`,
    });
  }
  tables.forEach((table, at) => {
    if (typeof table !== 'string' || !TABLE.test(table)) {
      const change = `write 'public.${/^\w+$/.test(table) ? table : 'orders'}'`;
      refuse({
        path,
        what,
        got: shown(table),
        expected: 'a schema and a table of letters, digits and underscores, without quotes or patterns',
        change,
      });
    }
    // Debezium ignores the case when it selects tables.
    if (tables.findIndex((other) => other.toLowerCase() === table.toLowerCase()) < at) {
      refuse({ path, what, problem: `'${table}' is named twice`, change: 'remove one' });
    }
  });
  return [...tables].sort();
}

/** By default a slot may keep a quarter of the volume. */
function withLargerVolume(keptBytes: number): string {
  return `give it a volume of ${Math.ceil((4 * keptBytes) / GIB)} GiB and no max_slot_wal_keep_size`;
}

function checkedAbsence(
  { path, what }: Call,
  options: KafkaCaptureOptions,
  { keptBytes, keepMore = withLargerVolume }: CaptureConnection,
): Duration {
  const rate =
    required(
      path,
      `${what}.logPerSecond`,
      options.logPerSecond ?? Size.mebibytes(1),
      'toKibibytes',
      'Size.mebibytes(1)',
    ).toKibibytes() * 1024;
  if (!(rate > 0)) {
    refuse({
      path,
      what: `${what}.logPerSecond`,
      got: '0',
      expected: 'more than 0',
      change: 'write logPerSecond: Size.mebibytes(1)',
    });
  }
  const seconds = Math.floor(keptBytes / rate);
  const wanted =
    options.longestAbsence && wholeSeconds(path, `${what}.longestAbsence`, options.longestAbsence, 'Duration.hours(8)');
  if (wanted !== undefined && wanted > seconds) {
    refuse({
      path,
      what: `${what}.longestAbsence`,
      problem: `the server of ${options.database.flowName} keeps the log of only ${Math.floor(seconds / 60)} minutes, at ${rate / 1024} KiB a second`,
      change: `${keepMore(wanted * rate)}, or lower longestAbsence`,
    });
  }
  return Duration.seconds(seconds);
}
