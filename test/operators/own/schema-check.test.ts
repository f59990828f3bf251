import { complaints, operatorOf } from './cache';
import { RIGHT, WRONG } from './wrong-schemas';
import { Schema, SchemaFormat } from '../../../src';

test.each(WRONG.map(({ situation, spec, told }) => [situation, spec, told] as const))(
  '%s is refused with its path',
  (_, spec, told) => {
    expect(complaints(() => operatorOf(spec()))).toEqual([
      expect.stringContaining(`operators/cache-operator: Thing v1: ${told}`),
    ]);
  },
);

test.each(RIGHT)('%s is accepted', (_, spec) => {
  expect(complaints(() => operatorOf(spec()))).toEqual([]);
});

test('all mistakes in a schema are reported at once', () => {
  expect(
    complaints(() =>
      operatorOf(Schema.object({ a: Schema.integer({ default: 'x' }), b: Schema.set(Schema.object({})) })),
    ),
  ).toHaveLength(2);
});

test.each<[string, () => unknown, string]>([
  [
    'an integer or string with a format',
    () => Schema.intOrString({ format: SchemaFormat.IPV4 }),
    'Schema.intOrString: format: got "ipv4", expected none',
  ],
  [
    'an integer or string with fixed values',
    () => Schema.intOrString({ oneOf: ['a'] }),
    'Schema.intOrString: oneOf: got ["a"], expected none',
  ],
])('%s is refused when the schema is created', (_, act, told) => {
  expect(complaints(act)).toEqual([expect.stringContaining(told)]);
});
