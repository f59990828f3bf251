import { Chart, Testing } from 'cdk8s';
import { Deployment, Namespaces, Secret } from 'cdk8s-plus-27';
import {
  BatchJob,
  ExistingValkeyProps,
  IValkeyCluster,
  Risk,
  Rule,
  SecretSync,
  ServerCa,
  SparkApplication,
  SparkVersion,
  UrlDialect,
  ValkeyCluster,
} from '../../../../src';
import { TaskKind } from '../../../../src/core/plan';
import { ExistingCluster } from '../../../../src/workloads/cluster/existing/existing-cluster';
import { warningsOf } from '../../../warnings';
import { deployment, find, mountPaths, postgres, shop, valkey, variables } from '../../grantees/shop';

const HOST = 'cache.example.com';
const FOLDER = '/etc/valkey/cache';
const ROOTS = '/etc/ssl/certs/ca-certificates.crt';
const PEM = '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n';
const PLAINTEXT = { ca: undefined, plaintext: true };
const IN_PLAINTEXT = Risk.accept(Rule.SECURITY_ENCRYPTED, 'the server has no certificate');
const ANONYMOUS = Risk.accept(Rule.SECURITY_AUTHENTICATED, 'only the security group protects it');

const secret = (name: string) => Secret.fromSecretName(Testing.chart(), 'secret', name);

function existing(chart: Chart, props: Partial<ExistingValkeyProps> = {}): IValkeyCluster {
  return ValkeyCluster.existing(chart, 'cache', {
    host: HOST,
    ca: ServerCa.fromSecret(secret('cas'), 'cache.pem'),
    login: { secret: secret('login'), usernameKey: 'user', passwordKey: 'token' },
    ...props,
  });
}

const podOf = (chart: Chart, kind = 'Deployment', name = '') => find(chart, kind, name).spec.template.spec;
const volumeOf = ({ volumes }: any, folder: string) =>
  volumes.find(({ name }: any) => name === `valkey-cache-${folder}`);
const kinds = (chart: Chart) => Testing.synth(chart).map(({ kind }) => kind);
const writtenKeys = (chart: Chart) =>
  Testing.synth(chart).flatMap(({ data }) => data?.['connection-secrets']?.trimEnd().split('\n') ?? []);

function nightly(chart: Chart): BatchJob {
  const application = SparkApplication.python({
    version: SparkVersion.V4_3_0,
    image: 'registry.example.com/report:1',
    file: 'local:///app/report.py',
  });
  return new BatchJob(chart, 'nightly', { run: 'r1', application, executors: 1 });
}

