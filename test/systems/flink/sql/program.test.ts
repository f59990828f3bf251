import { Duration } from 'cdk8s';
import {
  Delivery,
  FlinkApplication,
  FlinkOperator,
  FlinkSqlOptions,
  FlinkVersion,
  KafkaTopic,
  ObjectStore,
  SharedVolume,
  Sink,
  StreamProcessorProps,
} from '../../../../src';
import { BESIDE_DATA } from '../../../risks';
import { complaint } from '../../../workloads/stream/declare';
import { withKafka } from '../with-kafka';

const STATEMENTS =
  "CREATE TABLE orders (id INT) WITH ('format' = 'json') LIKE `events/orders`;\nINSERT INTO alerts SELECT * FROM orders;";
const DRIVER = 'org.apache.flink.table.runtime.application.SqlDriver';

function sql(change: Partial<FlinkSqlOptions> = {}): FlinkApplication {
  return FlinkApplication.sql({
    version: FlinkVersion.V2_3_0,
    image: 'registry.example.com/flink:1',
    statements: STATEMENTS,
    ...change,
  });
}

function command(props: Parameters<typeof withKafka>[0]): string[] {
  return withKafka(props).find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('fraud-leader')).spec
    .template.spec.containers[0].command;
}

/** Returns the options of the tables that the library creates, by their names. */
function tables(
  props: (orders: KafkaTopic, alerts: KafkaTopic) => Partial<StreamProcessorProps>,
): Record<string, Record<string, string>> {
  const script = command((orders, alerts) => ({ application: sql(), reads: [orders], ...props(orders, alerts) })).slice(
    -1,
  )[0];
  const optionsOf = (text: string) =>
    Object.fromEntries([...text.matchAll(/'([^']*)' = '([^']*)'/g)].map(([, key, value]) => [key, value]));
  return Object.fromEntries(
    [...script.matchAll(/^CREATE TEMPORARY TABLE `(.*)` WITH \((.*)\);$/gm)].map(([, name, options]) => [
      name,
      optionsOf(options),
    ]),
  );
}

test("the leaders run the statements with Flink's own driver, after the tables of the library", () => {
  const words = command((orders) => ({ application: sql(), reads: [orders] }));
  expect(words.slice(2, -1)).toEqual([
    '--job-classname',
    DRIVER,
    '--jars',
    'local:///opt/flink/opt/flink-sql-gateway-2.3.0.jar',
    '--',
    '--script',
  ]);
  expect(words.slice(-1)[0].replace(/^CREATE TEMPORARY TABLE .*\n/, '')).toBe(STATEMENTS);
});

test('the operator runs the same script', () => {
  const props = (orders: KafkaTopic) => ({ application: sql({ version: FlinkVersion.of('2.2.1') }), reads: [orders] });
  const { job } = withKafka((orders) => ({
    ...props(orders),
    operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }),
    acceptedRisks: BESIDE_DATA,
  })).find(({ kind }) => kind === 'FlinkDeployment').spec;
  expect(job).toMatchObject({
    entryClass: DRIVER,
    jarURI: 'local:///opt/flink/opt/flink-sql-gateway-2.2.1.jar',
    args: command(props).slice(-2),
  });
});

test('a script that begins with a comment does not look like an option', () => {
  expect(command(() => ({ application: sql({ statements: '-- a\nINSERT INTO a VALUES (1);' }) })).slice(-1)[0]).toMatch(
    /^\n-- a/,
  );
});

describe('the table of', () => {
  const CLIENT = {
    'connector': 'kafka',
    'properties.acks': 'all',
    'properties.bootstrap.servers': 'events.streams.svc:9092',
    'properties.config.providers': 'directory',
    'properties.config.providers.directory.class':
      'org.apache.flink.kafka.shaded.org.apache.kafka.common.config.provider.DirectoryConfigProvider',
    'properties.security.protocol': 'SSL',
    'properties.ssl.keystore.certificate.chain': '${directory:/etc/kafka/events/user:tls.crt}',
    'properties.ssl.keystore.key': '${directory:/etc/kafka/events/user:tls.key}',
    'properties.ssl.keystore.type': 'PEM',
    'properties.ssl.truststore.certificates': '${directory:/etc/kafka/events/user:ca.crt}',
    'properties.ssl.truststore.type': 'PEM',
  };
  const READ = {
    'properties.group.id': 'fraud',
    'properties.isolation.level': 'read_committed',
    'properties.auto.offset.reset': 'earliest',
  };

  test('a topic has address, certificates and group, and no transactions by default', () => {
    expect(tables((_, alerts) => ({ writes: [alerts] }))).toEqual({
      'events/orders': { ...CLIENT, ...READ, topic: 'orders' },
      'events/alerts': { ...CLIENT, topic: 'alerts' },
    });
  });

  test('each transactional topic has its own prefix below that of the user, and the declared timeout', () => {
    const timeout = Duration.minutes(14);
    const transactions = { 'sink.delivery-guarantee': 'exactly-once', 'properties.transaction.timeout.ms': '840000' };
    const guarantees = { delivery: Delivery.EXACTLY_ONCE };
    expect(
      tables((...topics) => ({ writes: topics.map((topic) => Sink.transactional(topic, { timeout })), guarantees })),
    ).toEqual({
      'events/orders': {
        ...CLIENT,
        ...READ,
        ...transactions,
        'topic': 'orders',
        'sink.transactional-id-prefix': 'fraud-orders',
      },
      'events/alerts': {
        ...CLIENT,
        ...transactions,
        'topic': 'alerts',
        'sink.transactional-id-prefix': 'fraud-alerts',
      },
    });
  });

  test('a store has its address as name and path', () => {
    const lake = ObjectStore.s3({ bucket: 'lake', path: 'shop/orders' });
    const { 'events/orders': _, ...stores } = tables((orders) => ({
      reads: [orders, lake],
      writes: [lake, SharedVolume.existing('out')],
    }));
    expect(stores).toEqual({
      's3://lake/shop/orders': { connector: 'filesystem', path: 's3://lake/shop/orders' },
      'file:///data/out': { connector: 'filesystem', path: 'file:///data/out' },
    });
  });
});

test.each<[string, Partial<FlinkSqlOptions>, string]>([
  [
    'Flink 1.20',
    { version: FlinkVersion.of('1.20.3') },
    'shop/fraud: version: got 1.20.3 with FlinkApplication.sql, expected 2.0.0 or later',
  ],
  ['arguments', { arguments: ['--day', '1'] }, "FlinkApplication.sql: arguments: SQL can't read arguments"],
  [
    'a topic that is not declared',
    { statements: STATEMENTS.replace('events/orders', 'events/alerts') },
    'LIKE `events/alerts` names no topic, store or database of this processor\n  fix: add it to reads or writes\n  or:  write one of `events/orders`',
  ],
  [
    'a script that no command line holds',
    { statements: `${STATEMENTS} -- ${'x'.repeat(100_000)}` },
    'shop/fraud: statements: got 10',
  ],
])('%s is refused', (_, change, message) => {
  expect(complaint(() => command((orders) => ({ application: sql(change), reads: [orders] })))).toContain(message);
});

test('a table may be like one that the script creates', () => {
  const statements =
    "CREATE TABLE `a/b` (id INT); CREATE TABLE c WITH ('connector' = 'print') LIKE `a/b`; INSERT INTO c VALUES (1);";
  expect(command(() => ({ application: sql({ statements }) }))).toContain(statements);
});
