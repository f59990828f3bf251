import { Duration } from 'cdk8s';
import { cluster, EAST, pair, token, WEST } from './declare';
import { Failure, ObjectStore, Platform, PostgresPrimary, PostgresSites } from '../../../../src';
import { containerOf, variables } from '../declare';

const { at, demoted, promoted, failover } = PostgresPrimary;
const replica = (self: string, primary: string) => ({ self, primary, source: self === 'east' ? 'west' : 'east' });
const LOST = { ...replica('east', 'west'), source: 'east' };

test.each<[string, PostgresPrimary, object, object]>([
  ['the first primary', at('east'), replica('east', 'east'), replica('west', 'east')],
  ['a demotion leaves two replicas', demoted(), replica('east', 'west'), replica('west', 'east')],
  [
    'only the promoted site has the token',
    promoted('west', token()),
    replica('east', 'west'),
    { ...replica('west', 'west'), promotionToken: token() },
  ],
  ['the lost site of a failover follows no other', failover('west'), LOST, replica('west', 'west')],
  [
    'a failover without the lost store',
    failover('west', { storeLost: true }),
    LOST,
    { ...replica('west', 'west'), source: 'west' },
  ],
])('roles: %s', (_, primary, ...expected) => {
  expect(Object.values(pair(primary)).map(({ find }) => find('Cluster').spec.replica)).toEqual(expected);
});

test('only the first primary can be initialized, and it is closed until its log is archived', () => {
  expect(pair().east.find('Cluster').spec.bootstrap.initdb.postInitSQL).toContain('CREATE SCHEMA cdk8s_data_closed');
  for (const primary of [at('east'), demoted(), promoted('west', token()), failover('west')]) {
    expect(pair(primary).west.find('Cluster').spec.bootstrap).toEqual({
      recovery: expect.objectContaining({ source: 'east' }),
    });
  }
});

test('a site deletes old backups only in its own store', () => {
  const { find } = pair().west;
  expect(find('ObjectStore', 'db-backups').spec).toMatchObject({
    configuration: { destinationPath: 's3://west-backups' },
    retentionPolicy: '30d',
  });
  expect(find('ObjectStore', 'db-other-site').spec.configuration.destinationPath).toBe('s3://east-backups');
  expect(find('ObjectStore', 'db-other-site').spec.retentionPolicy).toBeUndefined();
});

test('the primary starts from restore, and the replica from the primary', () => {
  const props = { restore: { store: ObjectStore.s3({ bucket: 'old-backups' }), clusterName: 'db' } };
  const { east, west } = pair(at('east'), { east: props, west: props });
  expect([east, west].map(({ find }) => find('Cluster').spec.bootstrap.recovery.source)).toEqual(['restore', 'east']);
  expect(west.find('ObjectStore', 'db-restore')).toBeUndefined();
});

test('a replica has the roles and settings of the primary, but nothing that waits for a write', () => {
  const { east, west } = pair();
  const [primary, standby] = [east, west].map(({ find }) => find('Cluster').spec);
  expect([standby.managed, standby.postgresql]).toEqual([primary.managed, primary.postgresql]);
  expect([east, west].map(({ find }) => find('Database') !== undefined)).toEqual([true, false]);
  const environment = variables(containerOf(west.find('Job', 'db-setup')));
  expect(environment.GENERATED).toBe('web=db-web-password');
  expect(Object.keys(environment)).not.toContain('PGPASSWORD');
});

test('the password of the setup Job is set again after a move there and back', () => {
  expect(pair().east.find('Cluster').spec.managed.roles.at(-1)).toMatchObject({
    name: 'cdk8s_data_setup',
    passwordSecret: { name: 'db-app' },
  });
});

test('with one provider, each site reads the other store with its own role', () => {
  const role = (name: string) => `arn:aws:iam::111122223333:role/${name}`;
  const sites = ['east', 'west'].map((name) => ({
    name,
    store: ObjectStore.s3({ bucket: `${name}-backups`, roleArn: role(name) }),
  }));
  expect(pair(at('east'), { sites }).west.find('Cluster').spec.serviceAccountTemplate.metadata.annotations).toEqual({
    'eks.amazonaws.com/role-arn': role('west'),
  });
});

test('egress rules let the instances reach the other store', () => {
  const store = ObjectStore.s3Compatible({
    bucket: 'east-backups',
    endpoint: 'https://s3.example.com:9443',
    secretName: 'keys',
  });
  const platform = Platform.onPrem({ zones: ['a', 'b', 'c'], kubernetesVersion: '1.34', egress: {} });
  const { west } = pair(at('east'), { sites: [{ name: 'east', store }, WEST], platform });
  const ports = west
    .objects()
    .flatMap(({ kind, spec }) => (kind === 'NetworkPolicy' ? (spec.egress ?? []) : []))
    .flatMap((rule) => rule.ports ?? []);
  expect(ports).toContainEqual({ port: 9443, protocol: 'TCP' });
});

test('a replica alerts when it is behind, and not because it has no primary', () => {
  const [primary, standby] = Object.values(pair()).map(({ find }) =>
    Object.fromEntries(find('PrometheusRule').spec.groups[0].rules.map(({ alert, expr }: any) => [alert, expr])),
  );
  expect(Object.keys(primary).filter((name) => !standby[name])).toEqual([
    'PostgresNoPrimary',
    'PostgresPrimaryIsolated',
    'PostgresCommitsWait',
    'PostgresStandbyBehind',
    'PostgresDiskStalled',
  ]);
  expect(Object.keys(standby).filter((name) => !primary[name])).toEqual(['PostgresSiteBehind']);
  expect(standby.PostgresSiteBehind).toMatch(/> 120 or absent/);
  expect(standby.PostgresArchiveFailing).not.toContain('in_recovery');
});

test('an installed cluster keeps its folder and its origin when it gets a second site', () => {
  const [single, paired] = [cluster({ backup: { store: EAST.store } }), pair().east].map(
    ({ find }) => find('Cluster').spec,
  );
  expect(paired).toMatchObject({ plugins: single.plugins, bootstrap: single.bootstrap });
});

test('a single instance archives in time after the restart of its promotion', () => {
  const guarantees = { survives: Failure.NONE, servesDuringMaintenance: false, recoveryPoint: Duration.minutes(2) };
  const settings = Object.values(pair(at('east'), { west: { replicas: 1, guarantees } })).map(
    ({ find }) => find('Cluster').spec.postgresql.parameters,
  );
  expect(settings.map((each) => each.checkpoint_timeout)).toEqual([undefined, '90s']);
});

test('no site is the primary during a move', () => {
  const sites = new PostgresSites({ sites: [EAST, WEST], primary: demoted() });
  expect(['east', 'west'].map((name) => sites.site(name).isPrimary)).toEqual([false, false]);
});

test('a site that follows another one asks the store no more often than by default', () => {
  expect(pair().west.find('Cluster').spec.postgresql.parameters).not.toHaveProperty('wal_retrieve_retry_interval');
});
