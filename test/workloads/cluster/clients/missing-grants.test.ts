import { ApiObject, App, Chart, Testing } from 'cdk8s';
import { Namespaces, Pods } from 'cdk8s-plus-27';
import { Construct } from 'constructs';
import { PostgresCluster } from '../../../../src';
import { GrantRecord } from '../../../../src/workloads/cluster/clients/missing-grants';
import { warningsOf } from '../../../warnings';
import { deployment, deploymentManifest, postgres, shop, valkey } from '../../grantees/shop';

const CA = '/etc/postgresql/db/trust/ca.crt';
const SECRET = { name: 'site-db', keys: { password: '{password}' } };
const key = (name: string, secretKey: string) => ({
  env: [{ name: 'PASS', valueFrom: { secretKeyRef: { name, key: secretKey } } }],
});
const READS_SECRET = key('site-db', 'password');
const container = (name: string, fields: object) => ({ name, image: 'site:1', ...fields });
const warnings = (chart: Chart) => warningsOf(() => Testing.synth(chart));

/** A chart with a granted workload `front`, and a workload `worker` with a container of these fields. */
function site(fields: object, podSpec: object = {}, workloads = ['front']): { chart: Chart; db: PostgresCluster } {
  const chart = shop();
  const included = new Construct(chart, 'site');
  deployment(included, 'front');
  deployment(included, 'worker', { containers: [container('main', fields)], ...podSpec });
  const db = postgres(chart);
  db.addDatabase('site').grantReadWrite(included, { workloads, secret: SECRET });
  return { chart, db };
}

describe('a workload without the grant', () => {
  test('causes a warning with a fix that works', () => {
    expect(warnings(site(READS_SECRET).chart)).toEqual([
      'shop/db: Deployment worker: its container main reads the Secret site-db, but the workload has no grant, so it lacks the files and the ' +
        "network policies\n  fix: give it the grant too. In a chart, add 'worker' to workloads\n  or:  workloads: ['*']",
    ]);
    expect(warnings(site(READS_SECRET, {}, ['*']).chart)).toEqual([]);
  });

  test.each([
    ['all keys as variables', { envFrom: [{ secretRef: { name: 'site-db' } }] }, 'reads the Secret site-db'],
    ['the Secret as files', { volumeMounts: [{ name: 'db', mountPath: '/db' }] }, 'reads the Secret site-db'],
    ["the user's own Secret", key('db-site-password', 'password'), 'reads the Secret db-site-password'],
    ['the CA in an argument', { args: [`--ca=${CA}`] }, 'names a file in /etc/postgresql/db'],
    ['the CA in a ConfigMap', { envFrom: [{ configMapRef: { name: 'env' } }] }, 'names a file in /etc/postgresql/db'],
  ])('is found by %s', (_, fields, use) => {
    const { chart } = site(fields, { volumes: [{ name: 'db', secret: { secretName: 'site-db' } }] });
    new ApiObject(chart, 'env', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'env' }, data: { CA } });
    expect(warnings(chart)).toEqual([expect.stringContaining(use)]);
  });

  test.each([
    ['another key of the Secret', key('site-db', 'smtp')],
    ['a file of another cluster', { args: ['/etc/postgresql/db-2/trust/ca.crt'] }],
    [
      'a CA that it mounts itself',
      { args: [CA], volumeMounts: [{ name: 'ca', mountPath: '/etc/postgresql/db/trust' }] },
    ],
  ])('may use %s', (_, fields) => {
    expect(warnings(site(fields).chart)).toEqual([]);
  });

  test('may read the Secret if it is admitted or selected, but not if other pods are', () => {
    const admitted = (peer: (chart: Chart) => Construct) => {
      const { chart, db } = site(READS_SECRET);
      db.admit(peer(chart));
      return warnings(chart).length === 0;
    };
    expect(admitted((chart) => Pods.select(chart, 'pods', { labels: { app: 'worker' } }))).toBe(true);
    expect(admitted((chart) => Namespaces.select(chart, 'own', { names: ['shop'] }))).toBe(true);
    expect(admitted((chart) => Pods.select(chart, 'pods', { labels: { app: 'other' } }))).toBe(false);
    expect(admitted((chart) => Namespaces.select(chart, 'other', { names: ['blog'] }))).toBe(false);
    const { chart, db } = site(READS_SECRET);
    db.addDatabase('jobs').grantRead(Pods.select(chart, 'workers', { labels: { app: 'worker' } }));
    expect(warnings(chart)).toEqual([]);
  });

  test("is ignored if it is one of Helm's tests, or in another namespace", () => {
    const { chart } = site({});
    const manifest = deploymentManifest('other', { containers: [container('main', READS_SECRET)] });
    new ApiObject(chart, 'test', { ...manifest, metadata: { name: 'test', annotations: { 'helm.sh/hook': 'test' } } });
    new ApiObject(chart, 'elsewhere', { ...manifest, metadata: { name: 'elsewhere', namespace: 'blog' } });
    expect(warnings(chart)).toEqual([]);
  });
});

