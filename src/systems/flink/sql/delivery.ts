import { ScriptTable } from './tables';
import { refuse } from '../../../core/guarantees/message';
import { Delivery, FlowDirection, FlowEnd, FlowPlan } from '../../../core/plan';
import { StreamRequest } from '../../../workloads/stream/stream-request';

/*
 * A table can override each option that it inherits. These checks compare its effective options with the declaration:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/connectors/table/kafka/#connector-options
 */

const ACKS = 'properties.acks';
const ISOLATION_LEVEL = 'properties.isolation.level';
const ID_PREFIX = 'sink.transactional-id-prefix';
const TRANSACTION_TIMEOUT = 'properties.transaction.timeout.ms';

/** @throws if an option of a Kafka table undoes what `guarantees` or `writes` declare */
export function checkTopicDelivery(request: StreamRequest, tables: ScriptTable[], sinkNames: string[]): void {
  const { path, flows, guarantees } = request;
  const topicTables = tables.filter(({ options }) => ['kafka', 'upsert-kafka'].includes(options.connector));
  const sinks = topicTables.filter(({ name }) => sinkNames.includes(name));
  for (const table of topicTables) {
    const direction = sinks.includes(table) ? FlowDirection.OUT : FlowDirection.IN;
    const flow = flows.find((each) => each.name === topicFlowName(table) && each.direction === direction);
    if (!flow) continue;
    if (direction === FlowDirection.OUT) {
      checkSink(request, table, flow);
    } else if (guarantees.delivery === Delivery.EXACTLY_ONCE && table.options[ISOLATION_LEVEL] !== 'read_committed') {
      refuseOption(path, table, ISOLATION_LEVEL, ', so it also counts the records of aborted transactions');
    }
  }
  checkIdPrefixes(path, sinks);
}

/** A table may inherit the connection from the base table of another topic. */
function topicFlowName({ baseName, options }: ScriptTable): string | undefined {
  return baseName && `${baseName.split('/')[0]}/${options.topic}`;
}

/** @throws if a job without state inserts into files */
export function checkFileDelivery({ path, state }: StreamRequest, tables: ScriptTable[], sinkNames: string[]): void {
  const sink = tables.find(({ name, options }) => options.connector === 'filesystem' && sinkNames.includes(name));
  if (state || !sink) return;
  refuse({
    path,
    what: 'statements',
    problem: `Flink's file sink keeps its open files in the state, so without state the table ${sink.name} loses records`,
    change: 'write state and release',
  });
}

function checkSink({ path, guarantees }: StreamRequest, table: ScriptTable, flow: FlowPlan): void {
  const { name, options } = table;
  const key = guaranteeKey(table);
  if (flow.end === FlowEnd.TRANSACTIONAL && !hasTransactions(table)) {
    const effect = `, but ${flow.name} is declared to be written in transactions`;
    if (options[key] !== undefined) refuseOption(path, table, key, effect);
    refuse({
      path,
      what: 'statements',
      problem: `the table ${name} inherits from another topic${effect}`,
      change: `write LIKE \`${flow.name}\``,
    });
  }
  if (guarantees.delivery !== undefined && options[key]?.toLowerCase() === 'none') {
    refuseOption(path, table, key, ', so it loses records in a crash, although their delivery is guaranteed');
  }
  if (guarantees.delivery !== undefined && ['0', '1'].includes(options[ACKS])) {
    refuseOption(path, table, ACKS, ', so it loses records if a broker fails, although their delivery is guaranteed');
  }
  if (Number(options[TRANSACTION_TIMEOUT]) < 1000 * (flow.transactionSeconds ?? 0)) {
    refuse({
      path,
      what: 'statements',
      problem: `the table ${name} shortens the transaction timeout of ${flow.transactionSeconds} s, which the rules have checked`,
      change: `remove '${TRANSACTION_TIMEOUT}', and write the timeout in Sink.transactional()`,
    });
  }
  if (flow.end === FlowEnd.IDEMPOTENT && options.connector === 'kafka' && options['key.fields'] === undefined) {
    refuse({
      path,
      what: 'writes',
      problem: `${flow.name} is declared as idempotent, but the table ${name} appends records without keys, which appear twice after a failure`,
      change: "write 'connector' = 'upsert-kafka' with a PRIMARY KEY in the table, or remove Sink.idempotent()",
    });
  }
}

function checkIdPrefixes(path: string, sinks: ScriptTable[]): void {
  const owners = new Map<string, string>();
  for (const { name, options } of sinks.filter(hasTransactions)) {
    const prefix = options[ID_PREFIX];
    if (prefix !== undefined && owners.has(prefix)) {
      refuse({
        path,
        what: 'statements',
        problem: `the tables ${owners.get(prefix)} and ${name} have the same prefix for their transactions, so the job fails`,
        change: `write '${ID_PREFIX}' = '${prefix}-${name}' in the table ${name}`,
      });
    }
    owners.set(prefix, name);
  }
}

/** The older option wins (KafkaDynamicTableFactory.validateDeprecatedSemantic). */
function guaranteeKey({ options }: ScriptTable): string {
  return options['sink.semantic'] === undefined ? 'sink.delivery-guarantee' : 'sink.semantic';
}

function hasTransactions(table: ScriptTable): boolean {
  return table.options[guaranteeKey(table)]?.toLowerCase() === 'exactly-once';
}

function refuseOption(path: string, { name, options }: ScriptTable, key: string, effect: string): never {
  return refuse({
    path,
    what: 'statements',
    problem: `the table ${name} has '${key}' = '${options[key]}'${effect}`,
    change: `remove '${key}'`,
  });
}
