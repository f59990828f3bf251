import { Code } from './code';
import { parseDurationMillis } from '../props/hint-code';

/** A prop of this library with an example of its value. Its path begins at the struct that contains the other name. */
export interface FamiliarName {
  readonly prop: string;
  readonly example: string;
  /** Returns the props with the user's value, by their paths. By default `prop` gets the value. */
  convert?(value: any): Record<string, unknown>;
  /** Returns the entries of the user's value that `convert` omits, and that may be familiar names themselves. */
  unconverted?(value: any): Record<string, unknown>;
}

/** Maps `limits` or `requests` to cdk8s-plus. Kubernetes has `limits.memory`, and cdk8s-plus has `memory.limit`. */
function resourceBound(name: string): FamiliarName {
  return {
    prop: `memory.${name}`,
    example: 'Size.gibibytes(8)',
    convert: (amounts) => ({
      [`memory.${name}`]: amounts?.memory,
      [`cpu.${name}`]: amounts?.cpu,
      [`ephemeralStorage.${name}`]: amounts?.['ephemeral-storage'],
    }),
    unconverted: (amounts) => Object.fromEntries(Object.entries(amounts ?? {}).filter(([key]) => /gpu/.test(key))),
  };
}

function convertRetention(value: any): Record<string, unknown> {
  const millis = typeof value === 'number' ? value : (value?.toMilliseconds?.() ?? parseDurationMillis(String(value)));
  return { config: millis === undefined ? undefined : new Code(`{ 'retention.ms': '${millis}' }`) };
}

const BACKUP = { retention: { prop: 'keep', example: 'Duration.days(90)' } };
const REPLICAS = { prop: 'replicas', example: '3' };
const CLUSTER = {
  memory: { prop: 'resources.memory.limit', example: 'Size.gibibytes(8)' },
  storageSize: { prop: 'storage', example: 'DataStorage.persistent(Size.gibibytes(100))' },
};
const KAFKA = { ...CLUSTER, brokers: REPLICAS };
const POSTGRES = { ...CLUSTER, instances: REPLICAS };
const GPUS = { prop: 'accelerators', example: 'Accelerator.nvidia({ perWorker: 1 })' };
const JOB = {
  alerts: { prop: 'metrics', example: 'Metrics.ofSystem()', convert: () => ({}) },
  timeout: { prop: 'deadline', example: 'Duration.hours(24)' },
};
const MOUNTED = { mountPath: { prop: 'mountAt', example: "'/fsx'" } };
const SPARK = {
  args: { prop: 'arguments', example: "['--day', '2026-03-01']" },
  sparkConf: { prop: 'config', example: "{ 'spark.sql.shuffle.partitions': '64' }" },
};

/** Names that users know from Kubernetes, Helm charts and other tools, by the struct in which users write them. */
export const FAMILIAR_NAMES: Readonly<Record<string, Readonly<Record<string, FamiliarName>>>> = {
  ContainerResources: {
    limits: resourceBound('limit'),
    requests: resourceBound('request'),
  },
  PodOptions: {
    env: { prop: 'environment', example: "{ TZ: 'UTC' }" },
    secretEnvironment: { prop: 'secretVariables', example: "[{ name: 'TOKEN', secretName: 'login', key: 'token' }]" },
    volumes: { prop: 'addedVolumes', example: '[...]' },
    volumeMounts: { prop: 'addedVolumeMounts', example: '[...]' },
    initContainers: { prop: 'addedInitContainers', example: '[...]' },
    imagePullPolicy: { prop: 'pullImages', example: "'Always'" },
    pullPolicy: { prop: 'pullImages', example: "'Always'" },
    serviceAccount: { prop: 'existingServiceAccount', example: "'...'" },
    serviceAccountName: { prop: 'existingServiceAccount', example: "'...'" },
    serviceAccountAnnotations: { prop: 'cloudIdentity', example: '{ annotations: { ... } }', convert: () => ({}) },
    affinity: { prop: 'nodeAffinity', example: "[{ key: 'pool', operator: 'In', values: ['data'] }]" },
    priorityClassName: { prop: 'priorityClass', example: "'high'" },
  },
  KafkaTopicOptions: {
    replicas: { prop: 'replicationFactor', example: '3' },
    retention: { prop: 'config', example: "{ 'retention.ms': '604800000' }", convert: convertRetention },
    replication: { prop: 'replicationFactor', example: '3' },
  },
  BatchJobProps: JOB,
  CassandraClusterProps: CLUSTER,
  CassandraDevelopmentProps: CLUSTER,
  KafkaClusterProps: KAFKA,
  KafkaDevelopmentProps: KAFKA,
  PostgresClusterProps: POSTGRES,
  PostgresDevelopmentProps: POSTGRES,
  ValkeyClusterProps: CLUSTER,
  ValkeyDevelopmentProps: CLUSTER,
  TrainingJobProps: {
    ...JOB,
    'env': { prop: 'pods.environment', example: "{ TZ: 'UTC' }" },
    'memory': { prop: 'resources.memory.limit', example: 'Size.gibibytes(8)' },
    'arguments': { prop: 'args', example: "['--epochs', '3']" },
    'gpu': GPUS,
    'gpus': GPUS,
    'nvidia.com/gpu': GPUS,
    'backoffLimit': { prop: 'attempts', example: '3' },
    'secretEnvironment': {
      prop: 'pods.secretVariables',
      example: "[{ name: 'TOKEN', secretName: 'login', key: 'token' }]",
    },
  },
  CassandraBackupOptions: BACKUP,
  CheckpointOptions: MOUNTED,
  CreatedCheckpointOptions: MOUNTED,
  CreatedVolumeOptions: MOUNTED,
  ExistingVolumeOptions: MOUNTED,
  PostgresBackupOptions: BACKUP,
  PostgresSnapshotOptions: { retention: { prop: 'keep', example: 'Duration.days(14)' } },
  SparkJarOptions: SPARK,
  SparkPythonOptions: SPARK,
  ValkeyBackupOptions: BACKUP,
};

/**
 * Returns the prop that replaces a name from another tool. The settings of a topic are keys of `config`: `retentionMs`
 * is `retention.ms`.
 */
export function findFamiliarName(struct: string, name: string, value: unknown): FamiliarName | undefined {
  const names = FAMILIAR_NAMES[struct] ?? {};
  if (Object.hasOwn(names, name)) return names[name];
  if (struct !== 'KafkaTopicOptions' || !/[a-z][A-Z]/.test(name) || typeof value === 'object') return undefined;
  const setting = name.replace(/[A-Z]/g, (letter) => `.${letter.toLowerCase()}`);
  const example = `{ '${setting}': '${value}' }`;
  return { prop: 'config', example, convert: () => ({ config: new Code(example) }) };
}
