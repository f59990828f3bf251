import { readClusterSettings } from './cluster-lookup';
import { ComparedManifests, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject } from '../../../../core/manifests/kube-object';
import { at, Fields, asMaps, isDeepEqual } from '../../../../core/manifests/value';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { POOLS_ANNOTATION } from '../../strimzi/identity';
import { brokerSettingHarms } from '../changes/setting-harms';

const LISTENERS_PATH = ['spec', 'kafka', 'listeners'];

/**
 * The effects of changes to a Kafka resource. Sources:
 * documentation/modules/configuring/ref-list-of-kafka-cluster-resources.adoc for the objects that are deleted with it;
 * RestartReason and KafkaReconciler in cluster-operator for restarts.
 */
export const KAFKA_KIND: KnownKind = {
  describeDataLoss: (kafka) =>
    'its nodes, the credentials of its users and its certificates are deleted with it; PVCs stay unless their pool has deleteClaim: true' +
    (at(kafka, 'spec', 'clusterCa', 'generateSecretOwnerReference') === false
      ? ''
      : '; its CAs are deleted, and clients do not trust new ones') +
    ': keep it, or apply its protection from pruning before you remove it',
  describeKept: () =>
    'Its nodes keep running, with their PVCs and CAs, but removed users lose access. To delete it, delete this resource, its pools, its KafkaTopics and its PVCs',
  // A cluster that is added while another one is removed is taken for its successor, which starts without data.
  identity: () => 'cluster',
  isReplacedBy,
  software: (kafka) => ({
    system: 'kafka',
    version: optionalString(at(kafka, 'spec', 'kafka', 'version')),
    stateVersion: optionalString(at(kafka, 'spec', 'kafka', 'metadataVersion'))?.replace(/-IV\d+$/, ''),
  }),
  versionPaths: { version: ['spec', 'kafka', 'version'], stateVersion: ['spec', 'kafka', 'metadataVersion'] },
  consequences: (before, after, context) =>
    before
      ? [
          brokerSettingChanges,
          listenerChanges,
          superUserChanges,
          legacyReplicasChanges,
          restartChanges,
          poolsHashChanges,
        ].flatMap((judge) => judge(before, after, context))
      : [],
};

/** Marks a change of the annotation with the hash of the node pools as harmless. */
function poolsHashChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'kafka', 'template', 'podSet', 'metadata', 'annotations', POOLS_ANNOTATION];
  const remedy = 'this hash of the node pools restarts nothing; it lets health checks wait for the change of a pool';
  return [before, after].every((kafka) => at(kafka, ...path) !== undefined)
    ? [{ effect: Effect.CONTENTS_CHANGED, path, remedy }]
    : [];
}

function brokerSettingChanges(before: KubeObject, after: KubeObject, manifests: ComparedManifests): Consequence[] {
  const harms = brokerSettingHarms(
    readClusterSettings(before, manifests.previous),
    readClusterSettings(after, manifests.next),
  );
  return harms.map(({ key, ...harm }) => ({ ...harm, path: ['spec', 'kafka', 'config', key] }));
}

function optionalString(value: unknown): string | undefined {
  return value === undefined ? undefined : String(value);
}

/** Returns the listeners that clients can no longer use without a change. */
function listenerChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const [previous, next] = [before, after].map((kafka) => asMaps(at(kafka, ...LISTENERS_PATH)));
  return previous.flatMap((listener): Consequence[] => {
    const path = [...LISTENERS_PATH, `[${listener.name}]`];
    const nextListener = next.find(({ name }) => name === listener.name);
    const remedy =
      'add a listener with another name and port, move the clients, and remove this one in a later change, with this rule let through';
    if (!nextListener) {
      return [
        {
          effect: Effect.CLIENTS_BROKEN,
          path,
          remedy: `clients of listener ${listener.name} can no longer connect: ${remedy}`,
        },
      ];
    }
    return [...CLIENT_FACING_FIELDS, ...ADDRESS_FIELDS.filter(({ read }) => read(listener) !== undefined)]
      .filter(({ read }) => !isDeepEqual(read(listener), read(nextListener)))
      .map(({ field, read }) => ({
        effect: Effect.CLIENTS_BROKEN,
        path: [...path, ...field],
        remedy: `clients of listener ${listener.name} can't connect until they are reconfigured (${field.join('.')} ${formatOrNone(read(listener))} -> ${formatOrNone(read(nextListener))}): ${remedy}`,
      }));
  });
}

