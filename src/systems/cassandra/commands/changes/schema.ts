import { Effect } from '../../../../core/changes/known-kind';
import { SystemChange } from '../../../../core/changes/system-change';
import { Statement, parseCqlStatement } from '../../statement';

type SchemaChange = Pick<SystemChange, 'path' | 'was' | 'is' | 'effect' | 'remedy'>;

/** Options of a table whose lower values lose data, with Cassandra's defaults. */
const LIMITS = [
  {
    option: 'default_time_to_live',
    unset: 0,
    // 0 keeps rows without a limit
    isLower: (before: number, after: number) => after > 0 && (before === 0 || after < before),
    effect: Effect.RETENTION_SHORTENED,
    remedy: (seconds: number) =>
      `rows that are written from now on are deleted after ${seconds} s: remove the statement, or let this rule through`,
  },
  {
    option: 'gc_grace_seconds',
    unset: 864_000,
    isLower: (before: number, after: number) => after < Math.min(before, 864_000),
    effect: Effect.PREREQUISITE_MISSING,
    remedy: (seconds: number) =>
      `deleted rows come back if a copy misses a deletion and is not repaired within ${seconds} s: ` +
      'let this rule through if repairs are that frequent, or if no rows are deleted',
  },
];

/** The effects of a changed `schema` on a keyspace that has run the previous one. */
export function schemaChanges(keyspace: string, previous: string[], next: string[]): SchemaChange[] {
  const [before, after] = [previous, next].map((schema) => schema.map((cql) => parseCqlStatement(keyspace, cql)));
  return [
    ...definitionChanges(before, after),
    ...loweredLimitChanges(before, after),
    ...removedLimitChanges(before, after),
  ];
}

/** Returns the first definition of each table, type, index and column. Only that one takes effect. */
function firstDefinitions(statements: Statement[]): Map<string, string> {
  const allDefinitions = statements.flatMap(({ definitions }) => definitions);
  return new Map(
    allDefinitions.map(({ subject }) => [subject, allDefinitions.find((first) => first.subject === subject)!.text]),
  );
}

function definitionChanges(previous: Statement[], next: Statement[]): SchemaChange[] {
  const nextDefinitions = next.flatMap(({ definitions }) => definitions);
  const previousDefinitions = previous.flatMap(({ definitions }) => definitions);
  return [...firstDefinitions(previous)].flatMap(([subject, before]): SchemaChange[] => {
    const path = ['schema', `[${subject}]`];
    const texts = nextDefinitions.filter((each) => each.subject === subject).map(({ text }) => text);
    if (texts.length === 0) {
      return [
        {
          path,
          was: before,
          effect: Effect.CONTENTS_CHANGED,
          remedy: `the ${subject} stays in Cassandra, but new clusters lack it. When nothing needs it any more, drop it with cqlsh`,
        },
      ];
    }
    const after = texts.find(
      (text) => !previousDefinitions.some((each) => each.subject === subject && each.text === text),
    );
    const remedy = `Cassandra skips the statement because the ${subject} exists, so only new clusters would get the change: restore the statement, and ${describeAlternative(subject)}`;
    return after === undefined ? [] : [{ path, was: before, is: after, effect: Effect.IGNORED, remedy }];
  });
}

/** Returns the advice for changing an existing table, type, index or column. */
function describeAlternative(subject: string): string {
  const [kind, name] = subject.split(' ');
  switch (kind) {
    case 'table':
      return `add ALTER TABLE ${name} ADD IF NOT EXISTS ... or ALTER TABLE ${name} WITH ...; another primary key or type needs a new table`;
    case 'type':
      return `add ALTER TYPE ${name} ADD IF NOT EXISTS ...`;
    default:
      return `add a new ${kind} with another name`;
  }
}

function loweredLimitChanges(previous: Statement[], next: Statement[]): SchemaChange[] {
  // The options of a table that this change creates affect no existing data.
  const isNew = (table: string) => isCreatedIn(next, table) && !isCreatedIn(previous, table);
  return tableNames(next)
    .filter((table) => !isNew(table))
    .flatMap((table) =>
      LIMITS.flatMap(({ option, unset, isLower, effect, remedy }) => {
        const before = optionValues(previous, table, option).pop() ?? unset;
        const after = optionValues(alterStatements(next), table, option).pop() ?? before;
        return isLower(before, after)
          ? [{ path: ['schema', `[table ${table}]`, option], was: before, is: after, effect, remedy: remedy(after) }]
          : [];
      }),
    );
}

/** Returns the values that the statements give to an option of a table, in their order. */
function optionValues(statements: Statement[], table: string, option: string): number[] {
  return statements
    .filter((each) => each.table === table && option in each.options)
    .map(({ options }) => options[option]);
}

function isCreatedIn(statements: Statement[], table: string): boolean {
  return statements.some((each) => each.creates && each.table === table);
}

function alterStatements(statements: Statement[]): Statement[] {
  return statements.filter(({ creates }) => !creates);
}

function tableNames(statements: Statement[]): string[] {
  return [...new Set(statements.flatMap(({ table }) => table ?? []))];
}

/**
 * Reports a removed `ALTER TABLE` that has set one of the `LIMITS`. A table keeps an option if the statement that has
 * set it is removed, as in a revert.
 */
function removedLimitChanges(previous: Statement[], next: Statement[]): SchemaChange[] {
  const remainingTables = tableNames(previous).filter(
    (table) => isCreatedIn(next, table) || !isCreatedIn(previous, table),
  );
  return remainingTables.flatMap((table) =>
    LIMITS.flatMap(({ option, unset }) => {
      const before = optionValues(alterStatements(previous), table, option).pop();
      const after = optionValues(next, table, option).pop() ?? unset;
      if (before === undefined || before === after || optionValues(alterStatements(next), table, option).length > 0) {
        return [];
      }
      const remedy = `the table keeps ${option} = ${before}: keep the statement as ALTER TABLE ${table} WITH ${option} = ${after}`;
      return [{ path: ['schema', `[table ${table}]`, option], was: before, is: after, effect: Effect.IGNORED, remedy }];
    }),
  );
}
