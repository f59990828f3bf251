import { Chart, Duration, Size } from 'cdk8s';
import { KafkaCaptureOptions } from './capture-options';
import {
  checkCaptureValues,
  debeziumSettings,
  heartbeatTopic,
  omittedColumnPatterns,
  RESERVED_BY_CAPTURE,
} from './debezium';
import { CaptureConnection, NO_TRIGGER_RISK } from '../../../../core/flow/capture';
import { refuse } from '../../../../core/guarantees/message';
import { acceptsRisk, findAcceptedNames, refuseUnlessAccepted } from '../../../../core/guarantees/named-violations';
import { Rule } from '../../../../core/guarantees/rule';
import { GIB } from '../../../../core/props/bytes';
import { formatValue, checkWholeSeconds, checkNamePart } from '../../../../core/props/values';
import { KafkaTopic, KafkaTopicOptions } from '../../kafka-topic';
import { BROKER_MAX_BATCH_KEY, TOPIC_MAX_BATCH_KEY } from '../../settings/record-size';
import { ConnectorCall, effectiveConverters, hasJsonSchemas, withNullsPreserved } from '../formats';
import {
  capturedTopicFormats,
  ConnectorContext,
  mountConnectorSecret,
  RESERVED_BY_OPTIONS,
  resolveConnectorConfig,
} from '../kafka-connector';
import { DEFAULT_MAX_RECORD_BYTES, WrittenTopics } from '../written-topics';

const TABLE_NAME = /^[A-Za-z_]\w{0,62}\.[A-Za-z_]\w{0,62}$/;

/**
 * Change data capture (CDC) of some tables of a database, each table in a topic. Debezium takes an initial snapshot of
 * all rows, and then reads the changes from the write-ahead log (WAL).
 */
export class KafkaCapture {
  /** @internal */
  public static _of(context: ConnectorContext, name: string, options: KafkaCaptureOptions): KafkaCapture {
    const { scope, connectName, namespaceName, exactlyOnce } = context;
    const call = { path: scope.node.path, what: `addCapture('${name}')`, riskName: `capture ${name}` };
    const { database, wholeRows = true, snapshotAgain, suspended } = options;
    const topicOptions = withRecordLimit(context, options.topicOptions ?? { partitions: 1 }, wholeRows);
    const tables = resolveTables(call, options.tables);
    const snapshotToken =
      snapshotAgain === undefined
        ? undefined
        : checkNamePart(call.path, `${call.what}.snapshotAgain`, snapshotAgain, 'lost-2026-12');
    const config = resolveConnectorConfig(context, call.what, options, [
      ...RESERVED_BY_CAPTURE,
      ...RESERVED_BY_OPTIONS,
    ]);
    checkCaptureValues(call.path, call.what, config);
    const compacted = isCompacted(context, topicOptions);
    if (compacted && !wholeRows) refuseLostValues(call);
    const converters = effectiveConverters(context.workerSettings, config);
    const connection = database._connectCapture({
      ...call,
      name: `${connectName}-${name}`,
      run: snapshotToken,
      tables,
      wholeRows,
      needsTrigger: wholeRows && !acceptsRisk(Rule.DATA_INTEGRITY, scope, `${call.riskName}: ${NO_TRIGGER_RISK}`),
      unreported: unreportedPatterns(context, call, tables, config),
      peer: scope,
      chart: Chart.of(scope),
      namespaceName,
    });
    const longestAbsence = resolveLongestAbsence(call, options, connection);
    const topics = new WrittenTopics(context, call.what, `the capture ${name}`, {
      wholeRows,
      jsonSchemas: hasJsonSchemas({ ...converters, ...config }),
    });
    for (const table of tables) topics.declareTopic(table, `${name}.${table}`, topicOptions);
    if (!connection.isReplica) topics.claimAtAddress();
    new WrittenTopics(context, call.what, `the capture ${name}`).declareTopic(
      'heartbeats',
      heartbeatTopic(name),
      heartbeatTopicOptions(context),
    );
    const debezium = debeziumSettings({
      topicPrefix: name,
      tables,
      connection,
      mount: ({ secretName, key }) => mountConnectorSecret(context, secretName, { key }),
      exactlyOnce,
      compacted,
      heapBytes: context.heapBytes,
    });
    const settings = withNullsPreserved(call, { ...converters, ...debezium, ...topics.producerSettings, ...config });
    for (const table of tables) {
      capturedTopicFormats.set(topics.get(table), { settings, hasPlaceholders: !wholeRows, riskName: call.riskName });
    }
    const connectorName = snapshotToken === undefined ? name : `${name}-${snapshotToken}`;
    if (!connection.isReplica) {
      context.addConnector({ name: connectorName, settings, suspended });
    }
    // After a move, the workers of the other site may continue in the same topics.
    if (!connection.hasMovedSite) {
      const topicNames = [...tables.map((table) => topics.get(table).topicName), heartbeatTopic(name)];
      const keyPart = JSON.stringify({ server: name });
      context.guardTopics({ ...call, connectorName, offsetKeys: topicNames.map((topic) => [topic, keyPart]) });
    }
    return new KafkaCapture(connectorName, connection.slot, longestAbsence, topics);
  }