describe('an init container of a granted workload', () => {
  test.each([
    [{ env: [{ name: 'SQL_TLS_CA_FILE', value: CA }] }, 'names a file in /etc/postgresql/db'],
    [READS_SECRET, 'reads the Secret site-db'],
    [{ args: ['--host=$(PGHOST)'] }, 'refers to $(PGHOST)'],
  ])('with %j causes a warning with a fix that works', (fields, use) => {
    const declare = (repeated: boolean) => {
      const chart = shop();
      const schema = deployment(chart, 'schema', {
        initContainers: [container('create', fields), container('wait', {})],
      });
      const database = postgres(chart).addDatabase('site');
      database.grantReadWrite(schema, { secret: SECRET });
      if (repeated) database.grantReadWrite(schema, { secret: SECRET, containers: ['create'] });
      return chart;
    };
    expect(warnings(declare(false))).toEqual([
      `shop/db: Deployment schema: its container create ${use}, but the grant does not reach that container, so it lacks the files and ` +
        "variables\n  fix: repeat the grant with containers: ['create']",
    ]);
    expect(warnings(declare(true))).toEqual([]);
  });

  test('that the library adds for a bundle causes none, and the bundle can have the public roots', () => {
    const chart = shop();
    const wiki = deployment(chart);
    valkey(chart).grantFullAccess(wiki, { caBundle: { variable: 'SSL_CERT_FILE', publicRoots: true } });
    expect(warnings(chart)).toEqual([]);
    expect(wiki.toJson().spec.template.spec.initContainers[0].command[2]).toBe(
      'awk 1 /etc/ca-bundle-sources/*.crt /etc/ssl/certs/ca-certificates.crt > /etc/ca-bundle/ca.crt',
    );
  });
});

describe('an app with a stack in each of several namespaces', () => {
  /** The worker of each stack reads a ConfigMap of the same name, which has that stack's value. */
  function stacks(values: string[]): Chart {
    const app = new App();
    const charts = values.map((value, index) => {
      const chart = new Chart(app, `shop-${index}`, { namespace: `shop-${index}` });
      postgres(chart).addDatabase('site').grantReadWrite(deployment(chart, 'front'));
      deployment(chart, 'worker', {
        containers: [container('main', { envFrom: [{ configMapRef: { name: 'env' } }] })],
      });
      new ApiObject(chart, 'env', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'env' }, data: { value } });
      return chart;
    });
    return charts[0];
  }

  test('causes a warning only for the namespace in which the ConfigMap names a granted file', () => {
    expect(warnings(stacks(['plain', CA, 'plain']))).toEqual([expect.stringMatching(/^shop-1\/db: Deployment worker/)]);
  });

  test('needs a number of comparisons that is proportional to the number of stacks', () => {
    const comparisons = (count: number) => {
      const compare = jest.spyOn(GrantRecord.prototype, 'findMissingGrant');
      warnings(stacks(Array(count).fill('plain')));
      const { length } = compare.mock.calls;
      compare.mockRestore();
      return length;
    };
    expect(comparisons(1)).toBeGreaterThan(0);
    expect(comparisons(4)).toBe(4 * comparisons(1));
  });
});
