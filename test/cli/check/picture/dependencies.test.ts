import {
  annotated,
  archiving,
  claim,
  cluster,
  cronJob,
  db,
  graph,
  inNamespace,
  job,
  mounting,
  named,
  operator,
  policy,
  secret,
  service,
  SHOP,
  web,
  wiki,
  withClaim,
} from './shop';
import { compareManifests } from '../../../../src/cli/check/compare';
import { reportOfObjects } from '../../../../src/cli/check/output/report';
import { formatTextReport } from '../../../../src/cli/check/output/text';
import { isUnlisted } from '../../../../src/cli/check/output/unlisted';
import { decideVerdict } from '../../../../src/cli/check/verdict';
import { KubeObject, objectKeyOf } from '../../../../src/core/manifests/kube-object';
import { budget, configMap, deployment } from '../../model/manifests';

type Situation = [string, KubeObject[], KubeObject[]];

/** Compares two states of the shop, in which the given objects replace those with their names. */
function check(before: KubeObject[], after: KubeObject[]) {
  const inShop = (objects: KubeObject[]) => [
    ...new Map([...SHOP, ...objects].map((one) => [objectKeyOf(one), one])).values(),
  ];
  return decideVerdict(compareManifests(inShop(before), inShop(after)), [], { strict: true });
}

const adds = (what: string, ...objects: KubeObject[]): Situation => [`${what} is added`, [], objects];
const removes = (what: string, object: KubeObject, ...others: KubeObject[]): Situation => [
  `${what} is removed`,
  [object, ...others],
  others,
];
const target = (kind: string, name: string) => ({ kind, name });
const backups = (spec: object = {}) =>
  named('postgresql.cnpg.io/v1/ScheduledBackup', 'daily', {
    cluster: { name: 'orders' },
    schedule: '0 0 0 * * *',
    ...spec,
  });
const topic = (name: string, topicName: string) =>
  named(
    'kafka.strimzi.io/v1/KafkaTopic',
    name,
    { topicName },
    { metadata: { name, labels: { 'strimzi.io/cluster': 'events' } } },
  );
const webhook = (resources: string[], more: object = {}) =>
  named('admissionregistration.k8s.io/v1/ValidatingWebhookConfiguration', 'guard', undefined, {
    webhooks: [{ name: 'a', rules: [{ apiGroups: [''], resources }], ...more }],
  });
const volume = (name: string, volumeHandle: string) => named('v1/PersistentVolume', name, { csi: { volumeHandle } });
const storageClass = named('storage.k8s.io/v1/StorageClass', 'fast');
const namespace = (labels: object) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop', labels } });
const settings = (text: string) => [
  graph({ config: 'graph' }),
  inNamespace(configMap('graph', { 'graph.conf': text })),
];
const admits = (...apps: string[]) => ({
  ingress: apps.map((app) => ({ from: [{ podSelector: { matchLabels: { app } } }] })),
});
const permissions = (...verbs: string[]) => [
  db({ pod: { serviceAccountName: 'db' } }),
  named('rbac.authorization.k8s.io/v1/Role', 'db', undefined, { rules: [{ resources: ['endpoints'], verbs }] }),
  named('rbac.authorization.k8s.io/v1/RoleBinding', 'db', undefined, {
    roleRef: target('Role', 'db'),
    subjects: [target('ServiceAccount', 'db')],
  }),
];
const limits = (memory: string) => ({ container: { resources: { limits: { memory } } } });
const probe = (failureThreshold: number) => ({
  container: { livenessProbe: { exec: { command: ['ping'] }, failureThreshold } },
});
const dump = (spec: object = {}) => cronJob(spec, 'postgres:17.5', 'pg_dump -h db shop | upload');
const sidecar = { name: 'metrics', image: 'example.com/exporter:1' };

