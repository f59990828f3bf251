import { Chart, Size, Testing } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { containerOf, declare, OPERATED, STORE, variables } from './declare';
import { Certificates, DataStorage, Failure, PostgresCluster, PostgresVersion, SecretSync } from '../../../src';
import { compareManifests } from '../../../src/cli/check/compare';
import { fitsClientSideApply } from '../../../src/core/manifests/size';

const ONE = {
  replicas: 1,
  storage: DataStorage.persistent(Size.gibibytes(1)),
  guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
};

describe.each([
  ['without an operator', {}],
  ['with the operator', OPERATED],
])('a grant %s', (_, props) => {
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
    expect(
      find('Deployment').spec.template.spec.volumes.find(({ name }: any) => name.endsWith('trust')).secret,
    ).toEqual({ secretName: 'db-server-tls', items: [{ key: 'ca.crt', path: 'ca.crt' }] });
    expect(find('Certificate', 'db-server').spec.dnsNames).toContain('db-rw.shop.svc');
  });

  test("in another namespace can't read the Secret with the server's key", () => {
    const { app, db, workload, find } = declare({ ...props, secretSync: SecretSync.externalSecrets() });
    const other = new Chart(app, 'finance', { namespace: 'finance' });
    db.addDatabase('orders').grantRead(workload('report', other));
    expect(find('Role', 'report').rules[0].resourceNames).toEqual(['db-report-password', 'db-report-tls']);
    expect(
      variables(containerOf(Testing.synth(other).find(({ kind }) => kind === 'Deployment'))).PGPASSWORD.secretKeyRef
        .name,
    ).toBe('report.db.shop');
  });

  test('for reading does not take away the right to write', () => {
    const { db, workload } = declare(props);
    const [orders, stock, shop] = [db.addDatabase('orders'), db.addDatabase('stock'), workload('shop')];
    orders.grantReadWrite(shop);
    orders.grantRead(shop);
    stock.grantRead(shop);
    expect(db._plan.principals!.find(({ name }) => name === 'shop')!.memberOf).toEqual([
      'cdk8s_data_users',
      'orders_owner',
      'stock_reader',
    ]);
  });

  test('for data ranks between reading and owning, and only then creates its group', () => {
    const { db, workload } = declare(props);
    const [orders, stock, shop] = [db.addDatabase('orders'), db.addDatabase('stock'), workload('shop')];
    db.addDatabase('notes').allowRead(db.addUser('notes-writer'));
    orders.grantReadWriteData(shop);
    orders.grantRead(shop);
    stock.grantReadWrite(shop);
    stock.grantReadWriteData(shop);
    expect(db._plan.principals!.find(({ name }) => name === 'shop')!.memberOf).toEqual([
      'cdk8s_data_users',
      'orders_writer',
      'stock_owner',
    ]);
    expect(
      db._plan
        .principals!.filter(({ name }) => name.endsWith('_writer'))
        .map(({ name, credentials }) => `${name} ${credentials}`),
    ).toEqual(['notes_writer password', 'orders_writer none', 'stock_writer none']);
  });

  test('creates no password for a user with its own Secret', () => {
    const { chart, db, find } = declare(props);
    db.addUser('report', { passwordSecret: Secret.fromSecretName(chart, 'given', 'given') });
    db.addUser('shop');
    expect(variables(containerOf(find('Job', 'db-setup'))).GENERATED).toBe('shop=db-shop-password');
  });

  test('passes the generated passwords of 3,000 users in ConfigMaps, because they exceed a variable', () => {
    const { chart, db } = declare(props);
    const numbers = [...Array(3000).keys()];
    for (const number of numbers) db.addUser(`order-service-${number}`);
    const objects = Testing.synth(chart);
    const job = objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('db-setup'));
    const mounted = job.spec.template.spec.volumes
      .filter(({ configMap }: any) => configMap)
      .map(({ configMap }: any) => objects.find(({ metadata }) => metadata.name === configMap.name).data);
    expect(mounted.map(({ GENERATED = '' }: any) => GENERATED).join('')).toBe(
      numbers.map((number) => `order_service_${number}=db-order-service-${number}-password\n`).join(''),
    );
  });
});

