// Programs that synthesize, and the mistakes that users can make in them.
import { Changes, Patch, Program } from './program';

export interface Subject {
  readonly name: string;
  readonly program: Program;
  /** A construct may refuse a mistake, or not mind it. */
  readonly mistakes: Changes[];
}

export const ZONES = ['a', 'b', 'c'];
export const BUCKET = "=ObjectStore.s3({ bucket: 'shop-data' })";
export const compatibleStore = (scheme: string) =>
  `=ObjectStore.s3Compatible({ bucket: 'shop-data', endpoint: '${scheme}://minio.storage.svc:9000', secretName: 'keys' })`;
export const STORAGE = '=DataStorage.persistent(Size.gibibytes(100))';
const EKS = { $: 'Platform.eks', region: 'eu-central-1', zones: ZONES, kubernetesVersion: '1.34', storageClass: 'gp3' };
const GKE = { $: 'Platform.gke', region: 'us-central1', zones: ZONES, kubernetesVersion: '1.34' };
const AKS = { $: 'Platform.aks', region: 'eastus', zones: ['1', '2', '3'], kubernetesVersion: '1.34' };
const ON_PREM = { $: 'Platform.onPrem', zones: ZONES, kubernetesVersion: '1.34' };

/** Returns a mistake for each value of a field. */
const each = (path: string, ...values: unknown[]): Changes[] => values.map((value) => ({ [path]: value }));
/** Adds the same changes to some mistakes. */
const given = (changes: Changes, mistakes: Changes[]): Changes[] => mistakes.map((one) => ({ ...changes, ...one }));
const operator = (name: string, version: string) => `=${name}.existing({ version: '${version}', watches: ['shop'] })`;

/** Returns a subject for built-in objects, and one for each operator. */
function subjects(
  name: string,
  program: Omit<Program, 'platform'>,
  mistakes: Changes[],
  ...operators: string[]
): Subject[] {
  return [undefined, ...operators].map((code) => ({
    name: code ? `${name} with ${/\w+/.exec(code)![0]}` : name,
    program: { platform: EKS, ...program, work: { ...program.work, ...(code && { operator: code }) } },
    mistakes: [...mistakes, ...(code ? OPERATOR_PATCHES : PATCHES)],
  }));
}

const ZONE = { 'work.guarantees.survives': '=Failure.ZONE' };
const NONE = { 'work.guarantees.survives': '=Failure.NONE' };
const SERVES = { 'work.guarantees.servesDuringMaintenance': true };
const RPO = 'work.guarantees.recoveryPoint';
const RTO = 'work.guarantees.recoveryTime';

const SMALL_NODES = { 'platform.nodeSizes': '=[{ cores: 0.4, memory: Size.gibibytes(64) }]' };
const SHORT_DRAIN = { 'platform.drainLimit': '=Duration.seconds(45)' };
const FEW_ZONES = given(ZONE, each('platform.zones', [], ['a', 'b']));
const ONE_ZONE_SELECTED = { ...ZONE, "work.pods.nodeSelector['topology.kubernetes.io/zone']": 'eu-central-1a' };
const ONE_ZONE_EXCLUDED = {
  ...ZONE,
  'work.pods.nodeAffinity': [{ key: 'topology.kubernetes.io/zone', operator: 'NotIn', values: ['eu-central-1a'] }],
};

