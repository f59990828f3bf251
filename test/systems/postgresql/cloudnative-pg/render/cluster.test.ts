import { Duration } from 'cdk8s';
import { Secret } from 'cdk8s-plus-27';
import { Failure, Metrics, ObjectStore, PostgresClusterProps, PostgresVersion } from '../../../../../src';
import { declare, OPERATED, STORE } from '../../declare';

type Props = Partial<PostgresClusterProps>;
const operated = (props: Props = {}) => declare({ ...OPERATED, ...props });
const specOf = (props: Props = {}) => operated(props).find('Cluster').spec;
const ZONE = { guarantees: { survives: Failure.ZONE } };
const SINGLE = { replicas: 1, guarantees: { survives: Failure.NONE, servesDuringMaintenance: false } };

describe('replication', () => {
  test.each([
    [3, Failure.NODE, 1],
    [5, Failure.NODE, 1],
    [3, Failure.ZONE, 1],
    [5, Failure.ZONE, 2],
  ])('with %i instances that survive %s, a commit waits for %i', (replicas, survives, number) => {
    expect(specOf({ replicas, guarantees: { survives } }).postgresql.synchronous).toEqual({
      method: 'any',
      number,
      dataDurability: 'required',
      failoverQuorum: true,
    });
  });

  test('is asynchronous without keepsAcknowledgedWrites', () => {
    expect(
      specOf({ replicas: 2, guarantees: { keepsAcknowledgedWrites: false } }).postgresql.synchronous,
    ).toBeUndefined();
  });

  test('shortens the lease of the primary only if a standby has each commit', () => {
    const asynchronous = specOf({ replicas: 2, guarantees: { keepsAcknowledgedWrites: false } });
    expect(specOf().primaryLease.leaseDurationSeconds).toBe(6);
    expect(asynchronous.primaryLease).toEqual({ retryPeriodSeconds: 1 });
  });
});

test('instances must run on different nodes, and the limit for zones also counts the Jobs that fill their volumes', () => {
  const { affinity, topologySpreadConstraints } = specOf(ZONE);
  expect(affinity).toMatchObject({ podAntiAffinityType: 'required', topologyKey: 'kubernetes.io/hostname' });
  expect(topologySpreadConstraints).toContainEqual(
    expect.objectContaining({
      topologyKey: 'topology.kubernetes.io/zone',
      whenUnsatisfiable: 'DoNotSchedule',
      labelSelector: {
        matchLabels: { 'cnpg.io/cluster': 'db' },
        matchExpressions: [{ key: 'cnpg.io/poolerName', operator: 'DoesNotExist' }],
      },
    }),
  );
});

test('a single instance has no PDB, which would block drains, and restarts in place', () => {
  expect([specOf(SINGLE), specOf()]).toMatchObject([
    { enablePDB: false, primaryUpdateMethod: 'restart' },
    { enablePDB: true, primaryUpdateMethod: 'switchover' },
  ]);
});

test("GitOps tools don't prune the Cluster, because it owns the claims", () => {
  expect(operated().find('Cluster').metadata.annotations['argocd.argoproj.io/sync-options']).toContain('Prune=false');
});

test('GitOps tools keep the store of a kept Cluster, which would otherwise fill its volumes with WAL', () => {
  const { annotations } = operated({ backup: { store: STORE } }).find('ObjectStore').metadata;
  expect(annotations['argocd.argoproj.io/sync-options']).toContain('Prune=false');
});

