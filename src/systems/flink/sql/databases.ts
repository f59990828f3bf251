import { Definition } from './definitions';
import { ScriptTable } from './tables';
import { refuse, warn } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { FlowDirection, FlowEnd } from '../../../core/plan';
import { StreamRequest } from '../../../workloads/stream/stream-request';
import { JdbcDatabase } from '../start-steps';

/**
 * Returns the databases that a `LIKE` names. Only these get a base table and a password file, because the
 * operator's pods can't write that file.
 */
export function findNamedDatabases({ databases = [] }: StreamRequest, definitions: Definition[]): JdbcDatabase[] {
  return databases.flatMap(({ name, jdbc }) => {
    const isNamed = definitions.some(({ like }) => like === name);
    const isTableOfScript = definitions.some((definition) => definition.name === name);
    return jdbc && isNamed && !isTableOfScript ? { name, jdbc } : [];
  });
}

/**
 * Checks that the script uses the databases as `reads` and `writes` declare.
 * @throws if a base table is declared as transactional
 */
export function checkDatabaseUse(
  request: StreamRequest,
  definitions: Definition[],
  tables: ScriptTable[],
  sinkNames: string[],
): void {
  // The code of a function can read the variables of a grant.
  const hasFunctions = definitions.some(({ kind }) => kind === 'FUNCTION');
  for (const { name, jdbc } of request.databases ?? []) {
    const ownTables = tables.filter(({ baseName }) => baseName === name);
    if (ownTables.length === 0 && !hasFunctions) {
      warn('flink/sql-unused-grant', {
        path: request.path,
        what: 'statements',
        problem: `SQL can't read the login of ${name}, because ${jdbc ? 'no table inherits it' : 'it has no base table'}`,
        change: jdbc
          ? `write LIKE \`${name}\` after each table in it (not with the operator)`
          : 'create its tables in a program in Python or Java',
      });
    }
    for (const table of ownTables.filter((each) => sinkNames.includes(each.name))) checkSink(request, name, table);
  }
}

/**
 * Refuses JDBC tables as sources. The connector 4.1.0 reads no row if the job restarts before its first checkpoint
 * (JdbcSqlSplitterEnumerator stays finished), and drops the remaining rows if it restarts during the read
 * (JdbcSourceSplitReader with DeliveryGuarantee.NONE, which no table option changes). Earlier versions repeat rows.
 */
export function checkDatabaseScans(path: string, tables: ScriptTable[], scannedNames: string[]): void {
  for (const { name, options } of tables) {
    if (options.connector !== 'jdbc' || !scannedNames.includes(name)) continue;
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, `table ${name}: source`, {
      path,
      what: 'statements',
      problem: `the JDBC table ${name} is a source, which skips or repeats rows without an error if the job restarts before it has read all`,
      change: `look its rows up with JOIN ${name} FOR SYSTEM_TIME AS OF <a column with PROCTIME()>, or read the topic of a capture`,
    });
  }
}

function checkSink({ path, flows }: StreamRequest, database: string, table: ScriptTable): void {
  const flow = flows.find(({ name, direction }) => name === database && direction === FlowDirection.OUT);
  if (!flow) {
    refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, `table ${table.name}`, {
      path,
      what: 'statements',
      problem: `they insert into ${table.name}, but ${database} is only in reads, which grants no writes`,
      change: 'add it to writes',
    });
  } else if (flow.end === FlowEnd.TRANSACTIONAL) {
    refuse({
      path,
      what: 'writes',
      problem: `${database} is declared as transactional, but a JDBC table commits its rows before the checkpoint`,
      change: `write Sink.idempotent(), and give the table ${table.name} a PRIMARY KEY`,
    });
  } else if (flow.end === FlowEnd.IDEMPOTENT && !table.hasPrimaryKey) {
    refuse({
      path,
      what: 'writes',
      problem: `${database} is declared as idempotent, but the table ${table.name} has no key for upserts, so its rows are inserted again after a failure`,
      change: 'add PRIMARY KEY (...) NOT ENFORCED to the table, or write Sink.atLeastOnce()',
    });
  }
}
