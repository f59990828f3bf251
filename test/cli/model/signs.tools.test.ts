import { configMap, deployment, reportOf, resource, statefulSet } from './manifests';
import { suggestsData } from '../../../src/catalogue/data-names';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Checkout } from '../repository/checkout';

const release = (chart: string, spec: object = {}, name: string = 'it') =>
  resource('helm.toolkit.fluxcd.io/v2/HelmRelease', name, { chart: { spec: { chart } }, ...spec });
const application = (source: object) => resource('argoproj.io/v1alpha1/Application', 'it', { source });
const VALUES_FROM = { valuesFrom: [{ kind: 'ConfigMap', name: 'values' }] };

test.each(['orders-db', 'DBInstance', 'SQLInstance', 'influxdb', 'apps/redis/values.yaml', 'cloudnative-pg'])(
  'the name %s suggests data',
  (name) => expect(suggestsData(name)).toBe(true),
);

test.each(['web-pdb', 'feedback', 'sandbox', 'signatures', 'prometheus-postgres-exporter', 'kafka-ui'])(
  'the name %s suggests no data',
  (name) => expect(suggestsData(name)).toBe(false),
);

test.each<[string, string | undefined, ...KubeObject[]]>([
  ['a route', undefined, resource('projectcontour.io/v1/HTTPProxy', 'it', {})],
  ['a secret of an unknown operator', undefined, resource('redhatcop.redhat.io/v1alpha1/VaultSecret', 'it', {})],
  ['a setting of GKE', undefined, resource('cloud.google.com/v1/BackendConfig', 'it', {})],
  ['a database of Config Connector', 'likely', resource('sql.cnrm.cloud.google.com/v1beta1/SQLInstance', 'it', {})],
  ['a bucket of the controllers for AWS', 'likely', resource('s3.services.k8s.aws/v1alpha1/Bucket', 'it', {})],
  ['an unknown kind with a volume', 'likely', resource('example.com/v1/Widget', 'it', { storage: { size: '1Gi' } })],
  ['another unknown kind', 'unknown', resource('example.com/v1/Widget', 'it', {})],
  ['the chart of a database', 'likely', release('postgresql')],
  ['the chart of a storage driver', 'likely', release('longhorn')],
  ['a chart with a bundled database', 'likely', release('shop', { values: { mariadb: { enabled: true } } })],
  ['a chart with a disabled database', 'unknown', release('shop', { values: { mariadb: { enabled: false } } })],
  ['a chart with an emptyDir', 'unknown', release('shop', { values: { persistence: { tmp: { type: 'emptyDir' } } } })],
  ['a chart without data', undefined, release('cert-manager')],
  ['such a chart with unknown values', 'unknown', release('traefik', VALUES_FROM)],
  [
    'such a chart with a volume in a ConfigMap of values',
    'likely',
    release('traefik', VALUES_FROM),
    configMap('values', { 'values.yaml': 'persistence: { enabled: true }' }),
  ],
  [
    'such a chart with a volume in a parameter',
    'likely',
    application({ chart: 'traefik', helm: { parameters: [{ name: 'persistence.enabled', value: 'true' }] } }),
  ],
  ['an Application of a folder with the name of a database', 'likely', application({ path: 'apps/redis' })],
])('%s has the sign %s', (_, sign, ...objects) => {
  expect(reportOf(...objects).notJudged.map(({ data }) => data)).toEqual(sign ? [sign] : []);
});

describe('in a repository', () => {
  let repo: Checkout;
  beforeEach(() => {
    repo = new Checkout();
  });
  afterEach(() => repo.remove());

  test('databases are named, and other releases are counted unless --all or --strict is set', () => {
    repo.write('db.yaml', statefulSet('db', 'postgres:17'));
    repo.write('releases.yaml', release('shop', {}, 'a'), release('shop', {}, 'b'), release('mongodb', {}, 'orders'));
    expect(repo.survives().out).toContain('not judged: 2 other objects or files without a sign of data; --all lists');
    for (const format of [[], ['--markdown'], ['--github']]) {
      expect(repo.survives(...format).out).toContain('HelmRelease/orders');
      expect(repo.survives(...format).out).not.toContain('HelmRelease/a');
      expect(repo.survives(...format, '--all').out).toMatch(/HelmRelease\/orders[^]*HelmRelease\/a/);
      expect(repo.survives(...format, '--strict').out).toContain('HelmRelease/a');
    }
    expect(JSON.parse(repo.survives('--json').out).notJudged).toHaveLength(3);
  });

  test('releases without data are no error', () => {
    repo.write('releases.yaml', release('cert-manager'));
    expect(repo.survives()).toMatchObject({ exitCode: 0, out: '0 data systems\n' });
  });
});

test.each<[string, string[], ...KubeObject[]]>([
  ['its own store', [], ofLibrary(resource('v1/PersistentVolumeClaim', 'state', {}))],
  [
    'its own store on a local disk',
    ['Deployment/worker'],
    ofLibrary(resource('v1/PersistentVolumeClaim', 'state', { storageClassName: 'local-path' })),
  ],
  ['a claim of the user', ['Deployment/worker'], resource('v1/PersistentVolumeClaim', 'state', {})],
  ['a claim that the input lacks', ['Deployment/worker']],
])('of a stream processor with %s, these are listed: %j', (_, listed, ...claims) => {
  const worker = ofLibrary(
    deployment('worker', 'app:1', { volume: { persistentVolumeClaim: { claimName: 'state' } } }),
  );
  expect(reportOf(worker, ...claims).notJudged.map(({ name }) => name)).toEqual(listed);
});

function ofLibrary(object: KubeObject): KubeObject {
  return { ...object, metadata: { ...object.metadata, labels: { 'app.kubernetes.io/managed-by': 'cdk8s-data' } } };
}