describe('a grant', () => {
  test('refers to the keys of the login, and needs neither a Job nor a policy', () => {
    const chart = shop();
    const cache = existing(chart, { port: 6380 });
    cache.grantRead(deployment(chart), { keys: 'page:*' });
    cache.admit(Namespaces.select(chart, 'finance', { names: ['finance'] }));
    expect(variables(podOf(chart).containers[0])).toEqual({
      VALKEY_HOST: HOST,
      VALKEY_PORT: '6380',
      VALKEY_USERNAME: 'login/user',
      VALKEY_PASSWORD: 'login/token',
      VALKEY_CA_FILE: cache.caFile,
    });
    expect(kinds(chart).sort()).toEqual(['ConfigMap', 'ConfigMap', 'ConfigMap', 'Deployment']);
    expect(find(chart, 'ConfigMap', 'cache-wiki').data).toEqual({ url: `rediss://${HOST}:6380` });
  });

  test.each([
    ['a manifest', (chart: Chart) => deployment(chart), 'Deployment'],
    [
      'cdk8s-plus',
      (chart: Chart) => new Deployment(chart, 'wiki', { containers: [{ image: 'wiki:1' }] }),
      'Deployment',
    ],
    ['a job', nightly, 'Job'],
  ])('mounts only the named keys into %s, under the names of a declared cluster', (_, workload, kind) => {
    const chart = shop();
    existing(chart).grantFullAccess(workload(chart));
    const pod = podOf(chart, kind);
    expect(volumeOf(pod, 'user').secret.items).toEqual([
      { key: 'token', path: 'password' },
      { key: 'user', path: 'username' },
    ]);
    expect(volumeOf(pod, 'trust').secret).toMatchObject({
      secretName: 'cas',
      items: [{ key: 'cache.pem', path: 'ca.crt' }],
    });
  });

  test.each([
    [{}, undefined, 'login:password =rediss://:{encodedPassword}@'],
    [{ username: 'shop@eu' }, 'shop@eu', 'login:password =rediss://shop%40eu:{encodedPassword}@'],
    [{ usernameKey: 'id' }, 'login/id', 'login:password:id =rediss://{encodedSecretUsername}:{encodedPassword}@'],
  ])('with the login %j has the user name %s, also in its URL', (login, username, line) => {
    const chart = shop();
    existing(chart, { login: { secret: secret('login'), ...login } }).grantFullAccess(deployment(chart), {
      url: 'REDIS_URL',
    });
    expect(variables(podOf(chart).containers[0]).VALKEY_USERNAME).toBe(username);
    expect(writtenKeys(chart).map((key) => key.replace(/\.\w{8} /, '.<hash> '))).toEqual([
      `cache-wiki-url ${username ? '0.standard' : '0.standard.password-only'}.<hash> ${line}${HOST}:6379/0;`,
    ]);
  });

  test('writes the keys of a chart with a Job that may read only the login and that Secret', () => {
    const chart = shop();
    existing(chart).grantFullAccess(deployment(chart), {
      urlDialect: UrlDialect.REDIS_PY,
      secret: { name: 'wiki-env', keys: { user: '{username}', own: 'x://{encodedUsername}@{host}' } },
    });
    expect(writtenKeys(chart)).toEqual([
      `wiki-env own login:token:user =x://{encodedSecretUsername}@${HOST};`,
      'wiki-env user login:token:user ={secretUsername};',
    ]);
    const reading = find(chart, 'Role').rules.filter(
      (rule: any) => rule.resources[0] === 'secrets' && rule.verbs[0] === 'get',
    );
    expect(reading.map(({ resourceNames }: any) => resourceNames)).toEqual([['login', 'wiki-env']]);
  });

  test('that would overwrite a key of the login is refused', () => {
    const chart = shop();
    existing(chart).grantFullAccess(deployment(chart), { secret: { name: 'login', keys: { token: '{url}' } } });
    expect(() => Testing.synth(chart)).toThrow('overwrites the key token');
  });

  test('to a user with its own login or password uses that', () => {
    const chart = shop();
    const cache = existing(chart);
    const reader = cache.addUser('reader', { login: { secret: secret('ro'), username: 'ro-user' } });
    cache.grantFullAccess(deployment(chart, 'a'), { user: reader });
    cache.grantFullAccess(deployment(chart, 'b'), { user: cache.addUser('blog', { passwordSecret: secret('pw') }) });
    const login = (name: string) => variables(podOf(chart, 'Deployment', name).containers[0]);
    expect(login('a')).toMatchObject({ VALKEY_USERNAME: 'ro-user', VALKEY_PASSWORD: 'ro/password' });
    expect(login('b')).toMatchObject({ VALKEY_USERNAME: 'blog', VALKEY_PASSWORD: 'pw/password' });
  });

  test('is the same call on a declared cluster, which ignores the login of a user', () => {
    const application = (chart: Chart, cache: IValkeyCluster) => {
      const user = cache.addUser('reader', { login: { secret: secret('ro'), username: 'ro-user' } });
      cache.grantRead(deployment(chart), { user, keys: '*', url: 'REDIS_URL' });
      const [container] = podOf(chart).containers;
      return { names: Object.keys(variables(container)), paths: mountPaths(container), caFile: cache.caFile };
    };
    const [development, production] = [shop(), shop()];
    expect(application(production, existing(production))).toEqual(application(development, valkey(development)));
    expect(variables(podOf(development).containers[0]).VALKEY_USERNAME).toBe('reader');
  });
});