const POD = '/spec/template/spec';
const ownerPatch = (path: string, value?: unknown): Patch => ({ kinds: ['StatefulSet', 'Deployment'], path, value });
const PATCHES = each(
  'patch',
  ownerPatch('/spec/replicas', 1),
  ownerPatch(`${POD}/affinity`, {}),
  ownerPatch(`${POD}/terminationGracePeriodSeconds`, 1),
  ownerPatch(`${POD}/terminationGracePeriodSeconds`, 3600),
  ownerPatch(`${POD}/containers/0/readinessProbe`),
  ownerPatch(`${POD}/containers/0/resources`, { limits: { memory: '200Mi' } }),
  { kinds: ['StatefulSet'], path: '/spec/updateStrategy', value: { type: 'OnDelete' } },
  { kinds: ['StatefulSet'], path: '/spec/podManagementPolicy', value: 'OrderedReady' },
  { kinds: ['StatefulSet'], path: '/spec/persistentVolumeClaimRetentionPolicy', value: { whenDeleted: 'Delete' } },
  { kinds: ['PodDisruptionBudget'], path: '/spec/maxUnavailable', value: 0 },
  { kinds: ['PodDisruptionBudget'], path: '/spec/maxUnavailable', value: 3 },
  { kinds: ['PodDisruptionBudget'], path: '/spec/selector', value: {} },
  { kinds: ['Job'], path: '/spec/completionMode', value: 'NonIndexed' },
);
const CUSTOM_RESOURCES = [
  'Kafka',
  'KafkaConnect',
  'Cluster',
  'K8ssandraCluster',
  'FlinkDeployment',
  'SparkApplication',
];
const TRAINING_RESOURCES = ['JobSet', 'PyTorchJob', 'TFJob', 'JAXJob', 'TrainJob', 'Job'];
const OPERATOR_PATCHES = each('patch', {
  kinds: [...CUSTOM_RESOURCES, ...TRAINING_RESOURCES],
  path: '/spec/paused',
  value: true,
});

// ---- clusters

const CLUSTER_MISTAKES: Changes[] = [
  ...each('work.replicas', 1, 2),
  { 'work.replicas': 1, ...NONE, ...SERVES },
  ...given(ZONE, each('work.replicas', 2, 4)),
  ...FEW_ZONES,
  { ...ZONE, 'platform.zones': ['a', 'b'], 'work.replicas': 4 },
  { ...ZONE, platform: undefined },
  { ...ZONE, 'platform.volumesFollowPods': false },
  ONE_ZONE_SELECTED,
  ONE_ZONE_EXCLUDED,
  ...each(
    'work.storage',
    '=DataStorage.ephemeral(Size.gibibytes(10))',
    '=DataStorage.persistent(Size.gibibytes(10), { retain: false })',
  ),
  ...each(RPO, '=Duration.seconds(10)', '=Duration.days(2)'),
  { [RPO]: '=Duration.minutes(1)', [RTO]: '=Duration.minutes(1)' },
  SMALL_NODES,
  SHORT_DRAIN,
];
const BACKUP_MISTAKES = given({ 'work.backup': { store: BUCKET } }, [
  { [RPO]: '=Duration.seconds(10)' },
  { [RPO]: '=Duration.hours(12)', 'work.backup.schedule': '0 3 * * 0' },
  { [RTO]: '=Duration.hours(1)' },
  { 'work.backup.store': compatibleStore('http') },
]);
const HEAP = { 'work.heap': '=Size.mebibytes(3000)', 'work.resources.memory.limit': '=Size.gibibytes(4)' };
const setting = (key: string, ...values: string[]) => each(`work.config['${key}']`, ...values);

export const KAFKA = { $: 'new KafkaCluster', version: '=KafkaVersion.V4_3_1', replicas: 3, storage: STORAGE };
const STRIMZI = operator('StrimziOperator', '1.2.0');
const KAFKA_MISTAKES: Changes[] = [
  ...CLUSTER_MISTAKES,
  HEAP,
  { 'work.combined': true },
  { 'work.plaintext': true },
  ...[{ tls: false }, { anonymous: true }].map((option) => ({
    'work.addedListeners': [{ name: 'legacy', port: 9096, ...option }],
  })),
  { 'work.controllerStorage': '=DataStorage.persistent(Size.gibibytes(10), { retain: false })' },
  ...each('work.controllers', 1, 2, 4),
  ...setting('min.insync.replicas', '1', '3'),
  ...setting('default.replication.factor', '1', '2', '4'),
  { ...ZONE, 'platform.zones': ['a', 'b'], "work.config['min.insync.replicas']": '1' },
  ...setting('unclean.leader.election.enable', 'true'),
  ...each(
    'calls.addTopic',
    { partitions: 1, replicationFactor: 1 },
    { partitions: 1, config: { 'min.insync.replicas': '1' } },
  ),
];

