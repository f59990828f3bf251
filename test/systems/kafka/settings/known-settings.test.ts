import { readFileSync } from 'fs';
import { join } from 'path';
import { settingDefinitions } from '../../../../build/kafka-settings';
import { KafkaVersion } from '../../../../src';
import {
  checkBrokerSetting,
  checkTopicSettings,
  KNOWN_SETTINGS,
} from '../../../../src/systems/kafka/settings/known-settings';
import { checkBrokerConfig } from '../../../../src/systems/kafka/settings/settings';
import { recorded } from '../scripts/member';

interface Recorded {
  name: string;
  type: string;
  bounds?: string;
}

/** Returns the settings that a version of Kafka has, recorded with recorded/Settings.java. */
function answer(version: string): Recorded[] {
  return recorded(`${version}-settings`)
    .trim()
    .split('\n')
    .map((line) => line.split(' '))
    .map(([name, type, bounds]) => ({ name, type, bounds }));
}

const all = [...answer('4.2.0'), ...answer('4.3.1'), ...answer('4.4.0')];
const ours = all.filter(({ name }) => KNOWN_SETTINGS.includes(name));
const takes = (name: string, value: string) => {
  try {
    checkBrokerSetting('events', name, value);
    return true;
  } catch {
    return false;
  }
};

describe('the list of known settings', () => {
  test('contains the settings of Kafka 4.2 to 4.4, except for those that the library sets', () => {
    const names = new Set(all.map(({ name }) => name));
    expect(KNOWN_SETTINGS.filter((name) => !names.has(name))).toEqual([]);
    const left = [...names].filter((name) => !KNOWN_SETTINGS.includes(name)).map((name) => name.split('.')[0]);
    expect([...new Set(left)].sort()).toEqual([
      'advertised',
      'authorizer',
      'broker',
      'config',
      'controller',
      'early',
      'inter',
      'listener',
      'listeners',
      'log',
      'metadata',
      'node',
      'principal',
      'process',
      'sasl',
      'security',
      'ssl',
    ]);
  });

  test('has the types of both versions', () => {
    const words: Record<string, (name: string) => boolean> = {
      BOOLEAN: (name) => takes(name, 'True') && !takes(name, '1'),
      DOUBLE: (name) => takes(name, '0.25') && !takes(name, 'half'),
      ...Object.fromEntries(
        [
          ['SHORT', 16n],
          ['INT', 32n],
          ['LONG', 64n],
        ].map(([type, bits]) => [
          type,
          (name: string) =>
            !takes(name, 'two') && !takes(name, '1.5') && !takes(name, String(2n ** ((bits as bigint) - 1n))),
        ]),
      ),
    };
    const typed = ours.filter(({ type }) => words[type]);
    expect(typed.length).toBeGreaterThan(400);
    expect(typed.filter(({ name, type }) => !words[type](name))).toEqual([]);
  });

  test('has the bounds of both versions, or those of 4.3 where they differ', () => {
    const whole = ours.filter(({ type, bounds }) => ['SHORT', 'INT', 'LONG'].includes(type) && bounds);
    const bounded = whole.map(({ name, bounds }) => ({
      name,
      ends: /^\[(-?\d+),\.\.\.(?:,(\d+))?\]$/.exec(bounds!)!.slice(1),
    }));
    expect(bounded.length).toBeGreaterThan(250);
    const beyond = (by: bigint) =>
      bounded.flatMap(({ name, ends: [least, most] }): [string, bigint][] => [
        [name, BigInt(least) - by],
        ...(most ? ([[name, BigInt(most) + by]] as [string, bigint][]) : []),
      ]);
    expect(beyond(0n).filter(([name, value]) => !takes(name, `${value}`))).toEqual([]);
    expect(beyond(1n).filter(([name, value]) => takes(name, `${value}`))).toEqual([]);
  });
});

test.each([
  [
    'a misspelled name',
    'log.retention.hour',
    '1',
    "config: brokers ignore 'log.retention.hour', because Kafka has no such setting\n  fix: write 'log.retention.ms': '3600000'",
  ],
  ['the name of a topic setting', 'retention.ms', '1', "fix: write 'log.retention.ms': '1'"],
  [
    'a word instead of a number',
    'log.retention.hours',
    'two',
    "config['log.retention.hours']: brokers don't start with 'two', because the value must be a whole number from -2147483648 to 2147483647\n  fix: use such a value\n  or:  remove 'log.retention.hours' to use Kafka's default",
  ],
  ['a number below the minimum', 'log.segment.bytes', '1024', 'must be a whole number of 1048576 or more'],
  ['a number above the maximum', 'compression.lz4.level', '18', 'must be a whole number from 1 to 17'],
  ['an unknown value in a list', 'log.cleanup.policy', 'compact, keep', 'must be some of compact, delete'],
  ['a value in the wrong case', 'log.message.timestamp.type', 'createtime', 'must be one of CreateTime, LogAppendTime'],
])('%s is refused', (_, name, value, message) => {
  expect(() => checkBrokerSetting('events', name, value)).toThrow(message);
});

