import { App, Chart, Size, Testing } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { containerOf, declare, OPERATED, variables } from './declare';
import { DataCluster, DataEngine, DataStorage, Failure, PostgresCluster, PostgresVersion, SecretSync } from '../../../src';
import { compare } from '../../../src/cli/check/compare';

const ONE = {
  replicas: 1, storage: DataStorage.persistent(Size.gibibytes(1)), guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
};

describe.each([['without an operator', {}], ['with the operator', OPERATED]])('a grant %s', (_, props) => {
  test('sets the variables of libpq, and mounts only the authority of the server', () => {
    const { db, workload, find } = declare(props);
    db.addDatabase('orders').grantReadWrite(workload('shop'));
    expect(variables(containerOf(find('Deployment')))).toEqual({
      PGHOST: 'db-rw.shop.svc',
      PGPORT: '5432',
      PGDATABASE: 'orders',
      PGUSER: 'shop',
      PGPASSWORD: { secretKeyRef: { name: 'db-shop-password', key: 'password' } },
      PGSSLMODE: 'verify-full',
      PGSSLROOTCERT: '/etc/postgresql/db/trust/ca.crt',
    });
    expect(find('Deployment').spec.template.spec.volumes.find(({ name }: any) => name.endsWith('trust')).secret)
      .toEqual({ secretName: 'db-server-tls', items: [{ key: 'ca.crt', path: 'ca.crt' }] });
    expect(find('Certificate', 'db-server').spec.dnsNames).toContain('db-rw.shop.svc');
  });

  test("in another namespace can't read the Secret with the server's key", () => {
    const { app, db, workload, find } = declare({ ...props, secretSync: SecretSync.externalSecrets() });
    const other = new Chart(app, 'finance', { namespace: 'finance' });
    db.addDatabase('orders').grantRead(workload('report', other));
    expect(find('Role', 'report').rules[0].resourceNames).toEqual(['db-report-password', 'db-report-tls']);
    expect(variables(containerOf(Testing.synth(other).find(({ kind }) => kind === 'Deployment'))).PGPASSWORD.secretKeyRef.name).toBe('report.db.shop');
  });

  test('for reading does not take away the right to write', () => {
    const { db, workload } = declare(props);
    const [orders, stock, shop] = [db.addDatabase('orders'), db.addDatabase('stock'), workload('shop')];
    orders.grantReadWrite(shop);
    orders.grantRead(shop);
    stock.grantRead(shop);
    expect(db.plan.principals!.find(({ name }) => name === 'shop')!.memberOf).toEqual(['cdk8s_data_users', 'orders_owner', 'stock_reader']);
  });

  test('creates no password for a user with its own Secret', () => {
    const { chart, db, find } = declare(props);
    db.addUser('report', { passwordSecret: Secret.fromSecretName(chart, 'given', 'given') });
    db.addUser('shop');
    expect(variables(containerOf(find('Job'))).GENERATED).toBe('shop=db-shop-password');
  });
});

test('a workload of two clusters needs a prefix, and keeps the variables that it has', () => {
  const { chart, db, workload, find } = declare();
  const shop = workload('shop');
  shop.containers[0].env.addVariable('PGSSLMODE', { value: 'verify-ca' } as any);
  db.addDatabase('orders').grantReadWrite(shop);
  db.addDatabase('stock').grantRead(shop);
  const invoices = new PostgresCluster(chart, 'billing', { version: PostgresVersion.V17, ...ONE }).addDatabase('invoices');
  expect(() => invoices.grantRead(shop)).toThrow("a grant of c/db has already set the variable PGHOST. Write { variablePrefix: 'BILLING_' }");
  invoices.grantRead(shop, { variablePrefix: 'BILLING_' });
  expect(variables(containerOf(find('Deployment'))))
    .toMatchObject({ PGDATABASE: 'orders', PGSSLMODE: 'verify-ca', BILLING_PGDATABASE: 'invoices', BILLING_PGHOST: 'billing-rw.shop.svc' });
});