const POSTGRES = {
  $: 'new PostgresCluster',
  version: '=PostgresVersion.V18',
  replicas: 1,
  storage: STORAGE,
  guarantees: { survives: '=Failure.NONE' },
};
const SECRET = "=Secret.fromSecretName(chart, 'old', 'old')";
const POSTGRES_MISTAKES: Changes[] = [
  ...CLUSTER_MISTAKES,
  ...BACKUP_MISTAKES,
  ...setting('fsync', 'off'),
  { 'work.acceptsPlaintext': true },
  {
    'calls.addDatabase.locale': 'C',
    'calls.addDatabase.importFrom': {
      host: 'old.example.com',
      plaintext: true,
      login: { secret: SECRET },
      database: 'old',
    },
  },
];

const CLUSTERS = [
  ...subjects('Kafka', { work: KAFKA }, KAFKA_MISTAKES, STRIMZI),
  ...subjects(
    'Kafka',
    {
      work: {
        ...KAFKA,
        acceptedRisks: ["=Risk.accept(Rule.DATA_INTEGRITY, 'only a test').limitedTo('storage: retain')"],
      },
    },
    KAFKA_MISTAKES,
    operator('ConfluentOperator', '3.4.0'),
  ).slice(1),
  ...subjects('PostgreSQL', { work: POSTGRES }, POSTGRES_MISTAKES),
  ...subjects(
    'PostgreSQL',
    { work: { ...POSTGRES, replicas: 3, guarantees: {} } },
    [
      ...POSTGRES_MISTAKES,
      { 'work.pooler.replicas': 1 },
      {
        'work.backup': { store: BUCKET, snapshots: { className: 'ebs' } },
        'work.storage': '=DataStorage.persistent(Size.gibibytes(500))',
        [RTO]: '=Duration.hours(4)',
      },
    ],
    operator('CloudNativePg', '1.30.2'),
  ).slice(1),
  ...subjects(
    'Cassandra',
    { work: { $: 'new CassandraCluster', version: '=CassandraVersion.V5_0_9', replicas: 3, storage: STORAGE } },
    [
      ...CLUSTER_MISTAKES,
      ...BACKUP_MISTAKES,
      HEAP,
      ...each('work.replicationFactor', 1, 2),
      ...setting('commitlog_sync', 'periodic'),
    ],
    operator('K8ssandraOperator', '1.32.5'),
  ),
  ...subjects(
    'Valkey',
    {
      work: {
        $: 'new ValkeyCluster',
        version: '=ValkeyVersion.V8',
        replicas: 3,
        storage: STORAGE,
        guarantees: { keepsAcknowledgedWrites: false },
      },
    },
    [
      ...CLUSTER_MISTAKES,
      ...BACKUP_MISTAKES,
      { 'work.storage': undefined, [RPO]: '=Duration.days(2)' },
      { 'work.acceptsPlaintext': true },
      { 'work.acceptsPasswordOnly': true },
    ],
  ),
];

// ---- a user's own engine

const engine = (...overrides: object[]) =>
  each('work.engine', ...overrides.map((one) => ({ $: 'new OwnEngine', ...one })));
const replication = (...codes: string[]) => codes.map((code) => ({ member: { replication: `=Replication.${code}` } }));
const ENGINE_MISTAKES: Changes[] = [
  ...engine(
    ...[1, 2, 4].map((replicas) => ({ member: { replicas } })),
    ...replication('none()', 'fixedPrimary(2)', 'copies(2, 2)', 'copies(3, 1)', 'copies(4, 2)', 'copies(3, 4)'),
    { container: { readiness: null } },
    { spec: { credentials: '=Credentials.NONE', tlsPath: null, reloadsCertificate: null } },
  ),
  ...given({ 'work.replicas': 1 }, engine(...replication('none()', 'stateless()'))),
  ...given({ ...ZONE, 'work.replicas': 6 }, engine(...replication('copies(3, 2)'))),
];
const OWN_ENGINE = subjects(
  "a user's engine",
  { work: { $: 'new DataCluster', engine: { $: 'new OwnEngine' }, replicas: 3, storage: STORAGE } },
  [...CLUSTER_MISTAKES, ...ENGINE_MISTAKES],
);

