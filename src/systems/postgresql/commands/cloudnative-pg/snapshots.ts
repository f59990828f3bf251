import { Consequence, Effect } from '../../../../core/changes/known-kind';
import { DeclaredSystem, SystemChange } from '../../../../core/changes/system-change';
import { annotationOf, KubeObject, labelOf } from '../../../../core/manifests/kube-object';
import { asMap, asMaps, at, isDeepEqual } from '../../../../core/manifests/value';
import { SpecChange } from '../../../../operators/custom-resources/spec-change';
import { parseQuantity } from '../../../../render/builtin/quantity';
import { Inventory } from '../../../../support/model/read/inventory';
import { SnapshotProblem, SnapshotSource, SnapshotUse } from '../../../../support/model/snapshots';
import { SNAPSHOT_RETENTION } from '../../cloudnative-pg/identity';
import { ARCHIVE_LABEL, archiveId, WAL_DAYS_ANNOTATION } from '../../cloudnative-pg/snapshot-archive';

/* Sources: docs/src/appendixes/backup_volumesnapshot.md and pkg/reconciler/backup/volumesnapshot of the operator. */

const FIELD = 'backup.volumeSnapshot';
const DAY_MILLIS = 24 * 3600 * 1000;
const CHOOSE_ANOTHER = 'choose another snapshot, or restore a base backup';

/** Judges the settings of a Cluster for its snapshots. */
export function snapshotConsequences(change: SpecChange): Consequence[] {
  const owner = `${FIELD}.snapshotOwnerReference`;
  const [previousOwner = 'none', nextOwner = 'none'] = change.values<string>(owner);
  if (nextOwner !== 'none' && nextOwner !== previousOwner && change.values(FIELD)[0]) {
    const remedy = `later snapshots are deleted with their ${nextOwner}, even by mistake: keep ${previousOwner}`;
    return change.effectIfChanged(Effect.VOLUME_RETENTION_DISABLED, owner, remedy);
  }
  const [previousArchive, nextArchive] = change.values(`${FIELD}.labels`).map((labels) => at(labels, ARCHIVE_LABEL));
  const remedy =
    previousArchive === undefined || previousArchive === nextArchive
      ? 'it applies to later snapshots, and restarts nothing'
      : `the earlier snapshots stay, and cost money until you delete them; they have the label ${ARCHIVE_LABEL}=${previousArchive}`;
  // If `backup` is added or removed as a whole, the difference has its path.
  const isOnlyField = change
    .values<object>('backup')
    .every((backup = {}) => Object.keys(backup).every((key) => key === 'volumeSnapshot'));
  return change.effectIfChanged(Effect.CONTENTS_CHANGED, isOnlyField ? 'backup' : FIELD, remedy);
}

/** Whether the only change of a Cluster's recovery is that it names no snapshot any more. */
export function dropsOnlySnapshot(change: SpecChange): boolean {
  const [previous, next] = change.values('bootstrap.recovery');
  const { volumeSnapshots, ...rest } = asMap(previous);
  return volumeSnapshots !== undefined && isDeepEqual(rest, next);
}

/** Reports snapshots that end, or that are kept for a shorter time. */
export function snapshotRetentionChanges(
  before: DeclaredSystem,
  after: DeclaredSystem,
): Omit<SystemChange, 'name' | 'namespace' | 'kind'>[] {
  const [was, is] = [before, after].map(
    ({ workloads }) => workloads.find(({ component }) => component === SNAPSHOT_RETENTION)?.environment.KEEP_DAYS,
  );
  const path = ['backup', 'snapshots'];
  if (was !== undefined && is === undefined) {
    const remedy =
      'no more snapshots are taken or deleted, and a restore from the store is slower: keep them, or let this rule through and delete them before their WAL expires';
    return [{ path, was: 'present', effect: Effect.PREREQUISITE_MISSING, remedy }];
  }
  if (!(Number(is) < Number(was))) return [];
  const remedy = `snapshots that are older than ${is} days are deleted within a day: restore what you still need, then let this rule through`;
  return [
    { path: [...path, 'keep'], was: `${was} days`, is: `${is} days`, effect: Effect.RETENTION_SHORTENED, remedy },
  ];
}

