import { ApiObject, Chart, JsonPatch, Testing } from 'cdk8s';
import {
  BatchJob,
  DataCluster,
  JobSetController,
  KubeflowTrainer,
  ObjectStore,
  Platform,
  PodOptions,
  Risk,
  SparkApplication,
  SparkOperator,
  SparkVersion,
  TrainingOperator,
  Volcano,
} from '../../src';
import { chartOn, collectWarnings, DECLARATIONS, flink, Kind, manifestsOf, spark } from '../core/platform/stack';
import { Shop } from '../fixtures/shop';
import { expectAcceptableError } from '../risks';
import { processor } from '../systems/flink/operator/render/declare';
import { STRIMZI, workers } from '../systems/kafka/connect/declare';
import { rendered } from '../systems/training/controllers/declare';

const warnings = collectWarnings();

const VAULT = { name: 'vault', csi: { driver: 'secrets-store.csi.k8s.io', readOnly: true } };
const MOUNT = { name: 'vault', mountPath: '/mnt/vault', readOnly: true };
const FETCH = { name: 'fetch', image: 'registry.example.com/fetch:1', volumeMounts: [MOUNT] };
const PROXY = { name: 'tunnel', image: 'registry.example.com/proxy:2', restartPolicy: 'Always' };
const VOLUMES: PodOptions = { addedVolumes: [VAULT], addedVolumeMounts: [MOUNT] };
const ROLE = { 'eks.amazonaws.com/role-arn': 'arn:aws:iam::111122223333:role/own' };
const STORE = ObjectStore.s3({ bucket: 'shop-data' });

type Declare = (pods: PodOptions) => any[];

const stack =
  (kind: Kind): Declare =>
  (pods) =>
    manifestsOf(kind, {}, { pods });
const controlled =
  (controller: Parameters<typeof rendered>[1]): Declare =>
  (pods) =>
    rendered('single', controller, { pods });
const connect: Declare = (pods) =>
  Testing.synth(workers({ props: { pods }, platform: { kubernetesVersion: '1.34' } }).chart);
const strimziConnect: Declare = (pods) =>
  Testing.synth(workers({ props: { pods }, cluster: STRIMZI, platform: { kubernetesVersion: '1.34' } }).chart);

function sparkOperator(pods: PodOptions): any[] {
  const chart = chartOn();
  const version = SparkVersion.V4_3_0;
  new BatchJob(chart, 'report', {
    operator: SparkOperator.existing({ version: '2.5.2', watches: ['shop'] }),
    application: SparkApplication.python({ version, image: 'registry.example.com/a:1', file: 'local:///a.py' }),
    run: 'r1',
    executors: 2,
    pods,
  });
  return chart.toJson();
}

const JOBS: Record<string, Declare> = {
  'Flink': stack('flink'),
  'Spark': stack('spark'),
  'training': stack('training'),
  'Kafka Connect': connect,
  'the Flink operator': (pods) => Testing.synth(processor({ pods, state: STORE })),
  'the Spark operator': sparkOperator,
  'the training operator': controlled(TrainingOperator.existing({ version: '1.9.4' })),
  'Kubeflow Trainer': controlled(KubeflowTrainer.existing({ version: '2.3.0' })),
  'JobSet': controlled(JobSetController.existing({ version: '0.12.0' })),
  'Volcano': controlled(Volcano.existing({ version: '1.15.1' })),
};
const CLUSTERS = Object.fromEntries((['kafka', 'cassandra', 'postgres', 'valkey'] as const).map((k) => [k, stack(k)]));

/** All maps in the manifests that have a field. */
function having(field: string, value: unknown): any[] {
  if (typeof value !== 'object' || value === null) return [];
  const below = Object.values(value).flatMap((part) => having(field, part));
  return field in value ? [value, ...below] : below;
}

const names = (list: any[] = []) => list.map(({ name }) => name);
const withProxy = (objects: any[]) =>
  having('containers', objects).filter(({ initContainers }) => names(initContainers).includes('tunnel'));
const ofKind = (kind: string, objects: any[]) => objects.filter((object) => object.kind === kind);

test.each(Object.entries({ ...JOBS, ...CLUSTERS }))(
  '%s takes volumes, init containers and a pull policy',
  (_, declare) => {
    const specs = withProxy(declare({ ...VOLUMES, addedInitContainers: [PROXY, FETCH], pullImages: 'Always' }));
    expect(specs).not.toEqual([]);
    for (const { containers, initContainers, volumes } of specs) {
      expect(volumes).toContainEqual(VAULT);
      expect(containers[0].volumeMounts).toContainEqual(MOUNT);
      expect(initContainers).toContainEqual({
        ...PROXY,
        imagePullPolicy: 'Always',
        securityContext: { allowPrivilegeEscalation: false, capabilities: { drop: ['ALL'] } },
      });
      expect([...containers, ...initContainers].filter((one) => one.imagePullPolicy !== 'Always')).toEqual([]);
    }
    expect(warnings()).not.toMatch(/pods\.|the pods lack/);
  },
);

