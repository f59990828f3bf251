import { SizeRoundingBehavior } from 'cdk8s';
import { UPLOAD_SECONDS, MIN_ARCHIVE_TIMEOUT_SECONDS } from './archive-times';
import { snapshotPlan } from './snapshots';
import { refuse } from '../../../core/guarantees/message';
import { BackupPlan, GuaranteeFacts, WorkloadPlan } from '../../../core/plan';
import { checkInRange } from '../../../core/props/values';
import { majorOf } from '../../../core/props/version';
import { backupBytesPerSecond, DAY, fullCopyBackupPlan } from '../../../workloads/cluster/backups';
import { withDrill } from '../../../workloads/cluster/drill';
import { PlanRequest } from '../../../workloads/cluster/engine';
import { PostgresBackupOptions } from '../postgres-options';

/** Each upload is a Python process, and they share the 1 GiB of the plugin's sidecar with a full backup. */
const MAX_PARALLEL_WAL_UPLOADS = 8;

/**
 * The longest time until the server closes a file of the write-ahead log, so that it is archived. CloudNativePG's
 * default is five minutes.
 * https://www.postgresql.org/docs/17/runtime-config-wal.html#GUC-ARCHIVE-TIMEOUT
 */
export function archiveTimeoutSeconds({ recoveryPointSeconds = Infinity }: GuaranteeFacts): number {
  return Math.min(300, Math.max(MIN_ARCHIVE_TIMEOUT_SECONDS, recoveryPointSeconds - UPLOAD_SECONDS));
}

/** Returns the backups, with the recovery point and time that they provide for a full volume. */
export function backupPlan(request: PlanRequest, options: PostgresBackupOptions): BackupPlan {
  return withDrill(request, scheduledBackupPlan(request, options), options.drill, request.storage);
}

function scheduledBackupPlan(request: PlanRequest, options: PostgresBackupOptions): BackupPlan {
  const { path, guarantees, storage, operatorName } = request;
  checkParallelWalUploads(request, options);
  if (operatorName === undefined) return fullCopyBackupPlan(request, options);
  // The archive provides the recovery point, so the schedule does not depend on it.
  const baseBackups = fullCopyBackupPlan(
    { ...request, guarantees: { ...guarantees, recoveryPointSeconds: undefined } },
    options,
  );
  const bytesPerSecond = backupBytesPerSecond(path, options);
  const { walPerDay, snapshots } = options;
  const replaySeconds = (ageSeconds: number) =>
    Math.ceil(
      (walPerDay
        ? (walPerDay.toKibibytes({ rounding: SizeRoundingBehavior.NONE }) * 1024 * ageSeconds) / DAY
        : storage.bytes) / bytesPerSecond,
    );
  const copySeconds = Math.ceil(storage.bytes / bytesPerSecond);
  return {
    ...baseBackups,
    parallelWalUploads: options.parallelWalUploads,
    losesSeconds: archiveTimeoutSeconds(guarantees) + UPLOAD_SECONDS,
    // The WAL is replayed from the start of the newest base backup, which is as far back as a copy alone would lose.
    restoresSeconds: baseBackups.restoresSeconds + replaySeconds(baseBackups.losesSeconds),
    snapshots:
      snapshots && snapshotPlan(path, snapshots, baseBackups, { bytes: storage.bytes, copySeconds, replaySeconds }),
  };
}

function checkParallelWalUploads({ path, operatorName }: PlanRequest, options: PostgresBackupOptions): void {
  const count = options.parallelWalUploads;
  if (count === undefined) return;
  const what = 'backup.parallelWalUploads';
  if (operatorName === undefined) {
    refuse({
      path,
      what,
      problem: 'a cluster without an operator archives no WAL',
      change: 'remove parallelWalUploads',
    });
  }
  checkInRange(path, what, count, 1, MAX_PARALLEL_WAL_UPLOADS, 4);
}

/**
 * Returns the folder in the store for a cluster that an operator runs. It contains the major version, because after a
 * major upgrade the names of WAL files repeat, and would overwrite those that the older backups need.
 * https://cloudnative-pg.io/docs/1.30/postgres_upgrades
 */
export function archiveFolder({ version }: WorkloadPlan, clusterName: string): string {
  return `${clusterName}-${majorOf(version)}`;
}
