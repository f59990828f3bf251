import { synthSql } from './declare';
import { Delivery, FlinkApplication, FlinkVersion, ISink, KafkaTopic, ObjectStore, Sink } from '../../../../src';
import { errorOf } from '../../../risks';
import { withKafka } from '../with-kafka';

const { AT_LEAST_ONCE, EXACTLY_ONCE } = Delivery;
const table = (name: string, topic: string, options = '') =>
  `CREATE TABLE ${name} (id INT) WITH ('format' = 'json'${options && `, ${options}`}) LIKE \`events/${topic}\`;`;

/** Copies the topic `orders` into the table `a`, and into the table `b` if there are options for it. */
function copy(
  delivery: Delivery | undefined,
  options: { source?: string; a?: string; b?: string; hint?: string; alter?: string },
  sink = (topic: KafkaTopic): ISink => topic,
) {
  const statements = [
    table('source', 'orders', options.source),
    table('a', 'alerts', options.a),
    table('b', 'alerts', options.b),
    options.alter ? `ALTER TABLE a SET (${options.alter});` : '',
    `EXECUTE STATEMENT SET BEGIN INSERT INTO a ${options.hint ? `/*+ OPTIONS(${options.hint}) */` : ''} SELECT * FROM source; ${options.b === undefined ? '' : 'INSERT INTO b SELECT * FROM source;'} END;`,
  ].join('\n');
  const application = FlinkApplication.sql({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/flink:1',
    statements,
  });
  return withKafka((orders, alerts) => ({
    application,
    reads: [orders],
    writes: [sink(alerts)],
    guarantees: { delivery },
  }));
}

test.each<[Delivery | undefined, 'source' | 'a', string, string]>([
  [EXACTLY_ONCE, 'a', 'sink.delivery-guarantee', 'none'],
  [EXACTLY_ONCE, 'a', 'sink.delivery-guarantee', 'at-least-once'],
  [EXACTLY_ONCE, 'a', 'sink.semantic', 'at-least-once'],
  [EXACTLY_ONCE, 'a', 'properties.transaction.timeout.ms', '60000'],
  [EXACTLY_ONCE, 'source', 'properties.isolation.level', 'read_uncommitted'],
  [AT_LEAST_ONCE, 'a', 'sink.delivery-guarantee', 'NONE'],
  [AT_LEAST_ONCE, 'a', 'properties.acks', '1'],
  [undefined, 'a', 'sink.delivery-guarantee', 'none'],
])("with %s, the table %s can't have '%s' = '%s'", (delivery, name, key, value) => {
  expect(() => copy(delivery, { [name]: `'${key}' = '${value}'` })).toThrow(
    new RegExp(`the table ${name} .*\n  fix: remove '${key}'`),
  );
  expect(() => copy(delivery, {})).not.toThrow();
});

test.each(['hint', 'alter'])('an option that undoes the guarantee is also found in: %s', (place) => {
  expect(() => copy(EXACTLY_ONCE, { [place]: "'sink.delivery-guarantee' = 'none'" })).toThrow(
    /the table a has 'sink.delivery-guarantee' = 'none'/,
  );
  expect(() => copy(EXACTLY_ONCE, { [place]: "'sink.partitioner' = 'fixed'" })).not.toThrow();
});

test('a table that takes its connection from another topic must write in transactions too', () => {
  const statements = `${table('a', 'orders', "'topic' = 'alerts'")} INSERT INTO a VALUES (1);`;
  const declare = () =>
    synthSql({ statements }, ({ events }) => ({
      writes: [events.addTopic('alerts', { partitions: 1 })],
      guarantees: { delivery: EXACTLY_ONCE },
    }));
  expect(declare).toThrow(
    /events\/alerts is declared to be written in transactions\n {2}fix: write LIKE `events\/alerts`/,
  );
});

test('a job without state has no file sink, however the store is declared', () => {
  const statements = "CREATE TABLE a (id INT) WITH ('format' = 'json') LIKE `s3://lake`; INSERT INTO a VALUES (1);";
  const writes = [Sink.atLeastOnce(ObjectStore.s3({ bucket: 'lake' }))];
  expect(() => synthSql({ statements }, () => ({ writes, state: undefined, release: undefined }))).toThrow(
    /without state the table a loses records\n {2}fix: write state and release/,
  );
  expect(() => synthSql({ statements }, () => ({ writes }))).not.toThrow();
});

test('an idempotent sink needs records with keys', () => {
  expect(() => copy(EXACTLY_ONCE, {}, Sink.idempotent)).toThrow(/appends records without keys(.|\n )*'upsert-kafka'/);
  for (const a of ["'connector' = 'upsert-kafka'", "'key.fields' = 'id'"]) {
    expect(() => copy(EXACTLY_ONCE, { a }, Sink.idempotent)).not.toThrow();
  }
});

test('two tables that inherit one prefix for transactions are refused, and the fix is accepted', () => {
  const [, b] = /the same prefix.*\n {2}fix: write (.*) in the table b/.exec(
    errorOf(() => copy(EXACTLY_ONCE, { b: '' })),
  )!;
  expect(b).toContain("= 'fraud-");
  expect(() => copy(EXACTLY_ONCE, { b })).not.toThrow();
});
