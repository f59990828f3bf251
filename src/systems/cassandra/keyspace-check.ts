import { parseCqlStatement } from './statement';
import { refuse } from '../../core/guarantees/message';
import { formatValue } from '../../core/props/values';

/** Checks the name of a keyspace. Upper-case letters would need quotes in each statement. */
export function checkKeyspaceName(path: string, name: string): void {
  const what = `addKeyspace(${formatValue(name)})`;
  if (!/^[a-z][a-z0-9_]{0,47}$/.test(name)) {
    const suggestion =
      name
        .toLowerCase()
        .replace(/[^a-z0-9]+/g, '_')
        .replace(/^[^a-z]+/, '')
        .slice(0, 48) || 'profiles';
    const expected = 'lower-case letters, digits and underscores that begin with a letter, at most 48';
    refuse({ path, what, got: formatValue(name), expected, change: `write addKeyspace('${suggestion}')` });
  }
  if (/^(system(_|$)|reaper_db$)/.test(name)) {
    refuse({ path, what, problem: 'Cassandra and its tools use this name themselves', change: 'rename it' });
  }
}

/**
 * Returns the statements of a keyspace without their final semicolons. They run again with each change, so they must be
 * repeatable.
 */
export function resolveSchema(path: string, name: string, options: { readonly schema?: string[] }): string[] {
  const complaint = { path, what: `addKeyspace('${name}')` };
  const { schema = [] } = options;
  if (schema.some((statement) => statement.trim() === '')) {
    refuse({ ...complaint, problem: 'an element of schema is empty', change: 'remove it' });
  }
  const statements = schema.map((text) => {
    const statement = text.trim().replace(/[\s;]+$/, '');
    // The statement without string literals and comments.
    const code = statement.replace(/'[^']*'|"[^"]*"|\$\$[^]*?\$\$|\/\*[^]*?\*\/|(--|\/\/).*\n/g, ' ').trim();
    const excerpt = `'${code.split(/\s+/).slice(0, 3).join(' ')} ...'`;
    if (/^(CREATE|ALTER)\s+(KEYSPACE|SCHEMA)\b/i.test(code)) {
      const problem =
        'each keyspace gets NetworkTopologyStrategy with the copies of the cluster, because SimpleStrategy may store all copies of a row in one zone';
      refuse({ ...complaint, problem, change: `remove ${excerpt} from schema` });
    }
    if (/[;'"]|--|\/\//.test(code)) {
      refuse({
        ...complaint,
        problem: `${excerpt} has a second statement, an open quote or a comment at its end`,
        change: 'write one whole statement in each element of schema',
      });
    }
    if (
      !/^(CREATE|ALTER)\s+(TABLE|TYPE|(CUSTOM\s+)?INDEX)\b/i.test(code) ||
      /^ALTER\b.*\b(DROP|RENAME)\b/is.test(code)
    ) {
      const problem = `${excerpt} would run again with each change of keyspaces or users, so schema may only create and extend tables, types and indexes`;
      refuse({ ...complaint, problem, change: 'run it from a migration tool, or with cqlsh' });
    }
    if (/^CREATE\b|\bADD\b/i.test(code) && !/\bIF\s+NOT\s+EXISTS\b/i.test(code)) {
      refuse({ ...complaint, problem: `${excerpt} would fail when it runs again`, change: 'add IF NOT EXISTS' });
    }
    return statement;
  });
  for (const { table, option } of optionsSetTwice(name, statements)) {
    const problem = `two statements set ${option} of the table ${table}. Both run again with each change, so the first value is in effect for a moment, which can lose rows`;
    refuse({ ...complaint, problem, change: 'remove the first one' });
  }
  return statements;
}

function optionsSetTwice(keyspace: string, schema: string[]): { table: string; option: string }[] {
  const settings = schema
    .map((cql) => parseCqlStatement(keyspace, cql))
    .flatMap(({ creates, table, options }) =>
      creates || table === undefined ? [] : Object.keys(options).map((option) => ({ table, option })),
    );
  return settings.filter(
    ({ table, option }, index) =>
      settings.findIndex((first) => first.table === table && first.option === option) < index,
  );
}
