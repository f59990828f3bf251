import { Statement, statementOf } from './statement';
import { Effect } from '../../../core/changes/known-kind';
import { SystemChange } from '../../../core/changes/system-change';

type SchemaChange = Pick<SystemChange, 'path' | 'was' | 'is' | 'effect' | 'todo'>;

/** Options of a table whose lower values lose data, with Cassandra's defaults. */
const LIMITS = [
  {
    option: 'default_time_to_live',
    unset: 0,
    // 0 keeps rows without a limit
    isLower: (was: number, is: number) => is > 0 && (was === 0 || is < was),
    effect: Effect.EXPIRED,
    todo: (seconds: number) =>
      `rows that are written from now on are deleted after ${seconds} s: remove the statement, or let this rule through`,
  },
  {
    option: 'gc_grace_seconds',
    unset: 864_000,
    isLower: (was: number, is: number) => is < Math.min(was, 864_000),
    effect: Effect.UNPREPARED,
    todo: (seconds: number) =>
      `deleted rows come back if a copy misses a deletion and is not repaired within ${seconds} s: ` +
      'let this rule through if repairs are that frequent, or if no rows are deleted',
  },
];

/** The effects of a changed `schema` on a keyspace that has run the previous one. */
export function schemaChanges(keyspace: string, previous: string[], next: string[]): SchemaChange[] {
  const [was, is] = [previous, next].map((schema) => schema.map((cql) => statementOf(keyspace, cql)));
  return [
    ...changedDefinitions(was, is),
    ...loweredLimits(was, is),
    ...overriddenLimits(was, is),
    ...removedLimits(was, is),
  ];
}

/** Only the first definition of a subject takes effect. */
function definitionsOf(statements: Statement[]): Map<string, string> {
  const all = statements.flatMap(({ definitions }) => definitions);
  return new Map(all.map(({ subject }) => [subject, all.find((first) => first.subject === subject)!.text]));
}

function changedDefinitions(previous: Statement[], next: Statement[]): SchemaChange[] {
  const declared = next.flatMap(({ definitions }) => definitions);
  const known = previous.flatMap(({ definitions }) => definitions);
  return [...definitionsOf(previous)].flatMap(([subject, was]): SchemaChange[] => {
    const path = ['schema', `[${subject}]`];
    const texts = declared.filter((each) => each.subject === subject).map(({ text }) => text);
    if (texts.length === 0) {
      return [
        {
          path,
          was,
          effect: Effect.CONTENTS,
          todo: `the ${subject} stays in Cassandra, but new clusters lack it; drop it with cqlsh`,
        },
      ];
    }
    const is = texts.find((text) => !known.some((each) => each.subject === subject && each.text === text));
    const todo = `Cassandra skips the statement because the ${subject} exists, so only new clusters would get the change: restore the statement, and ${instead(subject)}`;
    return is === undefined ? [] : [{ path, was, is, effect: Effect.IGNORED, todo }];
  });
}

function instead(subject: string): string {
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

function loweredLimits(previous: Statement[], next: Statement[]): SchemaChange[] {
  // The options of a table that this change creates affect no existing data.
  const isNew = (table: string) => isCreatedIn(next, table) && !isCreatedIn(previous, table);
  return tablesOf(next)
    .filter((table) => !isNew(table))
    .flatMap((table) =>
      LIMITS.flatMap(({ option, unset, isLower, effect, todo }) => {
        const was = valuesOf(previous, table, option).pop() ?? unset;
        const is = valuesOf(alterations(next), table, option).pop() ?? was;
        return isLower(was, is)
          ? [{ path: ['schema', `[table ${table}]`, option], was, is, effect, todo: todo(is) }]
          : [];
      }),
    );
}

/** Returns the values that the statements give to an option of a table, in their order. */
function valuesOf(statements: Statement[], table: string, option: string): number[] {
  return statements
    .filter((each) => each.table === table && option in each.options)
    .map(({ options }) => options[option]);
}

function isCreatedIn(statements: Statement[], table: string): boolean {
  return statements.some((each) => each.creates && each.table === table);
}

function alterations(statements: Statement[]): Statement[] {
  return statements.filter(({ creates }) => !creates);
}

function tablesOf(statements: Statement[]): string[] {
  return [...new Set(statements.flatMap(({ table }) => table ?? []))];
}

/** All statements run again with each change, so a low value is in effect again until a later statement corrects it. */
function overriddenLimits(previous: Statement[], next: Statement[]): SchemaChange[] {
  return tablesOf(next).flatMap((table) =>
    LIMITS.flatMap(({ option, isLower, effect }) => {
      const overridden = (statements: Statement[]) => {
        const values = valuesOf(alterations(statements), table, option);
        return values.find((value) => isLower(values[values.length - 1], value));
      };
      const is = overridden(next);
      if (is === undefined || is === overridden(previous)) return [];
      const todo = `each setup Job sets ${option} to ${is} again, until the later statement has run: remove the earlier statement`;
      return [{ path: ['schema', `[table ${table}]`, option], is, effect, todo }];
    }),
  );
}

/** A table keeps an option if the statement that has set it is removed, as in a revert. */
function removedLimits(previous: Statement[], next: Statement[]): SchemaChange[] {
  const staying = tablesOf(previous).filter((table) => isCreatedIn(next, table) || !isCreatedIn(previous, table));
  return staying.flatMap((table) =>
    LIMITS.flatMap(({ option, unset }) => {
      const was = valuesOf(alterations(previous), table, option).pop();
      const is = valuesOf(next, table, option).pop() ?? unset;
      if (was === undefined || was === is || valuesOf(alterations(next), table, option).length > 0) return [];
      const todo = `the table keeps ${option} = ${was}: keep the statement as ALTER TABLE ${table} WITH ${option} = ${is}`;
      return [{ path: ['schema', `[table ${table}]`, option], was, is, effect: Effect.IGNORED, todo }];
    }),
  );
}
