import { cluster, EAST, pair, token, WEST } from './declare';
import { ObjectStore, Platform, PostgresPrimary, PostgresSites, PostgresVersion } from '../../../../src';

const primary = PostgresPrimary.at('east');
const withSites =
  (...sites: any[]) =>
  () =>
    new PostgresSites({ sites, primary });
const withKeys = (bucket: string, endpoint = 'https://s3.eu-central-1.amazonaws.com', region?: string) =>
  ObjectStore.s3Compatible({ bucket, endpoint, region, secretName: 'keys' });
const AZURE = ObjectStore.abfs({
  account: 'shop',
  container: 'backups',
  clientId: '00000000-0000-0000-0000-000000000000',
});
const EKS = Platform.eks({ region: 'eu-central-1', kubernetesVersion: '1.34', storageClass: 'gp3' });

test.each<[string, () => unknown, string]>([
  ['one site', withSites(EAST), 'sites: got a list of 1, expected two sites'],
  ['the same name', withSites(EAST, { ...WEST, name: 'east' }), "both have the name 'east'"],
  ['a name with a space', withSites(EAST, { ...WEST, name: 'far west' }), "name of a site: got 'far west'"],
  ['no store', withSites(EAST, { name: 'west' }), 'store: got'],
  [
    'the same folder',
    withSites(EAST, { ...WEST, store: EAST.store }),
    'both sites would write their backups into s3://east-backups',
  ],
  [
    'the same folder with other credentials',
    withSites(EAST, { ...WEST, store: withKeys('east-backups') }),
    'both sites would write',
  ],
  [
    'remote access to another folder',
    withSites(EAST, { ...WEST, remoteAccess: withKeys('other') }),
    'remoteAccess of west: got s3://other, expected s3://west-backups',
  ],
  [
    'an unknown primary',
    () => pair(PostgresPrimary.failover('north')),
    "primary: got 'north', expected 'east' or 'west'",
  ],
  ['an unknown site', () => withSites(EAST, WEST)().site('north'), "site(name): got 'north'"],
  ['a name in place of the site', () => cluster({ site: 'east' as any }), 'c/db: site: got a text'],
  ['an empty token', () => PostgresPrimary.promoted('west', ''), 'expected the token of the demoted site'],
  ['a truncated token', () => PostgresPrimary.promoted('west', token().slice(0, 80)), 'demotionToken'],
  ['a token with a line break', () => PostgresPrimary.promoted('west', `${token()}\n`), 'demotionToken'],
  [
    'another major version',
    () => pair(primary, { west: { version: PostgresVersion.of('18.1') } }),
    'c/db: version: got PostgreSQL 18, expected PostgreSQL 17 as at the site east',
  ],
  [
    'another name of the cluster',
    () => pair(primary, { west: { clusterName: 'copy' } }),
    "clusterName: got 'copy', expected 'db'",
  ],
  [
    'more connections at one site',
    () => pair(primary, { east: { config: { max_connections: '200' } } }),
    'got the default, expected 200',
  ],
  [
    'another C library at one site',
    () => pair(primary, { west: { image: 'ghcr.io/cloudnative-pg/postgresql:17.12-standard-bookworm' } }),
    'got an image for bookworm, expected an image for trixie',
  ],
  [
    'a drill at one site',
    () => pair(primary, { west: { backup: { store: WEST.store, drill: {} } } }),
    'backup.drill: got a drill, expected none',
  ],
  ['metrics at one site', () => pair(primary, { east: { metrics: undefined } }), 'metrics: got metrics, expected none'],
  [
    'backups in another store',
    () => pair(primary, { east: { backup: { store: WEST.store } } }),
    'c/db: backup.store: it is not the store of the site east',
  ],
  [
    'no operator',
    () =>
      pair(primary, {
        east: {
          operator: undefined,
          replicas: 1,
          guarantees: { survives: 'none' as any, servesDuringMaintenance: false },
        },
      }),
    'only CloudNativePG',
  ],
  [
    'an identity of another cloud',
    () => pair(primary, { sites: [EAST, { ...WEST, store: AZURE }], platform: EKS }),
    'fix: give the site west a remoteAccess',
  ],
])('%s is refused', (_, declare, error) => {
  expect(declare).toThrow(error);
});

test('two clusters at the primary site are refused', () => {
  const site = withSites(EAST, WEST)().site('east');
  cluster({ site });
  expect(() => cluster({ site })).toThrow('there would be two primaries');
});

test('two PostgresSites that each name their own primary are refused', () => {
  for (const name of ['east', 'west']) {
    const { objects } = cluster({
      site: new PostgresSites({ sites: [EAST, WEST], primary: PostgresPrimary.at(name) }).site(name),
    });
    expect(objects).toThrow('the program could have two primaries');
  }
});

test('a database, a user and a grant at only one site are refused', () => {
  const { east } = pair();
  east.db.addDatabase('notes');
  east.orders.allowRead(east.db.addUser('report'));
  expect(east.objects).toThrow('west lacks the database notes, the user report, the grant of orders_reader to report');
});

test('buckets of the same name on two servers are accepted, with a warning if their regions differ', () => {
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  pair(primary, {
    sites: ['east', 'west'].map((name) => ({ name, store: withKeys('backups', `https://${name}.example.com`, name) })),
  });
  expect(write.mock.calls.join()).toContain('signs the requests to both for east');
  write.mockRestore();
});