describe('the CA', () => {
  test('as text becomes a Secret', () => {
    const chart = shop();
    existing(chart, { ca: ServerCa.fromPem(PEM) }).grantFullAccess(deployment(chart));
    const { metadata, data } = find(chart, 'Secret');
    expect(Buffer.from(data['ca.crt'], 'base64').toString()).toBe(PEM);
    expect(volumeOf(podOf(chart), 'trust').secret.secretName).toBe(metadata.name);
  });

  test.each([
    ['a manifest', (chart: Chart) => deployment(chart), 'Deployment'],
    [
      'cdk8s-plus',
      (chart: Chart) => new Deployment(chart, 'wiki', { containers: [{ image: 'wiki:1' }] }),
      'Deployment',
    ],
    ['a job', nightly, 'Job'],
  ])('among the public roots is copied into %s by one init container', (_, create, kind) => {
    const chart = shop({ imageRegistry: 'registry.example.com/mirror' });
    const cache = existing(chart, { ca: ServerCa.publicRoots() });
    const workload = create(chart);
    cache.grantRead(workload, { keys: 'a' });
    cache.grantRead(workload, { keys: 'b' });
    const pod = podOf(chart, kind);
    expect(pod.initContainers.filter(({ name }: any) => name === 'valkey-cache-trust')).toMatchObject([
      {
        image: expect.stringMatching(/^registry.example.com\/mirror\/.*bash:/),
        command: ['cp', '-f', ROOTS, cache.caFile],
        volumeMounts: [{ name: 'valkey-cache-trust', mountPath: `${FOLDER}/trust` }],
      },
    ]);
    expect(volumeOf(pod, 'trust').emptyDir).toBeDefined();
    expect(mountPaths(pod.containers[0])).toContain(`${FOLDER}/trust`);
  });

  test('under another key joins those of declared clusters in a bundle', () => {
    const chart = shop();
    const wiki = deployment(chart);
    existing(chart).grantFullAccess(wiki, { caBundle: { variable: 'NODE_EXTRA_CA_CERTS' } });
    postgres(chart).addDatabase('wiki').grantRead(wiki);
    const { volumes, initContainers } = podOf(chart);
    const sources = volumes.find(({ projected }: any) => projected).projected.sources;
    expect(sources.map(({ secret: { name, items } }: any) => `${name}/${items[0].key}`)).toEqual([
      'db-server-tls/ca.crt',
      'cas/cache.pem',
    ]);
    expect(initContainers[0].command[2]).not.toContain(ROOTS);
  });

  test('among the public roots puts these into a bundle', () => {
    const chart = shop();
    existing(chart, { ca: ServerCa.publicRoots() }).grantFullAccess(deployment(chart), {
      caBundle: { variable: 'CAS' },
    });
    const { volumes, initContainers } = podOf(chart);
    expect(initContainers[0].command[2]).toBe(`awk 1 ${ROOTS} > /etc/ca-bundle/ca.crt`);
    expect(volumes.filter(({ projected }: any) => projected)).toEqual([]);
  });
});

describe('a client in another namespace', () => {
  const elsewhere = (chart: Chart) => new Chart(chart.node.root, 'blog', { namespace: 'blog' });

  test('gets a copy of the named keys only, under the usual names', () => {
    const chart = shop();
    const blog = elsewhere(chart);
    existing(chart, { secretSync: SecretSync.externalSecrets() }).grantFullAccess(deployment(blog));
    const { data, dataFrom } = find(blog, 'ExternalSecret').spec;
    expect(dataFrom).toBeUndefined();
    expect(data.map(({ secretKey, remoteRef }: any) => `${secretKey}=${remoteRef.key}/${remoteRef.property}`)).toEqual([
      'password=login/token',
      'username=login/user',
      'ca.crt=cas/cache.pem',
    ]);
    expect(find(chart, 'Role').rules[0].resourceNames).toEqual(['login', 'cas']);
    expect(variables(podOf(blog).containers[0])).toMatchObject({
      VALKEY_USERNAME: 'wiki.cache.shop/username',
      VALKEY_PASSWORD: 'wiki.cache.shop/password',
    });
    expect(volumeOf(podOf(blog), 'trust').secret.items).toEqual([{ key: 'ca.crt', path: 'ca.crt' }]);
  });

  test('needs no copy if it has no Secret to mount', () => {
    const chart = shop();
    const blog = elsewhere(chart);
    const props = { ca: ServerCa.publicRoots(), login: undefined, acceptedRisks: [ANONYMOUS] };
    existing(chart, props).grantFullAccess(deployment(blog));
    expect(kinds(blog).sort()).toEqual(['ConfigMap', 'Deployment']);
    expect(mountPaths(podOf(blog).containers[0])).toEqual([`${FOLDER}/config`, `${FOLDER}/trust`]);
  });
});

