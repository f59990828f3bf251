/*
 * The objects that every declaration of a construct has, and the roles of the objects in a cluster.
 */

import { isOurs } from './view';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';
import { COMPONENT_LABEL, NAME_LABEL, TASK_HASH_LENGTH } from '../../render/builtin/names';

export interface ConstructShape {
  readonly title: string;
  /** A `batch` construct may be deleted when it has finished. Spark's streams have the objects of its batch jobs. */
  readonly type: 'data' | 'stream' | 'batch';
  /** The components that always have pods, each with the kind of its built-in workload. */
  readonly components?: Readonly<Record<string, string>>;
  /** The kind of the custom resource that replaces them on an operator. */
  readonly resource?: string;
  /** The suffix of the Service that clients use without an operator. */
  readonly serviceSuffix?: string;
  /** Whether clients then connect to each member, by its name in the headless Service. */
  readonly clientsAddressMembers?: boolean;
}

/** The constructs by their label `app.kubernetes.io/name`. */
const SHAPES: Readonly<Record<string, ConstructShape>> = {
  'cassandra': {
    title: 'Cassandra',
    type: 'data',
    components: { node: 'StatefulSet' },
    resource: 'K8ssandraCluster',
    serviceSuffix: '',
  },
  'flink': {
    title: 'Flink',
    type: 'stream',
    components: { leader: 'Job', worker: 'Deployment' },
    resource: 'FlinkDeployment',
    serviceSuffix: '-rest',
  },
  'jax': { title: 'JAX', type: 'batch' },
  'kafka': {
    title: 'Kafka',
    type: 'data',
    components: { broker: 'StatefulSet', controller: 'StatefulSet' },
    resource: 'Kafka',
    serviceSuffix: '',
    clientsAddressMembers: true,
  },
  'kafka-connect': { title: 'Kafka Connect', type: 'stream', components: { worker: 'Deployment' } },
  'kafka-streams': { title: 'Kafka Streams', type: 'stream', components: { worker: 'StatefulSet' } },
  'postgresql': {
    title: 'PostgreSQL',
    type: 'data',
    components: { server: 'StatefulSet' },
    resource: 'Cluster',
    serviceSuffix: '-rw',
  },
  'pytorch': { title: 'PyTorch', type: 'batch' },
  'spark': { title: 'Spark', type: 'batch' },
  'tensorflow': { title: 'TensorFlow', type: 'batch' },
  'valkey': { title: 'Valkey', type: 'data', components: { server: 'StatefulSet' }, serviceSuffix: '' },
};

/** Returns undefined for a user's own engine or operator. */
export function findShape(system: string | undefined): ConstructShape | undefined {
  return system !== undefined && Object.hasOwn(SHAPES, system) ? SHAPES[system] : undefined;
}

export function findShapeOf(object: KubeObject): ConstructShape | undefined {
  return findShape(labelOf(object, NAME_LABEL));
}

export function componentOf(object: KubeObject): string | undefined {
  return labelOf(object, COMPONENT_LABEL);
}

export const HASH_SUFFIX = new RegExp(`-[0-9a-f]{${TASK_HASH_LENGTH}}$`);

/** Whether a Job or pod runs Flink's JobManagers. Their Job lasts as long as the stream. */
export function isFlinkJobManager(object: KubeObject): boolean {
  return labelOf(object, NAME_LABEL) === 'flink' && componentOf(object) === 'leader';
}

/** Whether a Job is one of this library that applies a declaration, and then ends. */
export function isSetupJob(job: KubeObject): boolean {
  return isOurs(job) && HASH_SUFFIX.test(objectNameOf(job).name) && !isFlinkJobManager(job);
}

export function isHeadlessService(object: KubeObject): boolean {
  return object.kind === 'Service' && at(object, 'spec', 'clusterIP') === 'None';
}

/** The kinds that create no pods. Any other kind with the labels of a construct may be a workload. */
const SUPPORTING_KINDS = new Set([
  'Certificate',
  'ConfigMap',
  'Issuer',
  'NetworkPolicy',
  'PersistentVolumeClaim',
  'Pod',
  'PodDisruptionBudget',
  'Role',
  'RoleBinding',
  'Service',
  'ServiceAccount',
]);

export function isSupporting({ kind }: KubeObject): boolean {
  return SUPPORTING_KINDS.has(kind);
}
