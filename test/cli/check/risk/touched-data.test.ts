import { compareManifests } from '../../../../src/cli/check/compare';
import { Folders } from '../folders';
import { configMap, deployment, image, object, reading, service, statefulSet } from '../objects';
import { helmRelease } from '../stateless-cases';

const custom = (type: string, spec: object, name: string = 'it') => {
  const [group, kind] = type.split('/');
  return object(`${group}/v1`, kind, name, { spec });
};

/** Returns the sign of a change of one object, and whether it was judged. */
function resultOf(before: any, after: any, ...others: any[]): string {
  const [{ data, judged }] = compareManifests([before, ...others], [after, ...others].filter(Boolean));
  return `${data}, ${judged ? 'judged' : 'not judged'}`;
}

test.each([
  ['projectcontour.io/HTTPProxy', 'none, judged'],
  ['gateway.networking.k8s.io/HTTPRoute', 'none, judged'],
  ['bitnami.com/SealedSecret', 'none, judged'],
  ['redhatcop.redhat.io/VaultSecret', 'none, judged'],
  ['grafana.integreatly.org/GrafanaDashboard', 'none, judged'],
  ['example.com/Widget', 'unknown, not judged'],
  ['argoproj.io/AppProject', 'unknown, not judged'],
  ['cluster.x-k8s.io/Cluster', 'unknown, not judged'],
  ['policies.kyverno.io/DeletingPolicy', 'unknown, not judged'],
  ['rds.services.k8s.aws/DBInstance', 'likely, not judged'],
  ['sql.cnrm.cloud.google.com/SQLInstance', 'likely, not judged'],
  ['dbforpostgresql.azure.com/FlexibleServer', 'likely, not judged'],
  ['volsync.backube/ReplicationSource', 'likely, not judged'],
])('a changed or removed %s is: %s', (type, result) => {
  expect(resultOf(custom(type, { a: 1 }), custom(type, { a: 2 }))).toBe(result);
  expect(resultOf(custom(type, { a: 1 }), undefined)).toBe(result);
});

test('a Service has the sign of the pods that it selects', () => {
  const [before, after] = [80, 81].map((port) => service({ ports: [{ name: 'a', port }] }));
  expect(resultOf(before, after, deployment())).toBe('none, judged');
  expect(resultOf(before, after, statefulSet())).toBe('likely, not judged');
  expect(resultOf(before, after)).toBe('unknown, not judged');
});

test('an autoscaler has the sign of the workload that it scales', () => {
  const scaling = (kind: string, least: number) =>
    custom('keda.sh/ScaledObject', { scaleTargetRef: { kind, name: 'store' }, minReplicaCount: least });
  expect(resultOf(scaling('Deployment', 3), scaling('Deployment', 1), deployment())).toBe('none, judged');
  expect(resultOf(scaling('StatefulSet', 3), scaling('StatefulSet', 1), statefulSet())).toBe('likely, not judged');
});

test('a ConfigMap has the sign of the workloads and releases that read it', () => {
  const [before, after] = ['1', '2'].map((a) => configMap({ a }));
  const release = helmRelease('mongodb', {}, { valuesFrom: [{ kind: 'ConfigMap', name: 'settings' }] });
  expect(resultOf(before, after, deployment({ template: reading('a') }))).toBe('none, judged');
  expect(resultOf(before, after, release)).toBe('likely, judged');
});

test('an encrypted Secret with the values of a database is not judged', () => {
  const [before, after] = ['a', 'b'].map((values) => custom('bitnami.com/SealedSecret', { encryptedData: { values } }));
  const release = helmRelease('mongodb', {}, { valuesFrom: [{ kind: 'Secret', name: 'it' }] });
  expect(resultOf(before, after, release)).toBe('likely, not judged');
});

test.each([
  ['cert-manager', 'none, judged'],
  ['postgresql', 'likely, not judged'],
  ['shop', 'unknown, not judged'],
])('another version of the chart %s in a source of Flux is: %s', (chart, result) => {
  const [before, after] = ['1', '2'].map((tag) =>
    custom('source.toolkit.fluxcd.io/OCIRepository', { url: `oci://example.com/${chart}`, ref: { tag } }),
  );
  const release = custom('helm.toolkit.fluxcd.io/HelmRelease', { chartRef: { kind: 'OCIRepository', name: 'it' } });
  expect(resultOf(before, after, release)).toBe(result);
});

describe('the output', () => {
  let folders: Folders;
  beforeEach(() => {
    folders = new Folders();
  });
  afterEach(() => folders.remove());

  const mixed = (a: number) => [
    deployment({ template: image(`${a}`) }),
    ...['a', 'b', 'c'].map((name) => custom('example.com/Widget', { a }, name)),
    custom('rds.services.k8s.aws/DBInstance', { a }, 'orders'),
  ];

  test('names the database first, and counts the unknown objects', () => {
    const { out } = folders.compare(mixed(1), mixed(2));
    expect(out).toMatch(/^.*\n\nDBInstance shop\/orders/);
    expect(out).toContain('not judged: 3 other objects or files without a sign of data changed; --all lists them\n');
    for (const format of [[], ['--markdown'], ['--github']]) {
      expect(folders.check(...format).out).not.toContain('Widget');
      expect(folders.check(...format, '--all').out).toContain('Widget shop/c');
      expect(folders.check(...format, '--strict').out).toContain('Widget shop/c');
    }
    expect(folders.check('--markdown').out).toMatch(/DBInstance[^]*<details>/);
    expect(JSON.parse(folders.check('--json').out).findings.filter(({ judged }: any) => !judged)).toHaveLength(4);
  });

  test('is no comment for an application without data, unless a rule fails', () => {
    const [before, after] = ['1', '2'].map((tag) => [deployment({ template: image(tag) })]);
    expect(folders.compare(before, after, '--markdown', '--strict')).toMatchObject({ exitCode: 0, out: '' });
    expect(folders.check('--markdown', '--all').out).toContain('rolling restart');
    const otherSelector = [deployment({ selector: { matchLabels: { app: 'other' } } })];
    expect(folders.compare(before, otherSelector, '--markdown').out).toContain('must not be applied');
  });

  test('is a comment for an unknown object', () => {
    const [before, after] = [1, 2].map((a) => [custom('example.com/Widget', { a })]);
    expect(folders.compare(before, after, '--markdown').out).toContain('1 other object or file');
  });
});
