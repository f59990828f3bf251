import { clusterKey, readClusterLabel, isInSameCluster, findKafkaResource, hasAutoRebalance } from './cluster-lookup';
import { ComparedManifests, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { annotationOf, groupKindOf, KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, unionOfKeys, asMaps, isDeepEqual } from '../../../../core/manifests/value';
import { parseQuantity } from '../../../../render/builtin/quantity';

/**
 * The effects of changes to a KafkaNodePool. Sources: con-config-node-pool-roles.adoc,
 * proc-scaling-down-node-pools.adoc, con-skipping-scale-down-checks.adoc and proc-managing-storage-node-pools.adoc in
 * documentation/modules/configuring; KafkaClusterCreator, StorageDiff and NodePoolUtils in cluster-operator.
 */
export const NODE_POOL_KIND: KnownKind = {
  describeDataLoss: (pool) =>
    `its nodes are deleted immediately, and Strimzi does not check ${hasRole(pool, 'controller') ? 'whether the others can vote without them' : 'whether they hold partitions'}; ` +
    `PVCs ${readVolumes(pool).some(({ fields }) => fields.deleteClaim === true) ? 'are deleted with them' : 'stay, but no node uses them any more'}: keep it. ` +
    describeMoveToAnotherPool(pool),
  describeKept: () => 'Its nodes keep running. Delete it after its Kafka resource, or when they hold no data',
  placementPath: (pool) =>
    readVolumes(pool).some(({ fields }) => fields.type !== 'ephemeral') ? ['spec', 'template', 'pod'] : undefined,
  identity: (pool) => `${clusterKey(pool)} ${readRoles(pool)}`,
  consequences: (before, after, context) =>
    before
      ? [
          ...replicasChanges(before, after, context),
          ...roleChanges(before, after),
          ...storageChanges(before, after),
          ...restartChanges(before, after),
        ]
      : [...firstPoolChanges(after, context), ...addedControllerPoolChanges(after, context)],
};

/** A second pool of controllers would change the static quorum. */
function describeMoveToAnotherPool(pool: KubeObject): string {
  return hasRole(pool, 'controller')
    ? "Controllers can't move to another pool"
    : 'To move brokers to another pool, add that pool, move the partitions (KafkaRebalance, mode remove-brokers), and remove this pool when it is empty, with change/removed-state let through';
}

function readRoles(pool: KubeObject): string[] {
  const roles = at(pool, 'spec', 'roles');
  return Array.isArray(roles) ? [...roles].map(String).sort() : [];
}

function hasRole(pool: KubeObject, role: string): boolean {
  return readRoles(pool).includes(role);
}

const STATIC_QUORUM_PROBLEM =
  'the quorum of controllers is static: with another number of controllers, there could be two majorities, or one without the metadata. Strimzi does not support this change, but does not refuse it';

/**
 * The name that a pool needs to take over the nodes of a cluster without pools, because their pods and claims are named
 * `<cluster>-kafka-<id>`.
 */
const FIRST_POOL_NAME = 'kafka';

/**
 * Returns the effect of adding the first pool to a cluster without pools. Pods and claims are named after their pool:
 * https://github.com/strimzi/proposals/blob/main/050-Kafka-Node-Pools.md, Resource naming.
 */
function firstPoolChanges(pool: KubeObject, { previous, next }: ComparedManifests): Consequence[] {
  const pools = next.filter((other) => groupKindOf(other) === groupKindOf(pool) && isInSameCluster(other, pool));
  const hadNodes =
    at(findKafkaResource(pool, previous), 'spec', 'kafka', 'replicas') !== undefined &&
    !previous.some((other) => groupKindOf(other) === groupKindOf(pool) && isInSameCluster(other, pool));
  if (!hadNodes || !hasRole(pool, 'broker') || pools.some((other) => objectNameOf(other).name === FIRST_POOL_NAME)) {
    return [];
  }
  return [
    {
      effect: Effect.MEMBERS_REMOVED,
      path: [],
      remedy: `the pool ${objectNameOf(pool).name} creates new brokers with empty volumes, and the brokers with the data are deleted: name the pool ${FIRST_POOL_NAME} to keep their pods and volumes`,
    },
  ];
}

/** Returns the effect of adding another pool of controllers. */
function addedControllerPoolChanges(pool: KubeObject, { previous }: ComparedManifests): Consequence[] {
  const hadControllers = previous.some(
    (other) => groupKindOf(other) === groupKindOf(pool) && isInSameCluster(other, pool) && hasRole(other, 'controller'),
  );
  return hasRole(pool, 'controller') && hadControllers
    ? [
        {
          effect: Effect.VOTERS_CHANGED,
          path: [],
          remedy: `${STATIC_QUORUM_PROBLEM}: add no controllers to ${readClusterLabel(pool)}`,
        },
      ]
    : [];
}

const REPLICAS_PATH = ['spec', 'replicas'];

function replicasChanges(before: KubeObject, after: KubeObject, { next }: ComparedManifests): Consequence[] {
  const [replicasBefore, replicasAfter] = [before, after].map((pool) => at(pool, ...REPLICAS_PATH));
  if (typeof replicasBefore !== 'number' || typeof replicasAfter !== 'number' || replicasBefore === replicasAfter) {
    return [];
  }
  const replicasChange = (effect: Effect, remedy: string) => [{ effect, path: REPLICAS_PATH, remedy }];
  if (hasRole(before, 'controller')) {
    return replicasChange(Effect.VOTERS_CHANGED, `${STATIC_QUORUM_PROBLEM}: write ${replicasBefore} again`);
  }
  const kafka = findKafkaResource(after, next);
  if (replicasAfter > replicasBefore) {
    return replicasChange(
      Effect.DATA_MOVED,
      hasAutoRebalance(kafka, 'add-brokers')
        ? 'Cruise Control moves partitions to the new brokers'
        : 'the new brokers start empty: move partitions to them with a KafkaRebalance of mode add-brokers',
    );
  }
  if (annotationOf(kafka, SKIP_CHECK_ANNOTATION) === 'true') {
    return replicasChange(
      Effect.MEMBERS_REMOVED,
      `with the annotation ${SKIP_CHECK_ANNOTATION}, Strimzi removes brokers even if they hold partitions: remove the annotation first, in a separate change`,
    );
  }
  if (isMaxSkewTooLow(before, after, replicasBefore)) {
    return replicasChange(
      Effect.SCALE_IN_BLOCKED,
      'Strimzi restarts brokers before it drains any. With the lower maxSkew a restarted broker stays Pending, ' +
        'and the drain never starts: lower maxSkew in a later change',
    );
  }
  const scaleDownBlocked = 'Strimzi removes no broker as long as one of those to remove holds partitions';
  return hasAutoRebalance(kafka, 'remove-brokers')
    ? replicasChange(
        Effect.DATA_MOVED,
        `Cruise Control moves partitions away from the brokers to remove; ${scaleDownBlocked}`,
      )
    : replicasChange(
        Effect.SCALE_IN_BLOCKED,
        `${scaleDownBlocked}: drain them first with a KafkaRebalance of mode remove-brokers, or write remove-brokers in autoRebalance of the Kafka resource; then let this rule through`,
      );
}

/**
 * Whether a limit of pods per domain becomes too low for the running brokers. `maxSkew` is such a limit with fewer
 * domains than `minDomains`.
 */
function isMaxSkewTooLow(before: KubeObject, after: KubeObject, runningBrokers: number): boolean {
  const [previous, next] = [before, after].map((pool) =>
    asMaps(at(pool, 'spec', 'template', 'pod', 'topologySpreadConstraints')),
  );
  return next.some(
    ({ topologyKey, maxSkew, minDomains }) =>
      minDomains > 1 &&
      maxSkew * (minDomains - 1) < runningBrokers &&
      previous.some((old) => old.topologyKey === topologyKey && old.minDomains === minDomains && old.maxSkew > maxSkew),
  );
}

const SKIP_CHECK_ANNOTATION = 'strimzi.io/skip-broker-scaledown-check';

function roleChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const path = ['spec', 'roles'];
  const [previous, next] = [before, after].map(readRoles);
  if (previous.includes('controller') !== next.includes('controller')) {
    return [{ effect: Effect.VOTERS_CHANGED, path, remedy: `${STATIC_QUORUM_PROBLEM}: keep the role` }];
  }
  if (!previous.includes('broker') || next.includes('broker')) return [];
  return [
    {
      effect: Effect.SCALE_IN_BLOCKED,
      path,
      remedy:
        'Strimzi does not remove the role from nodes that hold partitions: drain them first with a KafkaRebalance of mode remove-brokers, then let this rule through',
    },
  ];
}

