import { rmSync, symlinkSync } from 'fs';
import { join } from 'path';
import { storeTemplate } from './chart-server';
import { Checkout } from './checkout';
import { application, helmRelease, kustomization, URL } from './owners';
import { compareSides } from '../../../src/cli/check/environments';
import { readSides } from '../../../src/cli/check/input/read-sides';
import { Sides } from '../../../src/cli/check/input/sides';
import { openCommit } from '../../../src/cli/repository/git';
import { hasUnchangedManifests } from '../../../src/cli/repository/unchanged';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { fc } from '../../seeded';
import { configMap, resource, statefulSet } from '../model/manifests';

let repo: Checkout;
beforeEach(() => {
  repo = new Checkout();
  for (const tool of ['helm', 'kustomize']) repo.install(tool);
});
afterEach(() => repo.remove());

const EDITS = [
  'an application',
  'a shared base',
  'a variable',
  'a shared file of values',
  'the source of a release',
  'the reference to values',
  'an operator is removed',
  'an owner is removed',
  'an owner is renamed',
  'a patch of the root',
  'a local chart',
  'the values of an Application',
  'a kustomization breaks',
  'a plain manifest',
  'an overlay is removed',
] as const;

type Edit = (typeof EDITS)[number];

function folder(path: string, objects: KubeObject[], fields: object = {}): void {
  repo.write(`${path}/all.yaml`, ...objects);
  repo.kustomization(path, { resources: ['all.yaml'], ...fields });
}

const inNamespace = (object: KubeObject, namespace: string) => ({
  ...object,
  metadata: { ...object.metadata, namespace },
});

/** Writes a repository in which most edits take effect in another folder than their own. */
function writeRepository(edits: readonly Edit[]): void {
  const pick = <Value>(edit: Edit, unedited: Value, edited: Value) => (edits.includes(edit) ? edited : unedited);
  const postgres = (edit: Edit) => `postgres:${pick(edit, '15.1', '16.1')}`;
  const app = (name: string, spec: object = {}) =>
    kustomization(name, `k8s/apps/${name}`, { targetNamespace: 'shop', ...spec });
  rmSync(join(repo.root, 'k8s'), { recursive: true, force: true });

  const noPruning = {
    patch: '[{"op": "replace", "path": "/spec/targetNamespace", "value": "b"}]',
    target: { name: 'crm' },
  };
  repo.write(
    'k8s/root.yaml',
    kustomization('root', 'k8s/owners', pick('a patch of the root', {}, { patches: [noPruning] })),
  );
  folder('k8s/owners', [
    resource('source.toolkit.fluxcd.io/v1/GitRepository', 'flux-system', { url: URL }, { namespace: 'flux-system' }),
    app('settings', { targetNamespace: undefined }),
    app('orders'),
    app('billing', { postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'variables' }] } }),
    app('wiki', { postBuild: { substitute: { app: 'wiki' } } }),
    app('forum'),
    app('values', { namePrefix: 'wi' }),
    app('sources'),
    app('operator'),
    app('ledger'),
    app('local'),
    app('broken'),
    kustomization(pick('an owner is renamed', 'crm', 'customers'), 'k8s/apps/crm', { targetNamespace: 'shop' }),
    ...pick('an owner is removed', [app('archive')], []),
  ]);
  folder('k8s/apps/settings', [inNamespace(configMap('variables', { image: postgres('a variable') }), 'flux-system')]);
  folder('k8s/apps/orders', [statefulSet('orders', postgres('an application'))]);
  folder('k8s/apps/billing', [statefulSet('billing', '${image}')]);
  folder('k8s/apps/archive', [statefulSet('archive', 'postgres:15.1')]);
  folder('k8s/base', [statefulSet('shared', postgres('a shared base'))]);
  repo.kustomization('k8s/apps/crm', { resources: ['../../base'] });
  for (const stage of pick('an overlay is removed', ['staging', 'prod'], ['prod'])) {
    repo.kustomization(`k8s/overlays/${stage}`, { resources: ['../../base'], namespace: stage });
  }

  const values = (image: string) => ({ 'values.yaml': `{ image: '${image}', persistence: { size: 1Gi } }` });
  folder('k8s/apps/values', [
    configMap('ki-values', values(postgres('a shared file of values'))),
    configMap('ki-old', values('postgres:14.1')),
  ]);
  const valuesFrom = (name: string) => [{ kind: 'ConfigMap', name }];
  folder('k8s/apps/wiki', [
    helmRelease('notes', 'generic', {
      valuesFrom: valuesFrom(pick('the reference to values', '${app}-values', '${app}-old')),
    }),
  ]);
  folder('k8s/apps/forum', [
    helmRelease('forum', '', { chart: undefined, chartRef: { kind: 'OCIRepository', name: 'store' } }),
  ]);
  const ref = { tag: pick('the source of a release', '15.1.0', '16.1.0') };
  folder('k8s/apps/sources', [
    resource('source.toolkit.fluxcd.io/v1/OCIRepository', 'store', { url: 'oci://example.com/store', ref }),
  ]);

  folder('k8s/apps/operator', [
    configMap('a', {}),
    ...pick('an operator is removed', [helmRelease('operator', 'mariadb-operator')], []),
  ]);
  folder('k8s/apps/ledger', [resource('k8s.mariadb.com/v1alpha1/MariaDB', 'ledger', {})]);

  repo.write('k8s/chart/Chart.yaml', { apiVersion: 'v2', name: 'local', version: '1.0.0' });
  repo.write('k8s/chart/templates/all.yaml', storeTemplate(pick('a local chart', '15.1', '16.1')));
  const sourceRef = { kind: 'GitRepository', name: 'flux-system', namespace: 'flux-system' };
  folder('k8s/apps/local', [helmRelease('local', '', { chart: { spec: { chart: 'k8s/chart', sourceRef } } })]);
  const valuesObject = { wait: pick('the values of an Application', 1, 2) };
  repo.write(
    'k8s/argo.yaml',
    application('reports', { path: 'k8s/chart', helm: { valuesObject, namespace: 'reports' } }),
  );

  const patches = pick('a kustomization breaks', [], [{ patch: 'kind: Absent\nmetadata: { name: a }' }]);
  folder('k8s/apps/broken', [statefulSet('broken', 'postgres:15.1')], { patches });
  repo.write('k8s/plain.yaml', statefulSet('plain', postgres('a plain manifest')));
}

