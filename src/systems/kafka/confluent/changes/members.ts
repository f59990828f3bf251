import { brokersOf, topicName, topicsOf } from './belonging';
import { Beside, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject } from '../../../../core/manifests/kube-object';
import { at, mapOf } from '../../../../core/manifests/value';
import { compareMinors } from '../../../../core/props/version';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { brokerLosses } from '../../changes/broker-settings';
import { refusedByBrokers } from '../../changes/record-size';
import { GROUP } from '../release';
import { kafkaIn } from '../render/images';

const CLAIMS = 'its PVCs are deleted with it, and their volumes too unless the StorageClass has reclaimPolicy: Retain';
const ROLLED = 'the operator restarts one member at a time, and a broker only while no partition is under-replicated';

/** The fields from which the operator creates the pods and their configuration. */
const OF_PODS = [
  'authorization',
  'configOverrides',
  'dependencies',
  'image',
  'license',
  'listeners',
  'metricReporter',
  'metrics',
  'mountedSecrets',
  'mountedVolumes',
  'oneReplicaPerNode',
  'podTemplate',
  'rackAssignment',
  'services',
  'tls',
];

/** A resource that is added while another one of its kind is removed is taken for its successor, which starts without data. */
const identity = () => 'members';

/** The effects of changes to a KRaftController. */
export const CONTROLLERS: KnownKind = {
  identity,
  isReplacedBy,
  lost: () => `${CLAIMS}; the brokers can't use their data without this metadata: keep it`,
  consequences: SpecChange.consequences((change) => [
    ...voters(change),
    ...(change.values('clusterID')[0] === undefined
      ? []
      : change.has(
          Effect.IGNORED,
          'clusterID',
          'the volumes contain the ID, and the API server rejects another one: write the former ID in clusterId',
        )),
    ...ofMembers(change),
  ]),
};

/** The effects of changes to a Kafka resource. */
export const KAFKA: KnownKind = {
  identity,
  isReplacedBy,
  lost: () => `${CLAIMS}: keep it`,
  consequences: (before, after, beside) => {
    if (!before) return [];
    const change = new SpecChange(before, after);
    return [
      ...topicSettings(before, after, beside),
      ...brokers(change),
      ...endpoints(change),
      ...upgrade(change),
      ...ofMembers(change),
    ];
  },
};

/** Since 3.3 a dynamic quorum can grow. The library declares a static one. */
function voters(change: SpecChange): Consequence[] {
  const [was = 0, is = 0] = change.values<number>('replicas');
  return is > was && change.values('dynamicQuorumConfig.enabled').every((dynamic) => dynamic === true)
    ? change.has(Effect.MOVED, 'replicas', 'the new controllers copy the metadata and join the quorum')
    : change.has(
        Effect.VOTERS,
        'replicas',
        `the operator can't change a static quorum, and never removes controllers: keep ${was} of them`,
      );
}

function brokers(change: SpecChange): Consequence[] {
  const [was = 0, is = 0] = change.values<number>('replicas');
  if (is < was) {
    return change.has(
      Effect.MEMBERS_GONE,
      'replicas',
      'the brokers with the highest IDs are removed, and the operator may not empty them first: ' +
        'empty them with kafka-remove-brokers --no-shutdown, check that they hold no partition, then let this rule through',
    );
  }
  return brokersOf(change.after)['confluent.balancer.enable'] === 'false'
    ? []
    : change.has(Effect.MOVED, 'replicas', 'Self-Balancing moves partitions to the new brokers');
}

/** Confluent upgrades the controllers before the brokers, but `version` changes both resources at once. */
function upgrade(change: SpecChange): Consequence[] {
  return releaseStep(change) > 0
    ? change.has(
        Effect.RESTARTED,
        'image.application',
        `the controllers must be upgraded first: annotate this resource with ${GROUP}/block-reconcile=true ` +
          'until they run the new image, and raise the metadata version after the brokers (docs/kafka/confluent.md#upgrade)',
      )
    : [];
}

/** Returns the previous and the new release of Kafka, such as `4.3`, if they are known. */
function releases(change: SpecChange): (string | undefined)[] {
  return change.values('image.application').map((image) => kafkaIn(String(image)));
}

/** Returns a positive number for a newer release, a negative one for an older release, and otherwise 0. */
function releaseStep(change: SpecChange): number {
  const [was, is] = releases(change);
  return was && is ? compareMinors(is, was) : 0;
}

function endpoints(change: SpecChange): Consequence[] {
  const fields = ['external', 'internal'].flatMap((name) => [
    `listeners.${name}.authentication.type`,
    `listeners.${name}.tls.enabled`,
  ]);
  return change.has(
    Effect.ENDPOINT,
    fields,
    "clients of this listener can't connect until they are reconfigured: create another cluster, and move them there",
  );
}

function ofMembers(change: SpecChange): Consequence[] {
  const [size, newSize] = change.values('dataVolumeCapacity').map((value) => parseQuantity(value) ?? 0);
  const [release] = releases(change);
  const lowered = release && releaseStep(change) < 0;
  return [
    ...(newSize < size
      ? change.has(Effect.IGNORED, 'dataVolumeCapacity', "Kubernetes can't shrink a volume: write the former size")
      : []),
    ...(newSize > size
      ? change.has(
          Effect.RESTARTED,
          'dataVolumeCapacity',
          'the operator enlarges the PVCs if their StorageClass has allowVolumeExpansion: true, and may restart the members',
        )
      : []),
    ...change.has(
      Effect.IGNORED,
      'storageClass',
      'existing PVCs keep their StorageClass: write the former one, or move to a new cluster',
    ),
    ...(lowered
      ? change.has(
          Effect.IGNORED,
          'image.application',
          `older binaries don't start if the metadata version is ${release}: ` +
            'check it with kafka-features describe, and let this rule through only if it is still the older one',
        )
      : []),
    ...change.has(Effect.RESTARTED, OF_PODS, ROLLED),
  ];
}

/** Returns the effects of changed broker settings on topics that do not override them. */
function topicSettings(before: KubeObject, after: KubeObject, { previous, next }: Beside): Consequence[] {
  const [was, is] = [[before, previous] as const, [after, next] as const].map(([kafka, beside]) => ({
    brokers: brokersOf(kafka),
    topics: new Map(topicsOf(kafka, beside).map((topic) => [topicName(topic), mapOf(at(topic, 'spec', 'configs'))])),
  }));
  const path = ['spec', 'configOverrides', 'server'];
  const sizes = refusedByBrokers(was.brokers, is.brokers, was.topics.values());
  return [
    ...brokerLosses(was, is).map(({ todo }) => ({ effect: Effect.EXPIRED, path, todo })),
    ...(sizes === undefined ? [] : [{ effect: Effect.ENDPOINT, path, todo: sizes }]),
  ];
}