test.each<Situation>([
  adds('a policy for all pods', policy('deny')),
  adds('a first policy for a server', policy('db', { app: 'db' }, admits('web'))),
  adds("a policy for an operator's label", policy('primary', { 'cnpg.io/instanceRole': 'primary' })),
  adds("a policy in the operator's namespace", inNamespace(policy('deny'), 'cnpg-system')),
  adds('a policy of Cilium', named('cilium.io/v2/CiliumNetworkPolicy', 'deny', { endpointSelector: {}, egress: [{}] })),
  adds('mutual TLS', named('security.istio.io/v1/PeerAuthentication', 'default', { mtls: { mode: 'STRICT' } })),
  adds('a quota', named('v1/ResourceQuota', 'small', { hard: { pods: '3' } })),
  adds('a default limit', named('v1/LimitRange', 'small', { limits: [{ default: { memory: '64Mi' } }] })),
  adds('a manifest that restricts the namespace', namespace({ 'pod-security.kubernetes.io/enforce': 'restricted' })),
  adds('a webhook for pods', webhook(['pods'])),
  adds('a policy of Kyverno', named('kyverno.io/v1/ClusterPolicy', 'non-root', { validationFailureAction: 'Enforce' })),
  adds('a default StorageClass', annotated(storageClass, { 'storageclass.kubernetes.io/is-default-class': 'true' })),
  adds('a Job that writes to a PVC', job('busybox', 'rm -r /data/*', withClaim('files'))),
  adds("a Job that writes to a StatefulSet's PVC", job('busybox', 'true', withClaim('data-db-0'))),
  adds('a reader with an fsGroup', job('busybox', 'ls', { ...withClaim('files'), securityContext: { fsGroup: 1 } })),
  adds('a second user of a disk', inNamespace(deployment('browser', 'example.com/browser:1', mounting('files')))),
  adds(
    'a Job that writes to the nodes',
    job('busybox', 'tidy', { volumes: [{ name: 'data', hostPath: { path: '/mnt' } }] }),
  ),
  adds('a Job that drops a table', job('example.com/web:1', 'sql "DROP TABLE orders"')),
  adds('a Job that resets the schema', job('example.com/web:1', 'npx prisma migrate reset')),
  adds('a client that runs an unknown file', job('postgres:17.5', 'psql -f /work/fix.sql')),
  adds('a CronJob that deletes PVCs', inNamespace(cronJob({}, 'kubectl', 'kubectl -n shop delete pvc --all'), 'ops')),
  adds('a Job with the labels of a server', job('busybox', 'true', {}, { app: 'db' })),
  adds('a public Service', service('public', { app: 'db' }, { type: 'LoadBalancer' })),
  adds('a Service for primary and replicas', service('all', { 'cnpg.io/cluster': 'orders' })),
  adds("a Secret with the name of the operator's", secret('orders-app', { password: 'a' })),
  adds(
    'an autoscaler',
    named('autoscaling/v2/HorizontalPodAutoscaler', 'db', { scaleTargetRef: target('StatefulSet', 'db') }),
  ),
  adds(
    'a vertical autoscaler',
    named('autoscaling.k8s.io/v1/VerticalPodAutoscaler', 'db', { targetRef: target('StatefulSet', 'db') }),
  ),
  adds(
    'a tool that evicts pods',
    inNamespace(deployment('descheduler', 'registry.k8s.io/descheduler/descheduler:v0.33.0'), 'ops'),
  ),
  adds(
    'a program with a high priority',
    named('scheduling.k8s.io/v1/PriorityClass', 'high', undefined, { value: 1000 }),
    inNamespace(deployment('api', 'example.com/api:1', { pod: { priorityClassName: 'high' } })),
  ),
  adds(
    'a route to a server',
    named('networking.k8s.io/v1/Ingress', 'db', { defaultBackend: { service: { name: 'db' } } }),
  ),
  adds('a second operator', inNamespace(operator('1.26.0'), 'other')),
  adds(
    'a database that must be absent',
    named('postgresql.cnpg.io/v1/Database', 'a', { cluster: { name: 'orders' }, ensure: 'absent' }),
  ),
  [
    'a second cluster may reach an archive by another address',
    [archiving('orders')],
    [archiving('orders'), archiving('copy', { serverName: 'orders', endpointURL: 'https://s3.example.com' })],
  ],
  ['a second resource manages a topic', [topic('a', 'orders')], [topic('a', 'orders'), topic('b', 'orders')]],
  ['a second volume names a disk', [volume('a', 'disk')], [volume('a', 'disk'), volume('b', 'disk')]],
  [
    'a server gets a second budget',
    [inNamespace(budget('graph'))],
    [inNamespace(budget('graph')), inNamespace(budget('graph', undefined, 'second'))],
  ],
  removes('a policy', policy('db', { app: 'db' }, admits('web'))),
  removes("a server's Service", service('graph', { app: 'graph' })),
  removes('a schedule of backups', backups()),
  removes('a CronJob with backups', dump()),
  removes(
    'the Secret of a cluster',
    secret('login', { password: 'a' }),
    cluster('orders', { superuserSecret: { name: 'login' } }),
  ),
  ['a schedule of backups is suspended', [backups()], [backups({ suspend: true })]],
  ['a CronJob with backups is suspended', [dump()], [dump({ suspend: true })]],
  [
    'a policy admits fewer clients',
    [policy('db', { app: 'db' }, admits('a', 'b'))],
    [policy('db', { app: 'db' }, admits('a'))],
  ],
  ['a server loses a permission', permissions('get', 'patch'), permissions('get')],
  ['the operator gets another minor version', [], [operator('1.27.0')]],
  ['the operator stops', [], [operator('1.26.0', { replicas: 0 })]],
  ['a program with a volume gets another version', [], [graph({}, 'neo4j:2025.01.0')]],
  ['a program with a volume gets an older patch', [], [graph({}, 'neo4j:5.26.0')]],
  ['a program with a volume gets an argument', [], [graph({ args: ['--retention=1d'] })]],
  ['a program with a volume gets a variable', [], [graph({ env: { RETENTION: '1d' } })]],
  ['a program with a volume gets a setting', settings('retention=1y'), settings('retention=1d')],
  ['a program with a disk gets a second pod', [], [wiki({ replicas: 2 })]],
  ['a program with a disk is no longer stopped first', [], [wiki({ spec: {} })]],
  ['a server gets no time to stop', [], [db({ pod: { terminationGracePeriodSeconds: 0 } })]],
  ['a server gets an impatient probe', [], [db(probe(1))]],
  ['a server gets a quarter of its memory', [db(limits('8Gi'))], [db(limits('2Gi'))]],
  ['a server gets a hook', [], [db({ container: { lifecycle: { postStart: { exec: { command: ['prepare'] } } } } })]],
  ['a PVC gets a time to live', [], [annotated(claim('files'), { 'janitor/ttl': '7d' })]],
])('there is no all-clear if %s', (_, before, after) => {
  const { exitCode, findings } = check(before, after);
  expect(exitCode).toBe(1);
  expect(findings.map(({ rule }) => rule)).toContainEqual(expect.stringMatching(/dependency|unknown-data/));
});

