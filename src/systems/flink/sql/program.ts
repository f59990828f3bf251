import { captureSettings, hasChangelogFormat } from './captures';
import { checkDatabaseScans, checkDatabaseUse, findNamedDatabases } from './databases';
import {
  Definition,
  parseDefinitions,
  parseOverrides,
  parseScannedNames,
  parseSinkNames,
  parseUsedNames,
  IN_MEMORY_CATALOG_TYPE,
} from './definitions';
import { checkFileDelivery, checkTopicDelivery } from './delivery';
import { checkIdleTimeout } from './joins';
import { checkAddresses, checkRepeatedCreation, checkResultsAreWritten } from './mistakes';
import { hasWindows, needsState } from './query';
import { resolveSecrets } from './secrets';
import { BaseTable, baseTables, formatCreateTable, resolveScriptTables, ScriptTable } from './tables';
import { refuse } from '../../../core/guarantees/message';
import { escapeReferences } from '../../../core/props/variable-references';
import { majorOf } from '../../../core/props/version';
import { StreamRequest } from '../../../workloads/stream/stream-request';
import { KnownConnector } from '../flink-jars';
import { FlinkOptions } from '../flink-options';
import { SQL_DRIVER } from '../identity';
import { ImageNeed } from '../image';
import { ResolvedProgram } from '../resolved-program';

/** The connectors and formats of the jars in /opt/flink/lib of the official image. */
const BUILT_IN_CONNECTORS = ['blackhole', 'datagen', 'filesystem', 'print'];
const BUILT_IN_FORMATS = ['canal-json', 'csv', 'debezium-json', 'json', 'maxwell-json', 'ogg-json', 'raw'];
const FORMAT_OPTIONS = ['format', 'key.format', 'value.format'];
/** The jars of these formats contain no Hadoop, and Flink's plugins hide theirs (observed with Flink 2.3.0). */
const FORMATS_WITH_HADOOP = ['orc', 'parquet'];
const HADOOP = 'Hadoop (the jars hadoop-client-api and hadoop-client-runtime)';

/** Returns the connectors, formats, catalogs and functions of a script that Flink itself lacks. */
function findNeededClasses(definitions: Definition[], tables: ScriptTable[]): ImageNeed[] {
  const needs: ImageNeed[] = [];
  for (const { options } of tables) {
    const { connector } = options;
    if (connector !== undefined && !BUILT_IN_CONNECTORS.includes(connector)) {
      needs.push({ name: `the connector '${connector}'`, connector: findKnownConnector(options) });
    }
    for (const format of FORMAT_OPTIONS.flatMap((option) => options[option] ?? [])) {
      if (FORMATS_WITH_HADOOP.includes(format)) {
        needs.push({ name: `the format '${format}' (the jar flink-sql-${format})` }, { name: HADOOP, inUrl: 'hadoop' });
      } else if (!BUILT_IN_FORMATS.includes(format)) {
        needs.push({ name: `the format '${format}'` });
      }
    }
  }
  for (const { kind, name, options, statement } of definitions) {
    if (kind === 'CATALOG' && options.type !== undefined && options.type !== IN_MEMORY_CATALOG_TYPE) {
      const isPostgres = options['base-url']?.startsWith('jdbc:postgresql:');
      needs.push({ name: `the catalog type '${options.type}'`, connector: isPostgres ? 'postgres' : undefined });
    }
    if (kind === 'FUNCTION' && /\bLANGUAGE PYTHON\b/i.test(statement)) {
      needs.push({ name: 'Python', onlyInImage: true });
    } else if (kind === 'FUNCTION' && !/\bUSING\b|\bAS ?'org\.apache\.flink\./i.test(statement)) {
      needs.push({ name: `the class of the function ${name}` });
    }
  }
  return needs;
}

function findKnownConnector({
  connector,
  url = 'jdbc:postgresql:',
}: Record<string, string>): KnownConnector | undefined {
  if (connector === 'kafka' || connector === 'upsert-kafka') return 'kafka';
  return connector === 'jdbc' && url.startsWith('jdbc:postgresql:') ? 'postgres' : undefined;
}

