import { ObjectStoreRequest } from './object-store';
import { VolumePlan } from './volume';

/** Regular backups in an object store. With built-in objects a task makes them. */
export interface BackupPlan {
  /** The store. The backups are in a folder with the workload's name. */
  readonly store: ObjectStoreRequest;
  /** When full backups start: a schedule in the syntax of CronJobs. */
  readonly schedule: string;
  /** The number of days for which backups are kept. */
  readonly keepDays: number;
  /** The most writes that a restore loses, in seconds. */
  readonly losesSeconds: number;
  /** The duration of a restore in seconds, if the volumes are full. */
  readonly restoresSeconds: number;
  /**
   * The bytes per second with which both durations were calculated. A tool that limits its speed must allow that much.
   * @default - the tool has no limit
   */
  readonly bytesPerSecond?: number;
  /**
   * The number of files of a write-ahead log (WAL) that are archived at the same time.
   * @default - one, if the system archives a WAL
   */
  readonly parallelWalUploads?: number;
  /** The regular trial restore. */
  readonly drill?: DrillPlan;
  /** The regular snapshots of the volumes. */
  readonly snapshots?: SnapshotPlan;
}

/** Regular snapshots of the volumes. A restore from one replays the log in the store of the backups. */
export interface SnapshotPlan {
  /**
   * The VolumeSnapshotClass.
   * @default - the default class of the volumes' driver
   */
  readonly className?: string;
  /** When snapshots are taken: a schedule in the syntax of CronJobs. */
  readonly schedule: string;
  /** The number of days for which snapshots are kept. */
  readonly keepDays: number;
  /** The longest wait of a scheduled snapshot for a full backup, in seconds. */
  readonly maxDelaySeconds: number;
  /** The duration of a restore from the newest snapshot in seconds, if the volumes are full. */
  readonly restoresSeconds: number;
}

/** Returns the duration of a restore from the store or from a snapshot, whichever is faster. */
export function fastestRestoreSeconds({ restoresSeconds, snapshots }: BackupPlan): number {
  return Math.min(restoresSeconds, snapshots?.restoresSeconds ?? Infinity);
}

/** A regular trial restore of the newest backup into a temporary server. A task runs it, also with an operator. */
export interface DrillPlan {
  /** When drills start: a schedule in the syntax of CronJobs. */
  readonly schedule: string;
  /** The store of the backups, with the keys or the identity of the drill. */
  readonly store: ObjectStoreRequest;
  /**
   * The condition that the restored data must meet, in the system's language.
   * @default - the data is not empty
   */
  readonly check?: string;
  /** The volume for the restored data. */
  readonly volume: VolumePlan;
  /** Seconds after which a drill is stopped and counts as failed. */
  readonly deadlineSeconds: number;
}

/** The backup from which a workload without data starts. */
export interface RestorePlan {
  /** The store that contains the backup. */
  readonly store: ObjectStoreRequest;
  /** The name of the workload that made the backup. */
  readonly source: string;
  /**
   * The time up to which data is restored, in UTC: `2026-12-25T10:00:00Z`.
   * @default - the newest data
   */
  readonly before?: string;
  /**
   * The VolumeSnapshot that takes the place of the full backup.
   * @default - all data comes from the store
   */
  readonly snapshot?: string;
}
