import { Duration, Size } from 'cdk8s';
import { ISecret } from 'cdk8s-plus-27';
import { PostgresExternalAccess } from './postgres-external-access';
import { PostgresVersion } from './postgres-version';
import { DataStorage } from '../../workloads/cluster/data-storage';
import { DrillOptions } from '../../workloads/cluster/drill-options';
import { ObjectStore } from '../../workloads/store/object-store';

/**
 * A regular trial restore of PostgreSQL. With an operator, the CronJob `<cluster>-heartbeat` also commits empty
 * transactions, so that the drill can tell an idle database from an archive that has stopped.
 */
export interface PostgresDrillOptions extends DrillOptions {
  /**
   * The database in which the check runs.
   * @default - the first one that `addDatabase()` declares, otherwise `postgres`
   */
  readonly database?: string;
}

/**
 * Regular snapshots of the primary's volumes, which are restored faster than a base backup. They need a CSI driver that
 * takes snapshots. They stay when the cluster is deleted, but not when its namespace is.
 */
export interface PostgresSnapshotOptions {
  /**
   * The VolumeSnapshotClass.
   * @default - the default class of each volume's driver
   */
  readonly className?: string;
  /**
   * When snapshots are taken: a schedule in the syntax of CronJobs, in UTC. A snapshot waits for a running base backup.
   * @default - at 02:00 on each day
   */
  readonly schedule?: string;
  /**
   * How long snapshots are kept: whole days, fewer than in `backup.keep`, because a restore needs the WAL. The newest
   * complete snapshot is always kept.
   * @default - 7 days, or one less than `backup.keep` if that is shorter
   */
  readonly keep?: Duration;
  /**
   * The data that a new volume gets from a snapshot in one second. `recoveryTime` (RTO) is calculated with it.
   * @default Size.mebibytes(100) - an assumption; replace it with the result of a restore
   */
  readonly speed?: Size;
}

/**
 * Regular backups. Without an operator they are dumps of all databases. With CloudNativePG they are copies of the files
 * together with the write-ahead log (WAL), which allows point-in-time recovery (PITR).
 */
export interface PostgresBackupOptions {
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
   * calculated with it, for a full volume.
   * @default Size.mebibytes(10) - an assumption; replace it with the result of a drill
   */
  readonly speed?: Size;
  /**
   * The number of WAL files that CloudNativePG archives at the same time, from 1 to 8. Raise it if the alert
   * `PostgresArchiveBehind` fires. A failover gets slower, because the standby first asks the store for as many files.
   * @default 1
   */
  readonly parallelWalUploads?: number;
  /**
   * The most WAL that the database writes in a day. `recoveryTime` (RTO) includes its replay. Only with an operator.
   * @default - a restore replays as much WAL as the volume holds data
   */
  readonly walPerDay?: Size;
  /**
   * Volume snapshots in addition to the base backups. Only with CloudNativePG 1.30.2 or later, and not with `site`.
   * @default - none
   */
  readonly snapshots?: PostgresSnapshotOptions;
  /**
   * A regular trial restore of the newest backup. It is stopped after four hours, or after four times the estimated
   * duration of a restore if that is longer.
   * @default - none
   */
  readonly drill?: PostgresDrillOptions;
}

/**
 * The backup from which a new cluster starts.
 */
export interface PostgresRestoreOptions {
  /** The store of the cluster that made the backup. */
  readonly store: ObjectStore;
  /** The name of that cluster. Either both clusters have an operator, or neither has. */
  readonly clusterName: string;
  /**
   * A time in UTC, such as `2026-12-25T10:00:00Z`. CloudNativePG restores the data of that moment. Without an operator,
   * the last backup that began before it is restored.
   * @default - the newest data
   */
  readonly before?: string;
  /**
   * A VolumeSnapshot of that cluster's data in this namespace, which was completed earlier than `before`. It takes the
   * place of the base backup. With `walStorage`, the snapshot `<name>-wal` is restored too. Only with an operator.
   * @default - a base backup in the store
   */
  readonly snapshot?: string;
  /**
   * The databases to restore, for example if an object of another one can't be restored. The server refuses to start if
   * the backup lacks one. All roles are restored. Each other database of the backup gets a placeholder that allows no
   * connections, and backup Jobs fail until you have rescued or dropped it; `postgres` stays empty instead. Not with an
   * operator, which restores the files of all databases.
   * @default - all databases of the backup
   */
  readonly databases?: string[];
}

/**
 * When a pooler gives a connection to the server to another client.
 */
export enum PostgresPoolMode {
  /** When the client disconnects. All features of PostgreSQL work. */
  SESSION = 'session',
  /**
   * After each transaction. It serves more clients, but a `SET`, a cursor or an advisory lock that outlasts its
   * transaction stays on the server's connection, and the user's next client gets it. `LISTEN` doesn't work.
   */
  TRANSACTION = 'transaction',
}

/**
 * A pool of connections (PgBouncer) in front of the primary.
 */
