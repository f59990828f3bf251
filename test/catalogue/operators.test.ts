import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart } from 'cdk8s';
import { operatorsMarkdown } from '../../build/operators-md';
import { OPERATOR_CATALOGUE } from '../../src/catalogue/operators';
import { compareVersions } from '../../src/core/props/version';
import { argoHelmApplication, fluxRelease } from '../../src/operators/install/helm';
import { Installation } from '../../src/operators/install/installation';
import { isVersion, findReleaseSource } from '../../src/operators/vendor/entry';
import { BROOM } from '../operators/vendor/stand-ins';

const ROOT = join(__dirname, '../..');

test('the code for vendored releases contains no names of operators', () => {
  const files = ['src/operators/vendor', 'src/cli/vendor'].flatMap((folder) =>
    readdirSync(join(ROOT, folder)).map((name) => join(folder, name)),
  );
  for (const file of files) {
    // cert-manager is allowed, because releases of other operators contain its resources
    const code = readFileSync(join(ROOT, file), 'utf8').replaceAll(/^ *(\*|\/\*\*|\/\/).*$/gm, '');
    expect([file, code]).not.toEqual([file, expect.stringMatching(/strimzi|kafka|prometheus/i)]);
  }
});

describe.each(OPERATOR_CATALOGUE.map((entry) => [entry.name, entry] as const))('%s', (name, entry) => {
  test('has a valid catalogue entry', () => {
    expect(name).toMatch(/^[a-z0-9-]+$/);
    expect([...entry.sources].sort((a, b) => compareVersions(b.since, a.since))).toEqual(entry.sources);
    expect(
      entry.sources.every(
        ({ manifestsUrl }) => manifestsUrl === undefined || /^https:\/\/.*\{version\}/.test(manifestsUrl),
      ),
    ).toBe(true);
    expect([...entry.crdNames].sort()).toEqual(entry.crdNames);
    expect(entry.checkedVersions.length).toBeGreaterThan(0);
    for (const version of entry.checkedVersions) {
      expect([version, isVersion(version), findReleaseSource(entry, version)]).toEqual([
        version,
        true,
        expect.anything(),
      ]);
    }
  });
});

test('the tables of docs/gitops.md are up to date: npm run generate', () => {
  const page = readFileSync(join(ROOT, 'docs/gitops.md'), 'utf8');
  expect(page).toContain('`strimzi`');
  expect(page).toBe(operatorsMarkdown(page));
});

test('versions are compared as numbers', () => {
  expect(['1.10.0', '1.9.9', '0.99.0', '1.10.1'].sort(compareVersions)).toEqual([
    '0.99.0',
    '1.9.9',
    '1.10.0',
    '1.10.1',
  ]);
});

test('several pods of an operator without leader election are refused', () => {
  const chart = new Chart(new App(), 'operators', { namespace: 'cleaning' });
  expect(
    () =>
      new Installation(
        chart,
        { ...BROOM, sources: [{ ...BROOM.sources[0], minKubernetesMinor: 27 }] },
        { version: '2.0.0', replicas: 2 },
        () => {
          throw new Error('too late');
        },
      ),
  ).toThrow(
    'operators: replicas: got 2, expected 1, because the pods of broom have no leader election and would interfere with each other\n  fix: replicas: 1',
  );
});

describe('a chart from an https repository is installed', () => {
  const helm = { chart: BROOM.chart!, version: '2.0.0', name: 'broom', namespaceName: 'cleaning', values: { a: 1 } };

  test('by Argo CD', () => {
    expect(argoHelmApplication(helm, { namespaceName: 'argocd', project: 'default' }).spec.source).toEqual({
      repoURL: 'https://charts.example.com',
      chart: 'broom',
      targetRevision: 'v2.0.0',
      helm: { releaseName: 'broom', valuesObject: { a: 1 } },
    });
  });

  test('by Flux', () => {
    const [repository, release] = fluxRelease(helm, 600);
    expect(repository).toEqual({
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind: 'HelmRepository',
      metadata: { name: 'broom', namespace: 'cleaning' },
      spec: { interval: '600s', url: 'https://charts.example.com' },
    });
    expect(release.spec).toEqual({
      chart: { spec: { chart: 'broom', version: 'v2.0.0', sourceRef: { kind: 'HelmRepository', name: 'broom' } } },
      install: { crds: 'CreateReplace' },
      upgrade: { crds: 'CreateReplace' },
      interval: '600s',
      releaseName: 'broom',
      values: { a: 1 },
    });
  });
});
