import { mkdtempSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ApiObject, Chart, Include, JsonPatch, Testing, Yaml } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  cassandra,
  deployment,
  deploymentManifest,
  find,
  kafka,
  mountPaths,
  postgres,
  shop,
  valkey,
  variables,
} from './shop';
import { SharedUser } from '../../../src';

const POD = { containers: [{ name: 'web', image: 'wiki:1' }] };
const WITH_MIGRATION = { initContainers: [{ name: 'migrate', image: 'wiki:1' }] };

function include(chart: Chart, ...objects: object[]): Include {
  const folder = mkdtempSync(join(tmpdir(), 'included-'));
  try {
    Yaml.save(join(folder, 'all.yaml'), objects);
    return new Include(chart, 'wiki', { url: join(folder, 'all.yaml') });
  } finally {
    rmSync(folder, { recursive: true });
  }
}

const podOf = (chart: Chart, name = 'wiki') => find(chart, 'Deployment', name).spec.template.spec;

test('an object gets the same variables, mounts and volumes as a workload of cdk8s-plus', () => {
  const [plain, plus] = [
    deployment,
    (chart: Chart) => new Deployment(chart, 'wiki', { metadata: { name: 'wiki' }, ...POD }),
  ].map((declare) => {
    const chart = shop();
    const wiki = declare(chart);
    postgres(chart).addDatabase('orders').grantRead(wiki, { url: 'DATABASE_URL' });
    valkey(chart).grantFullAccess(wiki);
    cassandra(chart).addKeyspace('profiles').grantRead(wiki);
    kafka(chart).addTopic('orders', { partitions: 1 }).grantProduce(wiki);
    const {
      containers: [{ env, volumeMounts }],
      volumes,
    } = podOf(chart);
    return { env, volumeMounts, volumes };
  });
  expect(plain.env).toHaveLength(21);
  expect(plain).toEqual(plus);
});

test('the policy selects the pods by the selector, because other labels change with the version of a chart', () => {
  const chart = shop();
  valkey(chart).grantFullAccess(deployment(chart));
  expect(find(chart, 'NetworkPolicy', 'cache-client-wiki').spec.ingress[0].from).toEqual([
    {
      namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': 'shop' } },
      podSelector: { matchLabels: { app: 'wiki' } },
    },
  ]);
});

test.each([
  ['Pod', 'v1', POD, (object: any) => object],
  ['Job', 'batch/v1', { template: { spec: POD } }, (object: any) => object.spec.template],
  [
    'CronJob',
    'batch/v1',
    { jobTemplate: { spec: { template: { spec: POD } } } },
    (object: any) => object.spec.jobTemplate.spec.template,
  ],
  [
    'ScaledJob',
    'keda.sh/v1alpha1',
    { jobTargetRef: { template: { spec: POD } } },
    (object: any) => object.spec.jobTargetRef.template,
  ],
])('a %s without a selector gets a label for the policy', (kind, apiVersion, spec, templateOf) => {
  const chart = shop();
  valkey(chart).grantFullAccess(new ApiObject(chart, 'wiki', { apiVersion, kind, metadata: { name: 'wiki' }, spec }));
  const pod = templateOf(find(chart, kind, 'wiki'));
  expect(variables(pod.spec.containers[0]).VALKEY_USERNAME).toBe('wiki');
  expect(pod.metadata.labels).toEqual({ 'cdk8s-data/client': expect.any(String) });
  expect(find(chart, 'NetworkPolicy', 'cache-client-wiki').spec.ingress[0].from[0].podSelector.matchLabels).toEqual(
    pod.metadata.labels,
  );
});

test('the variables of a chart are kept and can refer to the granted ones, but url replaces its default', () => {
  const chart = shop();
  const env = [
    { name: 'PGPORT', value: '6432' },
    { name: 'DB_HOST', value: '$(PGHOST)' },
    { name: 'DATABASE_URL', value: 'sqlite://' },
  ];
  postgres(chart)
    .addDatabase('orders')
    .grantRead(deployment(chart, 'wiki', { containers: [{ name: 'web', image: 'wiki:1', env }] }), {
      url: 'DATABASE_URL',
    });
  const [web] = podOf(chart).containers;
  const names = web.env.map(({ name }: any) => name);
  expect(variables(web)).toMatchObject({ PGPORT: '6432', DATABASE_URL: 'db-wiki-url/orders.standard' });
  expect(names).toEqual([...new Set(names)]);
  expect(names.indexOf('PGHOST')).toBeLessThan(names.indexOf('DB_HOST'));
});

test('patches keep their positions, and writing the object twice gives the same result', () => {
  const chart = shop();
  const wiki = deployment(chart);
  valkey(chart).grantFullAccess(wiki);
  wiki.addJsonPatch(JsonPatch.add('/spec/template/spec/containers/0/env', [{ name: 'MODE', value: 'production' }]));
  const first = JSON.stringify(wiki.toJson());
  expect(variables(podOf(chart).containers[0])).toMatchObject({ MODE: 'production', VALKEY_USERNAME: 'wiki' });
  expect(JSON.stringify(wiki.toJson())).toBe(first);
});

