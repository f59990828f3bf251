import { synthSql } from './declare';
import { FlinkApplication, FlinkVersion, TrainingFiles } from '../../../../src';
import { compareManifests } from '../../../../src/cli/check/compare';
import { errorOf } from '../../../risks';

const KEY = 'table.exec.source.idle-timeout';
const TABLES = `
  CREATE TABLE orders (id INT, \`at\` TIMESTAMP(3), read_at AS PROCTIME(), WATERMARK FOR \`at\` AS \`at\`) LIKE \`events/orders\`;
  CREATE TABLE rates (id INT, since TIMESTAMP(3), seen_at AS PROCTIME(), WATERMARK FOR since AS since) LIKE \`events/orders\`;
  CREATE TABLE same_rates LIKE rates;
  CREATE TABLE names (id INT) WITH ('connector' = 'hbase-2.2');
  CREATE VIEW renamed AS SELECT id, o.\`at\` AS placed, read_at AS taken FROM orders o;`;
const TEMPORAL_JOIN = 'orders o JOIN rates FOR SYSTEM_TIME AS OF o.`at` AS r ON o.id = r.id';
const windowsOf = (table: string, time: string) =>
  `TABLE(TUMBLE(TABLE ${table}, DESCRIPTOR(${time}), INTERVAL '1' HOUR))`;

const script = (from: string) => `${TABLES} INSERT INTO a SELECT * FROM ${from};`;

test.each([
  TEMPORAL_JOIN,
  'renamed left join `same_rates` for system_time as of renamed.placed on renamed.id = same_rates.id',
  "orders o, rates r WHERE o.id = r.id AND o.`at` BETWEEN r.since - INTERVAL '4' HOUR AND r.since",
  "renamed JOIN rates ON placed + INTERVAL '1' MINUTE >= since AND placed - INTERVAL '1' MINUTE < since",
  'orders o JOIN rates r ON r.since BETWEEN TIMESTAMPADD(HOUR, -1, o.`at`) AND o.`at`',
  `${windowsOf('orders', '`at`')} o JOIN ${windowsOf('rates', 'since')} r ON o.window_start = r.window_start`,
])('a join on event time needs a choice, and gets each value that the error offers: %s', (from) => {
  const statements = script(from);
  const offers = [...errorOf(() => synthSql({ statements })).matchAll(/config: \{ '(.*?)': '(.*?)' \}/g)];
  expect(offers.map(([, , value]) => value)).toEqual(['0 s', '1 min']);
  for (const [, key, value] of offers) {
    expect(synthSql({ statements, config: { [key]: value } }).config).toContain(`${KEY}: ${value}\n`);
  }
});

test.each([
  'orders o JOIN rates FOR SYSTEM_TIME AS OF o.read_at ON o.id = rates.id',
  'renamed JOIN names FOR SYSTEM_TIME AS OF renamed.taken ON renamed.id = names.id',
  "orders o JOIN rates r ON o.read_at BETWEEN r.seen_at - INTERVAL '1' HOUR AND r.seen_at",
  "orders o JOIN rates r ON o.id = r.id WHERE r.since > TIMESTAMP '2026-01-01 00:00:00'",
  "rates MATCH_RECOGNIZE (ORDER BY since PATTERN (A B) DEFINE B AS B.since < A.since + INTERVAL '1' HOUR)",
  windowsOf('rates', 'since'),
])('another query leaves idle partitions out: %s', (from) => {
  expect(synthSql({ statements: script(from) }).config).toContain(`${KEY}: 1 min\n`);
});

test('a statement can make the choice', () => {
  expect(synthSql({ statements: `SET '${KEY}' = '0 s'; ${script(TEMPORAL_JOIN)}` }).warnings).toEqual([]);
});

test('another choice keeps the state', () => {
  const manifests = (timeout: string, release: string) =>
    synthSql({ statements: script(TEMPORAL_JOIN), config: { [KEY]: timeout } }, () => ({ release })).objects;
  const rules = compareManifests(manifests('0 s', '1'), manifests('1 h', '2')).map(({ rule }) => rule);
  expect(rules).toContain('change/restarted');
  expect(rules).not.toContain('change/stream-state');
});

describe('the Table API in files', () => {
  const TABLE = 'from pyflink.table import *\nschema = Schema.new_builder().watermark("at", "at")';
  const synth = (code: string, config = {}) => {
    const files = [TrainingFiles.fromTexts({ 'job.py': code })];
    const options = { version: FlinkVersion.V2_3_0, image: 'registry.example.com/pyflink:1', files, config };
    return synthSql({}, () => ({ application: FlinkApplication.python({ ...options, script: 'job.py' }) }));
  };

  test.each(['orders.join(rates)', 'orders.left_outer_join(rates, on)', 'env.sql_query("SELECT * FROM a JOIN b")'])(
    'needs the choice for %s',
    (join) => {
      expect(() => synth(`${TABLE}\n${join}`)).toThrow(`job.py joins tables that have an event time`);
      expect(synth(`${TABLE}\n${join}`, { [KEY]: '0 s' }).config).toContain(`${KEY}: 0 s\n`);
    },
  );

  test.each([
    ['joins only texts', `${TABLE}\n", ".join(os.path.join(a, b))`],
    ['has no watermark', 'from pyflink.table import *\norders.join(rates)'],
    ['makes the choice itself', `${TABLE}\nconfig.set("${KEY}", "0 s")\norders.join(rates)`],
  ])('needs none if it %s', (_, code) => expect(() => synth(code)).not.toThrow());
});