describe('users', () => {
  function granted() {
    const { db, find, workload } = operated({ pooler: {} });
    const orders = db.addDatabase('order_lines', { extensions: ['vector'] });
    orders.grantReadWrite(workload('web-shop'));
    orders.grantRead(workload('report'));
    return find;
  }

  test('follow their groups in the list of roles, because the operator creates them in this order', () => {
    const roles: { name: string; inRoles?: string[] }[] = granted()('Cluster').spec.managed.roles;
    const early = roles.flatMap(({ inRoles = [] }, at) =>
      inRoles.filter((group) => !group.startsWith('pg_') && !roles.slice(0, at).some(({ name }) => name === group)),
    );
    expect([roles.length, early]).toEqual([6, []]);
    expect(roles).toContainEqual(
      expect.objectContaining({ name: 'web_shop', login: true, passwordSecret: { name: 'db-web-shop-password' } }),
    );
  });

  test('with their own Secret get their grants through a group, which the operator can change without the Secret', () => {
    const { chart, db, find } = operated();
    const passwordSecret = Secret.fromSecretName(chart, 'given', 'given');
    db.addDatabase('orders').allowRead(db.addUser('report', { passwordSecret, createsDatabases: true }));
    const roles: { name: string }[] = find('Cluster').spec.managed.roles;
    const position = (role: string) => roles.findIndex(({ name }) => name === role);
    const group = 'cdk8s_data_grants_report';
    expect(roles[position('report')]).toMatchObject({ inRoles: ['cdk8s_data_users', 'cdk8s_data_creators', group] });
    expect(roles[position(group)]).toEqual({
      name: group,
      inRoles: ['orders_reader'],
      connectionLimit: -1,
      ensure: 'present',
      inherit: true,
    });
    expect(position('orders_reader')).toBeLessThan(position(group));
    expect(position(group)).toBeLessThan(position('report'));
  });

  test('whose long names differ only at the end get different groups, which PostgreSQL does not cut', () => {
    const { chart, db, find } = operated();
    const passwordSecret = Secret.fromSecretName(chart, 'given', 'given');
    for (const end of ['a', 'b']) db.addUser(`${'x'.repeat(62)}${end}`, { passwordSecret });
    const names: string[] = find('Cluster').spec.managed.roles.map(({ name }: { name: string }) => name);
    expect(new Set(names.filter((name) => /^cdk8s_data_grants_\w{1,45}$/.test(name))).size).toBe(2);
  });

  test('that were removed are rejected by the server and by the pooler', () => {
    const find = granted(),
      users = 'web_shop,report';
    expect(find('Cluster').spec.postgresql.pg_hba).toEqual([
      'hostnossl all all all reject',
      'hostssl all cdk8s_data_setup all scram-sha-256',
      'hostssl postgres,template1,cdk8s_data_setup +cdk8s_data_users all reject',
      `hostssl all ${users} all scram-sha-256`,
      'hostssl all +cdk8s_data_users all reject',
    ]);
    expect(find('Pooler').spec.pgbouncer.pg_hba).toEqual([
      `hostssl all ${users} 0.0.0.0/0 scram-sha-256`,
      `hostssl all ${users} ::/0 scram-sha-256`,
      'host all all 0.0.0.0/0 reject',
      'host all all ::/0 reject',
    ]);
  });

  test('that were removed stay rejected when the last one is removed', () => {
    expect(declare(OPERATED).find('Cluster').spec.postgresql.pg_hba).toEqual([
      'hostnossl all all all reject',
      'hostssl all cdk8s_data_setup all scram-sha-256',
      'hostssl all +cdk8s_data_users all reject',
    ]);
  });

  test('get a Database with a valid name, which stays when its object is deleted', () => {
    expect(granted()('Database', 'db-order-lines').spec).toMatchObject({
      name: 'order_lines',
      owner: 'order_lines_owner',
      databaseReclaimPolicy: 'retain',
      extensions: [{ name: 'vector' }],
    });
  });
});

describe('backups', () => {
  test('of each major version have a separate folder, so that an upgrade overwrites no file of the log', () => {
    const folder = (version: string) =>
      specOf({ version: PostgresVersion.of(version), backup: { store: STORE } }).plugins[0].parameters.serverName;
    expect(['17.2', '17.12', '18.6'].map(folder)).toEqual(['db-17', 'db-17', 'db-18']);
  });

  test('start at once, and the schedule gets a field for seconds', () => {
    const { find } = operated({ backup: { store: STORE, schedule: '30 2 * * *', keep: Duration.days(7) } });
    expect(find('ScheduledBackup').spec).toMatchObject({ immediate: true, schedule: '0 30 2 * * *' });
    expect(find('ObjectStore').spec).toMatchObject({
      retentionPolicy: '7d',
      configuration: { destinationPath: 's3://shop-backups', s3Credentials: { inheritFromIAMRole: true } },
    });
  });

  test('in a compatible store use its endpoint and keys', () => {
    const store = ObjectStore.s3Compatible({
      bucket: 'backups',
      endpoint: 'https://s3.example.com',
      secretName: 'keys',
    });
    expect(operated({ backup: { store } }).find('ObjectStore').spec.configuration).toMatchObject({
      endpointURL: 'https://s3.example.com',
      s3Credentials: {
        accessKeyId: { name: 'keys', key: 'access-key' },
        secretAccessKey: { name: 'keys', key: 'secret-key' },
      },
    });
  });

  test('are restored from the folder of the other cluster, in which nothing is deleted', () => {
    const { find } = operated({ restore: { store: STORE, clusterName: 'old', before: '2026-12-25T10:00:00Z' } });
    expect(find('Cluster').spec).toMatchObject({
      bootstrap: { recovery: { source: 'restore', recoveryTarget: { targetTime: '2026-12-25T10:00:00Z' } } },
      externalClusters: [
        { name: 'restore', plugin: { parameters: { barmanObjectName: 'db-restore', serverName: 'old-17' } } },
      ],
    });
    expect(find('ObjectStore', 'db-restore').spec.retentionPolicy).toBeUndefined();
  });
});