/** Returns the snapshots that a Cluster takes, and those from which it starts. */
export function readSnapshotUse(cluster: KubeObject, inventory: Inventory): SnapshotUse {
  const { storage, walStorage, backup, bootstrap } = cluster.spec ?? {};
  const settings = backup?.volumeSnapshot;
  const volume = (spec: unknown, snapshotClass: string | undefined) => ({
    storageClass: at(spec, 'storageClass') ?? at(spec, 'pvcTemplate', 'storageClassName'),
    snapshotClass,
  });
  const source = (field: string, rest: Omit<SnapshotSource, 'name'>): SnapshotSource[] => {
    const { kind, name } = at(bootstrap, 'recovery', 'volumeSnapshots', field) ?? {};
    return kind === 'VolumeSnapshot' ? [{ name, bytes: parseQuantity(cluster.spec[field]?.size), ...rest }] : [];
  };
  return {
    volumes: [
      ...(settings ? [volume(storage, settings.className)] : []),
      ...(settings && walStorage ? [volume(walStorage, settings.walClassName ?? settings.className)] : []),
    ],
    sources: [
      ...source('storage', {
        fixIfMissing: CHOOSE_ANOTHER,
        findProblems: (snapshot, now) => [
          ...dataProblems(cluster, snapshot),
          ...archiveProblems(findRestoredArchive(cluster, inventory), snapshot, now),
        ],
      }),
      ...source('walStorage', {
        fixIfMissing: 'remove walStorage if the snapshot is of a cluster without it, and add it after the restore',
      }),
    ],
  };
}

function dataProblems({ spec }: KubeObject, snapshot: KubeObject): SnapshotProblem[] {
  const annotation = (name: string) => annotationOf(snapshot, `cnpg.io/${name}`);
  // Another tool has taken it.
  if (annotation('clusterManifest') === undefined) return [];
  const failed = (text: string, fix = CHOOSE_ANOTHER): SnapshotProblem[] => [{ outcome: 'failed', text, fix }];
  if (annotation('pvcRole') !== 'PG_DATA') return failed('is not of a data volume');
  const completedAt = annotation('backupEndTime');
  if (completedAt === undefined) return failed('belongs to a backup that is not completed');
  const target = at(spec, 'bootstrap', 'recovery', 'recoveryTarget', 'targetTime');
  if (Date.parse(target) < Date.parse(completedAt)) {
    return failed(`was completed at ${completedAt}, after the time to restore`);
  }
  if (annotation('clusterManifest')!.includes('"walStorage":') && !spec.walStorage) {
    return failed('is of a cluster with a WAL volume', 'write walStorage as in that cluster');
  }
  return [];
}

/** Returns the ID of the archive that a Cluster replays, if the manifests have its ObjectStore. */
function findRestoredArchive(cluster: KubeObject, inventory: Inventory): string | undefined {
  const { bootstrap, externalClusters } = cluster.spec;
  const source = asMaps(externalClusters).find(({ name }) => name === bootstrap.recovery.source);
  const { barmanObjectName, serverName } = at(source, 'plugin', 'parameters') ?? {};
  const store = inventory.findByName('barmancloud.cnpg.io/ObjectStore', barmanObjectName, cluster);
  return store && archiveId(at(store, 'spec', 'configuration', 'destinationPath'), serverName);
}

/** Both are warnings, because an archive may be a copy, and that of a stopped cluster doesn't expire. */
function archiveProblems(restoredArchive: string | undefined, snapshot: KubeObject, now: number): SnapshotProblem[] {
  const archive = labelOf(snapshot, ARCHIVE_LABEL);
  if (archive && restoredArchive && archive !== restoredArchive) {
    const fix = 'write the store, the clusterName and the major version of the cluster that took it';
    return [{ outcome: 'warning', text: 'belongs to another WAL archive than the one to restore', fix }];
  }
  const walDays = Number(annotationOf(snapshot, WAL_DAYS_ANNOTATION));
  return now - Date.parse(snapshot.metadata.creationTimestamp) > walDays * DAY_MILLIS
    ? [{ outcome: 'warning', text: `is older than the ${walDays} days for which its WAL is kept`, fix: CHOOSE_ANOTHER }]
    : [];
}
