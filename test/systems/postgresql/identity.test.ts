import { containerOf, declare, OPERATED, STORE, variables } from './declare';

/**
 * Checks the names in docs/reference/identity.md. These expectations must never change: with another value, an update
 * would not find its data.
 */
describe('these parts of a PostgreSQL cluster never change', () => {
  test('the StatefulSet, its claim, and the folder of the data', () => {
    const set = declare().find('StatefulSet');
    expect(set.metadata.name).toBe('db-server');
    expect(set.spec.serviceName).toBe('db-server');
    expect(set.spec.selector.matchLabels).toEqual({
      'app.kubernetes.io/name': 'postgresql',
      'app.kubernetes.io/instance': 'db',
      'app.kubernetes.io/component': 'server',
    });
    expect(set.spec.volumeClaimTemplates.map(({ metadata }: any) => metadata.name)).toEqual(['data']);
    expect(containerOf(set).volumeMounts).toContainEqual({ name: 'data', mountPath: '/var/lib/postgresql/data' });
    expect(variables(containerOf(set)).PGDATA).toBe('/var/lib/postgresql/data/pgdata');
  });

  test.each([
    [undefined, 'db-initialized'],
    ['lost', 'db-initialized-lost'],
  ])('with initializeAgain %s, server and Job use the Secret %s', (initializeAgain, name) => {
    const { find } = declare({ initializeAgain });
    expect(
      find('StatefulSet').spec.template.spec.volumes.find((volume: any) => volume.name === 'initialized').secret,
    ).toMatchObject({ secretName: name, optional: true });
    expect(variables(containerOf(find('Job'))).INITIALIZED).toBe(name);
  });

  test('the folder of the backups, and the ServiceAccount that writes them', () => {
    const job = declare({ backup: { store: STORE } }).find('CronJob');
    expect(variables(containerOf(job)).BACKUPS).toMatch(/:shop-backups\/db$/);
    expect(job.spec.jobTemplate.spec.template.spec.serviceAccountName).toBe('db-backup');
  });

  test.each([
    ['without', {}],
    ['with', OPERATED],
  ])('the address, roles and Secrets %s an operator', (_, props) => {
    const { db, workload } = declare(props);
    const orders = db.addDatabase('orders');
    const { roleName, secretName } = orders.grantReadWrite(workload('web-shop'));
    expect([db.host, db.port, roleName, secretName]).toEqual([
      'db-rw.shop.svc',
      5432,
      'web_shop',
      'db-web-shop-password',
    ]);
    expect(db._plan.principals!.filter(({ credentials }) => credentials === 'none').map(({ name }) => name)).toEqual([
      'cdk8s_data_users',
      'orders_owner',
      'orders_reader',
    ]);
    expect(db._plan.certificates.map((certificate) => certificate.secretName)).toEqual([
      'db-server-tls',
      ...(props === OPERATED ? [] : ['db-postgres-tls']),
    ]);
  });

  test.each([
    ['without', {}, "COMMENT ON ROLE cdk8s_data_record IS %L',\n  'cdk8s-data has set: '"],
    ['with', OPERATED, "COMMENT ON DATABASE cdk8s_data_setup IS %L',\n  'cdk8s-data has set: '"],
  ])('the groups of a schema, and the record of the setup Job %s an operator', (_, props, record) => {
    const { db, find } = declare(props);
    const { ownerRole, readerRole, writerRole } = db.addDatabase('orders').addSchema('mart');
    expect([ownerRole, readerRole, writerRole]).toEqual(
      ['owner', 'reader', 'writer'].map((level) => `orders__mart_${level}`),
    );
    expect(find('ConfigMap', 'db-setup').data['write-record.sql']).toContain(record);
  });

  test('the custom resources of the operator', () => {
    const { db, objects } = declare({
      ...OPERATED,
      backup: { store: STORE },
      restore: { store: STORE, clusterName: 'old' },
      pooler: {},
    });
    db.addDatabase('open_orders');
    expect(
      objects()
        .filter(({ apiVersion }) => apiVersion.includes('cnpg.io'))
        .map(({ kind, metadata }) => `${kind} ${metadata.name}`)
        .sort(),
    ).toEqual([
      'Cluster db',
      'Database db-open-orders',
      'ObjectStore db-backups',
      'ObjectStore db-restore',
      'Pooler db-pooler',
      'ScheduledBackup db',
    ]);
    expect(objects().find(({ kind }) => kind === 'Cluster').spec.plugins[0].parameters.serverName).toBe('db-17');
  });
});
