import { Duration, Size } from 'cdk8s';
import { PropEdits } from '../../../core/guarantees/declaration';
import { fix } from '../../../core/guarantees/fix';
import { refuse, warn } from '../../../core/guarantees/message';
import { Rule } from '../../../core/guarantees/rule';
import { formatCount } from '../../../core/guarantees/words';
import { BackupPlan, SnapshotPlan, WorkloadPlan } from '../../../core/plan';
import { checkCron, maxCronIntervalSeconds } from '../../../core/props/schedule';
import { RESTORE_STARTUP_SECONDS } from '../../../workloads/cluster/backup-times';
import { DAY, resolveBytesPerSecond, resolveKeepDays } from '../../../workloads/cluster/backups';
import { optionEdit } from '../../../workloads/cluster/cluster-declaration';
import { RequestWithOptions } from '../../../workloads/cluster/library-engine';
import { PostgresOptions, PostgresSnapshotOptions } from '../postgres-options';

/** An hour before the default base backup, for which a snapshot would wait. */
const DEFAULT_SCHEDULE = '0 2 * * *';
const DEFAULT_KEEP_DAYS = 7;
/** The lowest rate that can be ordered for EBS: https://docs.aws.amazon.com/ebs/latest/userguide/initalize-volume.html */
const DEFAULT_SPEED = Size.mebibytes(100);

/** What the durations of snapshots depend on. */
interface DataVolume {
  readonly bytes: number;
  /** The duration of a base backup. */
  readonly copySeconds: number;
  /** Returns the time that a restore needs for the WAL of this many seconds. */
  readonly replaySeconds: (ageSeconds: number) => number;
}

/** Returns the snapshots, with the recovery time that they provide for a full volume. */
export function snapshotPlan(
  path: string,
  options: PostgresSnapshotOptions,
  backup: BackupPlan,
  volume: DataVolume,
): SnapshotPlan {
  const { className, speed = DEFAULT_SPEED } = options;
  const keepDays = resolveSnapshotKeepDays(path, options.keep, backup.keepDays);
  const what = 'backup.snapshots.schedule';
  const schedule = checkCron(path, what, options.schedule ?? DEFAULT_SCHEDULE);
  const intervalSeconds = maxCronIntervalSeconds(path, what, schedule);
  if (intervalSeconds >= backup.keepDays * DAY) {
    refuse({
      path,
      what,
      problem: `the newest snapshot would outlast the WAL that a restore needs, which is kept for ${backup.keepDays} days`,
      change: `remove ${what}, or write backup: { keep: Duration.days(${Math.floor(intervalSeconds / DAY) + 1}) }`,
    });
  }
  // The operator takes one backup of a cluster at a time: CanExecuteBackup in its api/v1/backup_funcs.go.
  const maxDelaySeconds = volume.copySeconds;
  const volumeSeconds = Math.ceil(volume.bytes / resolveBytesPerSecond(path, 'backup.snapshots', speed));
  return {
    className,
    schedule,
    keepDays,
    maxDelaySeconds,
    restoresSeconds: RESTORE_STARTUP_SECONDS + volumeSeconds + volume.replaySeconds(intervalSeconds + maxDelaySeconds),
  };
}

/** Old snapshots are deleted once a day, so the WAL must stay for a day longer. */
function resolveSnapshotKeepDays(path: string, keep: Duration | undefined, walDays: number): number {
  const days = keep
    ? resolveKeepDays(path, 'backup.snapshots', keep)
    : Math.max(1, Math.min(DEFAULT_KEEP_DAYS, walDays - 1));
  if (days < walDays) return days;
  return refuse({
    path,
    what: 'backup.snapshots.keep',
    problem: `a snapshot can't be restored without the WAL since it was taken, so backup.keep must be longer than ${formatCount(days, 'day')}`,
    change: `write backup: { keep: Duration.days(${days + 1}) }`,
  });
}

/** Returns the edits that replace the assumed WAL, which outweighs the restore of a snapshot. */
export function walEdits({ backup }: PostgresOptions): PropEdits<RequestWithOptions<PostgresOptions>> {
  const sizes = backup?.snapshots && !backup.walPerDay ? [1000, 100, 10, 1] : [];
  const edits = sizes.map((size) =>
    optionEdit<PostgresOptions>(
      fix`write backup: { walPerDay: Size.gibibytes(${size}) } if the database writes no more WAL`,
      (options) => ({ backup: { ...options.backup!, walPerDay: Size.gibibytes(size) } }),
    ),
  );
  return { rules: [Rule.RECOVERY_PROVIDED], edits };
}

/** Warns if only a snapshot can be restored within `recoveryTime`. */
export function warnOfRestoreWithoutSnapshots(path: string, { guarantees, backup }: WorkloadPlan): void {
  const { recoveryTimeSeconds = Infinity } = guarantees;
  if (!backup?.snapshots || backup.restoresSeconds <= recoveryTimeSeconds) return;
  warn('postgresql/recovery-needs-snapshot', {
    path,
    what: 'guarantees.recoveryTime',
    problem: `only a snapshot provides it. Snapshots are lost with the namespace, the Kubernetes cluster or the region, and a restore from the store takes ${backup.restoresSeconds} s`,
    change: `write guarantees: { recoveryTime: Duration.seconds(${backup.restoresSeconds}) } if it must cover those disasters`,
  });
}
