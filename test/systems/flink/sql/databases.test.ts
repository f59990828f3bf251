import { Secret } from 'cdk8s-plus-27';
import { addDatabase, Props, synthSql, variableOf } from './declare';
import { Delivery, FlinkOperator, FlinkVersion, PostgresCluster, Risk, ServerCa, Sink } from '../../../../src';
import { expectAcceptableError } from '../../../risks';
import { complaint } from '../../../workloads/stream/declare';

const INSERT = 'INSERT INTO totals VALUES (1);';
const table = (like: string, columns = 'id INT PRIMARY KEY NOT ENFORCED') =>
  `CREATE TABLE totals (${columns}) WITH ('table-name' = 'totals') LIKE ${like};`;
const UPSERTS = `${table('`db/shop`')} ${INSERT}`;
const WRITES: Props = ({ shop }) => ({ writes: [Sink.idempotent(shop)] });
const scriptOf = ({ command }: any): string => command[command.length - 1];

test('a database that LIKE names is a table whose URL verifies the server, and has no login', () => {
  const { leader, warnings } = synthSql({ statements: UPSERTS }, WRITES);
  expect(scriptOf(leader)).toContain(
    "CREATE TEMPORARY TABLE `db/shop` WITH ('connector' = 'jdbc', 'url' = 'jdbc:postgresql://db-rw.streams.svc:5432/shop" +
      "?sslmode=verify-full&sslrootcert=/etc/postgresql/db/trust/ca.crt&service=db.shop');",
  );
  expect(warnings).toEqual([]);
});

test('leaders and workers write the password file from the variables of each grant', () => {
  const statements = `${UPSERTS} CREATE TABLE b WITH ('table-name' = 'b') LIKE default_catalog.default_database.\`crm/people\`;`;
  const { leader, worker } = synthSql({ statements }, ({ chart, shop }) => ({
    reads: [shop, addDatabase(chart, 'crm', 'people').withOptions({ variablePrefix: 'CRM_' })],
    writes: [shop],
  }));
  for (const container of [leader, worker]) {
    expect(container.command[1]).toBe('/run/member/files/write-logins.sh');
    const logins = variableOf(container, 'DATABASE_LOGINS').value.split('\n');
    expect(logins).toEqual([
      'db.shop db-rw.streams.svc 5432 shop PGUSER PGPASSWORD',
      'crm.people crm-rw.streams.svc 5432 people CRM_PGUSER CRM_PGPASSWORD',
    ]);
    expect(variableOf(container, 'CRM_PGPASSWORD').valueFrom.secretKeyRef.key).toBe('password');
  }
});