/** The fields of a listener that the configuration of clients depends on. */
const CLIENT_FACING_FIELDS: { readonly field: string[]; readonly read: (listener: Fields) => unknown }[] = [
  { field: ['type'], read: ({ type }) => type },
  { field: ['port'], read: ({ port }) => port },
  { field: ['tls'], read: ({ tls }) => tls },
  { field: ['authentication'], read: (listener) => at(listener, 'authentication', 'type') },
];

/** The bootstrap address of an external listener. Without these fields, the platform chooses it. */
const ADDRESS_FIELDS = ['host', 'nodePort'].map((name) => {
  const field = ['configuration', 'bootstrap', name];
  return { field, read: (listener: Fields): unknown => at(listener, ...field) };
});

/** Names the principals that become super users. */
function superUserChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'kafka', 'authorization', 'superUsers'];
  const [previous, next] = [before, after].map((kafka): unknown[] => [at(kafka, ...path) ?? []].flat());
  const added = next.filter((principal) => !previous.includes(principal));
  const remedy = `no ACL limits ${added.join(', ')} any more, who can read and delete all topics`;
  return added.length > 0 ? [{ effect: Effect.RESTARTED, path, remedy }] : [];
}

function formatOrNone(value: unknown): string {
  return value === undefined ? 'none' : String(value);
}

const ROLLING_RESTART =
  'nodes restart one at a time, controllers first, and a broker only while all of its partitions keep min.insync.replicas';
/** The parts of `template` that describe other objects than pods. A change of them restarts nothing. */
const NON_POD_TEMPLATES = [
  'podDisruptionBudget',
  'podSet',
  'bootstrapService',
  'brokersService',
  'externalBootstrapService',
  'serviceAccount',
  'clusterCaCert',
  'clusterRoleBinding',
  'jmxSecret',
];

/** Reports fewer brokers in `spec.kafka.replicas`, which contained their number before version 1.0 of Strimzi's API. */
function legacyReplicasChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'kafka', 'replicas'];
  const [previous, next] = [before, after].map((kafka) => at(kafka, ...path));
  return typeof previous === 'number' && typeof next === 'number' && next < previous
    ? [
        {
          effect: Effect.SCALE_IN_BLOCKED,
          path,
          remedy:
            'this version of Strimzi may remove brokers that hold partitions: move their partitions away first, then let this rule through',
        },
      ]
    : [];
}

/**
 * Reports the changed fields that restart the brokers: all except the templates of other objects than pods, and
 * settings that Kafka applies live.
 */
function restartChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const [previous, next] = [before, after].map((kafka) => at(kafka, 'spec', 'kafka') ?? {});
  const changedFields = [...new Set([...Object.keys(previous), ...Object.keys(next)])].filter(
    (field) =>
      !['template', 'config', 'listeners', 'replicas'].includes(field) && !isDeepEqual(previous[field], next[field]),
  );
  const changedTemplates = Object.keys({ ...previous.template, ...next.template }).filter(
    (part) =>
      !NON_POD_TEMPLATES.includes(part) && !isDeepEqual(at(previous, 'template', part), at(next, 'template', part)),
  );
  const togglesCruiseControl =
    (at(before, 'spec', 'cruiseControl') === undefined) !== (at(after, 'spec', 'cruiseControl') === undefined);
  const restartAt = (...path: string[]): Consequence => ({
    effect: Effect.RESTARTED,
    path: ['spec', ...path],
    remedy: ROLLING_RESTART,
  });
  return [
    ...changedFields.map((field) => restartAt('kafka', field)),
    ...changedTemplates.map((part) => restartAt('kafka', 'template', part)),
    ...listenerRestarts(previous.listeners, next.listeners),
    ...(isDeepEqual(previous.config, next.config)
      ? []
      : [
          {
            effect: Effect.RESTARTED,
            path: ['spec', 'kafka', 'config'],
            remedy: `applied live where Kafka can; otherwise ${ROLLING_RESTART}`,
          },
        ]),
    // the metrics reporter of Cruise Control runs in the brokers
    ...(togglesCruiseControl ? [restartAt('cruiseControl')] : []),
  ];
}

/** The peers of a listener only become part of the NetworkPolicy: generateNetworkPolicy in KafkaCluster.java. */
function listenerRestarts(previous: unknown, next: unknown): Consequence[] {
  if (isDeepEqual(previous, next)) return [];
  const path = ['spec', 'kafka', 'listeners'];
  const withoutPeers = (listeners: unknown) => asMaps(listeners).map(({ networkPolicyPeers: _, ...rest }) => rest);
  return isDeepEqual(withoutPeers(previous), withoutPeers(next))
    ? [{ effect: Effect.CONTENTS_CHANGED, path, remedy: 'the operator updates its NetworkPolicy, without a restart' }]
    : [{ effect: Effect.RESTARTED, path, remedy: ROLLING_RESTART }];
}
