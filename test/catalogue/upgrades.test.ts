import { SOFTWARE, SYSTEMS } from '../../src/catalogue/systems';
import { judgePatchDowngrade } from '../../src/catalogue/upgrades';
import { compareManifests } from '../../src/cli/check/compare';
import { object, statefulSet, template } from '../cli/check/objects';

type Manifest = (version: string) => any;

const server =
  (repository: string, mountPath: string): Manifest =>
  (tag) =>
    statefulSet({
      spec: {
        template: template({
          containers: [
            {
              name: 'store',
              image: `${repository}:${tag}`,
              args: repository.endsWith('consul') ? ['agent', '-server'] : undefined,
              volumeMounts: [{ name: 'data', mountPath }],
            },
          ],
        }),
      },
    });
const resource =
  (apiVersion: string, kind: string, spec: (version: string) => object): Manifest =>
  (version) =>
    object(apiVersion, kind, 'db', { spec: spec(version) });

const MANIFESTS = {
  mongo: server('mongo', '/data/db'),
  mysql: server('mysql', '/var/lib/mysql'),
  mariadb: server('mariadb', '/var/lib/mysql'),
  InnoDBCluster: resource('mysql.oracle.com/v2', 'InnoDBCluster', (version) => ({ version })),
  Elasticsearch: resource('elasticsearch.k8s.elastic.co/v1', 'Elasticsearch', (version) => ({ version })),
  postgres: server('postgres', '/var/lib/postgresql/data'),
  redis: server('redis', '/data'),
  elasticsearch: server('elasticsearch', '/usr/share/elasticsearch/data'),
  opensearch: server('opensearchproject/opensearch', '/usr/share/opensearch/data'),
  etcd: server('bitnami/etcd', '/bitnami/etcd'),
  rabbitmq: server('rabbitmq', '/var/lib/rabbitmq'),
  cockroach: server('cockroachdb/cockroach', '/cockroach/cockroach-data'),
  redpanda: server('redpandadata/redpanda', '/var/lib/redpanda/data'),
  consul: server('hashicorp/consul', '/consul/data'),
  MongoDBCommunity: resource('mongodbcommunity.mongodb.com/v1', 'MongoDBCommunity', (version) => ({ version })),
  PerconaServerMongoDB: resource('psmdb.percona.com/v1', 'PerconaServerMongoDB', (version) => ({
    image: `percona/percona-server-mongodb:${version}-4`,
  })),
  RabbitmqCluster: resource('rabbitmq.com/v1beta1', 'RabbitmqCluster', (tag) => ({
    image: `rabbitmq:${tag}-management`,
  })),
  CrdbCluster: resource('crdb.cockroachlabs.com/v1alpha1', 'CrdbCluster', (cockroachDBVersion) => ({
    cockroachDBVersion,
  })),
  CrdbClusterWithImage: resource('crdb.cockroachlabs.com/v1alpha1', 'CrdbCluster', (tag) => ({
    image: { name: `cockroachdb/cockroach:${tag}` },
  })),
  Redpanda: resource('cluster.redpanda.com/v1alpha2', 'Redpanda', (tag) => ({ clusterSpec: { image: { tag } } })),
};
type Name = keyof typeof MANIFESTS;

function objection(name: Name, from: string, to: string) {
  return compareManifests([MANIFESTS[name](from)], [MANIFESTS[name](to)]).find(
    ({ rule }) => rule === 'change/version-step',
  );
}

test.each<[Name, string, string, string]>([
  ['mongo', '7.0.21', '8.3.1', '8.0 8.3'],
  ['mongo', '8.2.5', '9.0.1', '8.3 9.0'],
  ['mongo', '4.2.24', '7.0.21', '4.4 5.0 6.0 7.0'],
  ['mongo', '7', '8', '8.0 8.3'],
  ['MongoDBCommunity', '7.0.21', '8.2.1', '8.0 8.2'],
  ['PerconaServerMongoDB', '7.0.21', '8.3.1', '8.0 8.3'],
  ['mysql', '8.3.0', '9.1.0', '8.4 9.1'],
  ['mysql', '8.4.4', '26.7.0', '9.7 26.7'],
  ['mysql', '5.7', '8', '8.0 8.4'],
  ['elasticsearch', '8.18.2', '9.1.0', '8.19 9.1'],
  ['elasticsearch', '7.10.2', '9.0.3', '7.17 8.18 9.0'],
  ['opensearch', '1.3.0', '3.1.0', '2.19 3.1'],
  ['etcd', '3.4.30', '3.7.0', '3.5 3.6 3.7'],
  ['rabbitmq', '3.11.18', '4.3.2', '3.12 3.13 4.2 4.3'],
  ['RabbitmqCluster', '4.1.3', '4.3.0', '4.2 4.3'],
  ['cockroach', 'v23.1.9', 'v25.1.0', '23.2 24.1 24.3 25.1'],
  ['CrdbCluster', 'v25.1.2', 'v26.1.0', '25.2 25.4 26.1'],
  ['CrdbClusterWithImage', 'v24.2.0', 'v25.2.0', '24.3 25.2'],
  ['redpanda', 'v24.2.7', 'v25.2.1', '24.3 25.1 25.2'],
  ['Redpanda', 'v25.1.1', 'v25.3.1', '25.2 25.3'],
  ['consul', '1.12.9', '1.15.4', '1.14 1.15'],
  ['consul', '1.20.1', '2.0.0', '1.22 2.0'],
])('%s from %s to %s skips a release, and passes in the printed steps %s', (name, from, to, expected) => {
  const { remedy = '', impossible } = objection(name, from, to) ?? {};
  const steps = [...remedy.matchAll(/(?:Upgrade|then) to ([\d.]*\d)/g)].map(([, version]) => version);
  expect([steps.join(' '), impossible]).toEqual([expected, false]);
  expect(steps.flatMap((step, i) => objection(name, [from, ...steps][i], step) ?? [])).toEqual([]);
});

