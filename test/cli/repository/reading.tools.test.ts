import { rmSync, symlinkSync } from 'fs';
import { join } from 'path';
import { stringify } from 'yaml';
import { Checkout } from './checkout';
import { configMap, deployment, resource, statefulSet, ZONED } from '../model/manifests';

let repo: Checkout;
beforeEach(() => {
  repo = new Checkout();
});
afterEach(() => repo.remove());

const db = (replicas: number = 3) => statefulSet('db', 'etcd:3.6', { ...ZONED, replicas });
const report = () => JSON.parse(repo.survives('--json').out);
const namesOf = (items: { name: string }[]) => items.map(({ name }) => name);
const lineOf = (object: object, text: string) =>
  stringify(object)
    .split('\n')
    .findIndex((line) => line.includes(text)) + 1;

describe('survives', () => {
  test('judges folders apart that repeat a name, and prints equal findings once', () => {
    for (const [folder, replicas] of [
      ['a', 3],
      ['b', 3],
      ['c', 1],
    ] as const) {
      repo.write(`${folder}/db.yaml`, db(replicas));
    }
    const { exitCode, out } = repo.survives();
    expect([exitCode, ...out.split('\n\n')[0].split('\n')]).toEqual([
      0,
      expect.stringMatching(/^db .*node: serves.* in a\/\*, b\/\*$/),
      expect.stringMatching(/^db .*node: pauses.* in c\/\*$/),
    ]);
    expect(out.match(/node lost {2}/g)).toHaveLength(2);
  });

  test('does not join the servers of two stages', () => {
    for (const stage of ['dev', 'prod']) {
      repo.write(`${stage}/db.yaml`, statefulSet(`db-${stage}`, 'etcd:3.6', { labels: { app: 'db' } }));
    }
    expect(namesOf(report().systems)).toEqual(['db-dev', 'db-prod']);
  });

  test('finds the settings of a server in another folder if they have one definition', () => {
    repo.write('common/files.yaml', configMap('files', { 'my.cnf': 'datadir=/elsewhere' }));
    for (const stage of ['dev', 'prod']) {
      repo.write(`${stage}/db.yaml`, statefulSet('db', 'mysql:8.4', { config: 'files' }));
    }
    expect(report().systems[0].events.drain.reason).toContain('the data is in /elsewhere');
  });

  test('accepts a finding only in the environment of the entry', () => {
    for (const stage of ['dev', 'prod']) repo.write(`${stage}/db.yaml`, db(1));
    const accepted = repo.write('accepted', [
      { system: 'db', environment: join(repo.root, 'dev/*'), event: 'node-loss', verdict: 'pauses', reason: 'tests' },
    ]);
    expect(JSON.parse(repo.survives('--require', 'node', '--accepted', accepted, '--json').out).failures).toMatchObject(
      [{ environment: 'prod/*' }],
    );
  });

  test('has one line for skipped files, lists those that may define objects, and stops at none', () => {
    repo.write('db.yaml', db());
    for (const name of ['a', 'b', 'c', 'd', 'e']) repo.write(`${name}.json`, '{ // not even JSON');
    repo.write('broken.yaml', 'apiVersion: v1\nkind: [Service\n');
    repo.write('main.jsonnet', '{}');
    repo.write('db-values.yaml', { replicas: 3, extra: { apiVersion: 'v1' } });
    symlinkSync('loop.yaml', join(repo.root, 'loop.yaml'));
    symlinkSync('.', join(repo.root, 'again'));
    const { exitCode, out } = repo.survives();
    expect([exitCode, out]).toEqual([
      0,
      expect.stringContaining(
        '\nskipped 5 files with other content than manifests: a.json, b.json, c.json and 2 more\n',
      ),
    ]);
    expect(namesOf(report().notJudged).sort()).toEqual(['broken.yaml', 'db-values.yaml', 'main.jsonnet']);
  });

  test('names a manifest that its kustomization omits', () => {
    repo.write('db/db.yaml', db());
    repo.write('db/draft.yaml', statefulSet('draft', 'postgres:16.1'));
    repo.kustomization('db', { resources: ['db.yaml'] });
    expect(repo.survives().out).toContain('\nskipped 1 file that no kustomization names: db/draft.yaml\n');
  });

  const CLAIM = { volume: { persistentVolumeClaim: { claimName: 'files' } } };

  test.each([
    ['a release of Flux', resource('helm.toolkit.fluxcd.io/v2/HelmRelease', 'it', {}), 'is not in the input'],
    [
      'an application of Argo CD',
      resource('argoproj.io/v1alpha1/Application', 'it', { source: { path: 'elsewhere' } }),
      'outside of the input',
    ],
    [
      'an application that overrides a folder',
      resource('argoproj.io/v1alpha1/Application', 'it', { source: { path: 'apps', kustomize: {} } }),
      'outside of the input',
    ],
    ['an unknown kind', resource('example.com/v1/Store', 'it', {}), 'the kind is not known'],
    ['Prometheus', resource('monitoring.coreos.com/v1/Prometheus', 'it', {}), 'the kind is not known'],
    ['a workload with a claim', deployment('it', 'notes:1', CLAIM), 'it has a PVC'],
    ['a claim without a workload', resource('v1/PersistentVolumeClaim', 'it', {}), 'mounts the PVC'],
    [
      'a private image with the port of a database',
      deployment('it', 'example.com/store:1', { container: { ports: [{ containerPort: 5432 }] } }),
      'looks like a database',
    ],
    ['a private image with the name of one', deployment('it', 'example.com/orders-db:1'), 'looks like a database'],
    ['another database', deployment('it', 'influxdb:2'), 'no rules for'],
    [
      'a database in a DaemonSet',
      { ...deployment('it', 'redis:8'), kind: 'DaemonSet' },
      'only StatefulSets and Deployments',
    ],
    ['a stopped database', statefulSet('it', 'postgres:17', { replicas: 0 }), 'no replicas'],
  ])('lists %s as not judged', (_, object, reason) => {
    repo.write('apps/db.yaml', db());
    repo.write('other.yaml', object);
    expect(report().notJudged).toMatchObject([
      { name: `${object.kind}/it`, reason: expect.stringContaining(reason), file: 'other.yaml', line: 1 },
    ]);
    expect(repo.survives('--require', 'node')).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('passed for the judged systems, but 1 object or file'),
    });
    expect(repo.survives('--require', 'node', '--strict').exitCode).toBe(1);
  });

  test('does not list objects without data, or a release that only names a judged folder', () => {
    repo.write('apps/db.yaml', db(), deployment('web', 'web:1'));
    repo.write(
      'flux.yaml',
      resource('kustomize.toolkit.fluxcd.io/v1/Kustomization', 'apps', { path: './apps/' }),
      resource('monitoring.coreos.com/v1/PodMonitor', 'db', {}),
    );
    expect(repo.survives('--require', 'node', '--strict')).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('passed: no finding'),
    });
  });

  test('--strict prints entries that pass as soon as they have a reason', () => {
    repo.write('all.yaml', db(), deployment('notes', 'notes:1', CLAIM));
    const entries = repo
      .survives('--strict')
      .out.split('\n')
      .filter((line) => line.startsWith('- {'))
      .join('\n');
    expect(
      repo.survives('--strict', '--accepted', repo.write('accepted', entries.replace('""', 'has backups'))).exitCode,
    ).toBe(0);
  });

  test('reports a repository with only releases, but no requirement passes on it', () => {
    repo.write('db.yaml', resource('helm.toolkit.fluxcd.io/v2/HelmRelease', 'db', {}));
    expect([repo.survives().exitCode, repo.survives('--require', 'node').exitCode]).toEqual([0, 2]);
  });

  test('--github annotates the deciding field, and --markdown has a row for the system', () => {
    repo.write('a,b/db.yaml', db(1));
    const line = lineOf(db(1), 'replicas:');
    expect(repo.survives('--require', 'node', '--github').out).toContain(
      `::error file=a%2Cb/db.yaml,line=${line},title=db (etcd 3.6%2C 1 member)::node lost: pauses, because`,
    );
    expect(repo.survives('--require', 'node', '--markdown').out).toContain(
      '| `db`<br>etcd 3.6, 1 member | pauses (fails) | stops until repaired | pauses | pauses | **loses data** |',
    );
  });
});

