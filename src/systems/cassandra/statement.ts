/*
 * Reads the statements of a keyspace's `schema`, as far as comparing them needs it. keyspace-check.ts has refused all
 * other kinds.
 */

/** A table, a type, an index or a column. Cassandra skips a statement that creates it if it exists. */
interface Definition {
  /** Its kind and name: `table users`, `column users.name`. */
  readonly subject: string;
  /** The statement's part that defines it, without comments, and with uniform case and blanks. */
  readonly text: string;
}

/** The effects of a statement. */
export interface Statement {
  readonly definitions: Definition[];
  /** The table that it creates or alters. */
  readonly table?: string;
  /** Whether it is a `CREATE` statement, and no `ALTER`. */
  readonly creates: boolean;
  /** The options of that table that have whole numbers. */
  readonly options: Record<string, number>;
}

const TOKEN = /'(?:[^']|'')*'|"(?:[^"]|"")*"|\$\$[^]*?\$\$|\/\*[^]*?\*\/|(?:--|\/\/).*|\w+|\S/g;

/**
 * Splits CQL into tokens, without comments and with words in lower case. Names without quotes are not case-sensitive,
 * so quotes around a lower-case name make no difference.
 */
function tokenize(cql: string): string[] {
  return (cql.match(TOKEN) ?? [])
    .filter((token) => !/^(\/\*|--|\/\/)/.test(token))
    .map((token) => (/^\w/.test(token) ? token.toLowerCase() : token.replace(/^"([a-z][a-z0-9_]*)"$/, '$1')));
}

function withoutSequence(tokens: string[], ...words: string[]): string[] {
  const index = tokens.findIndex((_, start) => words.every((word, i) => tokens[start + i] === word));
  return index < 0
    ? tokens
    : [...tokens.slice(0, index), ...withoutSequence(tokens.slice(index + words.length), ...words)];
}

/** Splits `(a int, b map<int, text>)` or `a int` into its columns. */
function splitColumns(tokens: string[]): string[][] {
  const columns: string[][] = [[]];
  let depth = 0;
  for (const token of tokens[0] === '(' ? tokens.slice(1, -1) : tokens) {
    if (token === '<' || token === '(') depth += 1;
    if (token === '>' || token === ')') depth -= 1;
    if (token === ',' && depth === 0) {
      columns.push([]);
    } else {
      columns[columns.length - 1].push(token);
    }
  }
  return columns;
}

function parseIntegerOptions(tokens: string[]): Record<string, number> {
  return Object.fromEntries(
    tokens.flatMap((name, index) => {
      const [, digits] = /^= '?(\d+)'?$/.exec(tokens.slice(index + 1, index + 3).join(' ')) ?? [];
      return digits === undefined ? [] : [[name, Number(digits)]];
    }),
  );
}

export function parseCqlStatement(keyspace: string, cql: string): Statement {
  const ignoredSequences = [
    ['if', 'not', 'exists'],
    ['if', 'exists'],
    [keyspace, '.'],
  ];
  const tokens = ignoredSequences.reduce((left, words) => withoutSequence(left, ...words), tokenize(cql));
  const [verb, kind, name, ...rest] = tokens[1] === 'custom' ? [tokens[0], ...tokens.slice(2)] : tokens;
  const creates = verb === 'create';
  const common = { creates, options: parseIntegerOptions(rest), ...(kind === 'table' && { table: name }) };
  if (creates) {
    // Cassandra names an index without a name after its table and its column.
    const subject = name === 'on' ? `index on ${rest.slice(0, rest.indexOf(')') + 1).join('')}` : `${kind} ${name}`;
    return { ...common, definitions: [{ subject, text: rest.join(' ') }] };
  }
  const added = rest[0] === 'add' ? splitColumns(rest.slice(1)) : [];
  return {
    ...common,
    definitions: added.map(([column, ...type]) => ({
      subject: `${kind === 'table' ? 'column' : 'field'} ${name}.${column}`,
      text: type.join(' '),
    })),
  };
}
