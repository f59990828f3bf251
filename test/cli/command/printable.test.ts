/*
 * Plants marked secrets and control characters in the input of each command, and searches all that it prints.
 */

import { existsSync, readFileSync } from 'fs';
import { join } from 'path';
import * as fc from 'fast-check';
import { CommandResult } from '../../../src/cli/command/result';
import { COMMAND_NAMES, run } from '../../../src/cli/main';
import * as preflight from '../../../src/cli/preflight/cli';
import * as status from '../../../src/cli/status/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Folders } from '../check/folders';
import { FakeCluster } from '../cluster/fake-cluster';
import { configMap, deployment, resource, statefulSet } from '../model/manifests';
import { application, helmRelease } from '../repository/owners';

/** Each secret begins and ends with it, so that a truncated one is found too. */
const MARK = 'zq7';
let secrets: string[];
beforeAll(async () => {
  const texts = await fc.sample(fc.stringMatching(/^[\w.+/=!*%-]{4,70}$/), { seed: 1, numRuns: 8 });
  secrets = texts.map((text) => `${MARK}${text}${MARK}`);
});
const CONTROLS = '\x1b[2K\r\x9b1m\u202e\u2066\b';

function manifests(secret: string, version: number, text: string = ''): KubeObject[] {
  const url = `postgres://web:${secret}@db-${version}/shop`;
  const values = {
    auth: { password: secret },
    env: [{ key: 'API_TOKEN', value: secret }],
    extraObjects: [{ kind: 'Secret', metadata: { name: 'extra' }, data: { login: secret } }],
    configuration: `url: ${url}\nadmin:\n  password: ${secret}\n`,
    note: `${text}${version}`,
  };
  const source = {
    repoURL: `https://web:${secret}@charts.example.com`,
    chart: 'mysql',
    targetRevision: `${version}.0.0`,
  };
  const objects = [
    statefulSet('db', 'postgres:17.5', {
      env: { POSTGRES_PASSWORD: secret, PS1: `${text}${version}`, PGDATA: `/data/${text}${version}` },
      args: ['-c', `primary_conninfo=host=a password=${secret}`],
    }),
    statefulSet('queue', 'redis:7.4.1', { args: ['--appendonly', 'yes', '--requirepass', secret] }),
    statefulSet('carts', 'redis:7.4.1', { args: ['/etc/config/redis.conf'], config: 'carts' }),
    configMap('carts', { 'redis.conf': `appendonly yes\nrequirepass ${secret}\nuser web on >${secret} +@all\n` }),
    statefulSet('events', 'apache/kafka:4.0.0', {
      env: {
        KAFKA_SASL_JAAS_CONFIG: `PlainLoginModule required password="${secret}";`,
        KAFKA_OPTS: `-Dkey.password=${secret}`,
      },
    }),
    deployment(`web${text}`, `web:${version}${text}`, {
      env: { DATABASE_URL: url },
      args: ['sh', '-c', `mysql -p${secret} && serve --api-key=${secret}`],
    }),
    statefulSet(`cache${text}`, `valkey:8.${version}`, { volume: { nfs: { server: url, path: '/' } } }),
    { ...resource('v1/Secret', 'login', undefined), stringData: { anything: secret } },
    {
      ...configMap('existing', { name: `legacy${text}`, system: 'postgresql', address: url, level: 'connect' }),
      metadata: { name: 'existing', labels: { 'cdk8s-data/existing': 'true' } },
    },
    resource('postgresql.cnpg.io/v1/Cluster', 'orders', {
      instances: 1,
      storage: { size: '1Gi', storageClass: url },
      bootstrap: { initdb: { postInitSQL: [`ALTER ROLE web PASSWORD '${secret}'`] } },
    }),
    helmRelease('wiki', 'postgresql', { values }),
    application('blog', { ...source, helm: { parameters: [{ name: 'auth.rootPassword', value: secret }] } }),
  ];
  return objects.map((object) => ({ ...object, metadata: { ...object.metadata, namespace: 'shop' } }));
}

let folders: Folders;
beforeEach(() => {
  folders = new Folders();
});
afterEach(() => folders.remove());

/** YAML allows control characters only as escape sequences. */
const toJson = (object: KubeObject) => `${JSON.stringify(object).replaceAll('\x9b', '\\u009b')}\n`;

