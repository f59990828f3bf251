import { ApiObject, App, Chart, YamlOutputType } from 'cdk8s';
import { Deployment, Env, EnvValue } from 'cdk8s-plus-27';
import {
  GeneratedSecret,
  GeneratedSecretProps,
  GitOpsLayout,
  GitOpsTool,
  PostgresCluster,
  PostgresVersion,
  RandomValue,
  SecretSync,
} from '../../src';
import { compareManifests } from '../../src/cli/check/compare';
import { KubeObject } from '../../src/core/manifests/kube-object';
import { Fields } from '../../src/core/manifests/value';
import { manifestsOf } from '../cli/cluster/installed';
import { clusterWith, entryOf, statusOf } from '../cli/status/programs';
import { warningsOf } from '../warnings';

const KEYS = { 'fernet-key': RandomValue.base64Url(32) };
const image = 'registry.example.com/web:1';

const addCluster = (chart: Chart) =>
  PostgresCluster.development(chart, 'db', { version: PostgresVersion.V17, secretSync: SecretSync.externalSecrets() });
const addKeys = (chart: Chart, props: Partial<GeneratedSecretProps> = {}) =>
  new GeneratedSecret(chart, 'keys', { keys: KEYS, encrypts: [], ...props });
const podOfJob = (objects: KubeObject[]): Fields =>
  objects.find(({ kind, metadata }) => kind === 'Job' && metadata.name.startsWith('keys-generate'))!.spec.template.spec;
const variablesOf = (pod: Fields) =>
  Object.fromEntries(pod.containers[0].env.map(({ name, value, valueFrom }: Fields) => [name, value ?? valueFrom]));

test('the manifests have no Secret, and the Job may read and change only its own', () => {
  const objects = manifestsOf(addKeys);
  expect(objects.map(({ kind }) => kind)).not.toContain('Secret');
  const { rules } = objects.find(({ kind }) => kind === 'Role')!;
  expect(rules.filter(({ resourceNames }: Fields) => !resourceNames).flatMap(({ verbs }: Fields) => verbs)).toEqual([
    'create',
    'create',
  ]);
  expect(variablesOf(podOfJob(objects))).toMatchObject({ SECRET: 'keys', KEYS: 'fernet-key=base64Url:32' });
});

test('the Job logs in to each database, also from another namespace with egress rules', () => {
  const objects = manifestsOf(
    (chart) => {
      const db = addCluster(new Chart(chart.node.root, 'data', { namespace: 'data' }));
      addKeys(chart, { encrypts: [db.addDatabase('orders'), db.addDatabase('notes')] });
    },
    { egress: {} },
  );
  expect(variablesOf(podOfJob(objects))).toMatchObject({
    DATABASES: 'DB0_:new DB1_:new',
    DB0_PGDATABASE: 'orders',
    DB1_PGDATABASE: 'notes',
    DB1_PGPASSWORD: { secretKeyRef: { name: 'keys.db.data' } },
  });
  expect(objects.map(({ metadata }) => metadata.name)).toContainEqual(expect.stringMatching(/^db-egress-of-keys/));
});

test.each<[string, (chart: Chart) => unknown, RegExp]>([
  ['no key', (chart) => addKeys(chart, { keys: {} }), /at least one key/],
  ['a key with a space', (chart) => addKeys(chart, { keys: { 'a b': RandomValue.hex(32) } }), /letters, digits/],
  ['a short value', () => RandomValue.hex(4), /RandomValue\.hex\(32\)/],
  ['a name that is no name', (chart) => addKeys(chart, { secretName: "it's" }), /secretName: 'it-s'/],
  [
    'a value in abandonedKeys',
    (chart) => addKeys(chart, { abandonedKeys: ['hunter2'] }),
    /^(?!.*hunter2).*no fingerprint/s,
  ],
])('%s is refused', (_, declare, message) => {
  expect(() => manifestsOf(declare)).toThrow(message);
});

test('a grant may not write to the Secret, because pods would start without the keys', () => {
  const chart = new Chart(new App(), 'shop', { namespace: 'shop' });
  const secret = { name: addKeys(chart).secretName, keys: { password: '{password}' } };
  addCluster(chart)
    .addDatabase('orders')
    .grantRead(new Deployment(chart, 'web', { containers: [{ image }] }), { secret });
  expect(() => App.of(chart).synthYaml()).toThrow(/another secret\.name/);
});