describe('egress rules', () => {
  const ports = [{ port: 6380, protocol: 'TCP' }];
  const inData = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'data' } } };

  test.each([
    [{ addresses: ['10.0.8.0/22'] }, { to: [{ ipBlock: { cidr: '10.0.8.0/22' } }], ports }],
    [{}, { ports }],
    [{ host: 'redis.data.svc.cluster.local' }, { to: [inData] }],
  ])('of a client of a server with %j', (props, rule) => {
    const chart = shop({ egress: {} });
    existing(chart, { port: 6380, ...props }).grantFullAccess(deployment(chart));
    const policies = Testing.synth(chart).filter(({ kind }) => kind === 'NetworkPolicy');
    expect(policies.map(({ spec }) => [spec.policyTypes, spec.egress.slice(1)])).toEqual([[['Egress'], [rule]]]);
  });

  test('of a task lead to the server, whose CA and login it mounts', () => {
    const chart = shop({ egress: {} });
    const cache = existing(chart, { port: 6380, ca: ServerCa.publicRoots() }) as unknown as ExistingCluster;
    cache.addTask('setup', () => ({
      ...cache.server.accessOfTask('server', '/etc/server', cache.server.login),
      name: 'setup',
      kind: TaskKind.JOB,
      image: 'registry.example.com/setup:1',
      command: ['true'],
      runAsUser: 1000,
      memoryBytes: 64 * 1024 * 1024,
      files: [],
    }));
    const pod = podOf(chart, 'Job');
    expect(mountPaths(pod.containers[0])).toEqual(expect.arrayContaining(['/etc/server/user', '/etc/server/trust']));
    expect(pod.initContainers[0].command).toEqual(['cp', '-f', ROOTS, '/etc/server/trust/ca.crt']);
    expect(find(chart, 'NetworkPolicy', 'cache-setup-egress').spec.egress.slice(1)).toEqual([{ ports }]);
  });
});

describe('a server without TLS or a login', () => {
  test.each([
    [PLAINTEXT, /connections to the server are not encrypted.*\[security\/encrypted\](.|\n )*Rule.SECURITY_ENCRYPTED/],
    [{ login: undefined }, /the user 'wiki' connects to the server without credentials.*\[security\/authenticated\]/],
  ])('needs an accepted risk: %j', (props, error) => {
    const chart = shop();
    existing(chart, props).grantFullAccess(deployment(chart));
    expect(() => Testing.synth(chart)).toThrow(error);
  });

  test('needs none if each user has a login', () => {
    const chart = shop();
    const cache = existing(chart, { login: undefined });
    cache.grantFullAccess(deployment(chart), { user: cache.addUser('wiki', { login: { secret: secret('own') } }) });
    expect(warningsOf(() => Testing.synth(chart))).toEqual([]);
  });

  test('gives its clients only the address, and its URL needs no Job', () => {
    const chart = shop();
    const cache = existing(chart, { ...PLAINTEXT, login: undefined, acceptedRisks: [IN_PLAINTEXT, ANONYMOUS] });
    cache.grantFullAccess(deployment(chart), { url: 'REDIS_URL', database: 2 });
    const [container] = podOf(chart).containers;
    expect(variables(container)).toEqual({
      VALKEY_HOST: HOST,
      VALKEY_PORT: '6379',
      REDIS_URL: `redis://${HOST}:6379/2`,
    });
    expect(mountPaths(container)).toEqual([`${FOLDER}/config`]);
    expect(kinds(chart)).not.toContain('Job');
    expect(() => cache.caFile).toThrow('the server has no TLS');
  });

  test('writes the keys of a chart without the right to read another Secret, and has no password for them', () => {
    const chart = shop();
    const cache = existing(chart, { login: undefined, acceptedRisks: [ANONYMOUS] });
    cache.grantFullAccess(deployment(chart), { secret: { name: 'wiki-env', keys: { uri: '{url}' } } });
    expect(writtenKeys(chart)).toEqual([`wiki-env uri - =rediss://${HOST}:6379/0;`]);
    const verbs = find(chart, 'Role').rules.flatMap((rule: any) => (rule.resources[0] === 'secrets' ? rule.verbs : []));
    expect(verbs).toEqual(['create', 'patch', 'get']);
    expect(() =>
      cache.grantFullAccess(deployment(chart, 'blog'), { secret: { name: 'blog-env', keys: { pass: '{password}' } } }),
    ).toThrow("needs a password, but the user 'blog' has no login");
  });
});

