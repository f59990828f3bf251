import { execFileSync } from 'child_process';
import { readdirSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { ChartServer, storeTemplate } from './chart-server';
import { Checkout, TOOLS } from './checkout';
import { application, helmRelease } from './owners';
import * as cost from '../../../src/cli/cost/cli';
import * as images from '../../../src/cli/images/cli';
import { chartCacheFolder } from '../../../src/cli/repository/remote-chart';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { resource } from '../model/manifests';

const HOMES = ['XDG_CACHE_HOME', 'HELM_CACHE_HOME', 'HELM_CONFIG_HOME', 'DOCKER_CONFIG'];
const environment = { ...process.env };

let server: ChartServer;
let repo: Checkout;
let digest: string;

beforeAll(async () => {
  server = await ChartServer.start();
  digest = server.publish('charts', '1.0.0', storeTemplate('16.2'));
  server.publish('charts', '2.0.0', storeTemplate('17.1'));
  server.publish('charts-fork', '1.0.0', storeTemplate('15.5'));
  server.publish('private', '1.0.0', storeTemplate('14.9'));
});
afterAll(() => server.stop());

beforeEach(() => {
  repo = new Checkout();
  repo.install('helm');
  for (const name of HOMES) process.env[name] = join(repo.root, '..', name);
  server.takeRequests();
});
afterEach(() => {
  repo.remove();
  process.env = { ...environment };
});

const source = (kind: string, spec: object) =>
  resource(`source.toolkit.fluxcd.io/v1/${kind}`, 'charts', spec, { namespace: 'shop' });

function fluxRelease(url: string, version: string, values: object = {}): KubeObject[] {
  const release = helmRelease('db', 'store', { values });
  release.spec.chart.spec.version = version;
  return [release, source('HelmRepository', { url })];
}

function ociRelease(url: string, ref: object): KubeObject[] {
  const chartRef = { kind: 'OCIRepository', name: 'charts' };
  return [helmRelease('db', '', { chart: undefined, chartRef }), source('OCIRepository', { url: `${url}/store`, ref })];
}

function argoRelease(repoURL: string, targetRevision: string, valuesObject: object = {}): KubeObject[] {
  return [application('db', { repoURL, chart: 'store', targetRevision, helm: { valuesObject } })];
}

const deploy = (objects: KubeObject[]) => repo.write('db.yaml', ...objects);
const listImages = (...words: string[]) => images.run([repo.root, ...words]);

test.each<[string, (path: string, version: string) => KubeObject[]]>([
  ['a HelmRepository', (path, version) => fluxRelease(`http://${path}/`, version)],
  ['a HelmRepository of a registry', (path, version) => fluxRelease(`oci://${path}`, version)],
  ['an OCIRepository', (path, tag) => ociRelease(`oci://${path}`, { tag })],
  ["an Application's repository", (path, version) => argoRelease(`http://${path}`, version)],
  ["an Application's registry", (path, version) => argoRelease(path, version)],
  ["an Application's oci:// URL", (path, version) => argoRelease(`oci://${path}/store`, version)],
])('--pull finds the major version of PostgreSQL in a chart from %s', (_, release) => {
  deploy(release(`${server.host}/charts`, '1.0.0'));
  repo.commit();
  deploy(release(`${server.host}/charts`, '2.0.0'));
  expect(repo.check()).toMatchObject({ exitCode: 0, out: expect.stringContaining('not judged') });
  expect(server.takeRequests()).toBe('');
  const result = repo.check('.', '--pull');
  expect(result).toMatchObject({ exitCode: 1, out: expect.stringContaining('postgres:16.2 -> postgres:17.1') });
  server.takeRequests();
  expect(repo.check('.', '--pull')).toEqual(result);
  expect(server.takeRequests()).toBe('');
});

test('survives, cost and images pull too', () => {
  deploy(fluxRelease(`http://${server.host}/charts`, '1.0.0'));
  expect(repo.survives().out).not.toContain('PostgreSQL');
  expect(repo.survives('--all').out).toContain('add --pull, or run helm pull, and name its folder with --charts');
  expect(server.takeRequests()).toBe('');
  expect(repo.survives('--pull').out).toContain('PostgreSQL 16.2');
  expect(cost.run([repo.root, '--pull']).out).toContain('store');
  expect(listImages('--pull')).toMatchObject({ out: 'postgres:16.2\n', err: '' });
});

test('a digest takes precedence over a tag', () => {
  deploy(ociRelease(`oci://${server.host}/charts`, { tag: '2.0.0', digest }));
  expect(listImages('--pull')).toMatchObject({ out: 'postgres:16.2\n', err: '' });
});

test('the cache separates charts with the same name and version', () => {
  const found = ['charts', 'charts-fork'].map((path) => {
    deploy(argoRelease(`http://${server.host}/${path}`, '1.0.0'));
    return listImages('--pull').out;
  });
  expect(found).toEqual(['postgres:16.2\n', 'postgres:15.5\n']);
});

describe('the cache', () => {
  const ARCHIVE = 'charts/store-1.0.0.tgz';
  const cachedArchives = () =>
    readdirSync(chartCacheFolder(), { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.tgz'));
  const served = (path: string) => {
    const content = server.replace(path, '');
    server.replace(path, content);
    return content;
  };
  beforeEach(() => deploy(argoRelease(`http://${server.host}/charts`, '1.0.0')));

  test.each<[string, () => Buffer | string, string]>([
    ['an error page', () => '<html>Down for maintenance</html>', 'the download is no chart'],
    ['half an archive', () => served(ARCHIVE).subarray(0, 250), 'the download is no chart'],
    ['another version', () => served('charts/store-2.0.0.tgz'), 'the download is the chart store 2.0.0'],
  ])('does not keep %s', (_, content, reason) => {
    const archive = server.replace(ARCHIVE, content());
    const { err } = listImages('--pull');
    server.replace(ARCHIVE, archive);
    expect([err, cachedArchives()]).toEqual([expect.stringContaining(reason), []]);
    expect(listImages('--pull')).toMatchObject({ out: 'postgres:16.2\n', err: '' });
  });

  test('starts helm only to render a chart that it has', () => {
    listImages('--pull');
    rmSync(join(process.env.PATH!, 'helm'));
    const calls = repo.fake('helm', '');
    listImages('--pull');
    expect(calls().match(/^(pull|show|template) /gm)).toEqual(['template ']);
  });

  test('replaces an archive that is broken', () => {
    listImages('--pull');
    writeFileSync(join(chartCacheFolder(), cachedArchives()[0]), '<html>');
    expect(listImages('--pull')).toMatchObject({ out: 'postgres:16.2\n', err: '' });
  });
});

describe('a folder with charts', () => {
  const supply = (...versions: string[]) => {
    for (const version of versions) {
      const folder = `../pulled/store-${version}`;
      repo.write(`${folder}/Chart.yaml`, { apiVersion: 'v2', name: 'store', version });
      repo.write(`${folder}/templates/all.yaml`, storeTemplate(`1${version.slice(0, 3)}`));
    }
    return ['--charts', join(repo.root, '../pulled')];
  };
  const url = () => `http://${server.host}/charts`;

  test('gives each range its newest chart, with a doubt', () => {
    const charts = supply('1.4.0', '1.2.0', '2.1.0');
    deploy(fluxRelease(url(), '1.x'));
    repo.commit();
    deploy(fluxRelease(url(), '2.x'));
    expect(repo.check('.', ...charts)).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/postgres:11\.4 -> postgres:12\.1[^]*is a range/),
    });
  });

  test('gives no chart outside of the range, but --pull may', () => {
    const charts = supply('1.4.0');
    deploy(argoRelease(url(), '2.x', { wait: 1 }));
    repo.commit();
    deploy(argoRelease(url(), '2.x', { wait: 2 }));
    expect(repo.check('.', '--strict', ...charts)).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining('has the chart store in 1.4.0, but not in the version 2.x'),
    });
    expect(listImages('--pull', ...charts).out).toBe('postgres:17.1\n');
  });

  test.each([{}, { tag: '1.0.0' }])('does not pass another digest beside %j', (ref) => {
    const charts = supply('1.0.0');
    deploy(ociRelease(`oci://${server.host}/charts`, { ...ref, digest: 'sha256:0a' }));
    repo.commit();
    deploy(ociRelease(`oci://${server.host}/charts`, { ...ref, digest }));
    expect(repo.check('.', '--strict', ...charts)).toMatchObject({
      exitCode: 1,
      out: expect.stringContaining("can't be verified"),
    });
    expect(listImages('--pull', ...charts).out).toBe('postgres:16.2\n');
  });
});