/** Linux allows 128 KiB for one argument. */
const MAX_SCRIPT_BYTES = 96 * 1024;
/** It has a slash, and no catalog or database before it. */
const NAME_OF_BASE_TABLE = /^[^.]*\//;

/**
 * Returns the program that runs the statements, after those that create the base tables. The script is an argument, so
 * that a changed statement is a changed program for leaders, the operator and `check`.
 */
export function sqlProgram(
  request: StreamRequest,
  { version, config }: FlinkOptions,
  statements: string,
): ResolvedProgram {
  const { path } = request;
  if (majorOf(version.version) < 2) {
    refuse({
      path,
      what: 'version',
      got: `${version.version} with FlinkApplication.sql`,
      expected: "2.0.0 or later, because older versions can't run a script as an application",
      change: 'write version: FlinkVersion.V2_3_0',
    });
  }
  const definitions = parseDefinitions(statements);
  const databases = findNamedDatabases(request, definitions);
  const bases = baseTables(request, databases);
  checkLikeClauses(request, definitions, bases);
  const overrides = parseOverrides(statements);
  const tables = resolveScriptTables(definitions, bases).map((table) => ({
    ...table,
    options: { ...table.options, ...overrides.get(table.name) },
  }));
  const sinkNames = parseSinkNames(statements);
  checkDatabaseUse(request, definitions, tables, sinkNames);
  checkTopicDelivery(request, tables, sinkNames);
  checkFileDelivery(request, tables, sinkNames);
  checkAddresses(path, statements, tables, bases);
  checkRepeatedCreation(path, definitions);
  const secrets = resolveSecrets(request, statements);
  checkDatabaseScans(path, tables, parseScannedNames(statements));
  checkResultsAreWritten(path, statements);
  checkIdleTimeout(path, statements, tables, config);
  const script = [...bases.map(formatCreateTable), statements].join('\n');
  if (Buffer.byteLength(script) > MAX_SCRIPT_BYTES) {
    refuse({
      path,
      what: 'statements',
      got: `${Buffer.byteLength(script)} bytes with the tables of reads and writes`,
      expected: `at most ${MAX_SCRIPT_BYTES}, because they are part of a command line`,
      change: 'split them into several processors',
    });
  }
  // The argument must not begin like an option, as a comment does.
  const argument = script.startsWith('-') ? `\n${script}` : script;
  const program = {
    archive: `local:///opt/flink/opt/flink-sql-gateway-${version.version}.jar`,
    entry: SQL_DRIVER,
    arguments: ['--script', escapeReferences(argument)],
  };
  const usedNames = parseUsedNames(statements);
  const sources = tables.filter(({ name }) => usedNames.includes(name) && !sinkNames.includes(name));
  return {
    program,
    databases,
    secrets,
    needs: findNeededClasses(definitions, tables),
    settings: captureSettings(request, statements, sources, config),
    needsManagedMemory: hasWindows(statements),
    needsState:
      needsState(statements) ||
      sources.some((table) => hasChangelogFormat(table) || table.options.connector === 'upsert-kafka'),
  };
}

/** Refuses `LIKE` with a name such as `events/orders` that is no base table, and that the script does not create. */
function checkLikeClauses(
  { path, flows, databases = [] }: StreamRequest,
  definitions: Definition[],
  bases: BaseTable[],
): void {
  const known = [...bases, ...definitions].map(({ name }) => name);
  for (const { like } of definitions) {
    if (like === undefined || !NAME_OF_BASE_TABLE.test(like) || known.includes(like)) continue;
    if (flows.some(({ name }) => name === like)) {
      refuse({
        path,
        what: 'statements',
        problem: `${like} is in reads or writes, but only topics, stores, and PostgreSQL databases without accessOnly have a base table for LIKE`,
        change:
          'write the options of its connector instead of LIKE. If they include a login, create the table in Python or Java',
      });
    }
    const names = new Set([...bases, ...databases.filter(({ jdbc }) => jdbc)].map(({ name }) => `\`${name}\``));
    refuse({
      path,
      what: 'statements',
      problem: `LIKE \`${like}\` names no topic, store or database of this processor`,
      change: `add it to reads or writes${names.size === 0 ? '' : `, or write one of ${[...names].join(', ')}`}`,
    });
  }
}
