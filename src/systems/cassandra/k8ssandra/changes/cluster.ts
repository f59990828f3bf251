import { medusa } from './medusa';
import { Consequence, Effect, FieldPath, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, Fields, mapsOf, same } from '../../../../core/manifests/value';
import { isReplacedBy } from '../../../../operators/custom-resources/replaced-cluster';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { COPIES, DELETE_CLAIMS, RESIZE_CLAIMS } from '../render/names';

const RESTART = 'the operator restarts the members rack by rack, one at a time';
const NEW_CLUSTER = 'keep the old value, or create another cluster and move the data';
const CLAIM = 'storageConfig.cassandraDataVolumeClaimSpec';

/** The options of a datacenter that become part of its pods. */
const PODS = [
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
 * The effects of changes to a K8ssandraCluster. Sources: apis/k8ssandra/v1alpha1/k8ssandracluster_webhook.go and controllers/k8ssandra; in cass-operator
 * 1.30.3, ValidateDatacenterFieldChanges, and decommission_node.go and handler.go in pkg/reconciliation.
 */
export const CLUSTER: KnownKind = {
  lost: (cluster) =>
    datacentersOf(cluster).every((datacenter) => keepsClaims(cluster, datacenter))
      ? 'its members are deleted, and their PVCs stay without a cluster that uses them: keep it'
      : 'cass-operator deletes its PVCs, and only backups stay: keep it',
  identity: (cluster) => nameOf(cluster).namespace ?? '',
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
    ...change.has(
      Effect.IGNORED,
      ['cassandra.clusterName', 'cassandra.superuserSecretRef'],
      `the operator refuses it: ${NEW_CLUSTER}`,
    ),
    ...change.has(
      Effect.ENDPOINT,
      'auth',
      'clients must log in differently: change them first, then let this rule through',
    ),
    ...copies(change),
    ...datacenters(change),
    ...medusa(change, RESTART),
    ...reaper(change),
  ]),
};

function datacentersOf(cluster: KubeObject): Fields[] {
  return mapsOf(at(cluster, 'spec', 'cassandra', 'datacenters'));
}

function annotationOf(cluster: KubeObject, datacenter: Fields, name: string): string | undefined {
  return (
    at(cluster, 'spec', 'cassandra', 'metadata', 'annotations', name) ?? at(datacenter, 'metadata', 'annotations', name)
  );
}

function keepsClaims(cluster: KubeObject, datacenter: Fields): boolean {
  return annotationOf(cluster, datacenter, DELETE_CLAIMS) === 'false';
}

function copiesOf(cluster: KubeObject): string | undefined {
  return at(cluster, 'metadata', 'annotations', COPIES);
}

function copies({ before, after }: SpecChange): Consequence[] {
  const was = copiesOf(before);
  return was === undefined || was === copiesOf(after)
    ? []
    : [
        {
          effect: Effect.IGNORED,
          path: ['metadata', 'annotations', COPIES],
          todo: `existing keyspaces keep their ${was} copies: ${NEW_CLUSTER}`,
        },
      ];
}