test.each<Situation>([
  adds('a program without data', inNamespace(deployment('api', 'example.com/api:1')), service('api', { app: 'api' })),
  adds(
    'a program with its own volume',
    inNamespace(deployment('api', 'example.com/api:1', mounting('api'))),
    claim('api'),
  ),
  adds('a policy for pods without data', policy('web', { app: 'web' })),
  adds('a policy in another namespace', inNamespace(policy('deny'), 'other')),
  adds(
    'a quota in another namespace',
    inNamespace(named('v1/ResourceQuota', 'small', { hard: { pods: '3' } }), 'other'),
  ),
  adds('a manifest for the namespace', namespace({ team: 'shop' })),
  adds('a webhook that may fail', webhook(['pods'], { failurePolicy: 'Ignore' })),
  adds(
    'a webhook for other namespaces',
    webhook(['pods'], { namespaceSelector: { matchLabels: { guarded: 'true' } } }),
  ),
  adds(
    'a policy of Kyverno that only reports',
    named('kyverno.io/v1/ClusterPolicy', 'a', { validationFailureAction: 'Audit' }),
  ),
  adds('a StorageClass', storageClass),
  adds('a Job that reads a PVC', job('busybox', 'du /data', withClaim('files', true))),
  adds('a migration', job('example.com/web:1', './migrate')),
  adds('a CronJob with backups', dump()),
  adds('a schedule of backups', backups()),
  adds('a Service for metrics', service('orders-metrics', { 'cnpg.io/cluster': 'orders' })),
  adds('a second name for a single server', service('alias', { app: 'db' })),
  adds(
    'an autoscaler for pods without data',
    named('autoscaling/v2/HorizontalPodAutoscaler', 'web', { scaleTargetRef: target('Deployment', 'web') }),
  ),
  adds(
    'a vertical autoscaler that only recommends',
    named('autoscaling.k8s.io/v1/VerticalPodAutoscaler', 'db', {
      targetRef: target('StatefulSet', 'db'),
      updatePolicy: { updateMode: 'Off' },
    }),
  ),
  adds('a first budget', inNamespace(budget('graph'))),
  ['a second cluster has its own archive', [archiving('orders')], [archiving('orders'), archiving('copy')]],
  ['a further policy admits a client', [policy('deny')], [policy('deny'), policy('db', { app: 'db' }, admits('web'))]],
  [
    'a policy admits more clients',
    [policy('db', { app: 'db' }, admits('a'))],
    [policy('db', { app: 'db' }, admits('a', 'b'))],
  ],
  [
    'a quota is raised',
    [named('v1/ResourceQuota', 'a', { hard: { pods: '3' } })],
    [named('v1/ResourceQuota', 'a', { hard: { pods: '9' } })],
  ],
  adds('a backup', named('postgresql.cnpg.io/v1/Backup', 'now', { cluster: { name: 'orders' } })),
  ['backups start at another time', [dump()], [dump({ schedule: '0 4 * * *' })]],
  ['a server gains a permission', permissions('get'), permissions('get', 'patch')],
  ['the operator gets a patch', [], [operator('1.26.1')]],
  ['a program without data changes', [], [web({ env: { RETENTION: '1d' }, replicas: 5 }, 'example.com/web:2')]],
  ['a program with a volume gets a patch', [], [graph({}, 'neo4j:5.26.2')]],
  ['a program with a volume gets more memory', [graph(limits('1Gi'))], [graph(limits('2Gi'))]],
  ['a program with a volume logs more', settings('log.level=info'), settings('log.level=debug')],
  ['a program with a volume gets an exporter', [], [graph({ sidecars: [sidecar] })]],
  ['a server gets a more patient probe', [db(probe(3))], [db(probe(6))]],
  ['a server gets more time to stop', [], [db({ pod: { terminationGracePeriodSeconds: 120 } })]],
])('--strict passes if %s', (_, before, after) => {
  const { exitCode, findings } = check(before, after);
  expect(findings.filter(({ judged }) => !judged)).toEqual([]);
  expect([exitCode, findings.length > 0]).toEqual([0, true]);
});