describe.each([
  ['without an operator', {}],
  ['with the operator', OPERATED],
])('caSecretName %s', (_, props) => {
  test("names a Secret of the server's issuer whose key is no server's, and which exists only if the program asks for it", () => {
    expect(declare(props).find('Certificate', 'db-public')).toBeUndefined();
    const { db, find } = declare(props);
    expect([db.caSecretName, db.caSecretName]).toEqual(['db-public-tls', 'db-public-tls']);
    const { spec } = find('Certificate', 'db-public');
    expect(spec).toMatchObject({
      secretName: 'db-public-tls',
      issuerRef: find('Certificate', 'db-server').spec.issuerRef,
      commonName: 'db-public',
    });
    expect(spec.usages).not.toContain('server auth');
  });

  test("never falls back to the server's existing Secret", () => {
    const given = { server: 'own', ...(props !== OPERATED && { postgres: 'admin' }) };
    const { db } = declare({ ...props, certificates: Certificates.secrets(given) });
    expect(db.caSecretName).not.toBe('own');
    expect(() => Chart.of(db).toJson()).toThrow("also a Secret for 'public'");
    expect(
      declare({ ...props, certificates: Certificates.secrets({ ...given, public: 'authority' }) }).db.caSecretName,
    ).toBe('authority');
  });
});

test.each([
  ['the default issuer', undefined, 'db-postgres', 'db-postgres-tls'],
  ['existing Secrets', Certificates.secrets({ server: 'own', postgres: 'admin' }), 'db-postgres', 'admin'],
])('with %s, the superuser is the subject that the Jobs have', (_, certificates, subject, secretName) => {
  const { find } = declare({ certificates, backup: { store: STORE } });
  expect(find('ConfigMap', 'db-server').data['pg_ident.conf']).toBe(`admin "CN=${subject},O=shop" postgres\n`);
  for (const job of [find('Job', 'db-setup'), find('CronJob').spec.jobTemplate]) {
    expect(job.spec.template.spec.volumes.find(({ name }: any) => name === 'tls').secret.secretName).toBe(secretName);
  }
});

test("the server's existing Secret alone is refused, because its certificate must not be the superuser's", () => {
  const { app } = declare({ certificates: Certificates.secrets({ server: 'own' }) });
  expect(() => app.synthYaml()).toThrow("fix: add { 'postgres': 'db-postgres-tls' } to Certificates.secrets()");
});

test('with the operator, a test runner may create databases from the database postgres', () => {
  const { db, find } = declare(OPERATED);
  db.addUser('shop');
  db.addUser('tests', { createsDatabases: true });
  const {
    managed: { roles },
    postgresql: { pg_hba: rules },
  } = find('Cluster').spec;
  expect(roles.filter(({ createdb }: any) => createdb).map(({ name }: any) => name)).toEqual(['tests']);
  expect(rules.filter((rule: string) => rule.startsWith('hostssl postgres'))).toEqual([
    'hostssl postgres tests all scram-sha-256',
    expect.stringMatching(/reject$/),
  ]);
});

test.each([
  [[], undefined],
  [['pg_stat_statements'], 'top'],
])('with the extensions %j, the operator gets the setting that loads pg_stat_statements: %s', (extensions, track) => {
  const { db, find } = declare(OPERATED);
  db.addDatabase('orders', { extensions });
  expect(find('Cluster').spec.postgresql.parameters['pg_stat_statements.track']).toBe(track);
});

test.each([
  ['16.15', undefined, undefined],
  ['17.12', 'builtin', 'libc'],
])('with the operator, version %s has the locale provider %s, and a language %s', (version, own, language) => {
  const { db, find } = declare({ ...OPERATED, version: PostgresVersion.of(version) });
  db.addDatabase('orders', { locale: 'en_US.utf8' });
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect([find('Cluster').spec.bootstrap.initdb.localeProvider, find('Database').spec.localeProvider]).toEqual([
    own,
    language,
  ]);
  write.mockRestore();
});