test("the pooler has a PDB for its pods, and the user's settings replace the defaults", () => {
  const { find } = operated({ pooler: { config: { server_login_retry: '9' } } });
  expect(find('PodDisruptionBudget').spec).toMatchObject({
    maxUnavailable: 1,
    selector: { matchLabels: { 'cnpg.io/poolerName': 'db-pooler' } },
  });
  expect(find('Pooler').spec.pgbouncer.parameters).toMatchObject({
    server_login_retry: '9',
    client_tls_sslmode: 'require',
  });
});

test('a pooler whose admin console does not answer is restarted', () => {
  const [container] = operated({ pooler: { replicas: 2 } }).find('Pooler').spec.template.spec.containers;
  expect(container.livenessProbe.httpGet).toEqual({ path: '/metrics', port: 9127 });
});

test('the network policy admits the operator to the status port, and Prometheus only with metrics', () => {
  const ports = (props: Props, namespace: string) =>
    operated(props)
      .find('NetworkPolicy')
      .spec.ingress.filter(({ from }: { from: object[] }) => JSON.stringify(from).includes(`"${namespace}"`))
      .flatMap((rule: { ports: { port: number }[] }) => rule.ports.map(({ port }) => port));
  expect(ports({}, 'cnpg-system')).toContain(8000);
  expect([ports({}, 'monitoring'), ports({ metrics: Metrics.ofSystem() }, 'monitoring')]).toEqual([[], [9187]]);
});

test.each<[string, Props, RegExp]>([
  ['an image whose tag has no version', { image: 'registry.example.com/postgres:custom' }, /a tag that begins with 17/],
  [
    'a setting that the operator fixes',
    { config: { logging_collector: 'on' } },
    /CloudNativePG refuses clusters that set it/,
  ],
  [
    'a log without the data for an archive',
    { ...SINGLE, config: { wal_level: 'minimal', max_wal_senders: '0' }, backup: { store: STORE } },
    /needs at least the level replica/,
  ],
  [
    'a label of the operator',
    { pods: { labels: { 'cnpg.io/cluster': 'other' } } },
    /no labels that CloudNativePG sets itself/,
  ],
  ['a variable of the operator', { pods: { environment: { PGDATA: '/data' } } }, /reserves this name/],
  [
    'a sidecar',
    { pods: { sidecars: [{ name: 'proxy', image: 'proxy:1.0.0' }] } },
    /does not support additional containers/,
  ],
  [
    'backups into the folder of the restore',
    { backup: { store: STORE }, restore: { store: STORE, clusterName: 'db' } },
    /give backup.store another path/i,
  ],
])('%s is refused', (_, props, error) => {
  expect(() => operated(props).objects()).toThrow(error);
});

test('standbys look for a new primary more often than by default, unless config says otherwise', () => {
  const interval = (props: Props) => specOf(props).postgresql.parameters.wal_retrieve_retry_interval;
  expect([{}, { config: { wal_retrieve_retry_interval: '5s' } }, SINGLE].map(interval)).toEqual([
    '500ms',
    '5s',
    undefined,
  ]);
});

test('a frozen instance is killed long before the time for a planned stop ends', () => {
  expect(specOf({})).toMatchObject({ probes: { liveness: { terminationGracePeriodSeconds: 30 } }, stopDelay: 300 });
});