// ---- stream processors, batch jobs and Kafka Connect

const EXACTLY_ONCE = { 'work.guarantees.delivery': '=Delivery.EXACTLY_ONCE' };
const AT_LEAST_ONCE = { 'work.guarantees.delivery': '=Delivery.AT_LEAST_ONCE' };
const LEDGER = "=Sink.external('ledger')";
const topic = (name: string) => `=events.addTopic('${name}', { partitions: 6 })`;
const transactional = (timeout: number, limit?: number) => [
  {
    $: 'Sink.transactional',
    $first: LEDGER,
    timeout: `=Duration.seconds(${timeout})`,
    longestTimeout: limit && `=Duration.seconds(${limit})`,
  },
];
const LOSSY_DATABASE = { ...POSTGRES, guarantees: { survives: '=Failure.NONE', keepsAcknowledgedWrites: false } };
const CASSANDRA = { $: 'new CassandraCluster', version: '=CassandraVersion.V5_0_9', replicas: 3, storage: STORAGE };
const CAPTURED = {
  'others.events': KAFKA,
  'others.db': POSTGRES,
  'others.connect': { $: 'new KafkaConnect', kafka: '=events', replicas: 2 },
  'work.reads': [
    "=connect.addCapture('orders', { database: db.addDatabase('orders'), tables: ['public.orders'], topicOptions: { partitions: 6 }, " +
      "logPerSecond: Size.mebibytes(1), longestAbsence: Duration.hours(1) }).topic('public.orders')",
  ],
};
const FLOW_MISTAKES: Changes[] = [
  { ...AT_LEAST_ONCE, 'work.reads': [{ $: 'Source.external', $first: 'socket', replayable: false }] },
  { ...AT_LEAST_ONCE, 'others.db': LOSSY_DATABASE, 'work.writes': ["=db.addDatabase('ledger')"] },
  { ...EXACTLY_ONCE, 'others.db': CASSANDRA, 'work.writes': ["=db.addKeyspace('ledger')"] },
  ...given(EXACTLY_ONCE, each('work.writes', [], [LEDGER])),
];
const volume = (access: string) => ({ $: 'SharedVolume.existing', $first: 'shared', access: `=ClaimAccess.${access}` });
const NEW_VOLUME = { $: 'SharedVolume.create', $first: '=Size.gibibytes(10)' };
const PROCESSOR_MISTAKES: Changes[] = [
  ...FLOW_MISTAKES,
  ...FEW_ZONES,
  ZONE,
  ONE_ZONE_SELECTED,
  ONE_ZONE_EXCLUDED,
  SERVES,
  { ...NONE, ...SERVES },
  SMALL_NODES,
  { platform: ON_PREM },
  { 'work.parallelism': 1 },
  ...given({ 'work.state': undefined, 'work.release': undefined }, [
    {},
    NONE,
    AT_LEAST_ONCE,
    { [RPO]: '=Duration.seconds(10)' },
  ]),
  ...each('work.state', volume('ONE_NODE'), volume('MANY_READERS'), NEW_VOLUME),
  { ...NONE, 'work.state': volume('ONE_NODE'), 'patch': ownerPatch(`${POD}/affinity`, {}) },
  { [RPO]: '=Duration.seconds(0)', ...EXACTLY_ONCE },
  { [RPO]: '=Duration.seconds(10)', 'work.checkpointEvery': '=Duration.minutes(1)' },
  ...given(
    EXACTLY_ONCE,
    each('work.writes', transactional(60), transactional(1200, 900), transactional(600, 600), transactional(300, 740)),
  ),
  { ...CAPTURED, ...EXACTLY_ONCE, 'others.connect.guarantees.delivery': '=Delivery.AT_LEAST_ONCE' },
  { ...CAPTURED, ...AT_LEAST_ONCE, 'others.events.guarantees.keepsAcknowledgedWrites': false },
];
const processor = (application: object, props: object) => ({
  $: 'new StreamProcessor',
  application: { image: 'registry.example.com/work:1.0', ...application },
  parallelism: 4,
  ...props,
});
const EXTERNAL = {
  state: BUCKET,
  reads: ["=Source.external('sensors')"],
  writes: [`=Sink.idempotent(${LEDGER.slice(1)})`],
};
const JAR = { jar: 'local:///opt/flink/usrlib/work.jar', entryClass: 'shop.Work' };
const SPARK = {
  $: 'SparkApplication.jar',
  version: '=SparkVersion.V4_3_0',
  image: 'registry.example.com/work:1.0',
  ...JAR,
};
const SPARK_OPERATOR = operator('SparkOperator', '2.5.2');
const CONNECT_MISTAKES = [{ 'work.replicas': 1 }, ZONE, ...FEW_ZONES, SMALL_NODES];
const CONNECT = { $: 'new KafkaConnect', kafka: '=events', replicas: 2 };