test('an added system gets the verdicts of survives', () => {
  expect(compareManifests([], [db()])).toMatchObject([
    { rule: 'change/added', remedy: expect.stringContaining('volume lost: loses data') },
  ]);
});

test('the removal of the operator names its clusters', () => {
  expect(compareManifests([cluster(), operator('1.26.0')], [cluster()])).toMatchObject([
    { judged: false, data: 'likely', remedy: expect.stringContaining('the operator of Cluster shop/orders') },
  ]);
});

const server = (name: string, options: object = mounting(name)) => {
  const workload = inNamespace(deployment(name, 'postgres:17.5', options));
  workload.spec.template.metadata.labels = { app: 'postgres' };
  return workload;
};

test('a second writer of an archive fails without --strict', () => {
  const findings = compareManifests([archiving('a')], [archiving('a'), archiving('b', { serverName: 'a' })]);
  expect(decideVerdict(findings, [])).toMatchObject({ exitCode: 1, findings: [{ rule: 'change/shared-archive' }] });
});

describe('an autoscaler of a server with one PVC', () => {
  const scaler = (maxReplicas: number) =>
    named('autoscaling/v2/HorizontalPodAutoscaler', 'main', {
      scaleTargetRef: target('Deployment', 'main'),
      maxReplicas,
    });
  const keda = named('keda.sh/v1alpha1/ScaledObject', 'main', { scaleTargetRef: { name: 'main' } });

  test.each<[...Situation, boolean]>([
    [...adds('one for three pods', scaler(3)), true],
    [...adds('one of KEDA', keda), true],
    ['it gets a second pod', [scaler(1)], [scaler(2)], true],
    [...adds('one for a single pod', scaler(1)), false],
    ['it already had several pods', [scaler(3)], [scaler(2)], false],
  ])('%s', (_, before, after, fails) => {
    const findings = compareManifests([server('main'), ...before], [server('main'), ...after]);
    expect(decideVerdict(findings, []).exitCode).toBe(fails ? 1 : 0);
    expect(findings[0].remedy?.includes('both servers write to the same files')).toBe(fails);
  });
});