interface Volume {
  /** The ID of a JBOD volume. Empty if the pool has no list of volumes. */
  readonly name: string;
  readonly fieldPath: string[];
  readonly fields: Fields;
}

const STORAGE_PATH = ['spec', 'storage'];

/** Returns the volumes with their IDs, or the only volume if the pool has no list of volumes. */
function readVolumes(pool: KubeObject): Volume[] {
  const storage = at(pool, ...STORAGE_PATH) ?? {};
  if (storage.type !== 'jbod') return [{ name: '', fieldPath: STORAGE_PATH, fields: storage }];
  return asMaps(storage.volumes).map((fields, i) => ({
    name: String(fields.id),
    fieldPath: [...STORAGE_PATH, 'volumes', `[${i}]`],
    fields,
  }));
}

/** The fields that Strimzi can change: IGNORABLE_PATHS in StorageDiff. It can also increase a size. */
const MUTABLE_VOLUME_FIELDS = ['deleteClaim', 'kraftMetadata', 'volumeAttributesClass'];

function storageChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const [previousType, nextType] = [before, after].map((pool) => at(pool, ...STORAGE_PATH, 'type'));
  if (previousType !== nextType) {
    return [ignoredStorageChange(before, [...STORAGE_PATH, 'type'], `type ${previousType} -> ${nextType}`)];
  }
  const nextVolumes = readVolumes(after);
  return readVolumes(before).flatMap((volume): Consequence[] => {
    const nextVolume = nextVolumes.find(({ name }) => name === volume.name);
    if (!nextVolume) {
      return [
        {
          effect: Effect.VOLUME_REMOVED,
          path: volume.fieldPath,
          remedy: `the brokers lose the data on volume ${volume.name}, and Strimzi does not check for it: move it first with a KafkaRebalance of mode remove-disks, then let this rule through`,
        },
      ];
    }
    const { fields } = volume;
    const ignoredKeys = unionOfKeys(fields, nextVolume.fields).filter(
      (key) =>
        !isDeepEqual(fields[key], nextVolume.fields[key]) && !canChangeVolumeField(key, fields, nextVolume.fields),
    );
    return [
      ...ignoredKeys.map((key) =>
        ignoredStorageChange(
          before,
          [...nextVolume.fieldPath, key],
          `${key} ${fields[key] ?? 'none'} -> ${nextVolume.fields[key] ?? 'none'}`,
        ),
      ),
      ...(ignoredKeys.length === 0 && !isDeepEqual(fields.size, nextVolume.fields.size)
        ? [
            {
              effect: Effect.CONTENTS_CHANGED,
              path: [...nextVolume.fieldPath, 'size'],
              remedy: 'Strimzi enlarges the PVCs, if their StorageClass allows it',
            },
          ]
        : []),
      ...(fields.deleteClaim !== true && nextVolume.fields.deleteClaim === true
        ? [
            {
              effect: Effect.VOLUME_RETENTION_DISABLED,
              path: [...nextVolume.fieldPath, 'deleteClaim'],
              remedy:
                'from now on PVCs are deleted with their nodes and with the Kafka resource, also when these are deleted by mistake: keep false, and delete PVCs by hand when they are no longer needed',
            },
          ]
        : []),
    ];
  });
}

