import { Definition } from './definitions';
import { FlowServer } from '../../../core/flow/flow-server';
import { withShadedClassNames } from '../../../core/flow/shaded';
import { FlowDirection, FlowPlan } from '../../../core/plan';
import { StreamRequest } from '../../../workloads/stream/stream-request';
import { SHADED_PACKAGE } from '../kafka-connector';
import { JdbcDatabase, serviceName } from '../start-steps';
import { storeAddresses } from '../stores';

/**
 * A table without columns and format, from which the program's tables inherit the options of a connection with `LIKE`.
 */
export interface BaseTable {
  readonly name: string;
  readonly options: Record<string, string>;
}

/** Returns a table for each topic and store in `reads` and `writes`, and for each of `databases`. */
export function baseTables(request: StreamRequest, databases: JdbcDatabase[]): BaseTable[] {
  return [
    ...(request.servers ?? []).flatMap((server) => topicTables(request, server)),
    ...storeAddresses(request).map((address) => ({
      name: address,
      options: { connector: 'filesystem', path: address },
    })),
    ...databases.map(databaseTable),
  ];
}

/** A table of the script, with the options that it inherits. */
export interface ScriptTable extends Definition {
  /** The name of the base table from which it inherits, directly or through other tables. */
  readonly baseName?: string;
  readonly hasPrimaryKey: boolean;
  readonly hasWatermark: boolean;
}

/** Returns the tables of a script. It omits those that inherit from a table that only a catalog has. */
export function resolveScriptTables(definitions: Definition[], bases: BaseTable[]): ScriptTable[] {
  const known = new Map<string, Pick<ScriptTable, 'options' | 'baseName' | 'hasPrimaryKey' | 'hasWatermark'>>(
    bases.map(({ name, options }) => [name, { options, baseName: name, hasPrimaryKey: false, hasWatermark: false }]),
  );
  const tables: ScriptTable[] = [];
  for (const definition of definitions.filter(({ kind }) => kind === 'TABLE')) {
    const { like, statement, options } = definition;
    const parent = like === undefined ? undefined : known.get(like);
    if (like !== undefined && !parent) continue;
    const excludesOptions = /\bEXCLUDING (ALL|OPTIONS)\b(?!.*ING OPTIONS)/i.test(statement);
    const inherited = excludesOptions ? undefined : parent;
    const table = {
      ...definition,
      options: { ...inherited?.options, ...options },
      baseName: inherited?.baseName,
      hasPrimaryKey: /\bPRIMARY KEY\b/i.test(statement) || parent?.hasPrimaryKey === true,
      hasWatermark: /\bWATERMARK FOR\b/i.test(statement) || parent?.hasWatermark === true,
    };
    known.set(table.name, table);
    tables.push(table);
  }
  return tables;
}

/** Formats the statement that creates the table, in one line. */
export function formatCreateTable({ name, options }: BaseTable): string {
  const quote = (text: string) => `'${text.replace(/'/g, "''")}'`;
  const pairs = Object.keys(options)
    .sort()
    .map((key) => `${quote(key)} = ${quote(options[key])}`);
  return `CREATE TEMPORARY TABLE \`${name}\` WITH (${pairs.join(', ')});`;
}

/** Flink logs each statement, so the driver reads the login from the files that write-logins.sh writes. */
function databaseTable(database: JdbcDatabase): BaseTable {
  const url = `${database.jdbc.url}&service=${serviceName(database)}`;
  return { name: database.name, options: { connector: 'jdbc', url } };
}

function topicTables({ name: processor, flows }: StreamRequest, server: FlowServer): BaseTable[] {
  const prefix = `${server.name}/`;
  const sinkFlows = flows.filter(({ name, direction }) => direction === FlowDirection.OUT && name.startsWith(prefix));
  const sourceTopics = Object.keys(server.partitions);
  const topics = new Set([...sourceTopics, ...sinkFlows.map(({ name }) => name.slice(prefix.length))]);
  const clientOptions = Object.entries(withShadedClassNames(server.clientSettings, SHADED_PACKAGE)).map(
    ([key, value]) => [`properties.${key}`, value],
  );
  return [...topics].map((topic) => ({
    name: `${prefix}${topic}`,
    options: {
      connector: 'kafka',
      topic,
      ...Object.fromEntries(clientOptions),
      ...(sourceTopics.includes(topic) && sourceOptions(processor)),
      ...transactionOptions(
        `${processor}-${topic}`,
        sinkFlows.filter(({ name }) => name === `${prefix}${topic}`),
      ),
    },
  }));
}

/**
 * Returns the table options for reading a topic. A first run starts at the offsets of the group, and fails if there are
 * none, unless `auto.offset.reset` is set. `scan.startup.mode` can't be used, because the connector `upsert-kafka`
 * refuses it.
 */
function sourceOptions(group: string): Record<string, string> {
  return {
    'properties.group.id': group,
    'properties.isolation.level': 'read_committed',
    'properties.auto.offset.reset': 'earliest',
  };
}

/**
 * Returns the table options for writing exactly once, if a flow uses transactions. Without them a sink writes at least
 * once. Each sink needs another `idPrefix`, or the sinks abort each other's transactions.
 */
function transactionOptions(idPrefix: string, flows: FlowPlan[]): Record<string, string> {
  const seconds = flows.find(({ transactionSeconds }) => transactionSeconds !== undefined)?.transactionSeconds;
  if (seconds === undefined) return {};
  return {
    'sink.delivery-guarantee': 'exactly-once',
    'sink.transactional-id-prefix': idPrefix,
    'properties.transaction.timeout.ms': String(seconds * 1000),
  };
}