test("the Jobs of a cluster get its pull policy, but not its members' volumes and containers", () => {
  const objects = stack('kafka')({ ...VOLUMES, addedInitContainers: [PROXY], pullImages: 'Never' });
  const [{ containers, initContainers, volumes }] = having('containers', ofKind('Job', objects));
  expect(containers[0].imagePullPolicy).toBe('Never');
  expect([...names(initContainers), ...names(volumes)].filter((name) => /tunnel|vault/.test(name))).toEqual([]);
});

test.each<[string, Declare, string, string]>([
  ['Spark', JOBS.Spark, 'Job', '--conf=spark.kubernetes.container.image.pullPolicy=Never'],
  ['the Spark operator', sparkOperator, 'SparkApplication', '"spark.kubernetes.container.image.pullPolicy":"Never"'],
  ['the Flink operator', JOBS['the Flink operator'], 'FlinkDeployment', '"imagePullPolicy":"Never","job"'],
  ['CloudNativePG', stack('cloudNativePg'), 'Cluster', '"imagePullPolicy":"Never"'],
  ['its pooler', stack('cloudNativePg'), 'Pooler', '"imagePullPolicy":"Never"'],
  ['Confluent', stack('confluent'), 'Kafka', '"pullPolicy":"Never"'],
])('%s gets the pull policy where it reads it', (_, declare, kind, text) => {
  expect(JSON.stringify(ofKind(kind, declare({ pullImages: 'Never' })))).toContain(text);
});

test.each<[string, Declare, string]>([
  ['Strimzi', stack('strimzi'), 'KafkaNodePool'],
  ['fix: connect on Strimzi', strimziConnect, 'KafkaConnect'],
  ['Confluent', stack('confluent'), 'Kafka'],
  ['k8ssandra', stack('k8ssandra'), 'K8ssandraCluster'],
])('%s takes a CSI volume', (_, declare, kind) => {
  const [resource] = ofKind(kind, declare(VOLUMES));
  expect(having('csi', resource)).toEqual([VAULT]);
  expect(having('mountPath', resource)).toContainEqual(MOUNT);
});

test("k8ssandra takes a native sidecar that reads the operator's logs", () => {
  const ship = { ...PROXY, volumeMounts: [{ name: 'server-logs', mountPath: '/logs' }] };
  expect(withProxy(stack('k8ssandra')({ addedInitContainers: [ship] }))).toHaveLength(1);
  expect(warnings()).not.toContain('the pods lack');
});

test.each<[Kind, PodOptions, string]>([
  ['strimzi', { addedInitContainers: [PROXY] }, 'pods.addedInitContainers: Strimzi does not support'],
  ['strimzi', { addedVolumes: [{ name: 'a', hostPath: { path: '/a' } }] }, 'got hostPath'],
  ['strimzi', { ...VOLUMES, addedVolumeMounts: [{ ...MOUNT, mountPath: '/a' }] }, "fix: mountPath: '/mnt/a'"],
  ['strimzi', { pullImages: 'Always' }, 'STRIMZI_IMAGE_PULL_POLICY'],
  ['confluent', { addedInitContainers: [PROXY] }, 'pods.addedInitContainers'],
  ['cloudNativePg', { addedInitContainers: [PROXY] }, 'pods.addedInitContainers'],
  ['cloudNativePg', VOLUMES, 'pods.addedVolumes'],
  ['k8ssandra', { pullImages: 'Always' }, 'pods.pullImages'],
  ['k8ssandra', { addedVolumes: [{ name: 'server-data', emptyDir: {} }] }, 'already have a volume server-data'],
  ['k8ssandra', { addedInitContainers: [{ ...FETCH, name: 'medusa' }] }, 'its own container medusa'],
  ['kafka', { existingServiceAccount: 'own' }, 'pods.existingServiceAccount'],
  ['postgres', { cloudIdentity: { annotations: ROLE } }, 'in their ObjectStore'],
  ['kafka', { addedVolumes: [{ name: 'data', emptyDir: {} }] }, 'the same name twice'],
  ['kafka', { addedInitContainers: [{ ...FETCH, name: 'prepare' }] }, 'got "prepare"'],
  ['flink', { addedVolumeMounts: [MOUNT] }, 'got the volume vault'],
  ['flink', { addedVolumes: [{ name: 'a' }] }, 'one source'],
  ['flink', { addedVolumes: [VAULT, VAULT] }, 'declares vault twice'],
  ['flink', { addedVolumes: VAULT as any }, 'pods.addedVolumes: got { ... }, expected a list'],
  ['flink', { addedInitContainers: [{ name: 'a' }] }, 'and an image'],
  ['flink', { ...VOLUMES, addedVolumeMounts: [{ name: 'vault', path: '/a' }] }, 'an absolute mountPath'],
  ['training', { pullImages: 'IF_NOT_PRESENT' }, "fix: pullImages: 'IfNotPresent'"],
  [
    'training',
    { existingServiceAccount: { name: 'own' } as any },
    'existingServiceAccount: got { ... }, expected a string',
  ],
  ['training', { cloudIdentity: {} }, 'the annotations of a ServiceAccount'],
  ['training', { cloudIdentity: { annotations: ROLE }, existingServiceAccount: 'own' }, "can't annotate it"],
])('%s refuses %j', (kind, pods, error) => {
  expect(() => stack(kind)(pods)).toThrow(error);
});

