import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { App, Chart } from 'cdk8s';
import { Deployment } from 'cdk8s-plus-27';
import {
  Certificates,
  GeneratedSecret,
  RandomValue,
  Platform,
  PostgresCluster,
  PostgresVersion,
  Failure,
  KafkaCluster,
  KafkaVersion,
} from '../../../src';
import { run } from '../../../src/cli/preflight/cli';
import { checkSecrets } from '../../../src/cli/preflight/references';
import { readRequirements } from '../../../src/cli/preflight/requirements';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { appsOf, NAMES } from '../../examples/programs';
import { EXAMPLES } from '../../examples/snapshot';
import { Folders } from '../check/folders';
import { FakeCluster } from '../cluster/fake-cluster';
import { condition, installed, manifestsOf, moveToDefaultPlace, readyPod, site, stored } from '../cluster/installed';
import { deployment } from '../model/manifests';
import { CLOUDNATIVE_PG, KAFKA, POSTGRES, VALKEY } from '../status/programs';

const folders = new Folders();
afterAll(() => folders.remove());

const WITH_KEYS = manifestsOf((chart) => {
  const { secret } = new GeneratedSecret(chart, 'keys', { keys: { key: RandomValue.hex(32) }, encrypts: [] });
  new Deployment(chart, 'web', { containers: [{ image: 'web:1', envVariables: { KEY: secret.envValue('key') } }] });
});

function controller(name: string, image: string, env: Fields[] = []): KubeObject {
  const spec = { template: { spec: { containers: [{ image, env }] } } };
  return stored('apps/v1/Deployment', name, {
    metadata: { namespace: 'operators' },
    spec,
    status: { availableReplicas: 1 },
  });
}

/** A cluster that has all that the manifests need. */
function readyFor(manifests: readonly KubeObject[]): FakeCluster {
  const cluster = new FakeCluster([
    ...site(),
    controller('certs', 'registry.example.com/mirror/jetstack/cert-manager-controller:v1.21.1'),
    controller('cnpg', 'ghcr.io/cloudnative-pg/cloudnative-pg:1.30.2'),
    controller('barman-cloud', 'ghcr.io/cloudnative-pg/plugin-barman-cloud:v0.15.0'),
    stored('v1/Secret', 'web-password', { data: { password: 'aHVudGVyMg==' } }),
  ]);
  moveToDefaultPlace(cluster.find('Deployment', 'cnpg'));
  for (const node of 'abc') {
    cluster.find('Node', node).status.allocatable = { 'cpu': '16', 'memory': '64Gi', 'ephemeral-storage': '100Gi' };
  }
  cluster.served = [...manifests];
  return cluster;
}

