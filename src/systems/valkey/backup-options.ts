import { Duration, Size } from 'cdk8s';
import { DrillOptions } from '../../workloads/cluster/drill-options';
import { ObjectStore } from '../../workloads/store/object-store';

/**
 * Regular snapshots of all keys in an object store. With replicas, one of them writes the snapshot.
 */
export interface ValkeyBackupOptions {
  /**
   * The store. The backups are in a folder with the cluster's name, so clusters of the same name need different paths.
   */
  readonly store: ObjectStore;
  /**
   * When backups start: a schedule in the syntax of CronJobs, such as `0 3 * * MON-FRI` or `@daily`, in UTC.
   * @default - at 03:00 on each day, or as often as `guarantees.recoveryPoint` (RPO) needs
   */
  readonly schedule?: string;
  /**
   * How long backups are kept: whole days. The newest backup is always kept.
   * @default Duration.days(30)
   */
  readonly keep?: Duration;
  /**
   * The data that a backup or a restore processes in one second. `recoveryPoint` (RPO) and `recoveryTime` (RTO) are
   * calculated with it, for the size of `maxMemory`.
   * @default Size.mebibytes(10) - an assumption; replace it with the result of a drill
   */
  readonly speed?: Size;
  /**
   * A regular trial restore of the newest backup. It is stopped after four hours, or after four times the estimated
   * duration of a restore if that is longer.
   * @default - none
   */
  readonly drill?: DrillOptions;
}

/**
 * The backup from which a new cluster starts.
 */
export interface ValkeyRestoreOptions {
  /** The store of the cluster that made the backup. */
  readonly store: ObjectStore;
  /** The name of that cluster. */
  readonly clusterName: string;
  /**
   * A time in UTC, such as `2026-12-25T10:00:00Z`. The last backup that began before it is restored.
   * @default - the newest backup
   */
  readonly before?: string;
}
