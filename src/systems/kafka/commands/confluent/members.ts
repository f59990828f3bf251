import { readBrokerSettings, readClusterSettings } from './cluster-lookup';
import { asImpossible, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { compareMinors } from '../../../../core/props/version';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { findKafkaRelease, GROUP } from '../../confluent/release';
import { brokerSettingHarms } from '../changes/setting-harms';

const PVCS_DELETED =
  'its PVCs are deleted with it, and their volumes too unless the StorageClass has reclaimPolicy: Retain';
const ROLLING_RESTART =
  'the operator restarts one member at a time, and a broker only while no partition is under-replicated';

/** The fields from which the operator creates the pods and their configuration. */
const POD_FIELDS = [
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

/**
 * Gives all resources of a kind the same identity. A resource that is added while another one is removed is then taken
 * for its successor, which starts without data.
 */
const identity = () => 'members';

/** The effects of changes to a KRaftController. */
export const CONTROLLER_KIND: KnownKind = {
  identity,
  isReplacedBy,
  placementPath: () => ['spec', 'podTemplate'],
  describeDataLoss: () => `${PVCS_DELETED}; the brokers can't use their data without this metadata: keep it`,
  consequences: SpecChange.consequences((change) => [
    ...controllerCountChanges(change),
    ...(change.values('clusterID')[0] === undefined
      ? []
      : asImpossible(
          change.effectIfChanged(
            Effect.IGNORED,
            'clusterID',
            'the volumes contain the ID, and the API server rejects another one: write the former ID in clusterId',
          ),
        )),
    ...commonMemberChanges(change),
  ]),
};

/** The effects of changes to a Kafka resource. */
export const KAFKA_KIND: KnownKind = {
  identity,
  isReplacedBy,
  placementPath: () => ['spec', 'podTemplate'],
  describeDataLoss: () => `${PVCS_DELETED}: keep it`,
  consequences: (before, after, { previous, next }) => {
    if (!before) return [];
    const change = new SpecChange(before, after);
    const harms = brokerSettingHarms(readClusterSettings(before, previous), readClusterSettings(after, next));
    return [
      ...harms.map(({ effect, remedy }) => ({ effect, remedy, path: ['spec', 'configOverrides', 'server'] })),
      ...brokerCountChanges(change),
      ...listenerChanges(change),
      ...upgradeChanges(change),
      ...commonMemberChanges(change),
    ];
  },
};

/**
 * Reports a changed number of controllers. Only a dynamic quorum can grow, since Confluent for Kubernetes 3.3. The
 * library declares a static one.
 */
function controllerCountChanges(change: SpecChange): Consequence[] {
  const [before = 0, after = 0] = change.values<number>('replicas');
  return after > before && change.values('dynamicQuorumConfig.enabled').every((dynamic) => dynamic === true)
    ? change.effectIfChanged(Effect.DATA_MOVED, 'replicas', 'the new controllers copy the metadata and join the quorum')
    : change.effectIfChanged(
        Effect.VOTERS_CHANGED,
        'replicas',
        `the operator can't change a static quorum, and never removes controllers: keep ${before} of them`,
      );
}

function brokerCountChanges(change: SpecChange): Consequence[] {
  const [before = 0, after = 0] = change.values<number>('replicas');
  if (after < before) {
    return change.effectIfChanged(
      Effect.MEMBERS_REMOVED,
      'replicas',
      'the brokers with the highest IDs are removed, and the operator may not empty them first: ' +
        'empty them with kafka-remove-brokers --no-shutdown, check that they hold no partition, then let this rule through',
    );
  }
  return readBrokerSettings(change.after)['confluent.balancer.enable'] === 'false'
    ? []
    : change.effectIfChanged(Effect.DATA_MOVED, 'replicas', 'Self-Balancing moves partitions to the new brokers');
}

/**
 * Reports an upgrade of the brokers. Confluent upgrades the controllers first, but `version` changes both resources at
 * once.
 */
function upgradeChanges(change: SpecChange): Consequence[] {
  return compareReleases(change) > 0
    ? change.effectIfChanged(
        Effect.RESTARTED,
        'image.application',
        `the controllers must be upgraded first: annotate this resource with ${GROUP}/block-reconcile=true ` +
          'until they run the new image, and raise the metadata version after the brokers (docs/kafka/operators.md#restart-or-upgrade-on-confluent)',
      )
    : [];
}

/** Returns the previous and the new release of Kafka, such as `4.3`, if they are known. */
function readKafkaReleases(change: SpecChange): (string | undefined)[] {
  return change.values('image.application').map((image) => findKafkaRelease(String(image)));
}

/** Returns a positive number for a newer release, a negative one for an older release, and otherwise 0. */
function compareReleases(change: SpecChange): number {
  const [before, after] = readKafkaReleases(change);
  return before && after ? compareMinors(after, before) : 0;
}

function listenerChanges(change: SpecChange): Consequence[] {
  const fields = ['external', 'internal'].flatMap((name) => [
    `listeners.${name}.authentication.type`,
    `listeners.${name}.tls.enabled`,
  ]);
  return change.effectIfChanged(
    Effect.CLIENTS_BROKEN,
    fields,
    "clients of this listener can't connect until they are reconfigured: create another cluster, and move them there",
  );
}

/** Reports the changes that affect brokers and controllers alike: volumes, downgrades and restarts. */
function commonMemberChanges(change: SpecChange): Consequence[] {
  const [size, newSize] = change.values('dataVolumeCapacity').map((value) => parseQuantity(value) ?? 0);
  const [release] = readKafkaReleases(change);
  const isDowngrade = release && compareReleases(change) < 0;
  return [
    ...(newSize < size
      ? asImpossible(
          change.effectIfChanged(
            Effect.IGNORED,
            'dataVolumeCapacity',
            "Kubernetes can't shrink a volume: write the former size",
          ),
        )
      : []),
    ...(newSize > size
      ? change.effectIfChanged(
          Effect.RESTARTED,
          'dataVolumeCapacity',
          'the operator enlarges the PVCs if their StorageClass has allowVolumeExpansion: true, and may restart the members',
        )
      : []),
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        'storageClass',
        'existing PVCs keep their StorageClass: write the former one, or move to a new cluster',
      ),
    ),
    ...(isDowngrade
      ? change.effectIfChanged(
          Effect.IGNORED,
          'image.application',
          `older binaries don't start if the metadata version is ${release}: ` +
            'check it with kafka-features describe, and let this rule through only if it is still the older one',
        )
      : []),
    ...change.effectIfChanged(Effect.RESTARTED, POD_FIELDS, ROLLING_RESTART),
  ];
}