function withRelease({ program, ...subject }: Subject): Subject {
  return {
    ...subject,
    program: { ...program, work: { ...program.work, ...(!program.work.operator && { release: '1' }) } },
  };
}

const PROCESSORS = [
  ...subjects(
    'Flink',
    { work: processor({ $: 'FlinkApplication.jar', version: "=FlinkVersion.of('1.20.3')", ...JAR }, EXTERNAL) },
    PROCESSOR_MISTAKES,
    operator('FlinkOperator', '1.15.0'),
  ).map(withRelease),
  ...subjects('Spark streaming', { work: processor(SPARK, EXTERNAL) }, PROCESSOR_MISTAKES, SPARK_OPERATOR),
  ...subjects(
    'Kafka Streams',
    {
      others: { events: KAFKA },
      work: processor(
        { $: 'KafkaStreamsApplication.image', version: '=KafkaStreamsVersion.V4_3_1' },
        { reads: [topic('in')], writes: [topic('out')] },
      ),
    },
    [
      ...PROCESSOR_MISTAKES,
      { 'work.application.threadsPerPod': 4 },
      {
        'work.application.heap': '=Size.mebibytes(3500)',
        'work.application.resources.memory.limit': '=Size.gibibytes(4)',
      },
      { [RPO]: '=Duration.seconds(10)', "work.application.config['commit.interval.ms']": '60000' },
      ...each("work.application.config['topic.min.insync.replicas']", '1', '4'),
    ],
  ),
  ...subjects(
    'a Spark batch job',
    {
      work: {
        $: 'new BatchJob',
        application: SPARK,
        run: 'r1',
        executors: 2,
        reads: EXTERNAL.reads,
        writes: EXTERNAL.writes,
      },
    },
    [...FLOW_MISTAKES, SMALL_NODES, { [RPO]: '=Duration.hours(1)' }],
    SPARK_OPERATOR,
  ),
  ...subjects('Kafka Connect', { others: { events: KAFKA }, work: CONNECT }, CONNECT_MISTAKES),
  ...subjects(
    'Kafka Connect with Strimzi',
    { others: { events: { ...KAFKA, operator: STRIMZI } }, work: CONNECT },
    CONNECT_MISTAKES,
  ),
];

// ---- trainings

const checkpoints = (takes: number) => ({
  $: 'Checkpoints.store',
  $first: BUCKET,
  every: '=Duration.minutes(20)',
  takes: `=Duration.seconds(${takes})`,
});
const QUEUE =
  "=Kueue.existing({ version: '0.19.2', frameworks: ['batch/job', 'jobset.x-k8s.io/jobset', 'trainer.kubeflow.org/trainjob', 'kubeflow.org/pytorchjob', 'kubeflow.org/tfjob'] }).queue('research')";