test.each<[Name, string, string]>([
  ['mongo', '8.0.12', '9.0.1'],
  ['mongo', '8.3.1', '8.3.0'],
  ['mongo', '8.0.12', '8'],
  ['mysql', '8', '9'],
  ['rabbitmq', '3.13.7', '4.2.0'],
  ['RabbitmqCluster', '4.1', '4'],
  ['cockroach', 'v24.1.3', 'v24.3.0'],
  ['consul', '1.21.7', '2.0.0'],
])('%s goes from %s to %s in one step', (name, from, to) => {
  expect(objection(name, from, to)).toBeUndefined();
});

test.each<[Name, string, string, boolean, string]>([
  ['mongo', '8.3.1', '8.0.12', false, 'sets featureCompatibilityVersion to 8.0 first'],
  ['mongo', '8.0.12', '6.0.5', true, 'If 8.0 never started'],
  ['mysql', '8.4.4', '8.0.41', true, 'restore a backup of the older version'],
  ['postgres', '17.2', '16.4', true, 'Keep the version, or copy the data with pg_dump'],
  ['redis', '7.4.1', '7.2.5', true, 'copy the keys'],
  ['elasticsearch', '8.19.3', '9.0.3', true, 'Upgrade to 9.1 or later'],
  ['etcd', '3.6.1', '3.5.21', false, 'downgrade to 3.5'],
  ['etcd', '3.6.1', '3.4.30', false, 'one minor version in each change'],
  ['cockroach', 'v25.2.0', 'v24.3.0', false, 'not finalized'],
  ['cockroach', 'v25.2.0', 'v24.1.0', true, 'new installation'],
])('%s goes back from %s to %s: impossible is %s', (name, from, to, impossible, advice) => {
  expect(objection(name, from, to)).toMatchObject({ impossible, remedy: expect.stringContaining(advice) });
});

test('the steps that a system needs before each upgrade are printed as such', () => {
  expect(objection('rabbitmq', '3.12.0', '4.0.0')?.remedy).toContain('Before each, enable all stable feature flags');
  expect(objection('mongo', '7.0.21', '8.3.1')?.remedy).toContain('Before each, set featureCompatibilityVersion');
});

test('a distant version gets a short list of steps', () => {
  expect(objection('etcd', '3.5.0', '99.0.0')?.remedy).toMatch(/then to 3\.11, then to later ones/);
});

describe('a lower patch version', () => {
  const rulesFor = (name: Name, from: string, to: string) =>
    compareManifests([MANIFESTS[name](from)], [MANIFESTS[name](to)]).map(({ rule }) => rule);

  test.each<[Name, string, string]>([
    ['mysql', '8.0.33', '8.0.28'],
    ['mysql', '8.0.40-debian', '8.0.34-debian'],
    ['mysql', '9.0.1', '9.0.0'],
    ['InnoDBCluster', '8.0.33', '8.0.32'],
    ['mariadb', '10.1.21', '10.1.20'],
    ['elasticsearch', '8.15.3', '8.15.1'],
    ['Elasticsearch', '8.15.10', '8.15.9'],
    ['opensearch', '2.19.1', '2.19.0'],
  ])('of %s fails from %s to %s, but not the other way', (name, from, to) => {
    expect(objection(name, from, to)).toMatchObject({
      impossible: true,
      remedy: expect.stringContaining('restore a backup of the older version'),
    });
    expect(objection(name, to, from)).toBeUndefined();
  });

  test.each<[Name, string, string]>([
    ['mysql', '8.4.5', '8.4.3'],
    ['mysql', '8.0.40', '8.0.35'],
    ['mysql', '5.7.44', '5.7.30'],
    ['mysql', '8.0.33', '8.0'],
    ['mariadb', '11.4.5', '11.4.2'],
    ['postgres', '17.6', '17.5'],
    ['redis', '7.2.11', '7.2.0'],
    ['mongo', '6.0.16', '6.0.12'],
    ['etcd', '3.4.16', '3.4.3'],
    ['cockroach', 'v25.2.3', 'v25.2.1'],
  ])('of %s is only a restart from %s to %s', (name, from, to) => {
    expect(rulesFor(name, from, to)).toEqual(['change/pod-template']);
  });

  test.each<[Name, string, string]>([
    ['rabbitmq', '3.13.1', '3.13.0'],
    ['consul', '1.21.2', '1.21.1'],
  ])('of %s is not judged from %s to %s, but a higher one is', (name, from, to) => {
    expect(rulesFor(name, from, to)).toContain('change/unknown-data');
    expect(rulesFor(name, to, from)).not.toContain('change/unknown-data');
  });

  test('has a row for the software of each known image', () => {
    const software = SYSTEMS.flatMap(({ engine, data }) => data.families.map((family) => family.software ?? engine));
    expect([...SOFTWARE.keys()].sort()).toEqual([...new Set(software)].sort());
  });
});

test('Pulsar supports a lower patch version from 3.0 on', () => {
  expect(judgePatchDowngrade('pulsar', '2.11.4', '2.11.1')).toBe('unknown');
  expect(judgePatchDowngrade('pulsar', '3.0.4', '3.0.1')).toBe('starts');
});
