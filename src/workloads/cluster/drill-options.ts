import { DataStorage } from './data-storage';
import type { ObjectStore } from '../store/object-store';

/**
 * A regular trial restore. A CronJob restores the newest backup into a temporary server and runs a check. It fails if
 * one of these steps fails, if the data is older than `guarantees.recoveryPoint` (RPO), or if the restore is too slow
 * for `guarantees.recoveryTime` (RTO). With `metrics`, that raises an alert.
 */
export interface DrillOptions {
  /**
   * When drills start: a schedule in the syntax of CronJobs, such as `0 3 * * MON-FRI` or `@daily`, in UTC.
   * @default '0 5 * * 0' - at 05:00 on Sundays
   */
  readonly schedule?: string;
  /**
   * A condition that the restored data must meet. For PostgreSQL it is a query that returns only `true`:
   * `SELECT count(*) > 0 FROM orders`. For Valkey it is one command on each line, and no reply may be 0, nil, empty or
   * an error: `EXISTS orders:next-id`.
   * @default - the database has at least one row, or Valkey at least one key
   */
  readonly check?: string;
  /**
   * The store as the drill reads it: `backup.store` with keys or a cloud identity that can't write.
   * @default - `backup.store`. The drill only reads it, and the check runs without its keys.
   */
  readonly store?: ObjectStore;
  /**
   * The volume for the restored data. The drill empties it when it ends, and a persistent one is deleted with the Job a
   * day later.
   * @default - for PostgreSQL a volume like the cluster's; for Valkey the disk of the node, up to the size of the
   * memory limit
   */
  readonly storage?: DataStorage;
}
