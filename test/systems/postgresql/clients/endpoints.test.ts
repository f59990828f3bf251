import { ApiObject, Chart, Testing } from 'cdk8s';
import { Job } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { PostgresClusterProps, PostgresEndpoint, PostgresGrantOptions, PostgresPoolMode } from '../../../../src';
import { deployment, find, shop, variables } from '../../../workloads/grantees/shop';
import { declare, OPERATED } from '../declare';
import { existing, HOST, MANAGE } from '../existing/declare';

const { PRIMARY, REPLICAS, POOLER } = PostgresEndpoint;
const [ON_PRIMARY, ON_REPLICAS, ON_POOLER] = ['rw', 'ro', 'pooler'].map((suffix) => `db-${suffix}.shop.svc`);
const CONTAINERS = { containers: [{ name: 'main', image: 'shop:1' }] };
const ONCE = { template: { spec: { ...CONTAINERS, restartPolicy: 'Never' } } };

function pooled(props: Partial<PostgresClusterProps> = {}) {
  const { chart, db } = declare({ ...OPERATED, pooler: { mode: PostgresPoolMode.TRANSACTION }, ...props });
  return { chart, db, orders: db.addDatabase('orders') };
}

const object = (scope: Construct, apiVersion: string, kind: string, spec: object) =>
  new ApiObject(scope, 'migrate', { apiVersion, kind, metadata: { name: 'migrate' }, spec });
const job = (scope: Construct) => object(scope, 'batch/v1', 'Job', ONCE);

function podOf(chart: Chart, name: string) {
  const { kind, spec } = Testing.synth(chart).find(({ metadata }) => metadata.name === name);
  return kind === 'Pod' ? spec : (spec.jobTemplate?.spec ?? spec).template.spec;
}
const variablesOf = (chart: Chart, name: string) => variables(podOf(chart, name).containers[0]);
const writtenSecrets = (chart: Chart): string =>
  Testing.synth(chart).find(({ data }) => data?.['connection-secrets']).data['connection-secrets'];

describe('behind a pooler in transaction mode', () => {
  test.each<[string, string, (chart: Chart) => Construct]>([
    ['a Job', ON_PRIMARY, job],
    [
      'a Job of cdk8s-plus',
      ON_PRIMARY,
      (chart) => new Job(chart, 'migrate', { metadata: { name: 'migrate' }, ...CONTAINERS }),
    ],
    ['a CronJob', ON_PRIMARY, (chart) => object(chart, 'batch/v1', 'CronJob', { jobTemplate: { spec: ONCE } })],
    ['a Pod that runs once', ON_PRIMARY, (chart) => object(chart, 'v1', 'Pod', ONCE.template.spec)],
    ['a Pod that is restarted', ON_POOLER, (chart) => object(chart, 'v1', 'Pod', CONTAINERS)],
    ['a Deployment', ON_POOLER, (chart) => deployment(chart, 'migrate')],
  ])('%s that owns the tables connects to %s', (_, host, workload) => {
    const { chart, orders } = pooled();
    orders.grantReadWrite(workload(chart));
    expect(variablesOf(chart, 'migrate').PGHOST).toBe(host);
  });

  test('the owner of a schema is a migration too, and a Job that changes only rows is none', () => {
    const [ofSchema, ofRows] = [pooled(), pooled()];
    ofSchema.orders.addSchema('sales').grantReadWrite(job(ofSchema.chart));
    ofRows.orders.grantReadWriteData(job(ofRows.chart));
    expect([ofSchema, ofRows].map(({ chart }) => variablesOf(chart, 'migrate').PGHOST)).toEqual([
      ON_PRIMARY,
      ON_POOLER,
    ]);
  });

  const withInit = (chart: Chart) => deployment(chart, 'wiki', { initContainers: [{ name: 'init', image: 'wiki:1' }] });

  test('an init container and its server get separate hosts and URLs from one grant', () => {
    const { chart, orders } = pooled();
    orders.grantReadWrite(withInit(chart), { containers: ['init', 'web'], url: 'URL' });
    const { initContainers, containers } = podOf(chart, 'wiki');
    expect([initContainers[0], containers[0]].map(variables)).toMatchObject([
      { PGHOST: ON_PRIMARY, URL: 'db-wiki-url/orders.standard.primary' },
      { PGHOST: ON_POOLER, URL: 'db-wiki-url/orders.standard' },
    ]);
    expect(writtenSecrets(chart)).toMatch(
      /orders\.standard \S+ =\S+@db-pooler\.[^]*orders\.standard\.primary \S+ =\S+@db-rw\./,
    );
  });

  test('they share a Secret with the address only if the grant names the endpoint', () => {
    const grant = (keys: Record<string, string>, options: PostgresGrantOptions = {}) => {
      const { chart, orders } = pooled();
      orders.grantReadWrite(withInit(chart), {
        containers: ['init', 'web'],
        secret: { name: 'env', keys },
        ...options,
      });
      return writtenSecrets(chart);
    };
    expect(() => grant({ uri: '{url}' })).toThrow(
      /a migration needs the primary[^]*endpoint: PostgresEndpoint\.PRIMARY/,
    );
    expect(grant({ uri: '{url}' }, { endpoint: PRIMARY })).toContain(`@${ON_PRIMARY}`);
    expect(grant({ password: '{password}' })).toContain('env password');
  });
});

