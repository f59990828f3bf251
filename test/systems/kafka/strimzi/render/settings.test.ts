import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { resolveStrimziConfig } from '../../../../../src/systems/kafka/strimzi/render/settings';

/** The constants of KafkaClusterSpec in io.strimzi:api, from Strimzi's release. */
const [forbidden, allowed] = readFileSync(join(__dirname, '../recorded/1.2.0-settings.txt'), 'utf8')
  .trim()
  .split('\n')
  .map((line) => line.split(': ')[1].split(', '));

const takes = (key: string) => {
  try {
    resolveStrimziConfig('events', { [key]: 'x' });
    return true;
  } catch {
    return false;
  }
};

test('settings with a prefix that Strimzi 1.2.0 removes are refused', () => {
  expect(forbidden.length).toBeGreaterThan(30);
  expect(forbidden.filter((prefix) => takes(prefix) || takes(`${prefix}x`))).toEqual([]);
});

test("Strimzi's exceptions are accepted, but not longer names that begin with one", () => {
  expect(allowed.filter((key) => !takes(key))).toEqual([]);
  expect(takes('ssl.protocol.x')).toBe(false);
});

test('other settings are accepted and sorted', () => {
  expect(Object.keys(resolveStrimziConfig('events', { 'num.io.threads': '8', 'log.retention.ms': '1' }))).toEqual([
    'log.retention.ms',
    'num.io.threads',
  ]);
});
