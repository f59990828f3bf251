import { Size } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { CloudNativePg, DataStorage, Failure, PostgresCluster, PostgresClusterProps, ServerCa } from '../../../../src';
import { expectAcceptableError } from '../../../risks';
import { warningsOf } from '../../../warnings';
import { postgres, shop } from '../../../workloads/grantees/shop';

const ASYNCHRONOUS = 'ALTER DATABASE shop SET synchronous_commit = off';

function warnings(sql: string | string[], props: Partial<PostgresClusterProps> = {}): string[] {
  const cluster = postgres(shop(), props);
  return warningsOf(() => cluster.addDatabase('shop', { initSql: [sql].flat() }));
}

test.each([
  [ASYNCHRONOUS, 'ALTER DATABASE sets synchronous_commit to off'],
  [
    `alter role "shop owner" in database shop\n set "synchronous_commit" to 'OFF';`,
    'ALTER ROLE sets synchronous_commit',
  ],
  ['ALTER USER CURRENT_USER SET /* fast */ synchronous_commit=0', 'ALTER USER sets synchronous_commit to 0'],
  ['ALTER SYSTEM SET fsync = off', 'also refuses it in initSql\n  fix: remove the statement'],
  ['ALTER DATABASE shop SET full_page_writes TO false', 'also refuses it in initSql\n  fix: remove the statement'],
  [`DO $$ BEGIN ${ASYNCHRONOUS}; END $$`, 'ALTER DATABASE sets'],
  [
    "DO $x$ BEGIN EXECUTE format('ALTER DATABASE %I SET synchronous_commit = ''off''', current_database()); END $x$",
    'ALTER DATABASE sets',
  ],
])('%s is refused', (sql, problem) => {
  expect(() => warnings(sql)).toThrow(problem);
});

test.each([
  ["SELECT E'it\\'s'; CREATE UNLOGGED TABLE IF NOT EXISTS app.carts(id int)", 'the table app.carts is UNLOGGED'],
  ['ALTER TABLE ONLY carts ADD note text, SET UNLOGGED', 'the table carts is UNLOGGED'],
  ['SELECT * INTO UNLOGGED carts FROM orders', 'the table carts is UNLOGGED'],
  ['CREATE UNLOGGED TABLE carts (id int); ALTER TABLE orders SET LOGGED', 'the table carts is UNLOGGED'],
])('%s causes a warning', (sql, problem) => {
  expect(warnings(sql)).toEqual([expect.stringContaining(problem)]);
});

test.each([
  `-- ${ASYNCHRONOUS}\nSELECT 1`,
  `/* a /* nested */ ${ASYNCHRONOUS} */`,
  `INSERT INTO notes VALUES ('it''s; ${ASYNCHRONOUS}', $$ CREATE UNLOGGED TABLE a () $$)`,
  'CREATE TABLE "create unlogged table a" (unlogged boolean); UPDATE a SET unlogged = true',
  'INSERT INTO unlogged SELECT 1',
  'SET LOCAL synchronous_commit = off',
  'ALTER DATABASE shop SET synchronous_commit = on',
  'ALTER DATABASE shop SET jit = off',
  `${ASYNCHRONOUS}; ALTER DATABASE shop RESET synchronous_commit`,
  'CREATE UNLOGGED TABLE public.carts (id int); ALTER TABLE carts SET LOGGED',
  'CREATE UNLOGGED TABLE staging (id int); DROP TABLE staging',
])('%s causes none', (sql) => {
  expect(warnings(sql)).toEqual([]);
});

test('a commit that waits only for the primary is refused if there are standbys', () => {
  const sql = 'ALTER DATABASE shop SET synchronous_commit = local';
  const operator = CloudNativePg.existing({ version: '1.30.2' });
  const storage = DataStorage.persistent(Size.gibibytes(10));
  expect(warnings(sql)).toEqual([]);
  expect(() => warnings(sql, { replicas: 3, operator, storage, guarantees: {} })).toThrow('to local');
});

test('each fix ends the warning or the error', () => {
  const sql = 'CREATE UNLOGGED TABLE carts (id int)';
  expect(warnings(sql)).toEqual([
    expect.stringContaining('fix: remove UNLOGGED\n  or:  guarantees: { keepsAcknowledgedWrites: false }'),
  ]);
  expectAcceptableError(
    (acceptedRisks) => warnings(ASYNCHRONOUS, { acceptedRisks }),
    /fix: remove the statement.*\n {2}or: {2}guarantees: { keepsAcknowledgedWrites: false }/,
  );
  expect(warnings(sql.replace('UNLOGGED', ''))).toEqual([]);
  const guarantees = { survives: Failure.NONE, keepsAcknowledgedWrites: false };
  expect(warnings([sql, ASYNCHRONOUS], { guarantees })).toEqual([]);
});

test('an existing server refuses it only if it keeps acknowledged writes', () => {
  const addTo = (keepsAcknowledgedWrites: boolean) => () => {
    const chart = shop();
    PostgresCluster.existing(chart, 'db', {
      host: 'db.example.com',
      ca: ServerCa.publicRoots(),
      admin: { secret: Secret.fromSecretName(chart, 'admin', 'admin') },
      guarantees: { keepsAcknowledgedWrites },
    }).addDatabase('shop', { initSql: [ASYNCHRONOUS] });
  };
  expect(addTo(true)).toThrow('loses acknowledged commits');
  expect(addTo(false)).not.toThrow();
});