describe('an added database with the labels of another', () => {
  const existing = [server('main'), claim('main', { accessModes: ['ReadWriteMany'] })];

  test('changes no verdict of the other', () => {
    expect(compareManifests(existing, [...existing, server('reports'), claim('reports')])).toMatchObject([
      { object: { name: 'reports' }, rule: 'change/added', remedy: expect.stringContaining('volume lost') },
      { object: { name: 'reports' }, rule: 'change/added' },
    ]);
  });

  test('fails under its own name if a restart empties it', () => {
    const { exitCode, findings } = decideVerdict(compareManifests(existing, [...existing, server('reports', {})]), []);
    expect([exitCode, ...new Set(findings.map(({ object }) => object.name))]).toEqual([1, 'reports']);
  });
});

test('a changed Prometheus is named without --strict', () => {
  const [before, after] = ['30d', '1d'].map((retention) => [
    named('monitoring.coreos.com/v1/Prometheus', 'main', { retention }),
  ]);
  const { findings } = decideVerdict(compareManifests(before, after), []);
  expect(findings.map((finding) => [finding.judged, isUnlisted(finding)])).toEqual([[false, false]]);
});

test.each([
  ['4.1.3', '4.1.1', 'change/unknown-data', 'RabbitMQ does not promise'],
  ['4.1.1', '4.1.3', 'change/unknown-kind', 'its controller'],
])("RabbitMQ %s becomes %s in an operator's resource: %s", (from, to, rule, advice) => {
  const [before, after] = [from, to].map((tag) => [
    named('rabbitmq.com/v1beta1/RabbitmqCluster', 'mq', { image: `rabbitmq:${tag}` }),
  ]);
  expect(compareManifests(before, after)).toMatchObject([
    { judged: false, rule, remedy: expect.stringContaining(advice) },
  ]);
});

test('a finding of a worse class shows the downtime that the summary counts', () => {
  const verdict = decideVerdict(compareManifests([db()], [db({}, 'postgres:17.5-alpine')]), []);
  expect(formatTextReport(reportOfObjects(verdict), [])).toMatch(
    /\(change\/image-family\), also downtime\n[^]*, 1 downtime\n/,
  );
});