test('a migration keeps a pooler in session mode', () => {
  const { chart, orders } = pooled({ pooler: {} });
  orders.grantReadWrite(job(chart));
  expect(variablesOf(chart, 'migrate').PGHOST).toBe(ON_POOLER);
});

test.each([
  [PRIMARY, ON_PRIMARY],
  [REPLICAS, ON_REPLICAS],
  [POOLER, ON_POOLER],
])("the endpoint %s is %s in the variables, the URL, hostOf() and the server's certificate", (endpoint, host) => {
  const { chart, db, orders } = pooled();
  orders.grantRead(deployment(chart), { endpoint, url: 'URL' });
  expect([variablesOf(chart, 'wiki').PGHOST, db.hostOf(endpoint)]).toEqual([host, host]);
  expect(writtenSecrets(chart)).toContain(`@${host}:5432/orders`);
  expect(find(chart, 'Certificate', 'db-server').spec.dnsNames).toContain(host);
});

test('the replicas take no grant that writes', () => {
  const { chart, orders } = pooled();
  expect(() => orders.grantReadWriteData(deployment(chart), { endpoint: REPLICAS })).toThrow('accept no writes');
});

test.each([REPLICAS, POOLER])('a single server has no endpoint %s', (endpoint) => {
  const { chart, db } = declare();
  const problem = `the server has no endpoint ${endpoint.toUpperCase()}`;
  expect(() => db.hostOf(endpoint)).toThrow(problem);
  expect(() => db.addDatabase('orders').grantRead(deployment(chart), { endpoint })).toThrow(problem);
  expect(db.hostOf(PRIMARY)).toBe(db.host);
});

describe('on an existing server', () => {
  const DIRECT = { host: 'primary.example.com', port: 5432, addresses: ['10.1.0.0/24'] };

  test("a migration gets the address of admin and its egress rule, and an application gets the pooler's", () => {
    const chart = shop({ egress: {} });
    const db = existing(chart, { addresses: ['10.0.8.0/22'], admin: { ...MANAGE.admin, ...DIRECT } });
    const orders = db.addDatabase('orders');
    orders.grantReadWrite(job(chart));
    orders.grantReadWrite(deployment(chart));
    const rangesOf = (user: string) =>
      Testing.synth(chart)
        .filter(({ metadata }) => metadata.name.startsWith(`db-egress-of-${user}`))
        .map(({ spec }) => spec.egress.at(-1).to[0].ipBlock.cidr);
    expect(variablesOf(chart, 'migrate')).toMatchObject({ PGHOST: DIRECT.host, PGPORT: '5432' });
    expect(rangesOf('migrate')).toContain('10.1.0.0/24');
    expect([variablesOf(chart, 'wiki').PGHOST, rangesOf('wiki')]).toEqual([HOST, ['10.0.8.0/22']]);
    expect([db.hostOf(PRIMARY), db.hostOf(POOLER)]).toEqual([DIRECT.host, HOST]);
  });

  test('a single address is the primary', () => {
    const db = existing(shop(), MANAGE);
    expect(db.hostOf(PRIMARY)).toBe(HOST);
    for (const endpoint of [POOLER, REPLICAS]) expect(() => db.hostOf(endpoint)).toThrow('has no endpoint');
  });
});
