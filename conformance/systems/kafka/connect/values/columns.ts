// Columns of PostgreSQL's usual types, with the JSON that docs/kafka/connect.md#data-types promises for their values.
import { createHash } from 'crypto';

export interface Sample {
  readonly sql: string;
  /** The value in a record. Integers of 16 digits or more are bigints. */
  readonly json: unknown;
  /** Whether PostgreSQL stores it outside of its row (TOAST). */
  readonly large?: boolean;
}

export interface Column {
  readonly name: string;
  readonly type: string;
  /** The first one is the column's default. */
  readonly samples: Sample[];
  readonly required?: boolean;
}

export const NULL: Sample = { sql: 'NULL', json: null };

/** A text that arrives unchanged, or a text with the value that arrives. */
type Literal = string | [string, unknown];

export function column(name: string, type: string, ...literals: Literal[]): Column {
  const samples = literals.map((literal) => {
    const [text, json] = typeof literal === 'string' ? [literal, literal] : literal;
    return { sql: `'${text.replaceAll("'", "''")}'`, json };
  });
  return { name, type, samples };
}

/** Returns an array of hashes, which PostgreSQL can't compress. */
function hashes(count: number): Sample & { json: string[] } {
  const json = Array.from({ length: count }, (_, n) => createHash('md5').update(String(n)).digest('hex'));
  return { sql: `ARRAY(SELECT md5(n::text) FROM generate_series(0, ${count - 1}) AS n)`, json, large: true };
}

export function largeText(bytes: number): Sample & { json: string } {
  const { sql, json } = hashes(bytes / 32);
  return { sql: `array_to_string(${sql}, '')`, json: json.join(''), large: true };
}

function withLarge(small: Column, { sql, json }: Sample): Column {
  return { ...small, samples: [...small.samples, { sql, json, large: true }] };
}

export const TYPES = [
  "CREATE TYPE mood AS ENUM ('calm', 'sad')",
  'CREATE DOMAIN positive AS int CHECK (VALUE > 0)',
  'CREATE TYPE pair AS (a int, b int)',
];

const TEXT = largeText(16_384);
const DAY_MICROS = 86_400_000_000;

// prettier-ignore
const NULLABLE = [
  column('consent', 'boolean', ['true', true], ['false', false]),
  column('small', 'smallint', ['10', 10], ['0', 0], ['-32768', -32768]),
  column('quantity', 'int', ['1', 1], ['2147483647', 2147483647]),
  column('counter', 'bigint', ['7', 7], ['9223372036854775807', BigInt('9223372036854775807')]),
  column('ratio', 'real', ['1.5', 1.5], 'NaN'),
  column('weight', 'double precision', ['0.1', 0.1], ['1e308', 1e308], '-Infinity'),
  column('price', 'numeric(10, 2)', ['1.5', '1.50'], '-99999999.99', ['NaN', 'NAN']),
  column('exact', 'numeric', '1.50', '123456789012345678901.000000000000000000001', ['Infinity', 'POSITIVE_INFINITY']),
  column('fee', 'money', '1.50', '-1234.56'),
  column('status', 'varchar(20)', 'new', '', 'NULL'),
  column('code', 'char(4)', 'abcd', ['ab', 'ab  ']),
  column('email', 'citext', 'Ada@Example.com'),
  column('token', 'uuid', '5f0c3a52-8d1e-4b7a-9c64-2e7d1b0a9f33'),
  column('raw', 'json', '{"b":  1, "a": 2}', 'null'),
  column('markup', 'xml', '<a b="c"/>'),
  column('born', 'date', ['1970-01-11', 10], ['0001-01-01', -719162], ['infinity', 2146033979]),
  column('opens', 'time', ['00:00:01.000001', 1_000_001], ['24:00', DAY_MICROS]),
  column('closes', 'timetz', ['12:00+02', '10:00:00Z']),
  column('seen', 'timestamp', ['1970-01-02 00:00:00.000001', DAY_MICROS + 1], ['1969-12-31', -DAY_MICROS]),
  column('clicked', 'timestamp(3)', ['2026-01-02 03:04:05.123', Date.parse('2026-01-02T03:04:05.123Z')]),
  column('expires', 'timestamptz', ['2026-01-02 03:04:05.123456+02', '2026-01-02T01:04:05.123456Z'], 'infinity'),
  column('term', 'interval', ['1 day', DAY_MICROS], ['1 month', 30.4375 * DAY_MICROS], ['infinity', 0]),
  column('address', 'inet', '192.0.2.1/24', '2001:db8::1'),
  column('device', 'macaddr', '02:00:00:0a:0b:0c'),
  column('flags', 'varbit', ['0011', 'Aw==']),
  column('numbers', 'int[]', ['{1,NULL}', [1, null]], ['{}', []], ['{{1,2},{3,4}}', [null, null]]),
  column('feeling', 'mood', 'calm', 'sad'),
  column('stock', 'positive', ['3', 3]),
  column('seats', 'int4range', '[1,5)', 'empty'),
  column('words', 'tsvector', "'a' 'b'"),
  column('labels', 'hstore', ['a=>1,b=>NULL', '{"a":"1","b":null}']),
  withLarge(column('body', 'text', 'none', 'ü 語 🙂', 'a\'b"c\\d\n\te'), TEXT),
  withLarge(column('tags', 'text[]', ['{a,NULL,"NULL"}', ['a', null, 'NULL']]), hashes(500)),
  withLarge(column('details', 'jsonb', '{"a": [1, null]}'), { sql: `to_jsonb(${TEXT.sql})`, json: `"${TEXT.json}"` }),
  withLarge(column('photo', 'bytea', ['\\x00ff', 'AP8='], ''), { sql: `${TEXT.sql}::bytea`, json: btoa(TEXT.json) }),
];

const REQUIRED = [
  // The record of a deletion has no value for these, which must not fail the converter.
  ...NULLABLE.map(({ name, type, samples }) => ({ name: `${name}_required`, type, samples: samples.slice(0, 1) })),
  column('corner', 'pair', ['(1,2)', btoa('(1,2)')]),
  column('gaps', 'int4multirange', ['{[1,2)}', btoa('{[1,2)}')]),
];

export const COLUMNS: Column[] = [
  ...NULLABLE.map((each) => ({ ...each, samples: [...each.samples, NULL] })),
  ...REQUIRED.map((each) => ({ ...each, required: true })),
];

export function definition({ name, type, samples, required }: Column): string {
  return `${name} ${type} ${required ? 'NOT NULL ' : ''}DEFAULT ${samples[0].sql}`;
}
