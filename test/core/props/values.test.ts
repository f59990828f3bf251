import { App, Chart } from 'cdk8s';
import { formatValue } from '../../../src/core/props/values';

test.each<[unknown, string]>([
  ['a', "'a'"],
  [undefined, 'nothing'],
  [BigInt(3), '3'],
  [{ a: [1] }, '{"a":[1]}'],
  [new Chart(new App(), 'c'), 'an instance of Chart'],
])('a wrong value can be shown in a message, also if it refers to itself: %#', (value, text) => {
  expect(formatValue(value)).toBe(text);
});
