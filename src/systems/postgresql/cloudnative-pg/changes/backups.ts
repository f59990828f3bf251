import { NEW_ARCHIVE } from './cluster';
import { isReplica } from './sites';
import { Consequence, Effect, KnownKind } from '../../../../core/changes/known-kind';
import { KubeObject, nameOf } from '../../../../core/manifests/kube-object';
import { at, mapsOf } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';

/** The effects of changes to a ScheduledBackup. Sources: docs/src/backup.md and api/v1/scheduledbackup_types.go. */
export const SCHEDULED_BACKUP: KnownKind = {
  gone: 'no more base backups are taken, so a restore replays more WAL each day; backups stay in the store',
  consequences: SpecChange.consequences((change) => [
    ...change.has(
      Effect.IGNORED,
      'cluster',
      'the API server refuses it: keep the old value, or add another ScheduledBackup',
    ),
    ...change.has(
      Effect.CONTENTS,
      ['schedule', 'suspend'],
      'a restore replays the WAL since the last base backup, so it takes longer with fewer backups',
    ),
  ]),
};

/** The effects of changes to an ObjectStore. Sources: web/docs/retention.md and web/docs/usage.md of the plugin. */
export const OBJECT_STORE: KnownKind = {
  gone: "backups stay in the store. A cluster that still names it can't archive, and its WAL fills the volume",
  consequences: (before, after, { next }) => {
    if (!before) return [];
    const change = new SpecChange(before, after);
    return [
      ...place(change, next),
      ...retention(change),
      ...change.has(Effect.CONTENTS, 'configuration.wal.maxParallel', 'the plugin copies this many WAL files at once'),
      ...change.has(
        Effect.CONTENTS,
        'configuration.data.additionalCommandArgs',
        'the next base backup uses these arguments',
      ),
      ...change.has(
        Effect.CONTENTS,
        ENCRYPTION,
        'later uploads are encrypted as declared, and a restore needs the keys of all backups and WAL that it reads',
      ),
      ...change.has(
        Effect.RESTARTED,
        ['configuration.endpointCA', 'instanceSidecarConfiguration'],
        'the instances that use the store restart one at a time, when their cluster is next reconciled',
      ),
    ];
  },
};

const PLACE = ['configuration.destinationPath', 'configuration.endpointURL'];
const ENCRYPTION = [
  'configuration.data.encryption',
  'configuration.wal.encryption',
  'configuration.wal.archiveAdditionalCommandArgs',
];

/** The effect of another place depends on whether clusters archive to the store, follow it as replicas, or only start from it. */
function place(change: SpecChange, objects: KubeObject[]): Consequence[] {
  const { name, namespace } = nameOf(change.after);
  const namesStore = (plugin: unknown) => at(plugin, 'parameters', 'barmanObjectName') === name;
  const clusters = objects.filter((object) => object.kind === 'Cluster' && nameOf(object).namespace === namespace);
  const entriesOf = (cluster: KubeObject) =>
    mapsOf(at(cluster, 'spec', 'externalClusters')).filter(({ plugin }) => namesStore(plugin));
  const isWritten = clusters.some((cluster) => mapsOf(at(cluster, 'spec', 'plugins')).some(namesStore));
  const readers = clusters.filter((cluster) => entriesOf(cluster).length > 0);
  if (isWritten || readers.length === 0) return change.has(Effect.UNPREPARED, PLACE, NEW_ARCHIVE);
  const follows = (cluster: KubeObject) =>
    isReplica(cluster) && entriesOf(cluster).some((entry) => entry.name === at(cluster, 'spec', 'replica', 'source'));
  return readers.some(follows)
    ? change.has(
        Effect.UNPREPARED,
        PLACE,
        'the replica stops if it lacks a part of the WAL that is only in the old place: let this rule through, and clone it again if it falls behind',
      )
    : change.has(
        Effect.CONTENTS,
        PLACE,
        'only a cluster that is created again is restored from the new place; an existing one keeps its data',
      );
}

const DAYS: Readonly<Record<string, number>> = { d: 1, w: 7, m: 31 };

function retention(change: SpecChange): Consequence[] {
  const field = 'retentionPolicy';
  const policies = change.values<string>(field);
  const [was, is] = policies.map((policy) =>
    policy === undefined ? Infinity : Number.parseInt(policy) * DAYS[String(policy).slice(-1)],
  );
  return is < was
    ? change.has(
        Effect.EXPIRED,
        field,
        `the plugin deletes the backups and the WAL that a restore within the last ${policies[1]} does not need: copy what you still need, then let this rule through`,
      )
    : change.has(Effect.CONTENTS, field, 'backups are kept at least as long as before');
}
