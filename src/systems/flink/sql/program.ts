import { parseStatements } from './statements';
import { BaseTable, baseTables, formatCreateTable } from './tables';
import { refuse } from '../../../core/guarantees/message';
import { majorOf } from '../../../core/props/version';
import { StreamRequest } from '../../../workloads/stream/stream-application';
import { Program } from '../flink-plan';
import { FlinkVersion } from '../flink-version';

/**
 * The main class for SQL scripts in application mode, which Flink has since 2.0 (FLIP-480). It runs them with the
 * classes of the SQL gateway.
 */
export const SQL_DRIVER = 'org.apache.flink.table.runtime.application.SqlDriver';
/** Linux allows 128 KiB for one argument. */
const MAX_SCRIPT_BYTES = 96 * 1024;

/**
 * Returns the program that runs the statements, after those that create the base tables. The script is an argument, so
 * that a changed statement is a changed program for leaders, the operator and `check`.
 */
export function sqlProgram(request: StreamRequest, version: FlinkVersion, statements: string): Program {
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
  const tables = baseTables(request);
  checkLikeClauses(path, statements, tables);
  const script = [...tables.map(formatCreateTable), statements].join('\n');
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
  return {
    archive: `local:///opt/flink/opt/flink-sql-gateway-${version.version}.jar`,
    entry: SQL_DRIVER,
    arguments: ['--script', argument],
  };
}

/**
 * Refuses `LIKE` with the name of a topic or store that is not declared, and that the script does not create itself.
 */
function checkLikeClauses(path: string, script: string, tables: BaseTable[]): void {
  const statements = parseStatements(script);
  const created = statements.flatMap(
    (statement) => /^CREATE (?:TEMPORARY )?TABLE (?:IF NOT EXISTS )?`([^`]*)`/i.exec(statement)?.[1] ?? [],
  );
  const declared = tables.map(({ name }) => name);
  for (const statement of statements) {
    const [, name] = /^CREATE .*\bLIKE ?`([^`]*\/[^`]*)`/i.exec(statement) ?? [];
    if (name === undefined || declared.includes(name) || created.includes(name)) continue;
    refuse({
      path,
      what: 'statements',
      problem: `LIKE \`${name}\` names no topic or store of this processor`,
      change: `add it to reads or writes${declared.length === 0 ? '' : `, or write one of ${declared.map((each) => `\`${each}\``).join(', ')}`}`,
    });
  }
}