describe.each([
  ['an object', (chart: Chart) => deployment(chart, 'wiki', WITH_MIGRATION)],
  [
    'a workload of cdk8s-plus',
    (chart: Chart) => new Deployment(chart, 'wiki', { metadata: { name: 'wiki' }, ...POD, ...WITH_MIGRATION }),
  ],
])('the containers of %s', (_, declare) => {
  const users = (chart: Chart) =>
    [...podOf(chart).initContainers, ...podOf(chart).containers].map((container) => variables(container).PGUSER);

  test('exclude init containers by default', () => {
    const chart = shop();
    postgres(chart).addDatabase('orders').grantRead(declare(chart));
    expect(users(chart)).toEqual([undefined, 'wiki']);
  });

  test('can include an init container', () => {
    const chart = shop();
    postgres(chart)
      .addDatabase('orders')
      .grantReadWrite(declare(chart), { containers: ['migrate', 'web'] });
    expect(users(chart)).toEqual(['wiki', 'wiki']);
    expect(mountPaths(podOf(chart).initContainers[0])).toContain('/etc/postgresql/db/trust');
    expect(podOf(chart).volumes).toHaveLength(3);
  });

  test('can have different users, so that only the migration owns the tables', () => {
    const chart = shop();
    const db = postgres(chart);
    const [orders, wiki] = [db.addDatabase('orders'), declare(chart)];
    orders.grantReadWriteData(wiki);
    orders.grantReadWrite(wiki, { containers: ['migrate'], user: db.addUser('migration') });
    const { initContainers, containers, volumes } = podOf(chart);
    const secretOf = ({ volumeMounts }: any) =>
      volumes.find(({ name }: any) => name === volumeMounts[1].name).secret.secretName;
    expect(users(chart)).toEqual(['migration', 'wiki']);
    expect([...initContainers, ...containers].map(secretOf)).toEqual(['db-migration-password', 'db-wiki-password']);
  });

  test("that Helm has put into the namespace default get an error with Helm's prop", () => {
    const chart = shop();
    const rendered = { ...deploymentManifest('wiki-web'), metadata: { name: 'wiki-web', namespace: 'default' } };
    expect(() => valkey(chart).grantFullAccess(include(chart, rendered))).toThrow(
      "fix: namespace: 'shop' in the props of its Helm",
    );
  });

  test('must exist', () => {
    const chart = shop();
    expect(() => valkey(chart).grantFullAccess(declare(chart), { containers: ['migration'] })).toThrow(
      'shop/cache: grant(shop/wiki): got the containers ["migration"], expected some of web, migrate\n  fix: { containers: [\'web\'] }',
    );
  });

  test('get one file with the authorities of earlier and later grants', () => {
    const chart = shop();
    const wiki = declare(chart);
    postgres(chart).addDatabase('orders').grantRead(wiki);
    valkey(chart, { imageRegistry: 'mirror.example.com' }).grantFullAccess(wiki, {
      caBundle: { variable: 'NODE_EXTRA_CA_CERTS' },
    });
    kafka(chart).addTopic('orders', { partitions: 1 }).grantProduce(wiki);
    const {
      initContainers: [bundle, migrate],
      containers: [web],
      volumes,
    } = podOf(chart);
    expect(bundle.image).toBe('mirror.example.com/library/bash:5.2.37');
    expect([variables(web).NODE_EXTRA_CA_CERTS, variables(migrate).NODE_EXTRA_CA_CERTS]).toEqual([
      '/etc/ca-bundle/ca.crt',
      undefined,
    ]);
    expect(mountPaths(web)).toContain('/etc/ca-bundle');
    expect(volumes.find(({ projected }: any) => projected).projected.sources).toEqual(
      ['cache-server-tls', 'db-server-tls', 'events-wiki-tls'].map((name) => ({
        secret: { name, items: [{ key: 'ca.crt', path: `${name}.crt` }] },
      })),
    );
  });
});

describe('a bundle of authorities', () => {
  const caBundle = { variable: 'NODE_EXTRA_CA_CERTS' };

  test('takes other names than the volumes and containers of the pod', () => {
    const chart = shop();
    const own = {
      volumes: [{ name: 'ca-bundle', configMap: { name: 'company' } }],
      initContainers: [{ name: 'ca-bundle', image: 'company:1' }],
    };
    valkey(chart).grantFullAccess(deployment(chart, 'wiki', own), { caBundle });
    const {
      initContainers,
      containers: [web],
      volumes,
    } = podOf(chart);
    expect(initContainers.map(({ name }: any) => name)).toEqual(['ca-bundle-2', 'ca-bundle']);
    expect(web.volumeMounts).toContainEqual({ name: 'ca-bundle-2', mountPath: '/etc/ca-bundle', readOnly: true });
    expect(volumes.find(({ name }: any) => name === 'ca-bundle-2').emptyDir).toBeDefined();
  });

  test("can pull its image from the platform's registry", () => {
    const chart = shop({ imageRegistry: 'mirror.example.com', pods: { imagePullSecrets: ['mirror'] } });
    const shared = new SharedUser(chart, 'shared', {
      system: 'valkey',
      clusterName: 'cache',
      clusterNamespace: 'data',
      userName: 'wiki',
    });
    shared.connect(deployment(chart, 'wiki', { imagePullSecrets: [{ name: 'own' }] }), { caBundle });
    expect(podOf(chart)).toMatchObject({
      initContainers: [{ image: 'mirror.example.com/library/bash:5.2.37' }],
      imagePullSecrets: [{ name: 'own' }, { name: 'mirror' }],
    });
  });
});