function datacenters(change: SpecChange): Consequence[] {
  const [was, is] = [change.before, change.after].map(
    (cluster) => new Map(datacentersOf(cluster).map((one) => [at(one, 'metadata', 'name'), one])),
  );
  return [...new Set([...was.keys(), ...is.keys()])].flatMap((name) => {
    const [before, after, path] = [was.get(name), is.get(name), ['spec', 'cassandra', 'datacenters', `[${name}]`]];
    if (!before) {
      return [
        {
          effect: Effect.MOVED,
          path,
          todo: 'the new datacenter copies the data of the keyspaces that are replicated to it',
        },
      ];
    }
    if (!after) {
      return [
        {
          effect: Effect.MEMBERS_GONE,
          path,
          todo: 'the operator decommissions the datacenter with its copies: move its clients and its keyspaces first',
        },
      ];
    }
    return ofDatacenter(new DatacenterChange(change, before, after, path));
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

  public values<T>(field: string): (T | undefined)[] {
    const inherited = this.cluster.values<T>(`cassandra.${field}`);
    return [this.before, this.after].map((datacenter, i) => at(datacenter, ...field.split('.')) ?? inherited[i]);
  }

  /** Returns the effect for each changed field, in both places where it may be set. */
  public has(effect: Effect, fields: string | string[], todo: string): Consequence[] {
    return [fields]
      .flat()
      .filter(
        (field) => !same(...(this.values(field) as [unknown, unknown])) || this.cluster.differs(`cassandra.${field}`),
      )
      .flatMap((field) => this.at(effect, field.split('.'), todo));
  }

  public at(effect: Effect, field: FieldPath, todo: string): Consequence[] {
    return [['spec', 'cassandra'], this.path].map((parent) => ({ effect, path: [...parent, ...field], todo }));
  }
}

function ofDatacenter(change: DatacenterChange): Consequence[] {
  const { cluster, before, after } = change;
  const fixed = [
    'config.cassandraYaml.num_tokens',
    'datacenterName',
    'softPodAntiAffinity',
    `${CLAIM}.accessModes`,
    `${CLAIM}.storageClassName`,
  ];
  return [
    ...change.has(
      Effect.IGNORED,
      fixed,
      `the operator refuses it, and applies no other change meanwhile: ${NEW_CLUSTER}`,
    ),
    ...(keepsClaims(cluster.before, before) && !keepsClaims(cluster.after, after)
      ? change.at(
          Effect.KEPT_NO_MORE,
          ['metadata', 'annotations', DELETE_CLAIMS],
          'from now on the PVCs are deleted with the cluster: keep it, or let this rule through',
        )
      : []),
    ...(change.values('stopped')[1]
      ? change.has(Effect.ENDPOINT, 'stopped', 'all members stop: move the clients first, then let this rule through')
      : []),
    ...size(change),
    ...racks(change),
    ...storage(change),
    ...change.has(Effect.RESTARTED, PODS, RESTART),
  ];
}

/** cass-operator decommissions with `force`, so Cassandra does not check whether enough members remain for the copies of a keyspace. */
function size(change: DatacenterChange): Consequence[] {
  const [was = 1, is = 1] = change.values<number>('size');
  const backup = change.cluster.values('medusa')[1]
    ? '. Take a backup afterwards, because older ones need the former number of members'
    : '';
  if (is >= was) {
    return change.has(
      Effect.MOVED,
      'size',
      `new members join one at a time and copy their data; then the operator runs cleanup on the others${backup}`,
    );
  }
  return is >= Number(copiesOf(change.cluster.before) ?? 3)
    ? change.has(
        Effect.MOVED,
        'size',
        'repair all keyspaces first, because cass-operator 1.30 can delete a PVC too early. ' +
          `The operator decommissions one member at a time if the others have room, and deletes its PVC; no keyspace may have more than ${is} copies${backup}`,
      )
    : change.has(
        Effect.MEMBERS_HELD,
        'size',
        `the operator removes members even if a keyspace has more than ${is} copies, and its quorum may then fail: ` +
          'lower the copies of all keyspaces and repair them first, then let this rule through',
      );
}

function racks(change: DatacenterChange): Consequence[] {
  const [was, is] = change
    .values('racks')
    .map((list) => (mapsOf(list).length > 0 ? mapsOf(list) : [{ name: 'default' }]));
  if (was.some(({ name }, i) => name !== is[i]?.name)) {
    return change.has(
      Effect.IGNORED,
      'racks',
      `the operator refuses to remove, rename or reorder racks: ${NEW_CLUSTER}`,
    );
  }
  const [before = 1, after = 1] = change.values<number>('size');
  const least = before + Math.floor(before / was.length) * (is.length - was.length);
  if (is.length > was.length) {
    return after < least || after === before
      ? change.has(
          Effect.IGNORED,
          'racks',
          `the operator refuses new racks unless they get their own members: declare ${Math.max(least, before + 1)} or more`,
        )
      : change.has(Effect.MOVED, 'racks', 'the members of the new racks copy their data from the others');
  }
  const zones = (list: Fields[]) =>
    list.map(({ nodeAffinityLabels = {} }) =>
      Object.entries(nodeAffinityLabels).filter(([key]) => /\bzone$/.test(key)),
    );
  return same(zones(was), zones(is))
    ? change.has(Effect.RESTARTED, 'racks', RESTART)
    : change.has(
        Effect.UNPREPARED,
        'racks',
        "volumes stay in their zone, so members that must move to another one can't start again: keep the zones",
      );
}

function storage(change: DatacenterChange): Consequence[] {
  const field = `${CLAIM}.resources.requests.storage`;
  const sizes = change.values(field);
  const [was = 0, is = was] = sizes.map((value) => parseQuantity(value));
  if (is < was) {
    return change.has(
      Effect.IGNORED,
      field,
      `PVCs can't shrink: write ${sizes[0]} again, or restore a backup into a new cluster. If they never grew, let this rule through`,
    );
  }
  return annotationOf(change.cluster.after, change.after, RESIZE_CLAIMS) === 'true'
    ? change.has(Effect.CONTENTS, field, 'the operator enlarges the PVCs, if their storage class allows it')
    : change.has(
        Effect.IGNORED,
        field,
        `the operator refuses it: add the annotation ${RESIZE_CLAIMS}: "true" to the datacenter`,
      );
}

function reaper(change: SpecChange): Consequence[] {
  const [was, is] = change.values<Fields>('reaper');
  if (was && !is) {
    return change.has(
      Effect.UNPREPARED,
      'reaper',
      'without repairs, deleted data can return after gc_grace_seconds: repair in another way, then let this rule through',
    );
  }
  return [
    ...(was
      ? change.has(
          Effect.IGNORED,
          ['reaper.keyspace', 'reaper.storageConfig'],
          "it can't be changed for a running Reaper: keep the old value",
        )
      : []),
    ...change.has(Effect.RESTARTED, 'reaper', 'Reaper restarts and continues its repairs; the members keep running'),
  ];
}