test.each([
  ['a setting of a plugin', 'rsm.config.chunk.size', 'x'],
  ['a number with spaces around it', 'num.partitions', ' 3 '],
  ['a negative number', 'log.retention.ms', '-1'],
  ['a number with an exponent', 'log.cleaner.io.max.bytes.per.second', '1.0E7'],
  ['a list of values', 'log.cleanup.policy', 'compact, delete'],
])('%s is accepted', (_, name, value) => {
  expect(() => checkBrokerSetting('events', name, value)).not.toThrow();
});

describe('settings that no broker reads', () => {
  const warnings = (config: Record<string, string>) => {
    const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    try {
      checkBrokerConfig('orders/events', KafkaVersion.V4_3_1, config);
      return write.mock.calls.map(([text]) => text);
    } finally {
      write.mockRestore();
    }
  };

  const PLUGIN = { 'metric.reporters': 'com.example.Reporter' };

  test.each([
    [{ 'log.retention.days': '365' }, "fix: write 'log.retention.ms': '31536000000'"],
    [{ 'retention.days': '365', ...PLUGIN }, "fix: write 'log.retention.ms': '31536000000'"],
    [{ 'log.keep.forever': 'true', ...PLUGIN }, "brokers ignore 'log.keep.forever'"],
    [{ 'max.message.bytes': '5000000', ...PLUGIN }, "brokers ignore 'max.message.bytes'"],
    [{ 'num.shards.per.topic': '3' }, "brokers ignore 'num.shards.per.topic'"],
  ])("are refused under Kafka's own names: %j", (config, message) => {
    expect(() => warnings(config)).toThrow(message);
  });

  test('are refused in another unit also with an untested version, and with Confluent', () => {
    const config = { 'log.retention.days': '365' };
    expect(() => checkBrokerConfig('events', KafkaVersion.of('4.9.0'), config)).toThrow("'log.retention.ms'");
    expect(() => checkBrokerConfig('events', KafkaVersion.V4_3_1, config, 'confluent')).toThrow("'log.retention.ms'");
  });

  test('are refused if only a later version has them', () => {
    expect(() => warnings({ 'max.decompressed.message.bytes': '1000' })).toThrow('upgrade to Kafka 4.4');
  });

  test('cause a warning under another name', () => {
    expect(warnings({ 'example.reporter.port': '1' })).toEqual([
      expect.stringMatching(/ because Kafka has no such setting \[config\/ignored\]\n {2}fix: remove it\n$/),
    ]);
  });

  test('cause no warning if they may belong to a plugin', () => {
    expect(warnings({ ...PLUGIN, 'example.reporter.port': '1', 'min.partitions.of.policy': '3' })).toEqual([]);
  });
});

describe('topic settings', () => {
  const check = (config: Record<string, string>) => () => checkTopicSettings('events', "addTopic('orders')", config);

  test('that exist in Kafka are accepted', () => {
    expect(
      check({
        'cleanup.policy': 'compact,delete',
        'retention.ms': '-1',
        'min.cleanable.dirty.ratio': '0.1',
        'compression.type': 'zstd',
      }),
    ).not.toThrow();
  });

  test.each([
    [
      'an unknown name',
      { 'retention.days': '7' },
      "addTopic('orders').config: Kafka has no topic setting 'retention.days'\n  fix: write 'retention.ms'",
    ],
    [
      'a value below the minimum',
      { 'retention.ms': '-2' },
      "addTopic('orders').config['retention.ms']: Kafka rejects '-2'",
    ],
    ['an unknown value in a list', { 'cleanup.policy': 'keep' }, 'must be some of compact, delete'],
  ])('%s is refused', (_, config, message) => {
    expect(check(config as Record<string, string>)).toThrow(message);
  });
});

test('setting-definitions.ts matches the recorded settings (npm run generate updates it)', () => {
  expect(readFileSync(join(__dirname, '../../../../src/systems/kafka/settings/setting-definitions.ts'), 'utf8')).toBe(
    settingDefinitions(),
  );
});
