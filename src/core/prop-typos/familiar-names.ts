/** A prop of this library with an example of its value. Its path begins at the struct that contains the other name. */
interface FamiliarName {
  readonly prop: string;
  readonly example: string;
}

const BACKUP = { retention: { prop: 'keep', example: 'Duration.days(90)' } };
const JOB = {
  alerts: { prop: 'metrics', example: 'Metrics.ofSystem()' },
  timeout: { prop: 'deadline', example: 'Duration.hours(24)' },
};
const SPARK = {
  args: { prop: 'arguments', example: "['--day', '2026-03-01']" },
  sparkConf: { prop: 'config', example: "{ 'spark.sql.shuffle.partitions': '64' }" },
};

/** Names that users know from Kubernetes, Helm charts and other tools, by the struct in which users write them. */
export const FAMILIAR_NAMES: Readonly<Record<string, Readonly<Record<string, FamiliarName>>>> = {
  ContainerResources: {
    limits: { prop: 'memory.limit', example: 'Size.gibibytes(8)' },
    requests: { prop: 'memory.request', example: 'Size.gibibytes(8)' },
  },
  PodPlan: {
    env: { prop: 'environment', example: "{ TZ: 'UTC' }" },
    secretEnvironment: { prop: 'secretVariables', example: "[{ name: 'TOKEN', secretName: 'login', key: 'token' }]" },
    volumes: { prop: 'addedVolumes', example: '[...]' },
    volumeMounts: { prop: 'addedVolumeMounts', example: '[...]' },
    initContainers: { prop: 'addedInitContainers', example: '[...]' },
    imagePullPolicy: { prop: 'pullImages', example: "'Always'" },
    pullPolicy: { prop: 'pullImages', example: "'Always'" },
    serviceAccount: { prop: 'existingServiceAccount', example: "'...'" },
    serviceAccountName: { prop: 'existingServiceAccount', example: "'...'" },
    serviceAccountAnnotations: { prop: 'cloudIdentity', example: '{ annotations: { ... } }' },
    priorityClassName: { prop: 'priorityClass', example: "'high'" },
  },
  KafkaTopicOptions: {
    replicas: { prop: 'replicationFactor', example: '3' },
    retention: { prop: 'config', example: "{ 'retention.ms': '604800000' }" },
    replication: { prop: 'replicationFactor', example: '3' },
  },
  BatchJobProps: JOB,
  TrainingJobProps: {
    ...JOB,
    env: { prop: 'pods.environment', example: "{ TZ: 'UTC' }" },
    gpus: { prop: 'accelerators', example: 'Accelerator.nvidia({ perWorker: 1 })' },
    backoffLimit: { prop: 'attempts', example: '3' },
    secretEnvironment: {
      prop: 'pods.secretVariables',
      example: "[{ name: 'TOKEN', secretName: 'login', key: 'token' }]",
    },
  },
  CassandraBackupOptions: BACKUP,
  PostgresBackupOptions: BACKUP,
  SparkJarOptions: SPARK,
  SparkPythonOptions: SPARK,
  ValkeyBackupOptions: BACKUP,
};

/**
 * Returns the prop that replaces a name from another tool. The settings of a topic are keys of `config`: `retentionMs` is `retention.ms`.
 */
export function familiarName(struct: string, name: string, value: unknown): FamiliarName | undefined {
  const names = FAMILIAR_NAMES[struct] ?? {};
  if (Object.hasOwn(names, name)) return names[name];
  if (struct !== 'KafkaTopicOptions' || !/[a-z][A-Z]/.test(name) || typeof value === 'object') return undefined;
  const setting = name.replace(/[A-Z]/g, (letter) => `.${letter.toLowerCase()}`);
  return { prop: 'config', example: `{ '${setting}': '${value}' }` };
}
