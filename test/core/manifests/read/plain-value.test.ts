import { parsePlainKey, parsePlainScalar } from '../../../../src/core/manifests/read/plain-value';

test.each([
  // strings that other parsers read as numbers
  ['e2', 'e2'],
  ['.', '.'],
  ['12e4567', '12e4567'],
  ['1e400', '1e400'],
  ['._5', '._5'],
  ['0x', '0x'],
  ['1-2', '1-2'],
  ['Infinity', 'Infinity'],
  ['2024-01-31', '2024-01-31'],
  ['12:30:00', '12:30:00'],
  ['1.2.3', '1.2.3'],
  ['=', '='],
  // numbers
  ['0', 0],
  ['-0', 0],
  ['+5', 5],
  ['1_000', 1000],
  ['0644', 420],
  ['0o17', 15],
  ['08', 8],
  ['0x1F', 31],
  ['-0b11', -3],
  ['1.', 1],
  ['.5', 0.5],
  ['1e3', 1000],
  ['12e45', 1.2e46],
  // words with a special value
  ['', null],
  ['~', null],
  ['Null', null],
  ['yes', true],
  ['y', true],
  ['Off', false],
  ['nULL', 'nULL'],
])('%j is parsed as %j', (text, value) => {
  expect(parsePlainScalar(text)).toBe(value);
});

test.each([
  ['9007199254740991', 9007199254740991],
  ['9007199254740993', 9007199254740993n],
  ['-9223372036854775808', -9223372036854775808n],
  ['0x7fffffffffffffff', 9223372036854775807n],
  ['1e17', 100000000000000000n],
  ['9223372036854775808', 9223372036854775808],
  ['123456789012345678901234567890', 1.2345678901234568e29],
])('the whole number %s has the same digits as in the API server', (text, value) => {
  expect(parsePlainScalar(text)).toBe(value);
});

test.each([
  ['on', 'true'],
  ['1.10', '1.1'],
  ['010', '8'],
  ['1e7', '1e+07'],
  ['0.00001', '1e-05'],
  ['12e45', '.inf'],
  ['9007199254740993', '9007199254740993'],
  ['0039007199254740993', '3.90072e+16'],
  ['a', 'a'],
  ['~', undefined],
])('the key %s is parsed as %s', (text, key) => {
  expect(parsePlainKey(text)).toBe(key);
});