test('a workload of two clusters needs a prefix, and keeps the variables that it has', () => {
  const { chart, db, workload, find } = declare();
  const shop = workload('shop');
  shop.containers[0].env.addVariable('PGHOST', { value: 'localhost' } as any);
  db.addDatabase('orders').grantReadWrite(shop);
  db.addDatabase('stock').grantRead(shop);
  const invoices = new PostgresCluster(chart, 'billing', { version: PostgresVersion.V17, ...ONE }).addDatabase(
    'invoices',
  );
  expect(() => invoices.grantRead(shop)).toThrow(
    "a grant of c/db has already set the variable PGPORT\n  fix: { variablePrefix: 'BILLING_' }",
  );
  invoices.grantRead(shop, { variablePrefix: 'BILLING_' });
  expect(variables(containerOf(find('Deployment')))).toMatchObject({
    PGDATABASE: 'orders',
    PGHOST: 'localhost',
    BILLING_PGDATABASE: 'invoices',
    BILLING_PGHOST: 'billing-rw.shop.svc',
  });
});

test('clients of a cluster with a pooler connect to it, and the certificate names it', () => {
  const { db, find } = declare({ ...OPERATED, pooler: {} });
  expect(db.host).toBe('db-pooler.shop.svc');
  expect(find('Certificate', 'db-server').spec.dnsNames).toContain(db.host);
});

test('the files for 480 databases with a user each fit into client-side apply', () => {
  const { db, find } = declare();
  for (let number = 0; number < 480; number++) {
    db.addDatabase(`tenant${number}`).allowReadWrite(db.addUser(`service${number}`));
  }
  expect(fitsClientSideApply(find('ConfigMap', 'db-setup'))).toBe(true);
});

test('a new database and a new grant run a new Job, and do not restart the server', () => {
  const [before, after] = [declare(), declare()];
  after.db.addDatabase('orders').grantRead(after.workload('report'));
  expect(after.find('StatefulSet')).toEqual(before.find('StatefulSet'));
  expect(after.find('ConfigMap', 'db-server')).toEqual(before.find('ConfigMap', 'db-server'));
  expect(after.find('Job').metadata.name).not.toBe(before.find('Job').metadata.name);
});

test('settings follow the memory and the volume, unless they are declared', () => {
  const { find } = declare({
    resources: { memory: { limit: Size.gibibytes(8) } },
    config: { max_connections: '200', max_wal_size: '2GB' },
  });
  expect(containerOf(find('StatefulSet')).command.slice(2)).toEqual([
    '--shared_buffers=2048MB',
    '--effective_cache_size=6144MB',
    '--work_mem=10MB',
    '--maintenance_work_mem=512MB',
    '--max_wal_size=2GB',
    '--max_slot_wal_keep_size=2560MB',
    '--temp_file_limit=2560MB',
    '--max_connections=200',
  ]);
});

test.each([
  [3, Failure.NODE, ['a'], 2],
  [3, Failure.ZONE, ['a', 'b', 'c'], 2],
  [5, Failure.NODE, ['a', 'b', 'c'], 2],
  [5, Failure.ZONE, ['a', 'b', 'c'], 3],
])(
  'with %i instances that survive a %s in the zones %j, a commit is on %i of them',
  (replicas, survives, zones, copies) => {
    const { app, db } = declare({ ...OPERATED, replicas, guarantees: { survives } }, zones);
    app.synthYaml();
    expect(db._plan.groups[0].acknowledgedBy).toBe(copies);
  },
);

test('two instances replicate asynchronously if commits may be lost', () => {
  const { app, find } = declare({ ...OPERATED, replicas: 2, guarantees: { keepsAcknowledgedWrites: false } });
  app.synthYaml();
  expect(find('Cluster').spec.postgresql.synchronous).toBeUndefined();
});

describe.each([
  ['without an operator', {}],
  ['with the operator', OPERATED],
])('check %s', (_, props) => {
  const findings = (from: string, to: string) => {
    const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
    const [before, after] = [from, to].map((version) =>
      declare({ ...props, version: PostgresVersion.of(version) }).objects(),
    );
    write.mockRestore();
    return JSON.stringify(compareManifests(before, after));
  };

  test.each([
    ['17.12', '18.6'],
    ['18.6', '17.12'],
  ])('says that the step from %s to %s needs a migration', (from, to) => {
    expect(findings(from, to)).toMatch(/another major version/);
  });

  test('lets a minor version pass', () => {
    expect(findings('17.11', '17.12')).not.toMatch(/major version/);
  });
});

test.each([
  ['adding', {}, OPERATED],
  ['removing', OPERATED, {}],
])('check stops %s the operator, because the new cluster would be empty', (_, before, after) => {
  expect(compareManifests(declare(before).objects(), declare(after).objects()).map(({ rule }) => rule)).toContain(
    'change/removed-state',
  );
});
