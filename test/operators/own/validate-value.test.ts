import { withDefaults, wrong } from './api-server';
import { cacheSpec } from './cache';
import { cases, defaults } from './schemas';
import { Schema, SchemaFormat } from '../../../src';
import { formatProblemAndFix } from '../../../src/core/guarantees/message';
import { toOpenApi } from '../../../src/operators/own/open-api';
import { validateSchema } from '../../../src/operators/own/schema-check';
import { validateValue } from '../../../src/operators/own/validate-value';
import { fc } from '../../seeded';

/**
 * Converts a value to JSON, in which null replaces undefined. The API server drops invalid nulls before it validates
 * the value.
 */
const plain = (value: any) => JSON.parse(JSON.stringify(value ?? null));

describe('a random value', () => {
  test('is accepted exactly if an API server accepts it by the OpenAPI schema', async () => {
    let taken = 0;
    await fc.assert(
      fc.property(cases, ({ schema, value }) => {
        const { errors } = validateValue(schema, plain(value), 'spec');
        const server = toOpenApi(schema);
        const refused = wrong(server, withDefaults(server, plain(value)));
        taken += errors.length === 0 ? 1 : 0;
        expect(errors.length === 0).toBe(refused.length === 0);
      }),
      { numRuns: 2000 },
    );
    expect(taken).toBeGreaterThan(400);
  });

  test('is accepted again in the form in which it is written, and does not change any more', async () => {
    await fc.assert(
      fc.property(cases, ({ schema, value }) => {
        const first = validateValue(schema, plain(value), 'spec');
        fc.pre(first.errors.length === 0);
        expect(wrong(toOpenApi(schema), first.value)).toEqual([]);
        expect(validateValue(schema, first.value, 'spec')).toEqual(first);
      }),
      { numRuns: 1000 },
    );
  });

  test('is accepted as a default exactly if it matches the schema', async () => {
    await fc.assert(
      fc.property(defaults, ({ schema, value }) => {
        fc.pre(value !== undefined);
        const findings = validateSchema(Schema.object({ field: schema }), 'path').filter((finding) =>
          / default[^a-z]/.test(finding),
        );
        expect(findings.length === 0).toBe(validateValue(schema, value, 'default').errors.length === 0);
      }),
      { numRuns: 1000 },
    );
  });
});

const good = { version: '7.2' };
const lines = (spec: any) =>
  validateValue(cacheSpec(), spec, 'spec').errors.map((misfit) => `${misfit.path}: ${formatProblemAndFix(misfit)}`);

test('defaults are set, and quantities are written in canonical form', () => {
  expect(validateValue(cacheSpec(), { ...good, memory: '1.5Gi' }, 'spec')).toEqual({
    value: { replicas: 3, version: '7.2', memory: '1536Mi', eviction: 'lru', maxUnavailable: '25%' },
    errors: [],
  });
});

