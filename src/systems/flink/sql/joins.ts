import { parseOptions, parseStatements } from './statements';
import { ScriptTable } from './tables';
import { refuse } from '../../../core/guarantees/message';
import { PythonSource } from '../../../workloads/files/python-program';
import { IDLE_TIMEOUT_KEY } from '../settings';

/*
 * A join on event time emits a row when the watermarks of both sides have passed it. If one side counts as idle, the
 * other one alone decides, and the rows of a delayed producer come too late:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/dev/table/sql/queries/joins/#event-time-temporal-join
 */

/** It captures the name without its table. */
const NAME = '(?:[\\w$]+\\.)*([\\w$]+)';
const WATERMARK = new RegExp(`\\bWATERMARK FOR ${NAME}`, 'gi');
const PROCESSING_TIME = /\b([\w$]+) AS PROCTIME ?\(|\bPROCTIME ?\( ?\) (?:AS )?([\w$]+)/gi;
const ALIAS = new RegExp(`(?:\\b${NAME}|_ROWTIME ?\\([^()]*\\)) AS ([\\w$]+)`, 'gi');
const TEMPORAL_JOIN = new RegExp(`(?:\\b${NAME}|\\)) FOR SYSTEM_TIME AS OF (?!PROCTIME ?\\(|TIMESTAMP ')${NAME}`, 'gi');
/** The condition of an interval join or a window join, which compares two columns. */
const COMPARISON = new RegExp(
  `\\b${NAME}(?: ?[+-] ?INTERVAL '' \\w+(?: ?\\(\\d\\))?)?[ )]*(?:BETWEEN |[<>]=?|=)[ (]*(?:TIMESTAMPADD ?\\([^(),]*,[^(),]*, ?)?${NAME}`,
  'gi',
);
const WINDOW_COLUMNS = ['window_start', 'window_end', 'window_time'];
/** A join of tables, as a method or in SQL. Those of strings and paths are none. */
const PYTHON_JOIN = /(?<!['"]|path)\.(\w+_outer_)?join(_lateral)?\(|\sJOIN\s/i;
const PYTHON_WATERMARK = /\.watermark\(|\bWATERMARK\s+FOR\b/i;

/** @throws if a script joins on event time, and doesn't say how long a side without records is waited for */
export function checkIdleTimeout(
  path: string,
  script: string,
  tables: ScriptTable[],
  config: Record<string, string> = {},
): void {
  const statements = parseStatements(script);
  const isChosen =
    IDLE_TIMEOUT_KEY in config ||
    statements.some((statement) => /^SET\b/i.test(statement) && IDLE_TIMEOUT_KEY in parseOptions(statement));
  if (!isChosen && joinsOnEventTime(statements, tables)) refuseJoin(path, 'statements', 'they join on event time');
}

/** The same for the Table API, where any join counts if a table has a watermark. */
export function checkIdleTimeoutOfPython(
  path: string,
  sources: PythonSource[],
  config: Record<string, string> = {},
): void {
  const has = (pattern: RegExp) => sources.some(({ code }) => pattern.test(code));
  const isChosen = IDLE_TIMEOUT_KEY in config || sources.some(({ code }) => code.includes(IDLE_TIMEOUT_KEY));
  const joining = sources.find(({ code }) => PYTHON_JOIN.test(code));
  if (isChosen || !joining || !has(/\bpyflink\.table\b/) || !has(PYTHON_WATERMARK)) return;
  refuseJoin(path, 'files', `${joining.name} joins tables that have an event time`);
}

function refuseJoin(path: string, what: string, cause: string): never {
  const setting = (value: string) => `config: { '${IDLE_TIMEOUT_KEY}': '${value}' }`;
  refuse({
    path,
    what,
    problem: `${cause}, so the job either waits while a partition has no records, or joins without the rows of a delayed producer`,
    change: `write ${setting('0 s')} to wait, or ${setting('1 min')} with the longest delay of a producer`,
  });
}

function joinsOnEventTime(statements: string[], tables: ScriptTable[]): boolean {
  const texts = statements.map((statement) => statement.replace(/'[^']*'/g, "''").replace(/`/g, ''));
  const matches = (pattern: RegExp, within = texts) => within.flatMap((text) => [...text.matchAll(pattern)]);
  const watermarked = matches(WATERMARK).map(([, column]) => column);
  if (watermarked.length === 0) return false;

  const eventTimes = new Set([...watermarked, ...WINDOW_COLUMNS]);
  for (const [, column, alias] of matches(ALIAS)) {
    if (column === undefined || eventTimes.has(column)) eventTimes.add(alias);
  }
  const processingTimes = matches(PROCESSING_TIME).map(([, computed, selected]) => computed ?? selected);
  const lookupTables = tables.filter(({ hasWatermark }) => !hasWatermark).map(({ name }) => name);
  // The conditions of a pattern compare the rows of one table.
  const queries = texts.filter((text) => /\bJOIN\b/i.test(text) || !/\bMATCH_RECOGNIZE\b/i.test(text));
  return (
    matches(TEMPORAL_JOIN).some(
      ([, table, time]) => !lookupTables.includes(table) && !processingTimes.includes(time),
    ) || matches(COMPARISON, queries).some(([, left, right]) => eventTimes.has(left) && eventTimes.has(right))
  );
}
