import { Secret } from 'cdk8s-plus-27';
import { Use, users } from './users';

const contents = (use: Use) => JSON.parse(users({}, use).file('contents.json'));
const TABLE = 'CREATE TABLE IF NOT EXISTS t (id int PRIMARY KEY)';

test('a grant gives a workload all that a driver needs', () => {
  const { variables, find } = users({ replicas: 6 }, (cluster, shop) =>
    cluster.addKeyspace('profiles').grantReadWrite(shop),
  );
  expect(variables('Deployment', 'shop')).toEqual({
    CASSANDRA_CONTACT_POINTS: 'users-node-0.shop.svc,users-node-1.shop.svc,users-node-2.shop.svc',
    CASSANDRA_PORT: '9042',
    CASSANDRA_LOCAL_DATACENTER: 'dc1',
    CASSANDRA_KEYSPACE: 'profiles',
    CASSANDRA_CONSISTENCY: 'LOCAL_QUORUM',
    CASSANDRA_USERNAME: 'shop',
    CASSANDRA_PASSWORD: { secretKeyRef: { key: 'password', name: 'users-shop-password' } },
    CASSANDRA_CA_FILE: expect.stringMatching(/\/trust\/ca.crt$/),
  });
  expect(find('NetworkPolicy', 'users-client-shop').spec.ingress[0].ports).toEqual([{ port: 9042, protocol: 'TCP' }]);
});

test('a user has the strongest of its grants on each keyspace', () => {
  expect(
    contents((cluster, shop) => {
      const [profiles, orders] = [cluster.addKeyspace('profiles'), cluster.addKeyspace('orders')];
      profiles.grantReadWrite(shop);
      profiles.grantRead(shop);
      orders.grantRead(shop);
      cluster.addUser('idle');
    }).users,
  ).toEqual({ shop: ['orders_reader', 'profiles_writer'], idle: [] });
});

test('new keyspaces and users restart no member', () => {
  expect(
    users({}, (cluster, shop) => cluster.addKeyspace('profiles', { schema: [TABLE] }).grantRead(shop)).template,
  ).toEqual(users().template);
});

test('a given password is mounted, and not created', () => {
  const { objects } = users({}, (cluster, shop) =>
    cluster.addUser('report', { passwordSecret: Secret.fromSecretName(shop, 'given', 'from-vault') }),
  );
  const [passwords, setup] = objects.filter(({ kind }) => kind === 'Job').map((job) => JSON.stringify(job));
  expect([passwords.includes('from-vault'), setup.includes('from-vault')]).toEqual([false, true]);
});

test.each([
  `${TABLE};`,
  `-- the first table\n${TABLE} WITH comment = 'it''s; fine // really'`,
  "create custom index if not exists on t (name) using 'StorageAttachedIndex'",
  'ALTER TABLE t ADD IF NOT EXISTS name text',
  'ALTER TABLE t WITH default_time_to_live = 60',
])('a schema may contain: %s', (statement) => {
  expect(contents((cluster) => cluster.addKeyspace('k', { schema: [statement] })).keyspaces).toEqual({
    k: [statement.replace(/;$/, '')],
  });
});

test.each<[string, object, RegExp]>([
  [
    'SimpleStrategy in a statement',
    { schema: ["ALTER KEYSPACE k WITH replication = {'class': 'SimpleStrategy'}"] },
    /fix: remove 'ALTER KEYSPACE k ...' from schema/,
  ],
  [
    'a table that can be created only once',
    { schema: ['CREATE TABLE t (id int PRIMARY KEY)'] },
    /fix: add IF NOT EXISTS$/,
  ],
  ['a column that can be added only once', { schema: ['ALTER TABLE t ADD name text'] }, /fix: add IF NOT EXISTS$/],
  ['a statement that deletes data each time', { schema: ['TRUNCATE t'] }, /would run again with each change/],
  ['a dropped column', { schema: ['ALTER TABLE t DROP IF EXISTS name'] }, /would run again with each change/],
  ['two statements in one text', { schema: [`${TABLE}; DROP TABLE t`] }, /one whole statement in each element/],
  [
    'a comment that would swallow the semicolon',
    { schema: [`${TABLE} -- done`] },
    /one whole statement in each element/,
  ],
])('a keyspace is refused: %s', (_, options, message) => {
  expect(() => users({}, (cluster) => cluster.addKeyspace('k', options))).toThrow(message);
});

test.each<[string, Use, RegExp]>([
  [
    'a keyspace whose name needs quotes',
    (cluster) => cluster.addKeyspace('User-Profiles'),
    /fix: addKeyspace\('user_profiles'\)$/,
  ],
  ['a keyspace of the system', (cluster) => cluster.addKeyspace('system_auth'), /use this name themselves/],
  ['the same keyspace twice', (cluster) => ['k', 'k'].map((name) => cluster.addKeyspace(name)), /the same name twice/],
  ['the default superuser', (cluster) => cluster.addUser('cassandra'), /which the cluster uses itself/],
  [
    'a grant to a cluster',
    (cluster) => cluster.addKeyspace('k').grantRead(users().cluster),
    /got the CassandraCluster c\/users, expected a workload/,
  ],
  [
    'a user of another cluster',
    (cluster) => cluster.addKeyspace('k').allowRead(users().cluster.addUser('report')),
    /of another cluster/,
  ],
])('refused: %s', (_, use, message) => {
  expect(() => users({}, use)).toThrow(message);
});