test('the login of helm repo add is used', () => {
  const url = `http://${server.host}/private`;
  deploy(argoRelease(url, '1.0.0'));
  expect(listImages('--pull').err).toContain('401');
  execFileSync(TOOLS.helm, ['repo', 'add', 'company', url, '--username=user', '--password=secret'], {
    env: process.env,
  });
  expect(listImages('--pull').out).toBe('postgres:14.9\n');
});

test.each([
  ['an Application', [application('db', { path: 'shop' })]],
  ['no owner', []],
])('the dependencies of a local chart with %s are pulled, in the version of Chart.lock', (_, owners) => {
  const dependency = { name: 'store', repository: `http://${server.host}/charts` };
  const dependencies = [{ ...dependency, version: '>=1.0.0' }];
  repo.write('shop/Chart.yaml', { apiVersion: 'v2', name: 'shop', version: '1.0.0', dependencies });
  deploy(owners);
  expect(listImages('--pull')).toMatchObject({ out: 'postgres:17.1\n', err: expect.stringContaining('is a range') });
  repo.write('shop/Chart.lock', { dependencies: [{ ...dependency, version: '1.0.0' }] });
  expect(listImages('--pull')).toMatchObject({ out: 'postgres:16.2\n', err: expect.not.stringContaining('range') });
  repo.write('shop/Chart.lock', { dependencies: [{ ...dependency, version: '0.9.0' }] });
  expect(listImages('--pull').out).toBe('postgres:17.1\n');
});