test.each<[string, any, string]>([
  ['a field with a typing error', { ...good, replica: 3 }, 'Did you mean replicas?'],
  ['an unknown field', { ...good, somethingElse: 3 }, 'Remove it, because the API server would drop it'],
  ['a missing field', {}, 'spec.version: got nothing, expected text. Write version'],
  [
    'a number in quotes',
    { ...good, replicas: '3' },
    "spec.replicas: got '3', expected a whole number. Write a number without quotes",
  ],
  ['text without quotes', { version: 7.2 }, "spec.version: got 7.2, expected text. Write '7.2'"],
  ['a number that is too large', { ...good, replicas: 10 }, 'spec.replicas: got 10, expected at most 9. Write 9'],
  [
    'a fraction of a pod',
    { ...good, replicas: 2.5 },
    'spec.replicas: got 2.5, expected a whole number. Write a number',
  ],
  [
    'text that does not match the pattern',
    { version: 'latest' },
    "spec.version: got 'latest', expected text that matches ^[0-9]+\\.[0-9]+$. Write text that matches",
  ],
  [
    'text that is not a valid value',
    { ...good, eviction: 'lfo' },
    "spec.eviction: got 'lfo', expected one of lru, lfu. Did you mean 'lfu'?",
  ],
  [
    'a quantity with a space',
    { ...good, memory: '4 Gi' },
    "spec.memory: got '4 Gi', expected a quantity. Write it like '500m', '4Gi' or 2",
  ],
  [
    'a repeated item in a set',
    { ...good, zones: ['a', 'b', 'a'] },
    'spec.zones[2]: got "a" a second time, expected items that differ. Remove or change it, because item 0 has the same value',
  ],
  [
    'a repeated key',
    {
      ...good,
      listeners: [
        { name: 'x', port: 1 },
        { name: 'x', port: 2 },
      ],
    },
    "spec.listeners[1]: got name 'x' a second time, expected items that differ in name. Remove or change it, because item 0 has the same value",
  ],
  [
    'an item without a required field',
    { ...good, listeners: [{ name: 'x' }] },
    'spec.listeners[0].port: got nothing, expected a whole number. Write port',
  ],
  [
    'a combination of exclusive fields',
    { ...good, warm: { from: 'http://a', snapshot: { name: 's' } } },
    'spec.warm: got from and snapshot, expected exactly one of from, snapshot. Keep only from',
  ],
  [
    'an object without any of the exclusive fields',
    { ...good, warm: {} },
    'spec.warm: got none of them, expected exactly one of from, snapshot. Write from',
  ],
  [
    'a class instance as JSON',
    { ...good, template: { at: new Date(0) } },
    'expected JSON. Write plain values, lists and maps',
  ],
  [
    'a label that is a number',
    { ...good, labels: { 'a.b/c': 1 } },
    "spec.labels['a.b/c']: got 1, expected text. Write '1'",
  ],
  ['a missing spec', undefined, 'spec: got nothing, expected an object. Write spec: { ... }'],
])('%s is reported with its path', (_, spec, told) => {
  expect(lines(spec)).toEqual([expect.stringContaining(told)]);
});

test('lengths are counted in characters, not in UTF-16 units', () => {
  expect(validateValue(Schema.string({ maxLength: 3 }), '😀😀😀', 'x').errors).toEqual([]);
});

test('every error is reported, not only the first', () => {
  expect(lines({ replicas: 0, memory: true })).toHaveLength(3);
});

test('an invalid null counts as a missing value, as in the API server', () => {
  expect(validateValue(cacheSpec(), { ...good, labels: { a: null, b: 'c' } }, 'spec')).toMatchObject({
    errors: [],
    value: { labels: { b: 'c' } },
  });
  expect(validateValue(cacheSpec(), { ...good, replicas: null, labels: null }, 'spec').errors).toEqual([]);
});

test.each([
  [SchemaFormat.DATE, '2026-02-28', '2026-13-01'],
  [SchemaFormat.IPV4, '10.0.0.1', '10.0.0'],
  [SchemaFormat.IPV6, 'fd00::1', '10.0.0.1'],
  [SchemaFormat.IPV6, 'fe80::1', 'fe80::1%eth0'],
  [SchemaFormat.UUID, '123e4567-e89b-12d3-a456-426614174000', '123e4567'],
])('the format %s is checked', (format, right, other) => {
  expect(validateValue(Schema.string({ format }), right, 'x').errors).toEqual([]);
  expect(validateValue(Schema.string({ format }), other, 'x').errors).toHaveLength(1);
});

test('text is not checked against a pattern that has another meaning in JavaScript', () => {
  expect(validateValue(Schema.string({ pattern: '(?i)^abc$' }), 'ABC', 'x').errors).toEqual([]);
  expect(validateValue(Schema.string({ pattern: '^[[:alpha:]]+$' }), 'abc', 'x').errors).toEqual([]);
  // RE2 does not treat this character as a space
  expect(validateValue(Schema.string({ pattern: '^\\S+$' }), '\u00a0', 'x').errors).toEqual([]);
});