function readChange(before: readonly Edit[], after: readonly Edit[]): (omitsUnaffected: boolean) => Sides {
  for (const tag of ['15.1', '16.1']) {
    repo.write(`../pulled/${tag}/Chart.yaml`, { apiVersion: 'v2', name: 'store', version: `${tag}.0` });
    repo.write(`../pulled/${tag}/templates/all.yaml`, storeTemplate(tag));
  }
  writeRepository(before);
  repo.commit();
  writeRepository(after);
  const charts = { folder: join(repo.root, '../pulled') };
  return (omits) => readSides({ previous: 'HEAD', isCommit: true, next: repo.root, charts }, omits);
}

test.each(EDITS)('the findings are those of the full comparison: %s', (edit) => {
  const read = readChange([], [edit]);
  const findings = compareSides(read(false));
  expect(findings).not.toEqual([]);
  expect(compareSides(read(true))).toEqual(findings);
});

test('the findings are those of the full comparison for any edits of any state', async () => {
  await fc.assert(
    fc.property(fc.subarray([...EDITS]), fc.subarray([...EDITS], { minLength: 1, maxLength: 3 }), (before, flipped) => {
      const read = readChange(
        before,
        EDITS.filter((edit) => before.includes(edit) !== flipped.includes(edit)),
      );
      expect(compareSides(read(true))).toEqual(compareSides(read(false)));
    }),
    { numRuns: Number(process.env.RUNS ?? 8), endOnFailure: true },
  );
}, 1_800_000);

test('a change of one application renders no other one', () => {
  const { after } = readChange([], ['an application'])(true);
  const names = after.environments.flatMap(({ objects }) => objects.filter(({ kind }) => kind === 'StatefulSet'));
  expect(names.map(({ metadata }) => metadata.name).sort()).toEqual(['orders', 'plain']);
});

describe('the manifests count as unchanged', () => {
  const isUnchanged = () => hasUnchangedManifests(openCommit('HEAD', join(repo.root, 'k8s')));

  beforeEach(() => {
    const configMapGenerator = [{ name: 'a', files: ['page=help.md', '../../shared/server.conf'] }];
    folder('k8s/db', [statefulSet('db', 'postgres:15.1')], { configMapGenerator });
    for (const file of ['k8s/db/help.md', 'shared/server.conf', 'k8s/chart/Chart.yaml']) repo.write(file, '');
    repo.write('.gitignore', 'ignored*\n');
    repo.commit();
  });

  test.each([
    'README.md',
    'k8s/db/README.md',
    'k8s/chart/README.md',
    'k8s/.github/ci.yaml',
    'package.json',
    'ignored/a.yaml',
  ])('after a change of %s', (file) => {
    repo.write(file, 'other');
    expect(isUnchanged()).toBe(true);
    expect(repo.check('k8s')).toMatchObject({ exitCode: 0, out: 'nothing changes\n' });
  });

  test.each([
    'k8s/db/all.yaml',
    'k8s/db/help.md',
    'shared/server.conf',
    'k8s/new.yaml',
    'k8s/ignored.yaml',
    'k8s/ignored/a.yaml',
    'k8s/chart/files/start.sh',
    'k8s/chart/.helmignore',
    'k8s/db/.argocd-source.yaml',
    'components/a/kustomization.yaml',
  ])('not after a change of %s', (file) => {
    repo.write(file, 'other');
    expect(isUnchanged()).toBe(false);
  });

  test('not after a file is removed', () => {
    rmSync(join(repo.root, 'k8s/db/all.yaml'));
    expect(isUnchanged()).toBe(false);
  });

  test('not with a link to a folder', () => {
    symlinkSync('../shared', join(repo.root, 'k8s/link'));
    repo.commit();
    expect(isUnchanged()).toBe(false);
  });
});
