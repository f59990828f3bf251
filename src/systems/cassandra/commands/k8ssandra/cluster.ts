import { medusaConsequences } from './medusa';
import { asImpossible, Consequence, Effect, FieldPath, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { permittedLabelValues } from '../../../../core/manifests/node-selection';
import { at, Fields, asMaps, isDeepEqual } from '../../../../core/manifests/value';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { REPLICATION_ANNOTATION, DELETE_PVC_ANNOTATION, RESIZE_PVC_ANNOTATION } from '../../k8ssandra/identity';

const ROLLING_RESTART = 'the operator restarts the members rack by rack, one at a time';
const NEW_CLUSTER_REMEDY = 'keep the old value, or create another cluster and move the data';
const PVC_FIELD = 'storageConfig.cassandraDataVolumeClaimSpec';

/** The options of a datacenter that become part of its pods. */
const POD_FIELDS = [
  'config',
  'containers',
  'extraVolumes',
  'initContainers',
  'managementApiAuth',
  'metadata.pods',
  'mgmtAPIHeap',
  'podPriorityClassName',
  'podSecurityContext',
  'readOnlyRootFilesystem',
  'resources',
  'serverImage',
  'serviceAccount',
  'tolerations',
];

/**
 * The effects of changes to a K8ssandraCluster. Sources: apis/k8ssandra/v1alpha1/k8ssandracluster_webhook.go and
 * controllers/k8ssandra; in cass-operator 1.30.3, ValidateDatacenterFieldChanges, and decommission_node.go and
 * handler.go in pkg/reconciliation.
 */
export const CLUSTER_KIND: KnownKind = {
  describeDataLoss: (cluster) =>
    readDatacenters(cluster).every((datacenter) => retainsPvcs(cluster, datacenter))
      ? 'its members are deleted, and their PVCs stay without a cluster that uses them: keep it'
      : 'cass-operator deletes its PVCs, and only backups stay: keep it',
  identity: (cluster) => objectNameOf(cluster).namespace ?? '',
  isReplacedBy,
  versionPaths: {
    version: ['spec', 'cassandra', 'serverVersion'],
    stateVersion: ['spec', 'cassandra', 'config', 'cassandraYaml', 'storage_compatibility_mode'],
  },
  software: (cluster) => ({
    system: at(cluster, 'spec', 'cassandra', 'serverType') ?? 'cassandra',
    version: at(cluster, 'spec', 'cassandra', 'serverVersion'),
  }),
  consequences: SpecChange.consequences((change) => [
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        ['cassandra.clusterName', 'cassandra.superuserSecretRef'],
        `the operator refuses it: ${NEW_CLUSTER_REMEDY}`,
      ),
    ),
    ...change.effectIfChanged(
      Effect.CLIENTS_BROKEN,
      'auth',
      'clients must log in differently: change them first, then let this rule through',
    ),
    ...replicationConsequences(change),
    ...datacenterListConsequences(change),
    ...medusaConsequences(change, ROLLING_RESTART),
    ...reaperConsequences(change),
  ]),
};

function readDatacenters(cluster: KubeObject): Fields[] {
  return asMaps(at(cluster, 'spec', 'cassandra', 'datacenters'));
}

function findDatacenterAnnotation(cluster: KubeObject, datacenter: Fields, name: string): string | undefined {
  return (
    at(cluster, 'spec', 'cassandra', 'metadata', 'annotations', name) ?? at(datacenter, 'metadata', 'annotations', name)
  );
}

function retainsPvcs(cluster: KubeObject, datacenter: Fields): boolean {
  return findDatacenterAnnotation(cluster, datacenter, DELETE_PVC_ANNOTATION) === 'false';
}

function readReplicationFactor(cluster: KubeObject): string | undefined {
  return at(cluster, 'metadata', 'annotations', REPLICATION_ANNOTATION);
}

function replicationConsequences({ before, after }: SpecChange): Consequence[] {
  const previous = readReplicationFactor(before);
  return previous === undefined || previous === readReplicationFactor(after)
    ? []
    : [
        {
          effect: Effect.IGNORED,
          impossible: true,
          path: ['metadata', 'annotations', REPLICATION_ANNOTATION],
          remedy: `existing keyspaces keep their ${previous} copies: ${NEW_CLUSTER_REMEDY}`,
        },
      ];
}