describe('the platform', () => {
  test('gives its pull policy to all pods, and warns where an operator ignores it', () => {
    const platform = { pods: { pullImages: 'Always' } };
    const policies = having('image', manifestsOf('training', platform)).map((one) => one.imagePullPolicy);
    expect(new Set(policies)).toEqual(new Set(['Always']));
    manifestsOf('strimzi', platform);
    expect(warnings()).toContain('shop/events: pods.pullImages');
  });

  test('refuses volumes', () => {
    expect(() => Platform.onPrem({ pods: VOLUMES })).toThrow('Platform.onPrem: pods.addedVolumes');
  });
});

describe('a native sidecar', () => {
  const on = (kubernetesVersion: string, kind: Kind, pods: PodOptions) =>
    manifestsOf(kind, { kubernetesVersion }, { pods });

  test('needs a version of Kubernetes that has them', () => {
    expect(() => on('1.28', 'training', { addedInitContainers: [PROXY] })).toThrow('expected 1.29 or later');
  });

  test.each(['1.34', '1.35'])('among the sidecars of a Spark job ends with its driver on %s', (version) => {
    expect(withProxy(on(version, 'spark', { sidecars: [PROXY] }))).toHaveLength(1);
    expect(warnings()).toBe('');
  });

  test('among the sidecars of another workload is refused', () => {
    expect(() => on('1.34', 'flink', { sidecars: [PROXY] })).toThrow('fix: move it to pods.addedInitContainers');
  });
});

test.each<Kind>(['flink', 'spark', 'training'])(
  'the names of Kubernetes are refused, with those of the library: %s',
  (kind) => {
    const foreign = {
      volumes: [VAULT],
      volumeMounts: [MOUNT],
      initContainers: [PROXY],
      imagePullPolicy: 'Always',
      pullPolicy: 'Always',
      serviceAccount: 'own',
      serviceAccountName: 'own',
      identity: { annotations: ROLE },
    };
    expect(() => stack(kind)(foreign as PodOptions)).toThrow(
      /addedVolumes:.*addedVolumeMounts:.*addedInitContainers:.*pullImages:.*existingServiceAccount:.*cloudIdentity/s,
    );
  },
);

describe('an existing ServiceAccount', () => {
  test.each(Object.entries(JOBS))('runs the pods of %s', (_, declare) => {
    const before = declare({});
    const objects = declare({ existingServiceAccount: 'own', addedInitContainers: [PROXY] });
    const accounts = (all: any[]) => ofKind('ServiceAccount', all).map(({ metadata }) => metadata.name);
    const replaced = accounts(before).filter((name) => !accounts(objects).includes(name));
    expect(replaced).not.toEqual([]);
    expect(accounts(objects)).not.toContain('own');
    expect(names(ofKind('RoleBinding', objects).flatMap(({ subjects }) => subjects))).toEqual(
      names(ofKind('RoleBinding', before).flatMap(({ subjects }) => subjects)).map((name) =>
        replaced.includes(name) ? 'own' : name,
      ),
    );
    for (const spec of withProxy(objects)) {
      expect([spec.serviceAccountName, spec.automountServiceAccountToken]).toEqual(['own', undefined]);
    }
  });

  test("lacks a store's role, so synthesis prints the annotation", () => {
    const store = ObjectStore.s3({ bucket: 'shop-data', roleArn: 'arn:aws:iam::111122223333:role/store' });
    flink(chartOn(), { store, pods: { existingServiceAccount: 'own' } });
    expect(warnings()).toContain(
      'fix: annotate it with eks.amazonaws.com/role-arn=arn:aws:iam::111122223333:role/store',
    );
  });

  test('is refused by Strimzi, and for the executors alone', () => {
    const pods = { existingServiceAccount: 'own' };
    expect(() => strimziConnect(pods)).toThrow('fix: write cloudIdentity');
    expect(() => spark(chartOn(), {}, { executorPods: pods })).toThrow('fix: move it to pods');
  });
});

