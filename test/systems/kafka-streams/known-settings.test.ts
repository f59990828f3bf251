import { readFileSync } from 'fs';
import { join } from 'path';
import { declare, synth, warnings } from './declare';
import { settingNames } from '../../../build/kafka-streams-settings';
import { isKnownSetting } from '../../../src/systems/kafka-streams/known-settings';
import { expectAcceptableError } from '../../risks';

const warningsOf = (...keys: string[]) =>
  warnings(() => declare({ options: { config: Object.fromEntries(keys.map((key) => [key, '1'])) } }));

test('the list of names is the recorded one; run `npm run generate`', () => {
  expect(readFileSync(join(__dirname, '../../../src/systems/kafka-streams/setting-names.ts'), 'utf8')).toBe(
    settingNames(),
  );
});

test.each([
  ['commit.intervall.ms', 'commit.interval.ms'],
  ['max.pol.records', 'max.poll.records'],
  ['restore.consumer.max.poll.record', 'restore.consumer.max.poll.records'],
  ['prodcuer.linger.ms', 'producer.linger.ms'],
  ['admin.request.timeout.s', 'admin.request.timeout.ms'],
  ['MAX_TASK_IDLE_MS', 'max.task.idle.ms'],
  ['maxWarmupReplicas', 'max.warmup.replicas'],
  ['consumer.linger.ms', 'linger.ms'],
  ['main.consumer.poll.ms', 'poll.ms'],
  ['segment.bytes', 'topic.segment.bytes'],
])('%s gets a warning with the name %s', (key, meant) => {
  expect(warningsOf(key)).toEqual([
    `warning: shop/totals: config['${key}']: Kafka Streams ignores it, but has a setting '${meant}'\n  fix: write '${meant}', unless the program itself reads this name`,
  ]);
});

test('a misspelled setting that the library derives gets a warning with its option', () => {
  expect(warningsOf('num.stream.thread')).toEqual([expect.stringContaining('fix: write threadsPerPod instead')]);
});

test.each([
  ['topic.retention.mss', "fix: write 'topic.retention.ms'"],
  ['topic.input', "a name that does not begin with 'topic.'"],
])('%s is refused, because brokers refuse such a topic', (key, change) => {
  expectAcceptableError(
    (acceptedRisks) => declare({ options: { config: { [key]: '1' } }, props: { acceptedRisks } }),
    new RegExp(`can't create its internal topics(.|\n )*${change}`),
  );
});

test('settings of Kafka Streams, also of version 3, get no warning', () => {
  expect(
    warningsOf(
      'poll.ms',
      'linger.ms',
      'global.consumer.fetch.min.bytes',
      'topic.segment.ms',
      'client.tag.k',
      'auto.include.jmx.reporter',
    ),
  ).toEqual([]);
});

test('settings of serdes and of the program get no warning', () => {
  expect(
    warningsOf(
      'schema.registry.url',
      'specific.avro.reader',
      'consumer.schema.registry.url',
      'input.topic',
      'application.name',
      'tasks',
    ),
  ).toEqual([]);
});

test('Kafka Streams has each setting that the library generates', () => {
  const { settings } = synth({ options: { http: { port: 8080 } } });
  expect(Object.keys(settings).filter((key) => !isKnownSetting(key))).toEqual([
    'config.providers.directory.class',
    'config.providers.env.class',
  ]);
});

test.each([
  ['max.warmup.replicas', '0', 'of 1 or more'],
  ['restore.consumer.max.poll.records', '0', 'of 1 or more'],
  ['producer.linger.ms', '5s', "'producer.linger.ms': '5000'"],
])('%s: %s is refused, unless it comes from a variable', (key, value, text) => {
  const withValue = (one: string) => () => declare({ options: { config: { [key]: one } } });
  expect(withValue(value)).toThrow(text);
  expect(withValue('5000')).not.toThrow();
  expect(withValue('${env:VALUE}')).not.toThrow();
});
