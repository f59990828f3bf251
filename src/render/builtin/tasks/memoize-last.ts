const LIST = Symbol('list');
const MAP = Symbol('map');
const END = Symbol('end');

/**
 * Returns a function that calls `compute` again only if its input has changed. The input is compared at any depth with
 * the values that it had at the last call, so changes inside of the same objects count too.
 */
export function memoizeLast<Input, Result>(compute: (input: Input) => Result): (input: Input) => Result {
  let last: { readonly values: unknown[]; readonly result: Result } | undefined;
  return (input) => {
    const values = flattenInto(input, []);
    if (last?.values.length !== values.length || last.values.some((value, at) => value !== values[at])) {
      last = { values, result: compute(input) };
    }
    return last.result;
  };
}

/** Appends all keys and values. Unlike JSON, this neither copies nor reads long texts. */
function flattenInto(value: unknown, values: unknown[]): unknown[] {
  if (value === null || typeof value !== 'object') {
    values.push(value);
  } else if (Array.isArray(value)) {
    values.push(LIST);
    for (const item of value) flattenInto(item, values);
    values.push(END);
  } else {
    values.push(MAP);
    for (const key in value) {
      values.push(key);
      flattenInto((value as Record<string, unknown>)[key], values);
    }
    values.push(END);
  }
  return values;
}