describe('a cloud identity', () => {
  const client = { 'azure.workload.identity/client-id': '00000000-0000-0000-0000-000000000001' };

  test.each(Object.entries({ ...JOBS, 'fix: connect on Strimzi': strimziConnect }))('reaches %s', (_, declare) => {
    const objects = declare({ cloudIdentity: { annotations: client } });
    const accounts = [
      ...ofKind('ServiceAccount', objects),
      ...ofKind('KafkaConnect', objects).map(({ spec }) => spec.template.serviceAccount),
    ];
    expect(accounts.map(({ metadata }) => metadata.annotations)).toContainEqual(expect.objectContaining(client));
    expect(having('azure.workload.identity/use', objects)).not.toEqual([]);
  });

  test('of another cloud causes a warning', () => {
    flink(chartOn(), { pods: { cloudIdentity: { annotations: client } } });
    expect(warnings()).toContain('fix: write the annotation eks.amazonaws.com/role-arn');
  });

  test("must be that of the pods' stores", () => {
    const store = ObjectStore.s3({ bucket: 'shop-data', roleArn: 'arn:aws:iam::111122223333:role/store' });
    expect(() => flink(chartOn(), { store, pods: { cloudIdentity: { annotations: ROLE } } })).toThrow('role/store');
  });
});

describe('a mount without its volume', () => {
  const pods = { sidecars: [FETCH] };

  function patchPods(chart: Chart, patch: JsonPatch): void {
    const objects = chart.node.findAll().filter(ApiObject.isApiObject);
    for (const object of objects.filter(({ kind }) => ['Job', 'Deployment'].includes(kind))) object.addJsonPatch(patch);
  }

  test('is an error in a Job, which names the volumes', () => {
    expect(() => stack('flink')(pods)).toThrow(
      /container fetch of Job fraud-leader.*the volume vault(.|\n )*one of run, tmp/,
    );
  });

  test.each<[string, () => unknown]>([
    ['a StatefulSet', () => stack('kafka')(pods)],
    ['the Flink operator', () => JOBS['the Flink operator'](pods)],
    ['k8ssandra', () => stack('k8ssandra')(pods)],
    ["Spark's executors", () => Testing.synth(Chart.of(spark(chartOn(), {}, { executorPods: pods })))],
  ])('is a warning for %s, whose pods may get more volumes', (_, declare) => {
    declare();
    expect(warnings()).toMatch(/container fetch of .*: it mounts the volume vault/);
  });

  test('passes if a patch adds the volume', () => {
    const chart = chartOn();
    DECLARATIONS.flink(chart, { pods });
    patchPods(chart, JsonPatch.add('/spec/template/spec/volumes/-', VAULT));
    expect(() => chart.toJson()).not.toThrow();
  });

  test('is also found in a patch', () => {
    const chart = chartOn();
    DECLARATIONS.flink(chart, {});
    patchPods(chart, JsonPatch.add('/spec/template/spec/containers/0/volumeMounts/-', MOUNT));
    expect(() => chart.toJson()).toThrow('it mounts the volume vault');
  });
});

test('a volume that nothing mounts causes a warning', () => {
  stack('flink')({ addedVolumes: [VAULT] });
  expect(warnings()).toContain('no container mounts the volume vault');
});

describe.each(['postgres', 'kafka', 'cassandra'] as const)('a mount inside the data volume of %s', (kind) => {
  const dataPathOf = (db: DataCluster) => db._plan.components[0].volumes!.find(({ persistent }) => persistent)!.path;

  test.each(['/base', '//base'])('at %s needs an accepted risk', (folder) => {
    const mountPath = dataPathOf(new Shop()[kind]('db')) + folder;
    const pods = { ...VOLUMES, addedVolumeMounts: [{ ...MOUNT, mountPath }] };
    expectAcceptableError((acceptedRisks) => new Shop()[kind]('db', { pods, acceptedRisks }), /data in it may be lost/);
  });

  test('needs one as a patch too', () => {
    const synthesize = (acceptedRisks: Risk[]) => {
      const shop = new Shop();
      const db = shop[kind]('db', { acceptedRisks });
      db.object('StatefulSet', `db-${db._plan.components[0].name}`).addJsonPatch(
        JsonPatch.add('/spec/template/spec/volumes/-', { name: 'fast', emptyDir: {} }),
        JsonPatch.add('/spec/template/spec/containers/0/volumeMounts/-', {
          name: 'fast',
          mountPath: `${dataPathOf(db)}/base`,
        }),
      );
      Testing.synth(shop);
    };
    expectAcceptableError(synthesize, /mount \S+\/base is patched/);
  });
});
