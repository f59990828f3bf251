import { join } from 'path';
import { API_VERSION } from './names';
import { locationFields } from './store-location';
import { refuse } from '../../../../core/guarantees/message';
import { SNAPSHOT_GROUP } from '../../../../core/manifests/kinds';
import { TaskKind, TaskPlan, WorkloadPlan } from '../../../../core/plan';
import { MIB } from '../../../../core/props/bytes';
import { cronWithSeconds } from '../../../../core/props/cron';
import { isObjectName } from '../../../../core/props/object-name';
import { formatValue } from '../../../../core/props/values';
import { compareVersions } from '../../../../core/props/version';
import { strippedScriptReader } from '../../../../core/script/script-folder';
import { KEEP_ANNOTATIONS } from '../../../../operators/vendor/no-prune';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { partName, shortenNameRemedy } from '../../../../render/builtin/names';
import { OPENSSL_API_SCRIPT } from '../../../../render/builtin/tasks/replace-jobs';
import { archiveFolder } from '../../backups/backups';
import { SNAPSHOT_RETENTION } from '../identity';
import { ARCHIVE_LABEL, archiveId, WAL_DAYS_ANNOTATION } from '../snapshot-archive';

/* https://cloudnative-pg.io/docs/1.30/appendixes/backup_volumesnapshot */

const readScript = strippedScriptReader(join(__dirname, '../scripts'));

const SCHEDULE_PART = 'snapshots';
export const RETENTION_SCHEDULE = { cron: '30 4 * * *', timeZone: 'Etc/UTC' };
/** The first release in which a standby that is made from a snapshot reads the backup label (pull request 11847). */
const MIN_OPERATOR_VERSION = '1.30.2';
/** The name of a Backup ends with its time, and is the value of a label. */
const MAX_CLUSTER_NAME_LENGTH = 63 - `-${SCHEDULE_PART}-20270105020000`.length;

/** Refuses snapshots that the operator can't take or restore. */
export function checkSnapshots(path: string, plan: WorkloadPlan, operatorVersion: string): void {
  const { name, backup, restore, pair } = plan;
  const names = { 'backup.snapshots.className': backup?.snapshots?.className, 'restore.snapshot': restore?.snapshot };
  for (const [what, value] of Object.entries(names)) {
    if (value === undefined || isObjectName(value)) continue;
    const change = 'write a name that kubectl get volumesnapshotclasses,volumesnapshots lists';
    refuse({ path, what, got: formatValue(value), expected: 'the name of a Kubernetes object', change });
  }
  if (!backup?.snapshots) return;
  const what = 'backup.snapshots';
  if (compareVersions(operatorVersion, MIN_OPERATOR_VERSION) < 0) {
    refuse({
      path,
      what,
      problem: `CloudNativePG ${operatorVersion} makes new standbys from a snapshot without the WAL that they need`,
      change: `upgrade the operator, and write version: '${MIN_OPERATOR_VERSION}' for it`,
    });
  }
  if (pair) {
    const problem = "a replica site can't take snapshots of the primary, and the sites change their roles";
    refuse({ path, what, problem, change: `remove ${what}` });
  }
  if (name.length > MAX_CLUSTER_NAME_LENGTH) {
    refuse({
      path,
      what: 'name of a cluster with snapshots',
      got: `${name.length} characters`,
      expected: `at most ${MAX_CLUSTER_NAME_LENGTH}`,
      change: shortenNameRemedy(plan, name.length - MAX_CLUSTER_NAME_LENGTH),
    });
  }
}

/** Returns the field `backup` of the Cluster. */
export function snapshotFields(plan: WorkloadPlan): object | undefined {
  const { backup } = plan;
  return (
    backup?.snapshots && {
      volumeSnapshot: {
        // A snapshot has the labels of its PVC, by which Argo CD may count it as its own.
        annotations: { ...KEEP_ANNOTATIONS, [WAL_DAYS_ANNOTATION]: String(backup.keepDays) },
        className: backup.snapshots.className,
        labels: { [ARCHIVE_LABEL]: ownArchiveId(plan) },
        // Snapshots outlive the Cluster and their Backups.
        snapshotOwnerReference: 'none',
      },
    }
  );
}

function ownArchiveId(plan: WorkloadPlan): string {
  return archiveId(locationFields(plan.backup!.store).destinationPath, archiveFolder(plan, plan.name));
}

/** Renders the schedule of the snapshots, if there are any. */
export function snapshotObjects(plan: WorkloadPlan): Manifest[] {
  const snapshots = plan.backup?.snapshots;
  if (!snapshots) return [];
  return [
    {
      apiVersion: API_VERSION,
      kind: 'ScheduledBackup',
      metadata: objectMetadata(plan, partName(plan, SCHEDULE_PART)),
      spec: {
        // The operator makes new standbys from the newest Backup. Without the schedule, that would outlast its WAL.
        backupOwnerReference: 'self',
        cluster: { name: plan.name },
        immediate: true,
        method: 'volumeSnapshot',
        schedule: cronWithSeconds(snapshots.schedule),
        // Only a primary waits for the archive, and marks the end of the backup in the WAL. So a restore fails without
        // the archive, where a standby's snapshot would start with old data.
        target: 'primary',
      },
    },
  ];
}

/** Returns the field `volumeSnapshots` of a recovery. The operator adds `-wal` to the name for the WAL volume. */
export function snapshotSources({ restore, components: [server] }: WorkloadPlan): object | undefined {
  if (restore?.snapshot === undefined) return undefined;
  const reference = (name: string) => ({ apiGroup: SNAPSHOT_GROUP, kind: 'VolumeSnapshot', name });
  return {
    storage: reference(restore.snapshot),
    walStorage: server.volumes!.length > 1 ? reference(`${restore.snapshot}-wal`) : undefined,
  };
}

/** Returns the task that deletes old snapshots, which the operator doesn't do. */
export function oldSnapshotsTask(plan: WorkloadPlan): TaskPlan {
  const [{ image, runAsUser, pod }] = plan.components;
  const script = 'snapshot-retention.sh';
  return {
    name: SNAPSHOT_RETENTION,
    kind: TaskKind.CRON_JOB,
    schedule: RETENTION_SCHEDULE.cron,
    timeZone: RETENTION_SCHEDULE.timeZone,
    activeDeadlineSeconds: 3600,
    image,
    runAsUser,
    pod,
    command: ['bash', `/etc/task/files/${script}`],
    memoryBytes: 128 * MIB,
    cpuMillis: 10,
    temporaryBytes: 64 * MIB,
    environment: {
      KEEP_DAYS: String(plan.backup!.snapshots!.keepDays),
      SELECTOR: `${ARCHIVE_LABEL}=${ownArchiveId(plan)}`,
    },
    files: [{ name: script, content: readScript(script) }, OPENSSL_API_SCRIPT],
    // RBAC can't select by labels, and the names are not known in advance.
    permissions: [
      { apiGroup: SNAPSHOT_GROUP, resource: 'volumesnapshots', verbs: ['list', 'deletecollection'] },
      { apiGroup: 'postgresql.cnpg.io', resource: 'backups', verbs: ['delete'] },
    ],
    deniesIngress: true,
  };
}
