import { Duration, Size } from 'cdk8s';
import { ObjectStore } from '../../workloads/store/object-store';

/**
 * Regular backups of a Cassandra cluster, which Medusa takes. Each member uploads only the files that earlier backups
 * lack.
 */
export interface CassandraBackupOptions {
  /**
   * The store: S3, one that is compatible with it, or Google Cloud Storage. The backups are in the folder `path`, which
   * has no slash, or else in `<namespace>-<cluster>`. Clusters of the same name must not share a folder.
   */
  readonly store: ObjectStore;
  /**
   * When backups start: a schedule in the syntax of CronJobs, such as `0 3 * * MON-FRI` or `@daily`, in UTC.
   * @default - at 03:00 on each day, or as often as `guarantees.recoveryPoint` (RPO) needs
   */
  readonly schedule?: string;
  /**
   * How long backups are kept: whole days. Each member keeps as many as the schedule starts in this time, and at least
   * those of seven days, because backups that failed on another member count too.
   * @default Duration.days(30)
   */
  readonly keep?: Duration;
  /**
   * The data that one member uploads or downloads in one second. `recoveryPoint` (RPO) and `recoveryTime` (RTO) are
   * calculated with it, for a full volume.
   * @default Size.mebibytes(10) - an assumption; replace it with the result of a trial restore
   */
  readonly speed?: Size;
}

/**
 * The backup with which a new cluster is filled. The cluster needs as many members as the one that made the backup, in
 * the same zones.
 */
export interface CassandraRestoreOptions {
  /**
   * The store of the cluster that made the backup. It must equal `backup.store`. If that cluster was in another
   * namespace, name its folder in `path`.
   */
  readonly store: ObjectStore;
  /** The name of that cluster. */
  readonly clusterName: string;
  /**
   * A time in UTC, such as `2026-12-25T10:00:00Z`. The last complete backup that began before it is restored.
   * @default - the newest complete backup
   */
  readonly before?: string;
}