function preflight(cluster: FakeCluster, manifests: readonly KubeObject[], ...words: string[]) {
  return cluster.run(
    run,
    folders.write('all.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: manifests })),
    ...words,
  );
}

/** Returns the results that have not passed, each in one line. */
async function doubts(cluster: FakeCluster, manifests: readonly KubeObject[]): Promise<string> {
  const { results } = JSON.parse((await preflight(cluster, manifests, '--json')).out);
  return results
    .filter(({ outcome }: Fields) => outcome !== 'passed')
    .map(({ outcome, check, text, objects, fix }: Fields) => `${outcome} ${check}: ${text} [${objects}] -> ${fix}`)
    .join('\n');
}

function quota(hard: Fields, used: Fields = {}): KubeObject {
  return stored('v1/ResourceQuota', 'team', { spec: { hard }, status: { used } });
}

test('a cluster that has everything passes, and no value of a Secret is read', async () => {
  const manifests = [...KAFKA, ...POSTGRES, ...VALKEY];
  const cluster = readyFor(manifests);
  cluster.find('Namespace', 'shop').metadata.labels = { 'pod-security.kubernetes.io/enforce': 'restricted' };
  const { exitCode, out } = await preflight(cluster, manifests, '--strict');
  expect([exitCode, out.replace(/\d+ (objects|kinds)/g, 'some $1')]).toMatchSnapshot();
  const others = cluster.calls.slice(1).filter(({ args }) => !args.includes('--raw') || /secret/.test(args.join()));
  expect(others.map(({ args }) => args.slice(2, 6).join(' '))).toEqual([
    'get secrets --namespace=shop --no-headers',
    expect.stringMatching(/^create --filename=-/),
  ]);
  expect(new Set(JSON.parse(others[1].input!).items.map(({ kind }: Fields) => kind))).toEqual(
    new Set(['SelfSubjectAccessReview']),
  );
});

const FOR_1_35 = manifestsOf(
  (chart) =>
    KafkaCluster.development(chart, 'events', {
      version: KafkaVersion.V4_3_1,
      replicas: 3,
      guarantees: { survives: Failure.ZONE },
    }),
  { kubernetesVersion: '1.35' },
);
const WITH_ISSUER = manifestsOf((chart) =>
  PostgresCluster.development(chart, 'db', {
    version: PostgresVersion.V17,
    certificates: Certificates.issuer({ name: 'company' }),
  }),
);

test.each<[string, KubeObject[], (cluster: FakeCluster) => unknown, RegExp]>([
  ['Kubernetes is too old', VALKEY, (c) => (c.version = 'v1.26.3'), /^failed version: .*upgrade the cluster to 1.27/],
  [
    'the program is for a newer Kubernetes',
    FOR_1_35,
    () => {},
    /^failed version: .*zone label on pods.*write kubernetesVersion: '1.34'/,
  ],
  [
    'cert-manager is not installed',
    VALKEY,
    (c) => (c.served = c.served.filter(({ apiVersion }) => !apiVersion.startsWith('cert'))),
    /^failed kinds: the cluster has no Certificate, Issuer .*CertManager.*Certificates.secrets\(\)$/,
  ],
  [
    'only its CRDs are left',
    VALKEY,
    (c) => c.remove('Deployment'),
    /^failed operators: the cluster has the CRDs of cert-manager, but no/,
  ],
  [
    'it does not run',
    VALKEY,
    (c) => (c.find('Deployment', 'certs').status = {}),
    /^failed operators: cert-manager does not run/,
  ],
  [
    'an operator is too old',
    CLOUDNATIVE_PG,
    (c) =>
      (c.find('Deployment', 'cnpg').spec.template.spec.containers[0].image =
        'ghcr.io/cloudnative-pg/cloudnative-pg:1.25.0'),
    /^failed operators: cloudnative-pg has the version 1.25.0; expected 1.30.0 or later/,
  ],
  [
    'it watches other namespaces',
    CLOUDNATIVE_PG,
    (c) =>
      c.find('Deployment', 'cnpg').spec.template.spec.containers[0].env.push({ name: 'WATCH_NAMESPACE', value: 'a,b' }),
    /^failed operators: cloudnative-pg does not watch shop/,
  ],
  [
    'the policies admit it from another namespace',
    CLOUDNATIVE_PG,
    (c) => (c.find('Deployment', 'cnpg').metadata.namespace = 'operators'),
    /^failed operators: .* from cnpg-system, but it runs in operators \[NetworkPolicy\/db\] -> write namespaceName: 'operators'/,
  ],
  [
    'the namespace is missing',
    VALKEY,
    (c) => c.remove('Namespace'),
    /^failed namespaces: .*kubectl create namespace shop$/,
  ],
  [
    'the namespace is being deleted',
    VALKEY,
    (c) => (c.find('Namespace', 'shop').metadata.deletionTimestamp = '2026-01-01T00:00:00Z'),
    /^failed namespaces: .*Retain at once; then wait/,
  ],
  [
    'the user is the admin of one namespace',
    KAFKA,
    (c) => (c.may = ({ namespace }) => namespace === 'shop'),
    /^failed permissions: you may not create and patch clusterrolebindings, .*#admin-of-one-namespace$/,
  ],
  [
    'the user lacks a permission that a Role grants',
    VALKEY,
    (c) => (c.may = ({ verb, resource }) => verb !== 'escalate' && resource !== 'secrets'),
    /^failed permissions: you may not grant what you may not do: create and get secrets in shop \[Role/,
  ],
  [
    'no StorageClass is the default',
    CLOUDNATIVE_PG,
    (c) => delete c.find('StorageClass', 'disks').metadata.annotations,
    /^failed storage: no StorageClass is the default \[Cluster\/db\] -> write one of disks as storageClass/,
  ],
  [
    'it binds at once',
    VALKEY,
    (c) => delete c.find('StorageClass', 'disks').volumeBindingMode,
    /^warning storage: .*before their pods/,
  ],
  [
    'it has no driver',
    VALKEY,
    (c) => (c.find('StorageClass', 'disks').provisioner = 'kubernetes.io/aws-ebs'),
    /^warning storage: .*ebs.csi.aws.com/,
  ],
  [
    'the zones have other names',
    VALKEY,
    (c) =>
      [...'abc'].map((node) => (c.find('Node', node).metadata.labels['topology.kubernetes.io/zone'] = `rack-${node}`)),
    /^failed zones: .*write zones: \['rack-a', 'rack-b', 'rack-c'\] in the platform$/,
  ],
  [
    'a zone has no node',
    CLOUDNATIVE_PG,
    (c) => c.remove('Node', 'c'),
    /^warning zones: no node is in zone-c.*\nfailed nodes: only 2 of 3 pods fit/,
  ],
  [
    'an autoscaler may add that node',
    VALKEY,
    (c) => [c.remove('Node', 'c'), c.served.push({ apiVersion: 'karpenter.sh/v1', kind: 'NodePool' })],
    /\nwarning nodes: only 2 of 3 pods fit.*an autoscaler may add nodes/,
  ],
  [
    'all nodes have a taint',
    VALKEY,
    (c) => [...'abc'].map((node) => (c.find('Node', node).spec = { taints: [{ key: 'gpu', effect: 'NoSchedule' }] })),
    /^failed nodes: .*pods.tolerations$/,
  ],
  [
    'a node is too small',
    VALKEY,
    (c) => (c.find('Node', 'a').status.allocatable.memory = '200Mi'),
    /^failed nodes: only 2 of 3 pods with .* memory/,
  ],
  [
    'other pods fill a node',
    VALKEY,
    (c) =>
      c.objects.push(
        readyPod('big', { spec: { containers: [{ resources: { requests: { cpu: '16' } } }] } }, 0, c.objects[0]),
      ),
    /^warning nodes: the nodes have too little room/,
  ],
  [
    'the quota is used up',
    VALKEY,
    (c) => c.objects.push(quota({ pods: '5' }, { pods: '2' })),
    /^failed quotas: .* has 3 of pods left, but the manifests need 5/,
  ],
  [
    'it is too small for the volumes',
    VALKEY,
    (c) => c.objects.push(quota({ 'requests.storage': '2Gi' })),
    /^failed quotas: .*need 60 GiB/,
  ],
  [
    'it demands CPU limits',
    VALKEY,
    (c) => c.objects.push(quota({ 'limits.cpu': '50' })),
    /^failed quotas: .*without limits.cpu .*containerLimits/,
  ],
  [
    'a LimitRange has a lower maximum',
    VALKEY,
    (c) =>
      c.objects.push(
        stored('v1/LimitRange', 'small', { spec: { limits: [{ type: 'Container', max: { memory: '100Mi' } }] } }),
      ),
    /^failed quotas: a LimitRange allows at most 100Mi of memory/,
  ],
  [
    'the namespace refuses an application',
    [deployment('web', 'shop')],
    (c) => (c.find('Namespace', 'shop').metadata.labels = { 'pod-security.kubernetes.io/enforce': 'restricted' }),
    /^failed pod-security: .*privilege escalation \[Deployment\/web\] -> call PodSecurity.restrict/,
  ],
  [
    'a passwordSecret is missing',
    POSTGRES,
    (c) => c.remove('Secret'),
    /^failed secrets: the Secret shop\/web-password does not exist .*passwordSecret/,
  ],
  [
    'the Secret of a GeneratedSecret was deleted',
    WITH_KEYS,
    (c) => c.objects.push(...installed(WITH_KEYS).filter(({ kind }) => kind === 'Job')),
    /^failed secrets: the Secret shop\/keys does not exist, .* -> restore it from your copy/m,
  ],
  [
    'the Job that creates a missing password has completed in an earlier install',
    VALKEY,
    (c) => c.objects.push(...installed(VALKEY).filter(({ kind }) => kind === 'Job')),
    /^failed secrets: .*sessions-admin-password does not exist, and the Job \S+ has completed.* -> run kubectl delete -n shop job sessions-users/,
  ],
  [
    'the issuer is missing',
    WITH_ISSUER,
    () => {},
    /^failed issuers: the Issuer company does not exist .*Certificates.issuer\(\)$/,
  ],
  [
    'it is not Ready',
    WITH_ISSUER,
    (c) =>
      c.objects.push(
        stored('cert-manager.io/v1/Issuer', 'company', { status: condition('Ready', 'False', { message: 'no CA' }) }),
      ),
    /^failed issuers: the Issuer company is not Ready: no CA/,
  ],
])('%s', async (_, manifests, change, expected) => {
  const cluster = readyFor(manifests);
  change(cluster);
  const found = await doubts(cluster, manifests);
  expect(found).toMatch(expected);
  expect((await preflight(cluster, manifests)).exitCode).toBe(Number(/^failed/m.test(found)));
});

const removeNode = (c: FakeCluster) => c.remove('Node', 'c');

test.each<[string, KubeObject[], (cluster: FakeCluster) => unknown, string, string]>([
  [
    'no class is the default',
    VALKEY,
    (c) => delete c.find('StorageClass', 'disks').metadata.annotations,
    'write one of',
    'make the class of the existing PVCs the default',
  ],
  [
    'the class binds at once',
    VALKEY,
    (c) => delete c.find('StorageClass', 'disks').volumeBindingMode,
    'write a storageClass',
    'create the class again under its name',
  ],
  [
    'the class has no driver',
    VALKEY,
    (c) => (c.find('StorageClass', 'disks').provisioner = 'kubernetes.io/aws-ebs'),
    'another storageClass',
    'install the driver',
  ],
  ['a zone has no node', VALKEY, removeNode, 'correct zones', "volumes can't leave their zone"],
  ['the members do not fit', VALKEY, removeNode, 'fewer replicas', 'add nodes'],
  ['the quota is too small', VALKEY, (c) => c.objects.push(quota({ pods: '2' })), 'lower replicas', 'keep the members'],
  [
    'the issuer is not Ready',
    WITH_ISSUER,
    (c) => c.objects.push(stored('cert-manager.io/v1/Issuer', 'company', { status: condition('Ready', 'False') })),
    'selfSigned',
    "don't trust another CA",
  ],
  ['the issuer is missing', WITH_ISSUER, () => {}, 'create it, or', 'the CA that the members trust'],
])('if %s, a system with volumes gets another fix than a first install', async (_, manifests, change, first, later) => {
  const cluster = readyFor(manifests);
  change(cluster);
  expect(await doubts(cluster, manifests)).toContain(first);
  cluster.objects.push(...installed(manifests).filter(({ kind }) => kind === 'PersistentVolumeClaim'));
  const found = await doubts(cluster, manifests);
  expect(found).toContain(later);
  expect(found).not.toContain(first);
});

test('the volumes of another system do not count, and unreadable ones give both fixes', async () => {
  const cluster = readyFor(VALKEY);
  removeNode(cluster);
  cluster.objects.push(...installed(KAFKA).filter(({ kind }) => kind === 'PersistentVolumeClaim'));
  expect(await doubts(cluster, VALKEY)).toContain('-> add nodes there, or correct zones');
  cluster.failures = [[/persistentvolumeclaims/, 'forbidden']];
  expect(await doubts(cluster, VALKEY)).toContain('leave their zone; before a first install, add nodes there, or');
});

test('the pods and claims of an earlier apply are not counted twice', async () => {
  const cluster = readyFor(VALKEY);
  const full = { 'pods': '5', 'requests.storage': '60Gi' };
  cluster.objects.push(
    ...installed(VALKEY).filter(({ kind }) => ['Pod', 'PersistentVolumeClaim'].includes(kind)),
    quota(full, { ...full, pods: '3' }),
  );
  expect(await doubts(cluster, VALKEY)).toBe('');
});

test('the defaults of a LimitRange satisfy a quota on limits', async () => {
  const cluster = readyFor(VALKEY);
  const limits = [{ type: 'Container', default: { cpu: '2' } }];
  cluster.objects.push(quota({ 'limits.cpu': '50' }), stored('v1/LimitRange', 'defaults', { spec: { limits } }));
  expect(await doubts(cluster, VALKEY)).toBe('');
});

test('what is forbidden is unknown, which only --strict fails on', async () => {
  const cluster = readyFor(POSTGRES);
  cluster.failures = [[/v1\/(nodes|storageclasses|deployments|pods)|get secrets/, 'forbidden']];
  expect((await doubts(cluster, POSTGRES)).match(/^\w+ \w+/gm)).toEqual(
    ['operators', 'storage', 'nodes', 'secrets'].map((check) => `unknown ${check}`),
  );
  expect(await preflight(cluster, POSTGRES)).toMatchObject({
    exitCode: 0,
    out: expect.stringContaining('4 unknown; --strict fails'),
  });
  expect((await preflight(cluster, POSTGRES, '--strict')).exitCode).toBe(1);
});

test('the examples lack only the Secrets that their users must create', () => {
  const missing = NAMES.flatMap((name) =>
    appsOf(name).flatMap(({ charts }) => {
      const wanted = readRequirements(
        charts.flatMap((chart) => chart.toJson()),
        'default',
      );
      const namespaces = new Map(wanted.namespaces.map((namespace) => [namespace, { secretNames: { value: [] } }]));
      return checkSecrets(wanted, { namespaces } as any).map(({ text }) => `${name}: ${text}`);
    }),
  );
  // the Secret of each line is named in the program
  const programOf = (example: string) =>
    readdirSync(join(EXAMPLES, example))
      .filter((file) => file.endsWith('.ts'))
      .map((file) => readFileSync(join(EXAMPLES, example, file), 'utf8'))
      .join('');
  const named = (line: string) => programOf(line.split(':')[0]).includes(/\/(\S+) does/.exec(line)![1]);
  expect(missing.length).toBeGreaterThan(0);
  expect(missing.filter((line) => !named(line))).toEqual([]);
});

test.each<[string, Fields, string]>([
  [
    'v1.34.4',
    {},
    "Platform.onPrem({ zones: ['zone-a', 'zone-b', 'zone-c'], storageClass: 'disks', kubernetesVersion: '1.34' })",
  ],
  [
    'v1.33.5-eks-113cf36',
    { region: 'eu-west-1', zone: 'eu-west-1a' },
    "Platform.eks({ region: 'eu-west-1', zones: ['eu-west-1a'],",
  ],
  ['v1.33.5-gke.1080000', { region: 'europe-west1', zone: 'europe-west1-b' }, "Platform.gke({ region: 'europe-west1',"],
  [
    'v1.33.5',
    { region: 'eastus', zone: 'eastus-1', isAks: true },
    "Platform.aks({ region: 'eastus', zones: ['eastus-1'],",
  ],
])(
  'without manifests, it prints a Platform for %s that a program accepts',
  async (version, { region, zone, isAks }, start) => {
    const cluster = new FakeCluster(site());
    cluster.version = version;
    const labels = {
      'topology.kubernetes.io/region': region,
      'topology.kubernetes.io/zone': zone,
      'kubernetes.azure.com/cluster': isAks && 'a',
    };
    for (const node of region ? 'abc' : '') cluster.find('Node', node).metadata.labels = labels;
    const { out } = await cluster.run(run);
    expect(out).toContain(start);
    const app = new App();
    new Function('Platform', 'app', out)(Platform, app);
    expect(Platform.of(new Chart(app, 'shop'))._toSite().storageClass).toBe('disks');
  },
);

test('a folder without manifests is an error before any call', async () => {
  const cluster = new FakeCluster([]);
  expect(await cluster.run(run, folders.write('empty.yaml', ''))).toMatchObject({
    exitCode: 2,
    err: expect.stringContaining('no Kubernetes object'),
  });
  expect(cluster.calls).toEqual([]);
});