/** Returns all that the commands print and write, by command line. */
async function outputsOf(before: KubeObject[], after: KubeObject[], argument: string): Promise<Map<string, string>> {
  const [previous, next] = [before, after].map((objects, i) => folders.write(`${i}/all.yaml`, ...objects.map(toJson)));
  const page = join(folders.home, 'page.html');
  const formats = (words: string[], ...options: string[]) => [words, ...options.map((option) => [...words, option])];
  const lines = [
    ...formats(['check', '--all', '--previous', previous, next], '--json', '--markdown', '--github'),
    ...formats(['survives', '--all', next], '--json', '--markdown', '--github', `--html=${page}`),
    ...formats(['cost', next], '--json', '--markdown'),
    ...formats(['cost', '--previous', previous, next], '--json', '--markdown'),
    ...formats(['access', next], '--json', '--markdown'),
    ...formats(['images', next], '--json'),
    ...formats(['decide', next], '--json'),
    ...COMMAND_NAMES.map((name) => [name, `--unknown=${argument}`]),
  ];
  const outputs = new Map<string, string>();
  const record = (words: string[], { out, err }: CommandResult) => outputs.set(words.join(' '), out + err);
  for (const words of lines) record(words, await run(words));
  const cluster = new FakeCluster(after);
  for (const words of formats([next], '--json')) {
    record(['preflight', ...words], await cluster.run(preflight.run, ...words));
  }
  for (const words of formats([], '--json')) record(['status', ...words], await cluster.run(status.run, ...words));
  cluster.failures = [[/apis/, `proxy ${argument} refused`]];
  record(['status', 'without a server'], await cluster.run(status.run));
  expect(existsSync(page)).toBe(true);
  expect(linesWith(outputs, /error in cdk8s-data itself/)).toEqual([]);
  return outputs.set('the page', readFileSync(page, 'utf8'));
}

function linesWith(outputs: Map<string, string>, pattern: RegExp): string[] {
  return [...outputs].flatMap(([command, text]) =>
    text.split('\n').flatMap((line) => (pattern.test(line) ? `${command}: ${line.slice(0, 400)}` : [])),
  );
}

test.each([0, 2, 4, 6])('no command prints a secret that changes, stays or is added (%d)', async (i) => {
  const [secret, next] = secrets.slice(i);
  const before =
    { 0: manifests(secret, 1), 2: manifests(next, 1), 4: [configMap('other', {})] }[i] ?? withoutSettings(secret);
  const outputs = await outputsOf(before, manifests(next, 2), `https://web:${secret}@example.com`);
  expect(linesWith(outputs, RegExp(MARK))).toEqual([]);
  expect(linesWith(outputs, /\(hidden\)/)).not.toEqual([]);
});

/** The same objects, to which a change adds whole lists and maps. */
function withoutSettings(secret: string): KubeObject[] {
  const omitted = ['env', 'args', 'data', 'stringData', 'values', 'helm', 'bootstrap'];
  return JSON.parse(JSON.stringify(manifests(secret, 1), (key, value) => (omitted.includes(key) ? undefined : value)));
}

test('a finding names the setting that it hides, and shows the rest of the value', () => {
  const { out } = folders.compare(manifests(secrets[0], 1), manifests(secrets[1], 2), '--all');
  expect(out).toContain('env[POSTGRES_PASSWORD].value: (hidden) -> (hidden)');
  expect(out).toContain('[requirepass]: (hidden) -> (hidden)');
  expect(out).toContain('postgres://(hidden)@db-1/shop -> postgres://(hidden)@db-2/shop');
});

test.each(['*', '|', '>', '!!int ', '[:', '"a" '])('the error for a password that begins with %s omits it', (start) => {
  folders.write('old/all.yaml', configMap('a', {}));
  folders.write(
    'new/all.yaml',
    `apiVersion: v1\nkind: Secret\nstringData:\n  a: ${start}${MARK}${start === '[:' ? ']' : ''}\n`,
  );
  const { exitCode, err } = folders.check();
  expect([exitCode, err]).toEqual([2, expect.stringContaining('all.yaml:4')]);
  expect(err).not.toContain(MARK);
});

test('no text of the input colours, overwrites, reverses or forges a line', async () => {
  const text = `${CONTROLS}\n::error::forged`;
  const [before, after] = [1, 2].map((version) => manifests('a', version, text));
  const outputs = await outputsOf(before, after, text);
  expect(linesWith(outputs, /[\p{Cc}\p{Bidi_Control}]/u)).toEqual([]);
  // a line break of the page is a space
  outputs.delete('the page');
  expect(linesWith(outputs, /^\s*::error::forged/)).toEqual([]);
  expect(linesWith(outputs, /\\u001b\[2K/)).not.toEqual([]);
  const [, json] = [...outputs].find(([command]) => /^check.*--json/.test(command))!;
  expect(JSON.parse(json).findings.map(({ is }: { is: unknown }) => is)).toContain(`${text}2`);
});
