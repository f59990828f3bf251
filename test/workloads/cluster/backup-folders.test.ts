import { App, Chart, Size } from 'cdk8s';
import {
  CassandraCluster,
  CassandraVersion,
  CloudNativePg,
  DataStorage,
  Failure,
  K8ssandraOperator,
  ObjectStore,
  Platform,
  PostgresCluster,
  PostgresVersion,
  Risk,
  Rule,
  ValkeyCluster,
  ValkeyVersion,
} from '../../../src';

const storage = DataStorage.persistent(Size.gibibytes(10));
const STORE = ObjectStore.s3({ bucket: 'backups' });
const at = (endpoint: string) => ObjectStore.s3Compatible({ bucket: 'backups', endpoint, secretName: 'keys' });

type Cluster = (chart: Chart) => unknown;

const valkey =
  (store = STORE, name = 'db'): Cluster =>
  (chart) =>
    new ValkeyCluster(chart, name, { version: ValkeyVersion.V8, replicas: 3, storage, backup: { store } });
const postgres =
  (props = {}): Cluster =>
  (chart) =>
    new PostgresCluster(chart, 'db', {
      version: PostgresVersion.V17,
      replicas: 1,
      storage,
      guarantees: { survives: Failure.NONE, servesDuringMaintenance: false },
      backup: { store: STORE },
      ...props,
    });
const operator = CloudNativePg.existing({ version: '1.30.2' });
const operated = postgres({ operator });
const cassandra =
  (path?: string): Cluster =>
  (chart) =>
    new CassandraCluster(chart, 'db', {
      version: CassandraVersion.V5_0_9,
      replicas: 3,
      storage,
      operator: K8ssandraOperator.existing({ version: '1.32.5', watches: [chart.namespace!] }),
      backup: { store: ObjectStore.s3({ bucket: 'backups', region: 'eu-west-1', path }) },
    });

/** Declares the clusters in two namespaces, and returns the error, or the warning that has the text `about`. */
function report(clusters: Cluster[], { platformEach = false, about = 'same folder' } = {}): string {
  const written = jest.spyOn(process.stderr, 'write').mockImplementation(() => true);
  const app = new App();
  const platform = () => Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], kubernetesVersion: '1.34' });
  if (!platformEach) platform().applyTo(app);
  try {
    clusters.forEach((declare, position) => {
      const chart = new Chart(app, `c${position}`, { namespace: `team-${position}` });
      if (platformEach) platform().applyTo(chart);
      declare(chart);
    });
    const errors = app.node.findAll().flatMap(({ node }) => node.validate());
    if (errors.length > 0) return `error: ${errors.join('\n')}`;
    return written.mock.calls.map(([text]) => String(text)).find((text) => text.includes(about)) ?? 'nothing';
  } catch (error) {
    return `error: ${(error as Error).message}`;
  } finally {
    written.mockRestore();
  }
}

test('the error names both clusters, the folder and a fix that works', () => {
  expect(report([valkey(), valkey()])).toBe(
    'error: c1/db: backup.store: c0/db writes its backups into the same folder, backups/db, so a restore could return the data of ' +
      "the other cluster\n  fix: give the store of one of them another path, such as path: 'team-1'",
  );
  expect(report([valkey(), valkey(ObjectStore.s3({ bucket: 'backups', path: 'team-1' }))])).toBe('nothing');
});

test.each<[string, Cluster[], RegExp]>([
  ['two systems', [valkey(), postgres()], /^error.*same folder/],
  ['a name that equals the folder of an operator', [operated, valkey(STORE, 'db-17')], /^error.*backups\/db-17/],
  [
    'two names of one Service',
    [valkey(at('https://s3.store.svc:9000')), valkey(at('https://s3.store.svc.cluster.local:9000'))],
    /^error.*same folder/,
  ],
  ['two PostgreSQL clusters', [postgres(), postgres()], /^error.*same folder/],
  ['two clusters of an operator', [operated, operated], /^error.*same folder/],
  ['two rings with one path', [cassandra('ring'), cassandra('ring')], /^error.*same folder/],
  ['two rings with their default folders', [cassandra(), cassandra()], /^nothing/],
  ['the clusters before and after a move to the operator', [postgres(), operated], /^nothing/],
  ['other names', [valkey(), valkey(STORE, 'other')], /^nothing/],
  ['other endpoints', [valkey(at('https://a.example.com')), valkey(at('https://b.example.com'))], /^nothing/],
  ['a store in each namespace', [valkey(at('https://s3:9000')), valkey(at('https://s3:9000'))], /^nothing/],
])('%s', (_, clusters, expected) => {
  expect(report(clusters)).toMatch(expected);
});

test('two Kubernetes clusters share a bucket of a cloud, but no Service', () => {
  const internal = valkey(at('https://s3.store.svc:9000'));
  expect(report([valkey(), valkey()], { platformEach: true })).toMatch(/^error.*same folder/);
  expect(report([internal, internal], { platformEach: true })).toBe('nothing');
});

describe('a restore', () => {
  const restoring = (props = {}) =>
    postgres({ backup: undefined, restore: { store: STORE, clusterName: 'db' }, ...props });

  test.each<[string, Cluster[], RegExp]>([
    [
      'of dumps by the operator',
      [postgres(), restoring({ operator })],
      /^warning: c1\/db: restore: c0\/db writes backups of postgresql without an operator, which postgresql 17 on/,
    ],
    ['of an archive that is declared later', [restoring(), operated], /declare it as postgresql 17 on CloudNativePG/],
    ['by a successor with the same name and store', [operated, restoring({ backup: { store: STORE } })], /^warning/],
    [
      'of the archive of another major version',
      [operated, restoring({ operator, version: PostgresVersion.of('18.1') })],
      /^warning/,
    ],
    ['of another system', [valkey(), restoring()], /^warning.*backups of valkey/],
    ['of dumps by a later major version', [postgres(), restoring({ version: PostgresVersion.of('18.1') })], /^nothing/],
    ['from a store that has both formats', [postgres(), operated, restoring({ operator })], /^nothing/],
    ['of a cluster of another app', [valkey(STORE, 'other'), restoring()], /^nothing/],
  ])('%s', (_, clusters, expected) => {
    expect(report(clusters, { about: "can't restore" })).toMatch(expected);
  });
});

describe('a store without TLS', () => {
  const store = at('http://s3.example.com');
  const REFUSED = /^error.*the store http:\/\/s3.example.com has no TLS.*Rule.SECURITY_ENCRYPTED/s;

  test.each<[string, Cluster, RegExp]>([
    ['for snapshots', valkey(store), REFUSED],
    ['for an archive', postgres({ operator, backup: { store } }), REFUSED],
    ['for a drill', postgres({ backup: { store: STORE, drill: { store } } }), REFUSED],
    ['for a restore', postgres({ restore: { store, clusterName: 'db' } }), REFUSED],
    [
      'with the risk',
      postgres({ backup: { store }, acceptedRisks: [Risk.accept(Rule.SECURITY_ENCRYPTED, 'the mesh encrypts')] }),
      /^nothing/,
    ],
    ['after the fix', valkey(at('https://s3.example.com')), /^nothing/],
  ])('%s', (_, cluster, expected) => {
    expect(report([cluster], { about: 'no TLS' })).toMatch(expected);
  });
});