function canChangeVolumeField(key: string, previous: Fields, next: Fields): boolean {
  if (MUTABLE_VOLUME_FIELDS.includes(key)) return true;
  const [before, after] = [parseQuantity(previous[key]), parseQuantity(next[key])];
  return key === 'size' && before !== undefined && after !== undefined && after >= before;
}

function ignoredStorageChange(pool: KubeObject, path: string[], description: string): Consequence {
  return {
    effect: Effect.IGNORED,
    impossible: true,
    path,
    remedy:
      `Strimzi can't change ${description}. It leaves all storage of the pool unchanged, and only adds a warning to the status of the Kafka resource: keep the old value. ` +
      describeMoveToAnotherPool(pool),
  };
}

function restartChanges(before: KubeObject, after: KubeObject): Consequence[] {
  const volumes = [before, after].map((pool) =>
    readVolumes(pool).map(({ name, fields }) => ({ name, kraftMetadata: fields.kraftMetadata })),
  );
  const paths = ['jvmOptions', 'resources', 'template', 'roles']
    .map((field) => ['spec', field])
    .filter((path) => !isDeepEqual(at(before, ...path), at(after, ...path)));
  return [...paths, ...(isDeepEqual(volumes[0], volumes[1]) ? [] : [[...STORAGE_PATH, 'volumes']])].map((path) => ({
    effect: Effect.RESTARTED,
    path,
    remedy: `nodes of ${objectNameOf(after).name} restart one at a time, and a broker only while all of its partitions keep min.insync.replicas`,
  }));
}
