import { CHANGELOG_FORMAT } from './query';
import { parseOptions, parseStatements } from './statements';
import { ScriptTable } from './tables';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { UpstreamPlan } from '../../../core/plan';
import { StreamRequest } from '../../../workloads/stream/stream-request';

/*
 * Tables that read the topic of a capture as a changelog. A snapshot sends rows again, and Flink would count each of
 * them twice. With a setting, it keeps the last row of each key in its state, and replaces that row instead:
 * https://nightlies.apache.org/flink/flink-docs-stable/docs/connectors/table/formats/debezium/#duplicate-change-events
 */

export const DEDUPLICATION_KEY = 'table.exec.source.cdc-events-duplicate';

/** Whether the format of a table has updates and deletes. */
export function hasChangelogFormat({ options }: ScriptTable): boolean {
  return CHANGELOG_FORMAT.test(options['value.format'] ?? options.format ?? '');
}

/**
 * Returns the settings with which a script's results equal those of the captured tables.
 * @throws if a table or a setting would make them differ
 */
export function captureSettings(
  { path, flows }: StreamRequest,
  script: string,
  sources: ScriptTable[],
  config: Record<string, string> = {},
): Record<string, string> {
  const changelogs = sources.filter(hasChangelogFormat);
  const captured = changelogs.flatMap((table) => {
    const capture = flows.find(({ name, upstream }) => name === table.baseName && upstream)?.upstream;
    return capture?.wholeRows === undefined ? [] : [{ table, capture }];
  });
  if (captured.length === 0) return {};
  for (const { table, capture } of captured) {
    checkCapturedTable(path, table, capture);
    checkSchemaOption(path, table, capture);
  }

  const byStatement = findSetValue(script);
  const declared = byStatement ?? config[DEDUPLICATION_KEY] ?? 'true';
  if (declared.toLowerCase() !== 'true') {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, DEDUPLICATION_KEY, {
      path,
      what: DEDUPLICATION_KEY,
      problem: `without it, the table ${captured[0].table.name} counts a row twice if a snapshot repeats it`,
      change: 'remove this setting',
    });
    return {};
  }
  // The setting applies to each changelog of the job, and Flink refuses one without a key.
  const keyless = changelogs.filter(({ hasPrimaryKey }) => !hasPrimaryKey);
  for (const { name } of keyless) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, `table ${name}: PRIMARY KEY`, {
      path,
      what: 'statements',
      problem: `the table ${name} has no key, so the job counts a row twice if a snapshot of a capture repeats it`,
      change: 'add PRIMARY KEY (...) NOT ENFORCED with the columns of the key in the database',
    });
  }
  // A job with its own SET has this plan already, and `check` would take the setting for a change.
  return keyless.length === 0 && byStatement === undefined ? { [DEDUPLICATION_KEY]: 'true' } : {};
}

function checkCapturedTable(path: string, { name, options }: ScriptTable, { wholeRows }: UpstreamPlan): void {
  if (!wholeRows) {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, `table ${name}: wholeRows`, {
      path,
      what: 'statements',
      problem: `the table ${name} needs the previous row of each change, so the job fails at the first UPDATE`,
      change: 'remove wholeRows: false from the capture',
    });
  }
  const key = Object.keys(options).find((each) => each.endsWith('.ignore-parse-errors'));
  if (key !== undefined && options[key].toLowerCase() === 'true') {
    refuseUnlessAccepted(Rule.DATA_INTEGRITY, `table ${name}: ignore-parse-errors`, {
      path,
      what: 'statements',
      problem: `the table ${name} skips the changes that it can't read, such as a TRUNCATE, so its rows differ from those in the database`,
      change: `remove '${key}'`,
    });
  }
}

function checkSchemaOption(path: string, { name, options }: ScriptTable, { jsonSchemas }: UpstreamPlan): void {
  if (jsonSchemas === undefined || (options['value.format'] ?? options.format) !== 'debezium-json') return;
  const key = `${'value.format' in options ? 'value.' : ''}debezium-json.schema-include`;
  if (jsonSchemas === (options[key]?.toLowerCase() === 'true')) return;
  refuseUnlessAccepted(Rule.WORKLOAD_RUNNABLE, `table ${name}: schema-include`, {
    path,
    what: 'statements',
    problem: `the capture writes JSON ${jsonSchemas ? 'with' : 'without'} schemas, so the table ${name} fails at the first record`,
    change: `write '${key}' = '${jsonSchemas}' in the table`,
  });
}

/** Returns the value that the statements have given the setting when the job is planned. */
function findSetValue(script: string): string | undefined {
  const statements = parseStatements(script);
  const job = statements.findIndex((statement) => /^(INSERT|EXECUTE)\b/i.test(statement));
  return statements
    .slice(0, job < 0 ? undefined : job)
    .filter((statement) => /^SET\b/i.test(statement))
    .flatMap((statement) => parseOptions(statement)[DEDUPLICATION_KEY] ?? [])
    .pop();
}
