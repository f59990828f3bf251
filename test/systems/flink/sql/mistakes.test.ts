import { synthSql } from './declare';
import { expectAcceptableError } from '../../../risks';

const warningsOf = (statements: string) => synthSql({ statements }).warnings;
const LAKE = "CREATE CATALOG lake WITH ('type' = 'paimon', 'warehouse' = 's3://lake');";
const USE = 'INSERT INTO a SELECT x FROM b, `a b`';
const PRINT = "(id INT) WITH ('connector' = 'print')";
const topicAt = (topic: string, address: string) =>
  `WITH ('connector' = 'upsert-kafka', 'topic' = '${topic}', 'properties.bootstrap.servers' = '${address}')`;

test.each([
  [
    'a topic without brokers',
    "CREATE TABLE a (id INT) WITH ('connector' = 'kafka', 'topic' = 'orders')",
    /the table a has no 'properties.bootstrap.servers'(.|\n )*LIKE `events\/orders`/,
    "CREATE TABLE a (id INT) WITH ('connector' = 'kafka', 'topic' = 'orders') LIKE `events/orders`",
  ],
  [
    'a declared topic with the address of an example',
    `CREATE TABLE a (id INT) ${topicAt('orders', 'localhost:9092')}`,
    /has its own 'properties.bootstrap.servers'.*\n {2}fix: remove 'properties.bootstrap.servers', and end the statement with LIKE `events\/orders`/,
    "CREATE TABLE a (id INT) WITH ('connector' = 'upsert-kafka', 'topic' = 'orders') LIKE `events/orders`",
  ],
  [
    'a declared topic with the right address, but without its other options',
    `CREATE TABLE b LIKE \`events/orders\`; CREATE TABLE a (id INT) ${topicAt('orders', 'events.streams.svc:9092')}`,
    /lacks the connection and the guarantees of events\/orders/,
    'CREATE TABLE b LIKE `events/orders`; CREATE TABLE a (id INT) LIKE `events/orders`',
  ],
  [
    'an address that replaces the inherited one',
    `CREATE TABLE a (id INT) ${topicAt('orders', 'kafka:9092')} LIKE \`events/orders\``,
    /fix: remove 'properties.bootstrap.servers'\n {2}or: {2}accept/,
    'CREATE TABLE a (id INT) LIKE `events/orders`',
  ],
  [
    'a database on localhost',
    "CREATE TABLE a (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:mysql://localhost/a', 'table-name' = 'a')",
    /the 'url' of the table a is the job's own pod.*\n {2}fix: write the server's address/,
    "CREATE TABLE a (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:mysql://db/a', 'table-name' = 'a')",
  ],
  [
    'a table without a connector',
    "create table `a b` (id INT) with ('format' = 'json')",
    /the table a b has no 'connector'/,
    "create table `a b` (id INT) with ('format' = 'json') like `events/orders` (INCLUDING ALL)",
  ],
  [
    'a table that excludes the inherited options',
    'CREATE TABLE a (id INT) LIKE `events/orders` (EXCLUDING ALL)',
    /has no 'connector'/,
    'CREATE TABLE a (id INT) LIKE `events/orders` (EXCLUDING ALL INCLUDING OPTIONS)',
  ],
  [
    'a JDBC table without a name',
    "CREATE TABLE a (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:h2:a')",
    /fix: write WITH \('table-name' = 'a'\)/,
    "CREATE TABLE a (id INT) WITH ('connector' = 'jdbc', 'url' = 'jdbc:h2:a', 'table-name' = 'a')",
  ],
  [
    "a catalog's table",
    `${LAKE} USE CATALOG lake; CREATE TABLE a (id INT)`,
    /once the catalog lake has the table a\n {2}fix: write CREATE TABLE IF NOT EXISTS/,
    `${LAKE} USE CATALOG lake; CREATE TABLE IF NOT EXISTS a (id INT); CREATE TEMPORARY TABLE b ${PRINT}`,
  ],
  [
    'a table with the name of its catalog',
    `${LAKE} CREATE TABLE \`lake\`.shop.a (id INT)`,
    /the catalog lake has the table a/,
    `${LAKE} DROP TABLE IF EXISTS lake.shop.a; CREATE TABLE \`lake\`.shop.a (id INT)`,
  ],
  [
    "a catalog's database",
    `${LAKE} CREATE DATABASE lake.shop`,
    /fix: write CREATE DATABASE IF NOT EXISTS/,
    `${LAKE} CREATE DATABASE IF NOT EXISTS lake.shop`,
  ],
])('%s is refused, unless it is corrected or accepted', (_, statements, message, corrected) => {
  expectAcceptableError(
    (acceptedRisks) => synthSql({ statements: `${statements}; ${USE}` }, () => ({ acceptedRisks })),
    message,
  );
  expect(warningsOf(`${corrected}; ${USE}`)).toEqual([]);
});

test.each([
  [
    'a catalog in memory',
    `CREATE CATALOG m WITH ('type' = 'generic_in_memory'); USE CATALOG m; CREATE TABLE a ${PRINT}`,
  ],
  ['a return to the default catalog', `${LAKE} USE CATALOG lake; USE CATALOG default_catalog; CREATE TABLE a ${PRINT}`],
  [
    'a table that only has columns for others',
    "CREATE TABLE a (id INT); CREATE TABLE b WITH ('connector' = 'print') LIKE a",
  ],
  ['a table without an address that no query uses', 'CREATE TABLE unused (id INT); INSERT INTO a VALUES (1)'],
  ['a topic of a cluster that is not declared', `CREATE TABLE a (id INT) ${topicAt('other', 'kafka:9092')}; ${USE}`],
  [
    'a copy of a declared topic in another cluster',
    `CREATE TABLE b LIKE \`events/orders\`; CREATE TABLE a (id INT) ${topicAt('orders', 'kafka:9092')}; ${USE}`,
  ],
  ['a table like one of a catalog', `${LAKE} CREATE TABLE a LIKE lake.shop.\`b/c\``],
  ['the operator LIKE', "CREATE TABLE a WITH ('connector' = 'print') AS SELECT * FROM b WHERE c LIKE `d/e`"],
])('%s gives no warning', (_, statements) => {
  const job = /INSERT|SELECT/.test(statements) ? '' : '; INSERT INTO z VALUES (1)';
  expect(warningsOf(statements + job)).toEqual([]);
});

test.each([
  ['a bare SELECT', 'select * from b', /a query has no INSERT.*\n {2}fix: write INSERT INTO <table> before it/],
  ['a query beside the job', `WITH c AS (SELECT 1) SELECT * FROM c; ${USE}`, /a query has no INSERT/],
  ['only definitions', `CREATE TABLE a ${PRINT}; CREATE VIEW v AS SELECT 1`, /they have no INSERT, so no job runs/],
])('a script with %s is refused, unless that is accepted', (_, statements, message) => {
  expectAcceptableError((acceptedRisks) => synthSql({ statements }, () => ({ acceptedRisks })), message);
});

test.each([
  'INSERT INTO a select * from b',
  'INSERT INTO a WITH c AS (SELECT 1) SELECT * FROM c',
  "CREATE OR REPLACE TABLE a WITH ('connector' = 'print') AS (SELECT 1)",
  "EXECUTE PLAN '/opt/plan.json'",
  "CALL sys.compact('shop.orders')",
])('a script writes its results with %s', (statements) => {
  expect(warningsOf(statements)).toEqual([]);
});
