import { Size } from 'cdk8s';
import { CassandraBackupOptions, CassandraRestoreOptions } from './backup-options';
import { CassandraVersion } from './cassandra-version';

/**
 * Options of the Cassandra engine.
 */
export interface CassandraOptions {
  /** The version: `CassandraVersion.V5_0_9`. It selects the image, unless `image` is set. */
  readonly version: CassandraVersion;
  /**
   * The image of the members and of the Job that creates keyspaces and roles. It must be based on the official one.
   * With an operator it is only that of the members, and must be based on `k8ssandra/cass-management-api`.
   * @default - docker.io/library/cassandra with the version as its tag; with an operator,
   * docker.io/k8ssandra/cass-management-api
   */
  readonly image?: string;
  /**
   * The image of the Job that creates the passwords. It needs bash, and a wget that verifies certificates.
   * @default - docker.io/library/bash:5.2.37
   */
  readonly scriptImage?: string;
  /**
   * The number of copies of each row, in all keyspaces. It can't be changed after the cluster was created.
   * @default - 3, or 1 with one member
   */
  readonly replicationFactor?: number;
  /**
   * Whether all members are in one rack, although the platform has zones. Two copies may then be in the same zone. It
   * can't be changed after the cluster was created.
   * @default false - each zone is a rack, unless there is only one member
   */
  readonly singleRack?: boolean;
  /**
   * The Java heap of each member: at most half of its memory, because Cassandra needs as much outside of the heap.
   * @default - half of the memory, at most 31 GiB
   */
  readonly heap?: Size;
  /**
   * Further settings of cassandra.yaml, such as `{ concurrent_reads: 64, compaction_throughput: '128MiB/s' }`. A change
   * restarts the members one by one. Unknown names and the settings that the library derives are refused.
   * @default - none
   */
  readonly config?: Record<string, any>;
  /**
   * Further options of the Java runtime, such as `-XX:MaxGCPauseMillis=200`.
   * @default - none
   */
  readonly jvmOptions?: string[];
  /**
   * The highest ordinals, after a person has run `nodetool cleanup` on the other members and `nodetool decommission` on
   * each of these. It moves no data, and the setup Job fails while one of them is in the ring. `cdk8s-data check` and
   * `guards.scaleIn` then accept a later change that lowers `replicas`. Not with an operator, which removes members
   * itself.
   * @default - none
   */
  readonly decommissioned?: number[];
  /**
   * Regular backups. `guarantees.recoveryPoint` (RPO) and `guarantees.recoveryTime` (RTO) need them. Only with an
   * operator.
   * @default - none
   */
  readonly backup?: CassandraBackupOptions;
  /**
   * The backup with which the cluster is filled before its users are created. It never changes a cluster that has
   * keyspaces. Remove it when the restore is done. Only with an operator.
   * @default - the cluster starts empty, but gets no users if `backup.store` has a backup of an earlier cluster with
   * its name
   */
  readonly restore?: CassandraRestoreOptions;
}
