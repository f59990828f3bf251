import { parseAllDocuments } from 'yaml';
import { clusterWithout, healthyExport } from './exports';
import { CLOUDNATIVE_PG, clusterWith, entryOf, KAFKA, POSTGRES, statusOf, VALKEY } from './programs';
import { run } from '../../../src/cli/status/cli';
import { KubeObject } from '../../../src/core/manifests/kube-object';
import { Fields } from '../../../src/core/manifests/value';
import { isLibraryObject } from '../../../src/render/builtin/library-objects';
import { appsOf, NAMES } from '../../examples/programs';
import { releasedManifests, releasedPrograms, RELEASES } from '../../released/releases';
import { FakeCluster } from '../cluster/fake-cluster';

/** `valkey Service @-server`: the system, the kind, and the name without those of the construct and its hash. */
function roleOf({ kind, metadata: { name, labels = {} } }: KubeObject): string {
  const role = name.replace(labels['app.kubernetes.io/instance'], '@').replace(/-[0-9a-f]{10}$/, '-#');
  return `${labels['app.kubernetes.io/managed-by'] ? labels['app.kubernetes.io/name'] : '-'} ${kind} ${role}`;
}

/** The objects without which `status` passes and names nothing, and why that is right. */
const UNAFFECTED: readonly [role: RegExp, reason: string][] = [
  [/^- Secret .*-tls$/, 'cert-manager issues it again at once'],
  [
    /^- Secret (events-(shop|billing|report|cluster-ca-cert)|users-superuser|db-(app|replication))$/,
    'its operator creates it again',
  ],
  [/^- Service (db-ro?|events-broker|events-kafka-bootstrap)$/, 'its operator creates it again'],
  [/^- Secret (rds-admin|msk-admin|events-report-password)$/, 'only a Job reads it, which has completed'],
  [
    /^- (ConfigMap|NetworkPolicy|Secret) db-(client-)?(migrate|airflow-keys)(-client|-url)?$/,
    'it is for the grant of a Job, which has completed',
  ],
  [/^- Secret aws-kafka$/, 'it is optional, so that only its connector fails, which has an alert'],
  [/^spark Service @-driver$/, 'the executors connect to the address of the driver'],
  [
    /^cache-operator Role(Binding)? @:/,
    'it is for an operator of another namespace, whose resources then stay pending',
  ],
  [/^- Secret db-initialized$/, 'it is optional, and the setup Job writes it again'],
  [/^- (Deployment|Service (web|news|api)$|Job migrate-|Cache)/, "it is the user's, and nothing that remains names it"],
  [/^- NetworkPolicy db-client-(web|migration)$/, 'another policy admits the same pods'],
  [/^- NetworkPolicy db-client-connect-orders$/, 'its connector fails, which has an alert'],
  [/^- PersistentVolumeClaim state-/, 'Kafka Streams restores the state from its changelog'],
  [
    /^\S+ (ConfigMap|ServiceAccount|Role|RoleBinding|NetworkPolicy) @-(setup|sync|passwords|users|secrets|wait|generate|record)(-#)?$/,
    'its Job has completed, and the next one is applied with it',
  ],
  [/ ConfigMap \S+-access-record$/, 'only the commands access and check read it'],
  [/ ConfigMap @-\w+-current$/, 'without it, the newest Job counts as the declared one'],
  [/ Job @-(passwords-#|users-#|generate-#|wait)$/, 'it has completed; a missing Secret of it is named'],
  [/ Job @-keep-#$/, 'it has completed, and its CronJob does the same'],
  [
    / NetworkPolicy @-(backup-age|captures|drill|heartbeat|keep|restart|reaper)$/,
    'it only refuses connections to a helper',
  ],
  [
    /^(spark|jax|pytorch|tensorflow|kafka-streams|cache-operator) NetworkPolicy/,
    'its pods then accept all connections',
  ],
  [/^flink NetworkPolicy @-leader-operator$/, "the operator reports that it can't reach the job"],
  [/ ConfigMap @-(disk-metrics|site-metrics|dashboard)$/, 'only metrics need it'],
  [
    /^(flink|kafka-connect|kafka-streams|cache-operator) PodDisruptionBudget|PodDisruptionBudget @-pooler/,
    'its pods hold no data',
  ],
  [/^cache-operator Service @-controller$/, 'nothing connects to its name'],
  [/^(kafka|postgresql) (Certificate|KafkaUser) @-(report|mirror)$/, 'no workload of this namespace logs in with it'],
  [
    / (Role|RoleBinding|ServiceAccount|SecretStore|ExternalSecret) \S+\.(for-shop-spark|(from-)?shop)$/,
    'only the operator that copies a Secret needs it; a missing copy is named',
  ],
  [
    /^kafka (KafkaTopic|KafkaRebalance|KafkaRestClass)|^postgresql Database/,
    'the servers serve, and nothing that remains names it',
  ],
  [
    /^(jax|pytorch|tensorflow) (Service|ServiceAccount|PersistentVolumeClaim|TrainingRuntime)|^- PersistentVolumeClaim (checkpoints|images|clicks)/,
    'its run has completed',
  ],
  [/^pytorch ConfigMap @-node-files$/, 'its run has completed; status names the ConfigMaps of one that has not'],
  [/^spark ServiceAccount @-executor$/, 'only the settings of Spark name it; the next run fails'],
];

/** The objects without which their construct is listed as leftovers, because a person may delete them when it ends. */
const LAST_OBJECTS =
  /^(spark|jax|pytorch|tensorflow) (\w*Job|JobSet|\w*SparkApplication|StatefulSet) (?!@-wait)|-existing$/;

/** Returns the words with which `status` names a missing object. */
function namePattern(object: KubeObject): RegExp {
  const { kind, metadata } = object;
  if (kind === 'Pod') return /lacks 1 pod|has no pod/;
  if (LAST_OBJECTS.test(roleOf(object))) return / leftovers |the workload \S+ does not exist/;
  // the operator deletes the Secret with its user, and the name of the JobManagers' Job ends with their release
  const [namedKind, name] = [
    kind.replace('KafkaUser', 'Secret'),
    metadata.name.replace(/(-leader)-\d.*/, kind === 'Job' ? '$1' : '$&'),
  ];
  return new RegExp(`the (${namedKind}|PVC|workload) ${name}( or the \\S+ \\S+)? (does not exist|was deleted)`);
}

/** These are not part of the manifests, or `status` lists no such kind because no server needs one. */
const UNTRIED_KINDS = /^(Node|StorageClass|Namespace|PodMonitor|ServiceMonitor|PrometheusRule|Application)$/;

function namespacesOf(manifests: readonly KubeObject[]): string[] {
  return [
    ...new Set(
      manifests
        .filter((one) => isLibraryObject(one) && !one.kind.startsWith('Role'))
        .flatMap(({ metadata }) => metadata.namespace ?? []),
    ),
  ];
}

const EXPORTS = NAMES.flatMap((example) =>
  appsOf(example).flatMap(({ charts }) => {
    const manifests = charts.flatMap((chart) => chart.toJson());
    return namespacesOf(manifests).map((namespace) => ({
      example,
      namespace,
      objects: healthyExport(manifests, namespace),
    }));
  }),
);

const instanceOf = ({ metadata }: KubeObject) => metadata.labels?.['app.kubernetes.io/instance'];

function findReason(object: KubeObject): string | undefined {
  const command = object.kind === 'Job' ? String(object.spec.template.spec.containers[0].command) : '';
  if (/(tasks\.sh,record|record\.sh)$/.test(command)) return 'it has completed, and the servers read only its record';
  return UNAFFECTED.find(([role]) => role.test(roleOf(object)))?.[1];
}

const tried = new Set<string>();

/**
 * Many examples have the same cluster. Returns the objects whose role was not tried yet beside the same kinds, and one
 * for each reason to be unaffected.
 */
function selectUntried(objects: readonly KubeObject[]): KubeObject[] {
  return objects.filter((object) => {
    const siblings = objects.filter((other) => instanceOf(object) && instanceOf(other) === instanceOf(object));
    const workloads = siblings.filter(({ apiVersion }) => !/^v1|rbac|networking|monitoring/.test(apiVersion));
    const role = roleOf(object).replace(/-\d+\b/g, '');
    const key = findReason(object) ?? [role, ...new Set(workloads.map(({ kind }) => kind).sort())].join();
    return !UNTRIED_KINDS.test(object.kind) && !tried.has(key) && tried.add(key);
  });
}

describe.each(EXPORTS)('in the namespace $namespace of the example $example,', ({ namespace, objects }) => {
  const status = (cluster: FakeCluster, ...words: string[]) => cluster.run(run, '-n', namespace, ...words);

  test('all is healthy, and nothing is missing or left over', async () => {
    const { exitCode, out } = await status(clusterWithout(objects));
    expect(out).not.toMatch(/does not exist|leftovers|at risk|unknown/);
    expect(exitCode).toBe(0);
  });

  test('each removed object is named, or has a reason not to be', async () => {
    const untried = selectUntried(objects);
    if (untried.length === 0) return;
    const entries: Fields[] = JSON.parse((await status(clusterWithout(objects), '--json')).out).entries;
    const overlooked: string[] = [];
    for (const object of untried) {
      const cluster = clusterWithout(objects, object);
      const isOfMember = object.kind === 'PersistentVolumeClaim' && /-\d+$/.test(object.metadata.name);
      // the PVC of a running pod stays, and is Terminating
      if (isOfMember) {
        cluster.objects.push({ ...object, metadata: { ...object.metadata, deletionTimestamp: '2027-01-01' } });
      }
      if (findReason(object) !== undefined) {
        const { exitCode } = await status(cluster);
        if (exitCode !== 0) overlooked.push(`${roleOf(object)} is not unaffected`);
        continue;
      }
      // other systems take most of the time
      const isOfOtherSystem = (name: string) =>
        name !== instanceOf(object) && object.kind !== 'Secret' && !object.metadata.name.includes(name);
      const related = entries.filter(({ type, name }) => type !== 'system' || !isOfOtherSystem(name));
      const { out } = await status(cluster, ...related.map(({ name }) => name));
      if (!namePattern(object).test(out)) overlooked.push(roleOf(object));
    }
    expect(overlooked).toEqual([]);
  });

  const SERVERS = /^(StatefulSet|Cluster|K8ssandraCluster|Kafka|KafkaNodePool|KRaftController|FlinkDeployment)$/;
  const names = [...new Set<string>(objects.filter(({ kind }) => SERVERS.test(kind)).map(instanceOf))];
  if (names.length === 0) return;

  test.each(names)('%s without any server fails --wait', async (name) => {
    const servers = objects.filter((object) => SERVERS.test(object.kind) && instanceOf(object) === name);
    const { exitCode, out } = await status(clusterWithout(objects, ...servers), name, '--wait', '5s');
    expect([exitCode, out]).toEqual([1, expect.stringMatching(/^\S+ .* (down|leftovers)\b/m)]);
  });
});

test.each([
  [RELEASES[0], releasedPrograms(RELEASES[0])],
  [RELEASES.at(-1)!, releasedPrograms(RELEASES.at(-1)!).filter((program) => !NAMES.includes(program))],
])('the manifests of %s lack nothing', async (release, programs) => {
  for (const program of programs) {
    const manifests: KubeObject[] = releasedManifests(release, program)
      .flatMap(({ text }) => parseAllDocuments(text).map((document) => document.toJS()))
      .filter(Boolean);
    for (const namespace of namespacesOf(manifests)) {
      const out = await statusOf(clusterWithout(healthyExport(manifests, namespace)), '-n', namespace);
      expect([program, out]).toEqual([program, expect.not.stringMatching(/does not exist|leftovers/)]);
    }
  }
});

test.each([
  ['Service', 'db-rw', 'down'],
  ['Service', 'db-server', 'at-risk'],
  ['ConfigMap', 'db-server', 'at-risk'],
  ['CronJob', 'db-backup', 'at-risk'],
  ['CronJob', 'db-drill', 'healthy'],
])('without the %s %s, PostgreSQL is %s', async (kind, name, state) => {
  const cluster = clusterWith(POSTGRES);
  cluster.remove(kind, name);
  expect(await entryOf(cluster, 'db')).toMatchObject({ state, problems: [{ subjects: [`the ${kind} ${name}`] }] });
});

test('Kafka is down without any object of its brokers', async () => {
  const cluster = clusterWith(KAFKA);
  cluster.objects = cluster.objects.filter(
    ({ metadata }) => metadata.labels?.['app.kubernetes.io/component'] !== 'broker',
  );
  expect(await statusOf(cluster)).toMatch(/ down [^]*the StatefulSet events-broker does not exist/);
});

test('the Service that a move to an operator has left needs no StatefulSet', async () => {
  const cluster = clusterWith(
    CLOUDNATIVE_PG,
    POSTGRES.filter(({ kind, spec }) => kind === 'Service' && spec.clusterIP),
  );
  expect(await statusOf(cluster)).not.toContain('StatefulSet');
});

test('the orphaned pods of a deleted StatefulSet are at risk, and their nodes must not be drained', async () => {
  const cluster = clusterWith(POSTGRES);
  cluster.remove('StatefulSet');
  expect(await statusOf(cluster)).toMatch(/ at risk +1 Ready\n.*does not exist, so nothing replaces its pods/);
  const draining = async (node: string) => (await cluster.run(run, '--draining', node)).exitCode;
  expect([await draining('a'), await draining('b')]).toEqual([1, 0]);
});

test('no node is drained while a member lacks a Secret for its next start', async () => {
  const cluster = clusterWith(VALKEY);
  cluster.remove('Secret', 'sessions-admin-password');
  expect(await statusOf(cluster, '--draining', 'a')).toContain(
    'must not be drained: the Secret sessions-admin-password does not exist',
  );
});

describe('an object that cannot be listed is not missing:', () => {
  test.each([
    ['Secret', /get secrets/],
    ['ServiceAccount', /serviceaccounts$/],
    ['NetworkPolicy', /networkpolicies$/],
    ['Role', /\/roles$/],
  ])('a %s', async (kind, request) => {
    const cluster = clusterWith(VALKEY);
    cluster.remove(kind, 'sessions-server');
    cluster.remove(kind, 'sessions-admin');
    cluster.failures = [[request, 'forbidden']];
    expect(await cluster.run(run)).toMatchObject({ exitCode: 0, out: expect.stringContaining('not read (forbidden)') });
  });

  test('a StatefulSet', async () => {
    const cluster = clusterWith(VALKEY);
    cluster.failures = [[/statefulsets$/, 'forbidden']];
    expect((await entryOf(cluster, 'sessions')).state).toBe('unknown');
    expect(await statusOf(cluster)).not.toContain('does not exist');
  });

  test('the resource of an operator', async () => {
    const cluster = clusterWith(CLOUDNATIVE_PG);
    cluster.remove('Pod');
    cluster.failures = [[/clusters$/, 'forbidden']];
    expect((await entryOf(cluster, 'db')).state).toBe('unknown');
  });
});

test('with -A, the Secret of another namespace does not count', async () => {
  const cluster = clusterWith(VALKEY);
  expect((await cluster.run(run, '-A')).exitCode).toBe(0);
  cluster.find('Secret', 'sessions-admin').metadata.namespace = 'other';
  expect(await statusOf(cluster, '-A')).toContain('the Secret sessions-admin-password does not exist');
});
