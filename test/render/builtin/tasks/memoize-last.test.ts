import { memoizeLast } from '../../../../src/render/builtin/tasks/memoize-last';

test('equal input in other objects is not computed again', () => {
  const compute = jest.fn(() => ({}));
  const cached = memoizeLast<unknown, object>(compute);
  expect(cached({ a: [1, { b: 'text' }], c: null })).toBe(cached({ a: [1, { b: 'text' }], c: null }));
  expect(compute).toHaveBeenCalledTimes(1);
});

test.each<[string, unknown, unknown]>([
  ['another value', { a: [1] }, { a: [2] }],
  ['another type', { a: 1 }, { a: '1' }],
  ['another key', { a: 1 }, { b: 1 }],
  ['one more item', [1], [1, 1]],
  ['an item that moved out of a list', [[1, 2]], [[1], 2]],
  ['a field that moved out of a map', { a: { b: 1 } }, { a: {}, b: 1 }],
  ['a list instead of a map', { a: 'b' }, ['a', 'b']],
])('input with %s is computed again', (_, first, second) => {
  const cached = memoizeLast(JSON.stringify);
  expect([first, second, first].map((input) => cached(input))).toEqual(
    [first, second, first].map((input) => JSON.stringify(input)),
  );
});

test('a change inside of the same object is computed again', () => {
  const cached = memoizeLast(JSON.stringify);
  const input = { list: [{ a: 1 }] };
  cached(input);
  input.list[0].a = 2;
  expect(cached(input)).toBe('{"list":[{"a":2}]}');
});

test('input that was refused is refused again', () => {
  const cached = memoizeLast((count: number) => 'x'.repeat(count));
  cached(1);
  expect(() => cached(-1)).toThrow(RangeError);
  expect(() => cached(-1)).toThrow(RangeError);
});