test('a ConfigMap stands for the system, with its accepted risks', () => {
  const chart = shop();
  existing(chart, { ...PLAINTEXT, clusterName: 'sessions', acceptedRisks: [IN_PLAINTEXT] });
  expect(Testing.synth(chart)).toMatchObject([
    {
      kind: 'ConfigMap',
      metadata: {
        name: 'sessions-valkey-existing',
        labels: { 'cdk8s-data/existing': 'true' },
        annotations: { 'cdk8s-data/accepted-risks': expect.stringContaining('security/encrypted') },
      },
      data: { system: 'valkey', name: 'sessions', address: `${HOST}:6379`, level: 'connect' },
    },
    { kind: 'ConfigMap', metadata: { name: 'sessions-valkey-existing-access-record' } },
  ]);
});

test.each<[string, (chart: Chart) => unknown, string | RegExp]>([
  ['a port in the host', (chart) => existing(chart, { host: `${HOST}:6380` }), `fix: host: '${HOST}'`],
  [
    'a URL as the host',
    (chart) => existing(chart, { host: `rediss://:hunter2@${HOST}/0` }),
    /got a URL, .*\n {2}fix: host: 'cache.example.com'$/,
  ],
  ['no CA', (chart) => existing(chart, { ca: undefined }), 'fix: ca: ServerCa.publicRoots()'],
  ['a CA without TLS', (chart) => existing(chart, { plaintext: true }), 'fix: remove ca or plaintext'],
  ['a sidecar', (chart) => existing(chart, { pods: { sidecars: [{ name: 'a', image: 'a:1' }] } }), 'has only Jobs'],
  ['a path as PEM', () => ServerCa.fromPem('ca.pem'), 'has no certificate'],
  ['a key in PEM', () => ServerCa.fromPem(`${PEM}-----BEGIN PRIVATE KEY-----`), 'has a private key'],
  ['an address without a range', (chart) => existing(chart, { addresses: ['10.0.8.4'] }), "['10.0.8.4/32']"],
  [
    'a wrong key',
    (chart) => existing(chart, { login: { secret: secret('a'), passwordKey: 'a b' } }),
    'login.passwordKey',
  ],
  [
    'two user names',
    (chart) => existing(chart, { login: { secret: secret('a'), username: 'a', usernameKey: 'b' } }),
    'fix: remove one',
  ],
  [
    'a name with a space',
    (chart) => existing(chart, { login: { secret: secret('a'), username: 'a b' } }),
    'usernameKey',
  ],
  [
    'two passwords',
    (chart) => existing(chart).addUser('a', { login: { secret: secret('a') }, passwordSecret: secret('b') }),
    'fix: remove one',
  ],
  [
    'a plaintext grant',
    (chart) => existing(chart).grantFullAccess(deployment(chart), { plaintext: true }),
    'declared with TLS',
  ],
  [
    'passwordOnly with a name',
    (chart) => existing(chart).grantFullAccess(deployment(chart), { passwordOnly: true }),
    'has a user name',
  ],
])('%s is refused', (_, declare, error) => {
  expect(() => declare(shop())).toThrow(error);
});