test.each([
  ['no LIKE names it', INSERT],
  ['the script has a table of its name', `CREATE TABLE \`db/shop\` WITH ('connector' = 'print'); ${UPSERTS}`],
])('a database changes neither script nor command if %s, and gives a warning', (_, statements) => {
  const { leader, warnings } = synthSql({ statements }, WRITES);
  expect(leader.command).toEqual(synthSql({ statements }).leader.command);
  expect(variableOf(leader, 'DATABASE_LOGINS')).toBeUndefined();
  expect(warnings).toEqual([
    expect.stringMatching(/can't read the login of db\/shop.*\n {2}fix: write LIKE `db\/shop`/),
  ]);
});

test('a function may use a database that no table uses', () => {
  const statements = `CREATE FUNCTION rate AS 'shop.Rate'; ${INSERT}`;
  expect(synthSql({ statements }, WRITES).warnings).toEqual([]);
});

test('a sink in a database that is only read is refused, and a table that nothing writes is not', () => {
  const reads: Props = ({ shop }) => ({ reads: [shop] });
  expectAcceptableError(
    (acceptedRisks) => synthSql({ statements: UPSERTS }, (systems) => ({ ...reads(systems), acceptedRisks })),
    /they insert into totals, but db\/shop is only in reads/,
  );
  expect(synthSql({ statements: `${table('`db/shop`')} INSERT INTO a VALUES (1);` }, reads).warnings).toEqual([]);
});

test.each<[string, string, Props, string]>([
  ['a database that is not declared', UPSERTS, () => ({}), 'fix: add it to reads or writes'],
  ['a misspelled database', table('`db/shoop`'), WRITES, 'or:  write one of `events/orders`, `db/shop`'],
  [
    'a grant without credentials',
    UPSERTS,
    ({ shop }) => ({ writes: [shop.withOptions({ accessOnly: true })] }),
    'db/shop is in reads or writes, but only topics, stores, and PostgreSQL databases without accessOnly have a base table',
  ],
  [
    'a transactional sink',
    UPSERTS,
    ({ shop }) => ({ writes: [Sink.transactional(shop)] }),
    'a JDBC table commits its rows before the checkpoint\n  fix: Sink.idempotent()',
  ],
  [
    'an idempotent sink without a key',
    `${table('`db/shop`', 'id INT')} ${INSERT}`,
    WRITES,
    'the table totals has no key for upserts',
  ],
  [
    'the operator',
    UPSERTS,
    ({ shop }) => ({
      writes: [shop],
      release: undefined,
      operator: FlinkOperator.existing({ version: '1.15.0', watches: ['streams'] }),
    }),
    'a database is no base table with the operator',
  ],
])('LIKE with %s is refused', (_, statements, props, message) => {
  expect(complaint(() => synthSql({ statements, version: FlinkVersion.of('2.2.1') }, props))).toContain(message);
});

test.each<[string, string, Props]>([
  ['written at least once', table('`db/shop`', 'id INT'), ({ shop }) => ({ writes: [Sink.atLeastOnce(shop)] })],
  ['with an inherited key', `${table('`db/shop`').replace('totals', 'keyed')} CREATE TABLE totals LIKE keyed;`, WRITES],
])('a table %s needs no key', (_, tables, props) => {
  expect(synthSql({ statements: `${tables} ${INSERT}` }, props).warnings).toEqual([]);
});

test('the error of exactly-once delivery advises upserts, and no transactions', () => {
  const guarantees = { delivery: Delivery.EXACTLY_ONCE };
  const error = complaint(() => synthSql({ statements: UPSERTS }, ({ shop }) => ({ writes: [shop], guarantees })));
  expect(error).toContain('Sink.idempotent');
  expect(error).not.toContain('Sink.transactional');
});

test('the user of an existing server may come from a Secret', () => {
  const { leader } = synthSql({ statements: `${table('`rds/shop`')} ${INSERT}` }, ({ chart }) => {
    const login = { secret: Secret.fromSecretName(chart, 'login', 'login') };
    const server = PostgresCluster.existing(chart, 'rds', {
      host: 'rds.example.com',
      port: 6432,
      ca: ServerCa.publicRoots(),
      login,
      guarantees: { keepsAcknowledgedWrites: true },
    });
    return { writes: [server.addDatabase('shop')] };
  });
  expect(scriptOf(leader)).toContain(
    "'jdbc:postgresql://rds.example.com:6432/shop?sslmode=verify-full&sslrootcert=/etc/postgresql/rds/trust/ca.crt&service=rds.shop'",
  );
  expect(variableOf(leader, 'DATABASE_LOGINS').value).toBe('rds.shop rds.example.com 6432 shop PGUSER PGPASSWORD');
  expect(variableOf(leader, 'PGUSER').valueFrom.secretKeyRef).toEqual({ name: 'login', key: 'username' });
});

describe('a JDBC table', () => {
  const synth = (query: string, acceptedRisks: Risk[] = []) =>
    synthSql({ statements: `${table('`db/shop`')} ${query};` }, ({ shop }) => ({ reads: [shop], acceptedRisks }));

  test.each([
    'INSERT INTO a SELECT * FROM totals',
    'insert into a select * from b join `totals` t on b.id = t.id',
    'INSERT INTO a SELECT * FROM (SELECT id FROM b WHERE id > 1) AS c, default_database.totals',
    'INSERT INTO a SELECT * FROM b WHERE id IN (SELECT id FROM totals)',
    'CREATE VIEW v AS SELECT * FROM totals; INSERT INTO a SELECT * FROM v',
  ])('is refused as a source, because a restart loses its rows: %s', (query) => {
    expectAcceptableError((risks) => synth(query, risks), /the JDBC table totals is a source(.|\n )*FOR SYSTEM_TIME/);
  });

  test.each([
    'INSERT INTO a SELECT * FROM b JOIN totals FOR SYSTEM_TIME AS OF b.read_at AS t ON b.id = t.id',
    "INSERT INTO a SELECT * FROM b LEFT JOIN totals /*+ OPTIONS('lookup.cache' = 'PARTIAL') */ FOR SYSTEM_TIME AS OF b.t ON true",
    "INSERT INTO a SELECT id, totals, 'FROM totals' FROM b GROUP BY id, totals",
  ])('may be looked up, or have the name of a column: %s', (query) => {
    expect(() => synth(query)).not.toThrow();
  });
});