  private constructor(
    /** The name of its connector in Kafka Connect. */
    public readonly connectorName: string,
    /** The name of its replication slot and of its publication. */
    public readonly slotName: string,
    /**
     * How long the connector may be away until the server drops the log that it needs, at the rate of `logPerSecond`.
     */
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

/**
 * Raises the record size limit of a topic, unless the topic or the brokers set one. Ordinary rows exceed Kafka's
 * default limit of 1 MiB. With whole rows, the record of an update has the row twice.
 */
function withRecordLimit(
  { brokerSettings }: ConnectorContext,
  options: KafkaTopicOptions,
  wholeRows: boolean,
): KafkaTopicOptions {
  if (BROKER_MAX_BATCH_KEY in brokerSettings) return options;
  const limit = DEFAULT_MAX_RECORD_BYTES * (wholeRows ? 2 : 1);
  return { ...options, config: { [TOPIC_MAX_BATCH_KEY]: String(limit), ...options.config } };
}

/**
 * Heartbeats only carry the position, which the workers store in their own topic. Providers such as MSK Express refuse
 * `segment.ms`. Without it, records are deleted when the broker closes their segment, by default after a week.
 */
function heartbeatTopicOptions({ kafka }: ConnectorContext): KafkaTopicOptions {
  const hour = '3600000';
  const isExisting = kafka._clients.facts.existing !== undefined;
  return { partitions: 1, config: { 'retention.ms': hour, ...(!isExisting && { 'segment.ms': hour }) } };
}

function isCompacted({ brokerSettings }: ConnectorContext, { config }: KafkaTopicOptions): boolean {
  return /compact/.test(config?.['cleanup.policy'] ?? brokerSettings['log.cleanup.policy'] ?? '');
}

function refuseLostValues({ path, what, riskName }: ConnectorCall): void {
  refuseUnlessAccepted(Rule.DATA_INTEGRITY, `${riskName}: wholeRows`, {
    path,
    what,
    problem:
      'its compacted topics lose large (TOASTed) values, because the record of an update that does not change one ' +
      'has only a placeholder, and replaces the record with the value',
    change: 'remove wholeRows: false',
  });
}

/** Returns regular expressions for the columns that `config` omits, and the tables and columns that risks accept. */
function unreportedPatterns(
  { scope }: ConnectorContext,
  { riskName }: ConnectorCall,
  tables: string[],
  config: Record<string, string>,
): string[] {
  const prefix = `${riskName}: `;
  const isOfTable = (name: string) => tables.some((table) => `${name}.`.startsWith(`${prefix}${table}.`));
  const accepted = findAcceptedNames(Rule.DATA_INTEGRITY, scope, isOfTable);
  const literal = (name: string) => name.slice(prefix.length).replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');
  return [...omittedColumnPatterns(config), ...accepted.map((name) => `^${literal(name)}$`)];
}

function resolveTables({ path, what: call }: ConnectorCall, tables: string[]): string[] {
  const what = `${call}.tables`;
  if (tables.length === 0) {
    refuse({
      path,
      what,
      got: formatValue(tables),
      expected: 'a list of tables',
      change: "write tables: ['public.orders']",
    });
  }
  tables.forEach((table, index) => {
    if (!TABLE_NAME.test(table)) {
      const change = `write 'public.${/^\w+$/.test(table) ? table : 'orders'}'`;
      refuse({
        path,
        what,
        got: formatValue(table),
        expected: 'a schema and a table of letters, digits and underscores, without quotes or patterns',
        change,
      });
    }
    // Debezium ignores the case when it selects tables.
    if (tables.findIndex((other) => other.toLowerCase() === table.toLowerCase()) < index) {
      refuse({ path, what, problem: `'${table}' is named twice`, change: 'remove one' });
    }
  });
  return [...tables].sort();
}

/**
 * Returns the advice for a server that must retain `keptBytes` of WAL. By default a slot may keep a quarter of the
 * volume.
 */
function largerVolumeRemedy(keptBytes: number): string {
  return `give it a volume of ${Math.ceil((4 * keptBytes) / GIB)} GiB and no max_slot_wal_keep_size`;
}

/**
 * Returns how long the connector may be down before the server drops the WAL that it needs.
 * @throws if that is shorter than `longestAbsence`
 */
function resolveLongestAbsence(
  { path, what }: ConnectorCall,
  options: KafkaCaptureOptions,
  { maxRetainedWalBytes, suggestMoreRetention = largerVolumeRemedy }: CaptureConnection,
): Duration {
  const walBytesPerSecond = (options.logPerSecond ?? Size.mebibytes(1)).toKibibytes() * 1024;
  if (!(walBytesPerSecond > 0)) {
    refuse({
      path,
      what: `${what}.logPerSecond`,
      got: '0',
      expected: 'more than 0',
      change: 'write logPerSecond: Size.mebibytes(1)',
    });
  }
  const retainedSeconds = Math.floor(maxRetainedWalBytes / walBytesPerSecond);
  const requiredSeconds =
    options.longestAbsence &&
    checkWholeSeconds(path, `${what}.longestAbsence`, options.longestAbsence, 'Duration.hours(8)');
  if (requiredSeconds !== undefined && requiredSeconds > retainedSeconds) {
    refuse({
      path,
      what: `${what}.longestAbsence`,
      problem: `the server of ${options.database.flowName} keeps the log of only ${Math.floor(retainedSeconds / 60)} minutes, at ${walBytesPerSecond / 1024} KiB a second`,
      change: `${suggestMoreRetention(requiredSeconds * walBytesPerSecond)}, or lower longestAbsence`,
    });
  }
  return Duration.seconds(retainedSeconds);
}