test('clients of a cluster with a pooler connect to it, and the certificate names it', () => {
  const { db, find } = declare({ ...OPERATED, pooler: {} });
  expect(db.host).toBe('db-pooler.shop.svc');
  expect(find('Certificate', 'db-server').spec.dnsNames).toContain(db.host);
});

test('a new database and a new grant run a new Job, and do not restart the server', () => {
  const [before, after] = [declare(), declare()];
  after.db.addDatabase('orders').grantRead(after.workload('report'));
  expect(after.find('StatefulSet')).toEqual(before.find('StatefulSet'));
  expect(after.find('ConfigMap', 'db-server')).toEqual(before.find('ConfigMap', 'db-server'));
  expect(after.find('Job').metadata.name).not.toBe(before.find('Job').metadata.name);
});

test('settings follow the memory and the volume, unless they are declared', () => {
  const { find } = declare({ resources: { memory: { limit: Size.gibibytes(8) } }, config: { max_connections: '200', max_wal_size: '2GB' } });
  expect(containerOf(find('StatefulSet')).command.slice(2)).toEqual([
    '--shared_buffers=2048MB', '--effective_cache_size=6144MB', '--work_mem=10MB', '--maintenance_work_mem=512MB', '--max_wal_size=2GB',
    '--max_slot_wal_keep_size=2560MB', '--max_connections=200',
  ]);
});

test.each([
  [3, Failure.NODE, ['a'], 2],
  [3, Failure.ZONE, ['a', 'b', 'c'], 2],
  [5, Failure.NODE, ['a', 'b', 'c'], 2],
  [5, Failure.ZONE, ['a', 'b', 'c'], 3],
])('with %i instances that survive a %s in the zones %j, a commit is on %i of them', (replicas, survives, zones, copies) => {
  const { app, db } = declare({ ...OPERATED, replicas, guarantees: { survives } }, zones);
  app.synthYaml();
  expect(db.plan.groups[0].acknowledgedBy).toBe(copies);
});

test('two instances replicate asynchronously if commits may be lost', () => {
  const { app, find } = declare({ ...OPERATED, replicas: 2, guarantees: { keepsAcknowledgedWrites: false } });
  app.synthYaml();
  expect(find('Cluster').spec.postgresql.synchronous).toBeUndefined();
});

test('the engine alone also records that the volume has data', () => {
  const chart = new Chart(new App(), 'c', { namespace: 'shop' });
  new DataCluster(chart, 'db', { engine: DataEngine.postgresql({ version: PostgresVersion.V17 }), ...ONE });
  expect(variables(containerOf(Testing.synth(chart).find(({ kind }) => kind === 'Job'))).INITIALIZED).toBe('db-initialized');
});

test('one instance with a database and a grant has at most 700 lines', () => {
  const { app, db, workload } = declare();
  const clients = new Chart(app, 'clients', { namespace: 'shop' });
  db.addDatabase('orders').grantReadWrite(workload('shop', clients));
  const own = app.synthYaml().split('---\n').filter((document) => !document.includes('\nkind: Deployment'));
  expect(own.join('---\n').trimEnd().split('\n').length).toBeLessThanOrEqual(700);
});

describe.each([['without an operator', {}], ['with the operator', OPERATED]])('check %s', (_, props) => {
  const findings = (from: string, to: string) => {
    const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    const [before, after] = [from, to].map((version) => declare({ ...props, version: PostgresVersion.of(version) }).objects());
    write.mockRestore();
    return JSON.stringify(compare(before, after));
  };

  test.each([['17.12', '18.6'], ['18.6', '17.12']])('says that the step from %s to %s needs a migration', (from, to) => {
    expect(findings(from, to)).toMatch(/another major version/);
  });

  test('lets a minor version pass', () => {
    expect(findings('17.11', '17.12')).not.toMatch(/major version/);
  });
});

test.each([['adding', {}, OPERATED], ['removing', OPERATED, {}]])('check stops %s the operator, because the new cluster would be empty', (_, before, after) => {
  expect(compare(declare(before).objects(), declare(after).objects()).map(({ rule }) => rule)).toContain('change/removed-state');
});