const SPOT = { 'work.spot': true };
const TRAINING_MISTAKES: Changes[] = [
  { 'work.queue': undefined },
  { 'work.checkpoints': undefined },
  { 'work.checkpoints': undefined, 'work.accelerators': '=Accelerator.nvidia({ perWorker: 1 })' },
  { ...SPOT, 'work.checkpoints': undefined, 'platform': AKS },
  { ...SPOT, 'work.checkpoints': checkpoints(200) },
  { ...SPOT, 'work.checkpoints': checkpoints(25), 'platform': GKE },
  { 'work.checkpoints': checkpoints(900) },
  { 'work.checkpoints': { ...checkpoints(10), $first: NEW_VOLUME } },
  { 'work.data': [{ name: 'clicks', store: volume('ONE_NODE') }] },
  SMALL_NODES,
  SHORT_DRAIN,
];
const training = (framework?: string) => ({
  work: {
    $: 'new TrainingJob',
    run: 'r1',
    framework,
    image: 'registry.example.com/train:1',
    command: ['python', 'train.py'],
    resources: { cpu: { request: '=Cpu.units(2)' }, memory: { limit: '=Size.gibibytes(8)' } },
    checkpoints: checkpoints(10),
    queue: QUEUE,
  },
});
const JOB_SET = "=JobSetController.existing({ version: '0.12.0' })";
const TRAINING_OPERATOR = "=TrainingOperator.existing({ version: '1.9.4' })";
const TRAINER = "=KubeflowTrainer.existing({ version: '2.3.0' })";
const volcanoTraining = training('=PyTorch.distributed({ nodes: 2 })');

const TRAININGS = [
  ...subjects('one process', training(), TRAINING_MISTAKES),
  ...subjects(
    'PyTorch',
    training('=PyTorch.distributed({ nodes: 2 })'),
    TRAINING_MISTAKES,
    JOB_SET,
    TRAINING_OPERATOR,
    TRAINER,
  ),
  ...subjects(
    'PyTorch',
    { work: { ...volcanoTraining.work, queue: undefined } },
    TRAINING_MISTAKES,
    "=Volcano.existing({ version: '1.15.1' })",
  ).slice(1),
  ...subjects(
    'TensorFlow',
    training('=TensorFlow.multiWorker({ workers: 2 })'),
    TRAINING_MISTAKES,
    JOB_SET,
    TRAINING_OPERATOR,
  ),
  ...subjects('JAX', training('=Jax.distributed({ nodes: 2 })'), TRAINING_MISTAKES, JOB_SET),
];

// ---- servers that exist, and a user's own operator

const EXISTING = { ca: '=ServerCa.publicRoots()', login: { secret: SECRET } };
const EXISTING_MISTAKES = [{ 'work.ca': undefined, 'work.plaintext': true }, { 'work.login': undefined }];
const existing = (name: string, props: object, calls: Record<string, object>): Subject => ({
  name: `${name}.existing()`,
  program: { platform: EKS, work: { $: `${name}.existing`, ...EXISTING, ...props }, calls },
  mistakes: EXISTING_MISTAKES,
});
const OTHERS = [
  existing('KafkaCluster', { bootstrapServers: 'kafka.example.com:9093' }, { addUser: {} }),
  existing('PostgresCluster', { host: 'db.example.com' }, {}),
  existing('ValkeyCluster', { host: 'cache.example.com' }, { addUser: {} }),
  ...subjects(
    "a user's operator",
    {
      work: {
        $: 'new Operator',
        group: 'cache.example.com',
        resources: [{ kind: 'Cache', versions: [{ name: 'v1', spec: '=Schema.object({})' }] }],
        controller: {
          image: 'registry.example.com/operator:1.0.0',
          replicas: 2,
          resources: { cpu: { request: '=Cpu.units(1)' } },
        },
      },
    },
    [SMALL_NODES],
  ),
];

export const SUBJECTS: Subject[] = [...CLUSTERS, ...OWN_ENGINE, ...PROCESSORS, ...TRAININGS, ...OTHERS];
