import { shop, valkey } from '../../workloads/grantees/shop';

const withConfig = (name: string, value: string) => () => valkey(shop(), { config: { [name]: value } });

test.each([
  ['active-expire-effort', '20', 'from 1 to 10', '10'],
  ['timeout', '5m', 'a whole number from 0', '5'],
  ['client-query-buffer-limit', '512kb', 'of 1048576 or more', '1048576'],
  ['stream-node-max-bytes', '8Ki', 'kb, mb or gb', '8192'],
  ['activedefrag', 'true', 'one of yes, no', 'yes'],
])('%s %s is refused, and its fix passes', (name, value, expected, fix) => {
  expect(withConfig(name, value)).toThrow(expected);
  expect(withConfig(name, value)).toThrow(`'${name}': '${fix}'`);
  expect(withConfig(name, fix)).not.toThrow();
});

test.each([
  ['stream-node-max-bytes', '8KB'],
  ['list-max-listpack-size', '-2'],
  ['lazyfree-lazy-expire', '"Yes"'],
])('%s %s is valid', (name, value) => {
  expect(withConfig(name, value)).not.toThrow();
});
