import { containerOf, declare, OPERATED, variables } from './declare';
import { readJsonVariable } from '../../../src/systems/postgresql/setup/sql-file';

describe.each([
  ['without an operator', {}],
  ['with the operator', OPERATED],
])('a schema %s', (_, props) => {
  test('connects a workload to its database, and gives it the widest of its grants', () => {
    const { db, workload, find } = declare(props);
    const orders = db.addDatabase('orders');
    const [mart, dbt] = [orders.addSchema('mart'), workload('dbt')];
    mart.grantReadWriteData(dbt);
    mart.grantReadWrite(dbt);
    mart.grantRead(dbt);
    orders.addSchema('public').grantRead(dbt);
    expect(variables(containerOf(find('Deployment')))).toMatchObject({ PGDATABASE: 'orders', PGUSER: 'dbt' });
    const files = find('ConfigMap', 'db-setup').data;
    expect(files['declared.sql']).toContain("\\set grants '{dbt:orders__mart_owner,dbt:orders__public_reader}'");
    expect(readJsonVariable('schema_owners', files['orders.database.sql'])).toEqual([{ schema: 'mart', role: 'dbt' }]);
  });

  test('restarts no server', () => {
    const [before, after] = [declare(props), declare(props)];
    before.db.addDatabase('orders');
    after.db.addDatabase('orders').addSchema('mart');
    expect(after.find('StatefulSet')).toEqual(before.find('StatefulSet'));
    expect(after.find('Cluster')?.spec.postgresql).toEqual(before.find('Cluster')?.spec.postgresql);
  });
});

test("with the operator, the setup Job is a member of a schema's owners", () => {
  const { db, find } = declare(OPERATED);
  db.addDatabase('orders').addSchema('mart').allowRead(db.addUser('bi'));
  const roles = Object.fromEntries(find('Cluster').spec.managed.roles.map(({ name, inRoles }: any) => [name, inRoles]));
  expect(roles).toMatchObject({
    orders__mart_owner: undefined,
    orders__mart_reader: undefined,
    bi: ['cdk8s_data_users', 'orders__mart_reader'],
    cdk8s_data_setup: ['orders_owner', 'orders__mart_owner', 'bi', 'pg_signal_backend'],
  });
});

test('the operator creates the schemas of extensions, which stay with the owner of the database', () => {
  const { db, find } = declare(OPERATED);
  const extensionSchemas = { pg_trgm: 'extensions', ltree: 'mart', hstore: 'public' };
  const orders = db.addDatabase('orders', { extensions: [...Object.keys(extensionSchemas), 'cube'], extensionSchemas });
  orders.addSchema('mart').allowReadWrite(db.addUser('dbt'));
  const { extensions, schemas } = find('Database').spec;
  expect(extensions.map(({ schema }: any) => schema)).toEqual(['extensions', 'mart', 'public', undefined]);
  expect(schemas).toEqual([
    { ensure: 'present', name: 'extensions', owner: 'orders_owner' },
    { ensure: 'present', name: 'mart', owner: 'orders_owner' },
  ]);
});

test.each([
  ['Data Mart', 'data_mart'],
  ['pg_mart', 'app_pg_mart'],
  ['order', 'app_order'],
  ['information_schema', 'information'],
])('the schema %s is refused, and the proposed name %s works', (name, proposed) => {
  const orders = declare().db.addDatabase('orders');
  expect(() => orders.addSchema(name as string)).toThrow(new RegExp(`^c/db: .*\n  fix: addSchema\\('${proposed}'\\)$`));
  expect(orders.addSchema(proposed).schemaName).toBe(proposed);
});

test('a schema is refused twice, and with groups whose names PostgreSQL would cut', () => {
  const orders = declare().db.addDatabase('orders');
  expect(() => orders.addSchema('m'.repeat(51))).toThrow('by 3 characters');
  expect(orders.addSchema('m'.repeat(48)).readerRole).toHaveLength(63);
  expect(() => orders.addSchema('m'.repeat(48))).toThrow('the same name twice');
});

test("a schema can't share its groups with a database", () => {
  const { db } = declare();
  db.addDatabase('orders__mart');
  const orders = db.addDatabase('orders');
  expect(() => orders.addSchema('mart')).toThrow('orders__mart_owner is a group of the database orders__mart too');
  expect(() => orders.addSchema('marts')).not.toThrow();
});

test('a schema refuses the user of another cluster', () => {
  const mart = declare().db.addDatabase('orders').addSchema('mart');
  expect(() => mart.allowRead(declare().db.addUser('bi'))).toThrow("the user 'bi' of another cluster");
});

test.each([
  [{ extensionSchemas: { pg_trgm: 'ext' } }, "fix: add 'pg_trgm' to extensions"],
  [{ extensions: ['pg_trgm'], extensionSchemas: { pg_trgm: 'x; DROP' } }, "fix: write 'pg_trgm': 'extensions'"],
])('the options %j are refused with a fix that works', (options, fix) => {
  const { db } = declare();
  expect(() => db.addDatabase('orders', options as never)).toThrow(fix);
  const fixed = { extensions: ['pg_trgm'], extensionSchemas: { pg_trgm: 'extensions' } };
  expect(() => db.addDatabase('orders', fixed)).not.toThrow();
});