describe.each([
  ['Flux', fluxRelease],
  ['Argo CD', argoRelease],
])('with %s', (_, release) => {
  test('a repository that only the change names is not asked, unless the user lists it', () => {
    const [known, fork] = ['charts', 'charts-fork'].map((path) => `http://${server.host}/${path}`);
    deploy(release(known, '1.0.0'));
    repo.commit();
    deploy(release(fork, '1.0.0'));
    const { out } = repo.check('.', '--pull', '--pull-from', known);
    expect(out).toContain(`add --pull-from ${fork}`);
    expect(out).not.toMatch(/can be applied|destroys data/);
    expect(server.takeRequests()).not.toContain('fork');
    expect(repo.check('.', '--pull', '--pull-from', fork).out).toContain('postgres:16.2 -> postgres:15.5');
  });

  test.each(['charts/../charts-fork', 'charts/%2e%2e/charts-fork', 'charts?a=b'])(
    'the path %s is not asked',
    (path) => {
      deploy(release(`http://${server.host}/${path}`, '1.0.0'));
      expect(listImages('--pull-from', `http://${server.host}/charts`).err).toContain('no plain URL');
      expect(server.takeRequests()).toBe('');
    },
  );

  test('a version that is missing is not judged', () => {
    deploy(release(`http://${server.host}/charts`, '1.0.0'));
    repo.commit();
    deploy(release(`http://${server.host}/charts`, '3.0.0'));
    const { out, exitCode } = repo.check('.', '--pull');
    expect(out).toMatch(/^.*1 change was not judged[^]*the chart store 3\.0\.0 can't be pulled from http:/);
    expect([exitCode, repo.check('.', '--pull', '--strict').exitCode]).toEqual([0, 1]);
    expect(repo.survives('--pull').out).toContain("not judged: the chart store 3.0.0 can't be pulled");
  });

  test('a range gets the newest version, but no all-clear', () => {
    const change = (version: string) => {
      deploy(release(`http://${server.host}/charts`, version, { wait: 1 }));
      repo.commit();
      deploy(release(`http://${server.host}/charts`, version, { wait: 2 }));
      return repo.check('.', '--pull').out;
    };
    expect(change('2.0.0')).toContain('can be applied');
    expect(change('>=1.0.0')).toMatch(/^.*1 change was not judged[^]*minReadySeconds[^]*is a range[^\n]*store-2\.0\.0/);
    expect(repo.survives('--pull').out).toMatch(/PostgreSQL 17\.1[^]*Pin the version/);
  });
});

test('a failed pull is no all-clear for a chart without data', () => {
  const release = (replicas: number) => {
    const objects = argoRelease(`http://${server.host}/charts`, '1.0.0', { replicas });
    objects[0].spec.source.chart = 'traefik';
    return objects;
  };
  deploy(release(1));
  repo.commit();
  deploy(release(2));
  expect(repo.check().out).toContain('can be applied');
  expect(repo.check('.', '--pull').out).toMatch(/can't be pulled[^]*not judged/);
});

test('a missing helm and a cache that is a file are reasons', () => {
  deploy(argoRelease(`http://${server.host}/charts`, '1.0.0'));
  process.env.XDG_CACHE_HOME = repo.write('../cache', '');
  expect(listImages('--pull').err).toContain("the cache can't be written");
  process.env.PATH = '';
  expect(listImages('--pull').err).toContain('helm is not installed');
});

test('a --pull-from with a login is refused, and not printed', () => {
  const { exitCode, err } = repo.survives('--pull-from', `http://user:secret@${server.host}`);
  expect([exitCode, err]).toEqual([2, expect.not.stringContaining('secret')]);
});