function datacenterListConsequences(change: SpecChange): Consequence[] {
  const [previous, next] = [change.before, change.after].map(
    (cluster) => new Map(readDatacenters(cluster).map((one) => [at(one, 'metadata', 'name'), one])),
  );
  return [...new Set([...previous.keys(), ...next.keys()])].flatMap((name) => {
    const [before, after, path] = [
      previous.get(name),
      next.get(name),
      ['spec', 'cassandra', 'datacenters', `[${name}]`],
    ];
    if (!before) {
      return [
        {
          effect: Effect.DATA_MOVED,
          path,
          remedy: 'the new datacenter copies the data of the keyspaces that are replicated to it',
        },
      ];
    }
    if (!after) {
      return [
        {
          effect: Effect.MEMBERS_REMOVED,
          path,
          remedy:
            'the operator decommissions the datacenter with its copies: move its clients and its keyspaces first, then let this rule through',
        },
      ];
    }
    return datacenterConsequences(new DatacenterChange(change, before, after, path));
  });
}

/** A changed datacenter, which inherits the options that it does not set from `spec.cassandra`. */
class DatacenterChange {
  constructor(
    public readonly cluster: SpecChange,
    public readonly before: Fields,
    public readonly after: Fields,
    private readonly path: FieldPath,
  ) {}

  /** Returns the previous and the new value of a field, from the datacenter or else from `spec.cassandra`. */
  public values<T>(field: string): (T | undefined)[] {
    const inherited = this.cluster.values<T>(`cassandra.${field}`);
    return [this.before, this.after].map((datacenter, i) => at(datacenter, ...field.split('.')) ?? inherited[i]);
  }

  /** Returns the effect for each changed field, in both places where it may be set. */
  public effectIfChanged(effect: Effect, fields: string | string[], remedy: string): Consequence[] {
    return [fields]
      .flat()
      .filter(
        (field) =>
          !isDeepEqual(...(this.values(field) as [unknown, unknown])) || this.cluster.differs(`cassandra.${field}`),
      )
      .flatMap((field) => this.effectAt(effect, field.split('.'), remedy));
  }

  /** Returns the effect in both places where a field may be set, without comparing its values. */
  public effectAt(effect: Effect, field: FieldPath, remedy: string): Consequence[] {
    return [['spec', 'cassandra'], this.path].map((parent) => ({ effect, path: [...parent, ...field], remedy }));
  }
}

function datacenterConsequences(change: DatacenterChange): Consequence[] {
  const { cluster, before, after } = change;
  const immutableFields = [
    'config.cassandraYaml.num_tokens',
    'datacenterName',
    'softPodAntiAffinity',
    `${PVC_FIELD}.accessModes`,
    `${PVC_FIELD}.storageClassName`,
  ];
  return [
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        immutableFields,
        `the operator refuses it, and applies no other change meanwhile: ${NEW_CLUSTER_REMEDY}`,
      ),
    ),
    ...(retainsPvcs(cluster.before, before) && !retainsPvcs(cluster.after, after)
      ? change.effectAt(
          Effect.VOLUME_RETENTION_DISABLED,
          ['metadata', 'annotations', DELETE_PVC_ANNOTATION],
          'from now on the PVCs are deleted with the cluster: keep it, or let this rule through',
        )
      : []),
    ...(change.values('stopped')[1]
      ? change.effectIfChanged(
          Effect.CLIENTS_BROKEN,
          'stopped',
          'all members stop: move the clients first, then let this rule through',
        )
      : []),
    ...sizeConsequences(change),
    ...rackConsequences(change),
    ...storageConsequences(change),
    ...change.effectIfChanged(Effect.RESTARTED, POD_FIELDS, ROLLING_RESTART),
  ];
}

/**
 * Judges a changed number of members. cass-operator decommissions with `force`, so Cassandra does not check whether
 * enough members remain for the copies of a keyspace.
 */
