import { brokersOf, topicsOf } from './belonging';
import { Beside, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf, same } from '../../../../core/manifests/value';
import { brokerLosses } from '../../changes/broker-settings';
import { BROKER_SIZE, refusedByBrokers } from '../../changes/record-size';
import { POOLS_ANNOTATION } from '../render/kafka';

const LISTENERS = ['spec', 'kafka', 'listeners'];

/**
 * The effects of changes to a Kafka resource. Sources: documentation/modules/configuring/ref-list-of-kafka-cluster-resources.adoc for the objects
 * that are deleted with it; RestartReason and KafkaReconciler in cluster-operator for restarts.
 */
export const KAFKA: KnownKind = {
  lost: (kafka) =>
    'its nodes, the credentials of its users and its certificates are deleted with it; PVCs stay unless their pool has deleteClaim: true' +
    (at(kafka, 'spec', 'clusterCa', 'generateSecretOwnerReference') === false
      ? ''
      : '; its CAs are deleted, and clients do not trust new ones') +
    ': keep it',
  software: (kafka) => ({
    system: 'kafka',
    version: said(at(kafka, 'spec', 'kafka', 'version')),
    stateVersion: said(at(kafka, 'spec', 'kafka', 'metadataVersion'))?.replace(/-IV\d+$/, ''),
  }),
  versionPaths: { version: ['spec', 'kafka', 'version'], stateVersion: ['spec', 'kafka', 'metadataVersion'] },
  consequences: (before, after, beside) =>
    before
      ? [topicSettings, endpoints, formerNumber, restarts, poolsHash].flatMap((effects) =>
          effects(before, after, beside),
        )
      : [],
};

function poolsHash(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'kafka', 'template', 'podSet', 'metadata', 'annotations', POOLS_ANNOTATION];
  const todo = 'this hash of the node pools restarts nothing; it lets health checks wait for the change of a pool';
  return [before, after].every((kafka) => at(kafka, ...path) !== undefined)
    ? [{ effect: Effect.CONTENTS, path, todo }]
    : [];
}

/** Returns the effects of changed broker settings on topics that do not override them. */
function topicSettings(before: KubeObject, after: KubeObject, { previous, next }: Beside): Consequence[] {
  const [was, is] = [[before, previous] as const, [after, next] as const].map(([kafka, beside]) => ({
    brokers: brokersOf(kafka),
    topics: new Map(topicsOf(kafka, beside).map((topic) => [nameOf(topic).name, mapOf(at(topic, 'spec', 'config'))])),
  }));
  const told = (effect: Effect, key: string, todo: string): Consequence => ({
    effect,
    path: ['spec', 'kafka', 'config', key],
    todo,
  });
  const sizes = refusedByBrokers(was.brokers, is.brokers, was.topics.values());
  return [
    ...brokerLosses(was, is).map(({ key, todo }) => told(Effect.EXPIRED, key, todo)),
    ...(sizes === undefined ? [] : [told(Effect.ENDPOINT, BROKER_SIZE, sizes)]),
  ];
}

function said(value: unknown): string | undefined {
  return value === undefined ? undefined : String(value);
}

/** Returns the listeners that clients can no longer use without a change. */
function endpoints(before: KubeObject, after: KubeObject): Consequence[] {
  const [was, is] = [before, after].map((kafka) => mapsOf(at(kafka, ...LISTENERS)));
  return was.flatMap((listener): Consequence[] => {
    const path = [...LISTENERS, `[${listener.name}]`];
    const now = is.find(({ name }) => name === listener.name);
    const beside = 'add a listener with another name and port, move the clients, and remove this one in a later change';
    if (!now) {
      return [
        {
          effect: Effect.ENDPOINT,
          path,
          todo: `clients of listener ${listener.name} can no longer connect: ${beside}`,
        },
      ];
    }
    return FIXED.filter(({ of }) => !same(of(listener), of(now))).map(({ field, of }) => ({
      effect: Effect.ENDPOINT,
      path: [...path, ...field],
      todo: `clients of listener ${listener.name} can't connect until they are reconfigured (${field.join('.')} ${shown(of(listener))} -> ${shown(of(now))}): ${beside}`,
    }));
  });
}

/** The fields of a listener that the configuration of clients depends on. */
const FIXED: { readonly field: string[]; readonly of: (listener: Fields) => unknown }[] = [
  { field: ['type'], of: ({ type }) => type },
  { field: ['port'], of: ({ port }) => port },
  { field: ['tls'], of: ({ tls }) => tls },
  { field: ['authentication'], of: (listener) => at(listener, 'authentication', 'type') },
];

function shown(value: unknown): string {
  return value === undefined ? 'none' : String(value);
}

const GATED =
  'nodes restart one at a time, controllers first, and a broker only while all of its partitions keep min.insync.replicas';
const BY_IT = [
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

/** Before version 1.0 of Strimzi's API, the Kafka resource contained the number of brokers. */
function formerNumber(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'kafka', 'replicas'];
  const [was, is] = [before, after].map((kafka) => at(kafka, ...path));
  return typeof was === 'number' && typeof is === 'number' && is < was
    ? [
        {
          effect: Effect.MEMBERS_HELD,
          path,
          todo: 'this version of Strimzi may remove brokers that hold partitions: move their partitions away first, then let this rule through',
        },
      ]
    : [];
}

/** A change of any field restarts the brokers, except fields of other objects and settings that Kafka applies live. */
function restarts(before: KubeObject, after: KubeObject): Consequence[] {
  const [was, is] = [before, after].map((kafka) => at(kafka, 'spec', 'kafka') ?? {});
  const fields = [...new Set([...Object.keys(was), ...Object.keys(is)])].filter(
    (field) => !['template', 'config', 'listeners', 'replicas'].includes(field) && !same(was[field], is[field]),
  );
  const template = Object.keys({ ...was.template, ...is.template }).filter(
    (part) => !BY_IT.includes(part) && !same(at(was, 'template', part), at(is, 'template', part)),
  );
  const reporter =
    (at(before, 'spec', 'cruiseControl') === undefined) !== (at(after, 'spec', 'cruiseControl') === undefined);
  const restarted = (...path: string[]): Consequence => ({
    effect: Effect.RESTARTED,
    path: ['spec', ...path],
    todo: GATED,
  });
  return [
    ...fields.map((field) => restarted('kafka', field)),
    ...template.map((part) => restarted('kafka', 'template', part)),
    ...(same(was.listeners, is.listeners) ? [] : [restarted('kafka', 'listeners')]),
    ...(same(was.config, is.config)
      ? []
      : [
          {
            effect: Effect.RESTARTED,
            path: ['spec', 'kafka', 'config'],
            todo: `applied live where Kafka can; otherwise ${GATED}`,
          },
        ]),
    // the metrics reporter of Cruise Control runs in the brokers
    ...(reporter ? [restarted('cruiseControl')] : []),
  ];
}
