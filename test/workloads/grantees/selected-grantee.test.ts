import { Chart, Testing } from 'cdk8s';
import { LabelExpression, Namespaces, Pods, PodsSelectOptions, Secret } from 'cdk8s-plus-27';
import * as plus33 from 'cdk8s-plus-33';
import { find, kafka, postgres, shop, valkey } from './shop';
import { ObjectStore, SecretSync, ServerCa, SharedUser, ValkeyCluster } from '../../../src';

const SECRET = { name: 'wiki-db', keys: { uri: '{url}' } };
const secretSync = SecretSync.externalSecrets();

const wiki = (chart: Chart, options: PodsSelectOptions = {}) =>
  Pods.select(chart, 'wiki', { labels: { app: 'wiki' }, ...options });
const named = (chart: Chart, ...names: string[]) => Namespaces.select(chart, 'namespaces', { names });
const inNamespace = (name: string) => ({ matchLabels: { 'kubernetes.io/metadata.name': name } });
const writtenKeys = (chart: Chart) => Testing.synth(chart).flatMap(({ data }) => data?.['connection-secrets'] ?? []);
const egressPolicies = (chart: Chart) =>
  Testing.synth(chart).filter(({ metadata }) => metadata.name.includes('-egress-of-'));

test('selected pods get a user, the Secret in their shape and a place in the network policy', () => {
  const chart = shop();
  const expressions = [LabelExpression.in('tier', ['web'])];
  const user = postgres(chart).addDatabase('wiki').grantReadWrite(wiki(chart, { expressions }), { secret: SECRET });
  expect(user.userName).toBe('wiki');
  expect(writtenKeys(chart)).toEqual([
    expect.stringMatching(/^wiki-db uri db-wiki-password =postgresql:\/\/wiki:.*\/wiki\?/),
  ]);
  expect(find(chart, 'NetworkPolicy', 'db-client-wiki').spec.ingress[0].from).toEqual([
    {
      namespaceSelector: inNamespace('shop'),
      podSelector: {
        matchLabels: { app: 'wiki' },
        matchExpressions: [{ key: 'tier', operator: 'In', values: ['web'] }],
      },
    },
  ]);
});

test('their further grants have the same user, also with another version of cdk8s-plus', () => {
  const chart = shop();
  const [cache, pods] = [valkey(chart), plus33.Pods.select(chart, 'wiki', { labels: { app: 'wiki' } })];
  expect(cache.grantRead(pods, { keys: 'a' })).toBe(cache.grantReadWrite(pods, { keys: 'b' }));
});

test('they can mount the certificate and the properties of a user of Kafka', () => {
  const chart = shop();
  const user = kafka(chart).addTopic('edits', { partitions: 1 }).grantProduce(wiki(chart));
  expect(find(chart, 'Certificate', 'events-wiki').spec.secretName).toBe(user.secretName);
  expect(Object.keys(find(chart, 'ConfigMap', 'events-wiki-client').data)).toContain('client.properties');
});

test('the Secret names the CA at the path at which they mount it', () => {
  const chart = shop();
  const secret = { name: 'wiki-db', keys: { ca: '{caFile}', uri: '{url}' }, caFile: '/certs/db.pem' };
  postgres(chart).addDatabase('wiki').grantRead(wiki(chart), { secret });
  expect(writtenKeys(chart)[0]).toMatch(/ =\/certs\/db.pem;\n.*sslrootcert=\/certs\/db.pem;\n$/);
});

test('pods of a chart in another namespace are admitted there, and get a copy of the Secret and an egress rule', () => {
  const chart = shop({ egress: {} });
  const blog = new Chart(chart.node.root, 'blog', { namespace: 'blog' });
  postgres(chart, { secretSync }).addDatabase('wiki').grantRead(wiki(blog), { secret: SECRET });
  const [{ namespaceSelector }] = find(chart, 'NetworkPolicy', 'db-client-wiki').spec.ingress[0].from;
  expect(namespaceSelector).toEqual(inNamespace('blog'));
  expect(find(blog, 'ExternalSecret', 'wiki-db').spec.target.name).toBe('wiki-db');
  expect(egressPolicies(blog)).toMatchObject([{ spec: { podSelector: { matchLabels: { app: 'wiki' } } } }]);
});

test('pods in a namespace without a chart get no egress policy, which would refuse their other connections', () => {
  const chart = shop({ egress: {} });
  const pods = wiki(chart, { namespaces: named(chart, 'blog') });
  postgres(chart, { secretSync }).addDatabase('wiki').grantRead(pods, { secret: SECRET });
  expect(find(chart, 'ExternalSecret', 'wiki-db').metadata.namespace).toBe('blog');
  expect(egressPolicies(chart)).toEqual([]);
});

test('on an existing system they get the Secret and an egress rule', () => {
  const chart = shop({ egress: {} });
  const login = { secret: Secret.fromSecretName(Testing.chart(), 'secret', 'login') };
  const cache = ValkeyCluster.existing(chart, 'cache', {
    host: 'cache.example.com',
    ca: ServerCa.publicRoots(),
    login,
  });
  cache.grantFullAccess(wiki(chart), { secret: SECRET });
  expect(writtenKeys(chart)).toEqual([
    'wiki-db uri login:password =rediss://:{encodedPassword}@cache.example.com:6379/0;\n',
  ]);
  expect(egressPolicies(chart)[0].spec.egress[1]).toEqual({ ports: [{ port: 6379, protocol: 'TCP' }] });
});

test.each([
  [{ url: 'REDIS_URL' }, "fix: secret: { name: 'wiki-env', keys: { REDIS_URL: '{url}' } }"],
  [{ containers: ['web'] }, 'fix: remove containers'],
  [{ caBundle: { variable: 'CAS' } }, 'fix: remove caBundle'],
  [{ variablePrefix: 'A_' }, 'fix: remove variablePrefix'],
  [{ secret: { ...SECRET, caFile: 'ca.crt' } }, 'an absolute path'],
])('the option %j is refused', (options, error) => {
  const chart = shop();
  expect(() => valkey(chart).grantFullAccess(wiki(chart), options)).toThrow(error);
});

test.each([
  ['two namespaces', (chart: Chart) => named(chart, 'a', 'b')],
  ['all namespaces', (chart: Chart) => Namespaces.all(chart, 'all')],
  ['labelled namespaces', (chart: Chart) => Namespaces.select(chart, 'team', { names: ['a'], labels: { team: 'a' } })],
])('pods of %s are refused', (_, namespaces) => {
  const chart = shop();
  const pods = wiki(chart, { namespaces: namespaces(chart) });
  expect(() => valkey(chart).grantFullAccess(pods)).toThrow('does not select one namespace by its name');
});

test('the grant of a bucket has nothing to give them', () => {
  expect(() => ObjectStore.s3({ bucket: 'uploads' }).grantRead(wiki(shop()))).toThrow('only selects these pods');
});

test('a SharedUser has nothing to mount into them', () => {
  const chart = shop();
  const user = new SharedUser(chart, 'db', { system: 'kafka', clusterName: 'a', clusterNamespace: 'b', userName: 'c' });
  expect(() => user.connect(wiki(chart))).toThrow(
    'fix: let the selected pods mount the Secret and the ConfigMap c.a.b',
  );
});