function sizeConsequences(change: DatacenterChange): Consequence[] {
  const [previous = 1, next = 1] = change.values<number>('size');
  const backupAdvice = change.cluster.values('medusa')[1]
    ? '. Take a backup afterwards, because older ones need the former number of members'
    : '';
  if (next >= previous) {
    return change.effectIfChanged(
      Effect.DATA_MOVED,
      'size',
      `new members join one at a time and copy their data; then the operator runs cleanup on the others${backupAdvice}`,
    );
  }
  return next >= Number(readReplicationFactor(change.cluster.before) ?? 3)
    ? change.effectIfChanged(
        Effect.DATA_MOVED,
        'size',
        'repair all keyspaces first, because cass-operator 1.30 can delete a PVC too early. ' +
          `The operator decommissions one member at a time if the others have room, and deletes its PVC; no keyspace may have more than ${next} copies${backupAdvice}`,
      )
    : change.effectIfChanged(
        Effect.SCALE_IN_BLOCKED,
        'size',
        `the operator removes members even if a keyspace has more than ${next} copies, and its quorum may then fail: ` +
          'lower the copies of all keyspaces and repair them first, then let this rule through',
      );
}

function rackConsequences(change: DatacenterChange): Consequence[] {
  const [previous, next] = change
    .values('racks')
    .map((list) => (asMaps(list).length > 0 ? asMaps(list) : [{ name: 'default' }]));
  if (previous.some(({ name }, i) => name !== next[i]?.name)) {
    return asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        'racks',
        `the operator refuses to remove, rename or reorder racks: ${NEW_CLUSTER_REMEDY}`,
      ),
    );
  }
  const [previousSize = 1, nextSize = 1] = change.values<number>('size');
  const minSize = previousSize + Math.floor(previousSize / previous.length) * (next.length - previous.length);
  if (next.length > previous.length) {
    return nextSize < minSize || nextSize === previousSize
      ? change.effectIfChanged(
          Effect.IGNORED,
          'racks',
          `the operator refuses new racks unless they get their own members: declare ${Math.max(minSize, previousSize + 1)} or more`,
        )
      : change.effectIfChanged(
          Effect.DATA_MOVED,
          'racks',
          'the members of the new racks copy their data from the others',
        );
  }
  const zones = (list: Fields[]) =>
    list.map(({ affinity, nodeAffinityLabels: nodeSelector }) =>
      permittedLabelValues({ affinity, nodeSelector }, (key) => /\bzone$/.test(String(key))),
    );
  return isDeepEqual(zones(previous), zones(next))
    ? change.effectIfChanged(Effect.RESTARTED, 'racks', ROLLING_RESTART)
    : asImpossible(
        change.effectIfChanged(
          Effect.PREREQUISITE_MISSING,
          'racks',
          "volumes stay in their zone, so members that must move to another one can't start again: keep the zones",
        ),
      );
}

function storageConsequences(change: DatacenterChange): Consequence[] {
  const field = `${PVC_FIELD}.resources.requests.storage`;
  const sizes = change.values(field);
  const [previous = 0, next = previous] = sizes.map((value) => parseQuantity(value));
  if (next < previous) {
    return asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        field,
        `PVCs can't shrink: write ${sizes[0]} again, or restore a backup into a new cluster. If they never grew, let this rule through`,
      ),
    );
  }
  return findDatacenterAnnotation(change.cluster.after, change.after, RESIZE_PVC_ANNOTATION) === 'true'
    ? change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        field,
        'the operator enlarges the PVCs, if their storage class allows it',
      )
    : change.effectIfChanged(
        Effect.IGNORED,
        field,
        `the operator refuses it: add the annotation ${RESIZE_PVC_ANNOTATION}: "true" to the datacenter`,
      );
}

function reaperConsequences(change: SpecChange): Consequence[] {
  const [previous, next] = change.values<Fields>('reaper');
  if (previous && !next) {
    return change.effectIfChanged(
      Effect.PREREQUISITE_MISSING,
      'reaper',
      'without repairs, deleted data can return after gc_grace_seconds: repair in another way, then let this rule through',
    );
  }
  return [
    ...(previous
      ? asImpossible(
          change.effectIfChanged(
            Effect.IGNORED,
            ['reaper.keyspace', 'reaper.storageConfig'],
            "it can't be changed for a running Reaper: keep the old value",
          ),
        )
      : []),
    ...change.effectIfChanged(
      Effect.RESTARTED,
      'reaper',
      'Reaper restarts and continues its repairs; the members keep running',
    ),
  ];
}