test.each([
  ['the same chart', true, 'Sync'],
  ['another chart of the layout', false, undefined],
])('a pre-install hook that reads the Secret of %s does not block Argo CD', (_, isSameChart, phase) => {
  const app = new App({ yamlOutputType: YamlOutputType.FOLDER_PER_CHART_FILE_PER_RESOURCE });
  const charts = ['web', ...(isSameChart ? [] : ['keys'])].map((id) => new Chart(app, id, { namespace: 'shop' }));
  const envFrom = [{ secretRef: { name: addKeys(charts.at(-1)!).secretName } }];
  const hook = new ApiObject(charts[0], 'migrate', {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: 'migrate', annotations: { 'helm.sh/hook': 'pre-install' } },
    spec: { template: { spec: { containers: [{ name: 'main', image, envFrom }] } } },
  });
  const tool = GitOpsTool.argoCd({ repository: 'https://git.example.com/shop.git' });
  new GitOpsLayout(app, 'layout', { tool, workloads: charts, existingNamespaces: ['shop'] });
  expect(warningsOf(() => app.synthYaml()).filter((one) => one.includes('the Secret keys'))).toHaveLength(
    Number(isSameChart),
  );
  expect(hook.toJson().metadata.annotations['argocd.argoproj.io/hook']).toBe(phase);
});

interface Program extends Partial<GeneratedSecretProps> {
  /** How the workload gets its key. */
  readonly reads?: 'fernet-key' | 'other-key' | 'whole' | 'literal' | 'nothing';
}

function program({ reads = 'fernet-key', ...props }: Program = {}): KubeObject[] {
  return manifestsOf((chart) => {
    const { secret } = addKeys(chart, props);
    const web = new Deployment(chart, 'web', { metadata: { name: 'web' }, containers: [{ image }] });
    const { env } = web.containers[0];
    if (reads === 'whole') {
      env.copyFrom(Env.fromSecret(secret));
    } else if (reads !== 'nothing') {
      env.addVariable('K', reads === 'literal' ? EnvValue.fromValue('hunter2') : secret.envValue(reads));
    }
  });
}

describe('check', () => {
  const TWO_KEYS = { ...KEYS, 'other-key': RandomValue.hex(32) };
  const [one, two] = ['0123456789ab', 'ba9876543210'];

  test.each<[string, Program, Program]>([
    ['the Secret is renamed', {}, { secretName: 'keys2' }],
    ['a Secret that is read as a whole is renamed', { reads: 'whole' }, { reads: 'whole', secretName: 'keys2' }],
    ['the variable gets another key', {}, { keys: TWO_KEYS, reads: 'other-key' }],
    ['the variable is removed', {}, { reads: 'nothing' }],
    ['a generated key replaces a value', { reads: 'literal' }, {}],
    ['a key is abandoned', {}, { abandonedKeys: [one] }],
    ['a further key is abandoned', { abandonedKeys: [one] }, { abandonedKeys: [one, two] }],
  ])('stops the change if %s', (_, before, after) => {
    const findings = compareManifests(program(before), program(after));
    expect(findings.map(({ rule }) => rule)).toContain('change/key');
    expect(JSON.stringify(findings)).not.toContain('hunter2');
  });

  test.each<[string, Program, Program]>([
    ['a key is added', { reads: 'whole' }, { reads: 'whole', keys: TWO_KEYS }],
    ['a workload begins to read a key', { reads: 'nothing' }, {}],
    ['an unused key is removed', { keys: TWO_KEYS }, {}],
    ['a fingerprint is removed', { abandonedKeys: [one, two] }, { abandonedKeys: [two] }],
  ])('passes the change if %s', (_, before, after) => {
    expect(compareManifests(program(before), program(after)).map(({ rule }) => rule)).not.toContain('change/key');
  });
});

describe('status', () => {
  test('counts it as installed and healthy', async () => {
    expect(await entryOf(clusterWith(program()), 'keys')).toMatchObject({ state: 'healthy', problems: [] });
  });

  test('asks for the copy of a deleted Secret, and not for a new value', async () => {
    const cluster = clusterWith(program());
    cluster.remove('Secret', 'keys');
    const text = (await statusOf(cluster)).replace(/\s+/g, ' ');
    expect(text).toContain('restore it from your copy');
    expect(text).not.toContain('kubectl delete');
  });
});

test('a workload that needs a key that is not generated gets a warning, until the key is declared', () => {
  const warnings = (keys: Record<string, RandomValue>, optional?: boolean) =>
    warningsOf(() =>
      manifestsOf((chart) => {
        const SALT = addKeys(chart, { keys }).secret.envValue('salt', { optional });
        new Deployment(chart, 'web', { containers: [{ image, envVariables: { SALT } }] });
      }),
    );
  expect(warnings(KEYS)).toEqual([expect.stringContaining("'salt': RandomValue.hex(32)")]);
  expect(warnings({ ...KEYS, salt: RandomValue.hex(32) })).toEqual([]);
  expect(warnings(KEYS, true)).toEqual([]);
});