describe('check --base', () => {
  const postgres = (image: string) => statefulSet('db', image, { env: { A: 'b' } });

  test('compares with a commit, and names the line of the field', () => {
    repo.write('k8s/db.yaml', configMap('a', {}), postgres('postgres:16'));
    repo.commit();
    expect(repo.check()).toEqual({ exitCode: 0, out: 'nothing changes\n', err: '' });
    repo.write('k8s/db.yaml', postgres('postgres:17'));
    const line = lineOf(postgres('postgres:17'), 'image:');
    expect(repo.check('k8s').out).toContain(
      `StatefulSet db (k8s/db.yaml:${line})\n  needs two steps (change/version-step)`,
    );
    expect(repo.check('k8s/db.yaml', '--github')).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining(`::error file=k8s/db.yaml,line=${line},title=needs two steps`),
    });
  });

  test('compares each environment with itself, and prints equal findings once', () => {
    for (const [stage, tag] of [
      ['dev', '17'],
      ['qa', '17'],
      ['prod', '16'],
    ]) {
      repo.write(`${stage}/db.yaml`, postgres(`postgres:${tag}`));
    }
    repo.commit();
    for (const stage of ['dev', 'qa']) repo.write(`${stage}/db.yaml`, postgres('postgres:18'));
    const changedFields = (...options: string[]) =>
      JSON.parse(repo.check('.', '--json', ...options).out).findings.filter(({ survivesLess }: any) => !survivesLess);
    expect(changedFields()).toMatchObject([{ rule: 'change/version-step', environments: ['dev/*', 'qa/*'] }]);
    const accepted = repo.write('accepted', [
      { object: 'StatefulSet db', rule: 'change/version-step', reason: 'tests', folder: 'dev' },
    ]);
    expect(changedFields('--accepted', accepted)).toMatchObject([
      { allowed: true },
      { allowed: false, environments: ['qa/*'] },
    ]);
  });

  test('follows a renamed folder, and adds a second environment without changing the first', () => {
    repo.write('k8s/db.yaml', db(3));
    repo.commit();
    repo.git('mv', 'k8s', 'prod');
    repo.write('dev/db.yaml', db(1));
    expect(JSON.parse(repo.check('.', '--json').out).findings).toMatchObject([
      { rule: 'change/added', environments: ['dev/*'] },
    ]);
  });

  test('finds a removed environment', () => {
    for (const stage of ['dev', 'prod']) repo.write(`${stage}/db.yaml`, db());
    repo.commit();
    rmSync(join(repo.root, 'prod'), { recursive: true });
    expect(repo.check().out).toContain('StatefulSet db (prod/db.yaml:1, in prod/*)\n  destroys data');
  });

  test.each(['values.yaml', 'main.jsonnet', 'chart/templates/_helpers.tpl', 'overlay/settings.env'])(
    'does not report that nothing changes if %s has changed',
    (file) => {
      repo.write('db.yaml', db());
      repo.write('chart/Chart.yaml', { apiVersion: 'v2', name: 'chart' });
      repo.kustomization('overlay', { configMapGenerator: [{ name: 'a', envs: ['settings.env'] }] });
      repo.write(file, 'a: 1\n');
      repo.commit();
      expect(repo.check('.', '--strict')).toMatchObject({
        exitCode: 0,
        out: expect.stringMatching(/^nothing changes\n/),
      });
      repo.write(file, 'a: 2\n');
      expect(repo.check()).toMatchObject({ exitCode: 0, out: expect.stringContaining('1 change was not judged') });
      expect([
        repo.check('.', '--strict').exitCode,
        repo.check('.', '--strict', '--allow', 'change/skipped-file').exitCode,
      ]).toEqual([1, 0]);
    },
  );

  test('does not take a manifest that became a template for a removed object, and refuses one that became broken', () => {
    repo.write('a.yaml', configMap('a', {}));
    repo.write('db.yaml', db());
    repo.commit();
    repo.write('db.yaml', `{{ if .Values.db }}\n${stringify(db())}{{ end }}\n`);
    expect(JSON.parse(repo.check('.', '--json').out).findings).toMatchObject([{ rule: 'change/skipped-file' }]);
    repo.write('db.yaml', `${stringify(db())}a: [\n`);
    expect(repo.check()).toMatchObject({ exitCode: 2, err: expect.stringContaining('db.yaml:') });
  });

  test('does not take manifests that git ignores for new ones', () => {
    repo.write('.gitignore', 'dist\n');
    repo.write('a.yaml', configMap('a', {}));
    repo.commit();
    repo.write('dist/db.yaml', db());
    expect(repo.check('dist')).toMatchObject({ exitCode: 2, err: expect.stringContaining('because git ignores it') });
    expect(repo.check().out).toContain('1 change was not judged');
  });

  test('names an unknown commit', () => {
    repo.write('db.yaml', db());
    expect(repo.check('.', '--base', 'origin/main')).toMatchObject({
      exitCode: 2,
      err: expect.stringContaining("got 'origin/main', expected a branch"),
    });
  });
});

test.each([
  ['brackets', `${'['.repeat(100_000)}${']'.repeat(100_000)}`],
  ['JSON', `${'{"a":'.repeat(100_000)}1${'}'.repeat(100_000)}`],
  ['lists', `${'- '.repeat(100_000)}a`],
  ['maps', `${Array.from({ length: 300 }, (_, i) => `${' '.repeat(i)}a:`).join('\n')} 1`],
])('deeply nested %s are refused with the limit', (_, text) => {
  rmSync(join(repo.root, '.git'), { recursive: true });
  repo.write('deep.yaml', text);
  expect(repo.survives()).toMatchObject({ exitCode: 2, err: expect.stringContaining('the limit is 200 levels') });
});
