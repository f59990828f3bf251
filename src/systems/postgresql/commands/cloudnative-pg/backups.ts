import { NEW_ARCHIVE_REMEDY } from './cluster';
import { isReplica } from './sites';
import { asImpossible, Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, objectNameOf } from '../../../../core/manifests/kube-object';
import { at, asMaps } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';

/** The effects of changes to a ScheduledBackup. Sources: docs/src/backup.md and api/v1/scheduledbackup_types.go. */
export const SCHEDULED_BACKUP_KIND: KnownKind = {
  deletionEffect:
    'it takes no more backups, so a restore replays more WAL each day; earlier backups and snapshots stay',
  consequences: SpecChange.consequences((change) => [
    ...asImpossible(
      change.effectIfChanged(
        Effect.IGNORED,
        'cluster',
        'the API server refuses it: keep the old value, or add another ScheduledBackup',
      ),
    ),
    ...change.effectIfChanged(
      Effect.CONTENTS_CHANGED,
      ['schedule', 'suspend'],
      'a restore replays the WAL since the last backup, so it takes longer with fewer backups',
    ),
  ]),
};

/** The effects of changes to an ObjectStore. Sources: web/docs/retention.md and web/docs/usage.md of the plugin. */
export const OBJECT_STORE_KIND: KnownKind = {
  deletionEffect:
    "backups stay in the store. A cluster that still names it can't archive, and its WAL fills the volume",
  consequences: (before, after, { next }) => {
    if (!before) return [];
    const change = new SpecChange(before, after);
    return [
      ...locationConsequences(change, next),
      ...retentionConsequences(change),
      ...change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        'configuration.wal.maxParallel',
        'the plugin copies this many WAL files at once',
      ),
      ...change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        'configuration.data.additionalCommandArgs',
        'the next base backup uses these arguments',
      ),
      ...change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        ENCRYPTION_FIELDS,
        'later uploads are encrypted as declared, and a restore needs the keys of all backups and WAL that it reads',
      ),
      ...change.effectIfChanged(
        Effect.RESTARTED,
        ['configuration.endpointCA', 'instanceSidecarConfiguration'],
        'the instances that use the store restart one at a time, when their cluster is next reconciled',
      ),
    ];
  },
};

const LOCATION_FIELDS = ['configuration.destinationPath', 'configuration.endpointURL'];
const ENCRYPTION_FIELDS = [
  'configuration.data.encryption',
  'configuration.wal.encryption',
  'configuration.wal.archiveAdditionalCommandArgs',
];

/**
 * Judges a new location of an ObjectStore. The effect depends on whether clusters archive to the store, follow it as
 * replicas, or are only restored from it.
 */
function locationConsequences(change: SpecChange, objects: KubeObject[]): Consequence[] {
  const { name, namespace } = objectNameOf(change.after);
  const refersToStore = (plugin: unknown) => at(plugin, 'parameters', 'barmanObjectName') === name;
  const clusters = objects.filter(
    (object) => object.kind === 'Cluster' && objectNameOf(object).namespace === namespace,
  );
  const externalEntriesForStore = (cluster: KubeObject) =>
    asMaps(at(cluster, 'spec', 'externalClusters')).filter(({ plugin }) => refersToStore(plugin));
  const isWritten = clusters.some((cluster) => asMaps(at(cluster, 'spec', 'plugins')).some(refersToStore));
  const readers = clusters.filter((cluster) => externalEntriesForStore(cluster).length > 0);
  if (isWritten || readers.length === 0) {
    return change.effectIfChanged(Effect.PREREQUISITE_MISSING, LOCATION_FIELDS, NEW_ARCHIVE_REMEDY);
  }
  const replicatesFromStore = (cluster: KubeObject) =>
    isReplica(cluster) &&
    externalEntriesForStore(cluster).some((entry) => entry.name === at(cluster, 'spec', 'replica', 'source'));
  return readers.some(replicatesFromStore)
    ? change.effectIfChanged(
        Effect.PREREQUISITE_MISSING,
        LOCATION_FIELDS,
        'the replica stops if it lacks a part of the WAL that is only in the old place: let this rule through, and clone it again if it falls behind',
      )
    : change.effectIfChanged(
        Effect.CONTENTS_CHANGED,
        LOCATION_FIELDS,
        'only a cluster that is created again is restored from the new place; an existing one keeps its data',
      );
}

const DAYS_PER_UNIT: Readonly<Record<string, number>> = { d: 1, w: 7, m: 31 };

function retentionConsequences(change: SpecChange): Consequence[] {
  const field = 'retentionPolicy';
  const policies = change.values<string>(field);
  const [previousDays, nextDays] = policies.map((policy) =>
    policy === undefined ? Infinity : Number.parseInt(policy) * DAYS_PER_UNIT[String(policy).slice(-1)],
  );
  return nextDays < previousDays
    ? change.effectIfChanged(
        Effect.RETENTION_SHORTENED,
        field,
        `the plugin deletes the backups and the WAL that a restore within the last ${policies[1]} does not need: copy what you still need, then let this rule through`,
      )
    : change.effectIfChanged(Effect.CONTENTS_CHANGED, field, 'backups are kept at least as long as before');
}