export interface PostgresPoolerOptions {
  /**
   * Number of pods.
   * @default 2
   */
  readonly replicas?: number;
  /**
   * When a connection is given to another client.
   * @default PostgresPoolMode.SESSION
   */
  readonly mode?: PostgresPoolMode;
  /**
   * Settings of PgBouncer, such as `default_pool_size`. Those that CloudNativePG does not allow, or that would weaken
   * the access rules, are refused.
   * @default - up to 1000 clients in each pod, and pools that together fit `max_connections`
   */
  readonly config?: Record<string, string>;
  /**
   * The image of PgBouncer. It must be based on the default image, because CloudNativePG starts it.
   * @default 'ghcr.io/cloudnative-pg/pgbouncer:1.26.1'
   */
  readonly image?: string;
}

/**
 * The login of the superuser `postgres` with a password.
 */
export interface PostgresSuperuserLogin {
  /**
   * A Secret of the type `kubernetes.io/basic-auth`, with `username: postgres`, the key `password`, and the label
   * `cnpg.io/reload: "true"`. While it is missing, the former password stays. With another `username`, the primary
   * applies no later changes.
   * @default - the operator creates the Secret `<cluster>-superuser` with a random password
   */
  readonly passwordSecret?: ISecret;
}

/**
 * Options of PostgreSQL.
 */
export interface PostgresOptions {
  /** The version. Data of another major version needs a migration; see docs/postgresql/README.md. */
  readonly version: PostgresVersion;
  /**
   * An image with further extensions, such as `docker.io/pgvector/pgvector:0.8.7-pg17-trixie`. It must be based on the
   * default image, with the same release of Debian, and contain the same major version. Another C library can corrupt
   * existing indexes.
   * @default - `postgres` of Docker's official images, based on Debian; with CloudNativePG, the operator's `standard`
   * image
   */
  readonly image?: string;
  /**
   * Settings by their names in postgresql.conf: `{ max_connections: '200' }`. Without an operator a change restarts the
   * server.
   * @default - memory settings from the memory limit, and the limits of the WAL and of temporary files from the
   * volume's size
   */
  readonly config?: Record<string, string>;
  /**
   * Regular backups. `guarantees.recoveryPoint` (RPO) and `guarantees.recoveryTime` (RTO) need them. Without an
   * operator, a server with an empty volume waits until the store can be read, and refuses to start without its newest
   * backup.
   * @default - none
   */
  readonly backup?: PostgresBackupOptions;
  /**
   * The backup from which the cluster starts. It has no effect on a cluster that has data. Without an operator, a
   * cluster that has made backups itself starts only from the newest of them, unless `initializeAgain` has a new token.
   * @default - the cluster starts empty
   */
  readonly restore?: PostgresRestoreOptions;
  /**
   * The image from which the Jobs for backups, restores and drills copy `/usr/local/bin/rclone` and
   * `/etc/ssl/certs/ca-certificates.crt`. It needs `cp`. With CloudNativePG only drills use it.
   * @default 'docker.io/rclone/rclone:1.76.0'
   */
  readonly rcloneImage?: string;
  /**
   * The image for `metrics`, with postgres_exporter 0.19 or later at `/bin/postgres_exporter`. Not with an operator,
   * which has its own exporter.
   * @default 'quay.io/prometheuscommunity/postgres-exporter:v0.19.0'
   */
  readonly exporterImage?: string;
  /**
   * Permits one more initialization after the volume was lost: a one-time token that this cluster has not used before,
   * such as `lost-2026-12`. Without it, a cluster that once had data refuses to start on an empty volume; in a new
   * Kubernetes cluster, it accepts only its newest backup. It never changes a volume with data. Not with an operator,
   * which copies the data from another instance.
   * @default - the volume is initialized only once
   */
  readonly initializeAgain?: string;
  /**
   * A pool of connections, to which granted workloads connect. Only with an operator.
   * @default - clients connect to the primary
   */
  readonly pooler?: PostgresPoolerOptions;
  /**
   * A second persistent volume of each instance, for the write-ahead log (WAL). The limits of the WAL then follow from
   * its size. It is retained if `storage` is, and by default has the same StorageClass. Adding it restarts the
   * instances, and it can't be removed again. Only with an operator.
   * @default - the WAL is on the volume of `storage`
   */
  readonly walStorage?: DataStorage;
  /**
   * Access to the primary from outside of the Kubernetes cluster. The NetworkPolicy then admits all addresses to
   * PostgreSQL's port, also those of pods. Only with an operator, and not with `acceptsPlaintext`.
   * @default - only granted and admitted pods can connect
   */
  readonly externalAccess?: PostgresExternalAccess;
  /**
   * Whether declared users can also connect without TLS, at the same host and port, for charts that have no setting for
   * it. It needs the accepted risk `Rule.SECURITY_ENCRYPTED`. A grant with `plaintext: true` uses it. Without an
   * operator a change restarts the server.
   * @default false
   */
  readonly acceptsPlaintext?: boolean;
}