describe('the workloads of a chart', () => {
  const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'wiki' }, spec: { ports: [{ port: 80 }] } };
  const helmTest = {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'wiki-test', annotations: { 'helm.sh/hook': 'test' } },
    spec: POD,
  };
  const three = ['wiki-web', 'wiki-worker', 'wiki-search'].map((name) => deploymentManifest(name));

  test('need no name if there is one, apart from tests', () => {
    const chart = shop();
    valkey(chart).grantFullAccess(include(chart, service, deploymentManifest('wiki-web'), helmTest));
    expect(variables(podOf(chart).containers[0]).VALKEY_USERNAME).toBe('wiki');
    expect(find(chart, 'Pod').spec).toEqual(POD);
  });

  test('must be chosen if there are several, and the printed fix is accepted', () => {
    const chart = shop();
    const [cache, wiki] = [valkey(chart), include(chart, helmTest, ...three)];
    expect(() => cache.grantFullAccess(wiki)).toThrow(
      "shop/wiki has several workloads: Deployment wiki-web, Deployment wiki-worker, Deployment wiki-search\n  fix: { workloads: ['*'] }",
    );
    expect(() => cache.grantFullAccess(wiki, { workloads: ['web'] })).toThrow(
      'got the workloads ["web"], expected some of those of shop/wiki',
    );
    expect(cache.grantFullAccess(wiki, { workloads: ['*'] }).userName).toBe('wiki');
    const users = three.map(({ metadata }) => variables(podOf(chart, metadata.name).containers[0]).VALKEY_USERNAME);
    expect(users).toEqual(['wiki', 'wiki', 'wiki']);
    expect(find(chart, 'Pod').spec).toEqual(POD);
  });

  test('are chosen by patterns, which omit tests, and must each match one', () => {
    const chart = shop();
    const [cache, wiki] = [valkey(chart), include(chart, helmTest, ...three)];
    expect(() => cache.grantFullAccess(wiki, { workloads: ['wiki-w*', 'wiki-t*'] })).toThrow('expected some of those');
    cache.grantFullAccess(wiki, { workloads: ['wiki-w*'] });
    const users = three.map(({ metadata }) => variables(podOf(chart, metadata.name).containers[0]).VALKEY_USERNAME);
    expect(users).toEqual(['wiki', 'wiki', undefined]);
  });

  test('include a test that is named beside all others', () => {
    const chart = shop();
    valkey(chart).grantFullAccess(include(chart, helmTest, ...three), { workloads: ['*', 'wiki-test'] });
    expect(variables(find(chart, 'Pod').spec.containers[0]).VALKEY_USERNAME).toBe('wiki');
  });

  test('share a user and a policy', () => {
    const chart = shop();
    valkey(chart).grantFullAccess(include(chart, ...three), { workloads: ['wiki-web', 'wiki-worker'] });
    expect(three.map(({ metadata }) => variables(podOf(chart, metadata.name).containers[0]).VALKEY_USERNAME)).toEqual([
      'wiki',
      'wiki',
      undefined,
    ]);
    const policies = Testing.synth(chart).filter(({ metadata }) => metadata.name.startsWith('cache-client'));
    expect(policies.map(({ spec }) => spec.ingress.length)).toEqual([2]);
  });

  test('have their name as the user if the grant is for one of the objects', () => {
    const chart = shop();
    expect(valkey(chart).grantFullAccess(include(chart, ...three).apiObjects[1]).userName).toBe('wiki-worker');
  });

  test('must exist', () => {
    const chart = shop();
    expect(() => valkey(chart).grantFullAccess(include(chart, service))).toThrow(
      'got the Include shop/wiki, expected a workload of cdk8s-plus',
    );
  });
});

test('the user of another team can be mounted into an object', () => {
  const chart = shop();
  new SharedUser(chart, 'events', {
    system: 'kafka',
    clusterName: 'events',
    clusterNamespace: 'orders',
    userName: 'wiki',
  }).connect(deployment(chart, 'wiki', WITH_MIGRATION), { containers: ['migrate'] });
  expect(mountPaths(podOf(chart).initContainers[0])).toEqual(
    ['config', 'user', 'trust'].map((folder) => `/etc/kafka/events/${folder}`),
  );
});
