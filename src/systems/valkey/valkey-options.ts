import { Duration, Size } from 'cdk8s';
import { ValkeyBackupOptions, ValkeyRestoreOptions } from './backup-options';
import { ValkeyVersion } from './valkey-version';

/**
 * The keys that a server deletes when its data reaches `maxmemory`.
 * @see https://valkey.io/topics/lru-cache/
 */
export enum ValkeyEviction {
  /** No keys. Writes that need memory fail. For queues, locks and other data that must not disappear. */
  NONE = 'noeviction',
  /** The least recently used keys. */
  ALL_KEYS_LRU = 'allkeys-lru',
  /** The least frequently used keys. */
  ALL_KEYS_LFU = 'allkeys-lfu',
  /** Random keys. */
  ALL_KEYS_RANDOM = 'allkeys-random',
  /** The least recently used of the keys that expire. */
  VOLATILE_LRU = 'volatile-lru',
  /** The least frequently used of the keys that expire. */
  VOLATILE_LFU = 'volatile-lfu',
  /** Random keys that expire. */
  VOLATILE_RANDOM = 'volatile-random',
  /** The keys that expire next. */
  VOLATILE_TTL = 'volatile-ttl',
}

/**
 * Options of the Valkey engine.
 */
export interface ValkeyOptions {
  /** The version: `ValkeyVersion.V9`. It selects the image, unless `image` is set. */
  readonly version: ValkeyVersion;
  /**
   * The image of servers and Sentinels: one that is based on Valkey's official Debian image, or Redis 7.2
   * (`docker.io/library/redis:7.2.16`). The Alpine variants lack bash.
   * @default - docker.io/valkey/valkey with the version as its tag
   */
  readonly image?: string;
  /**
   * The image of the proxy that leads clients to the primary: HAProxy 3.0 or later, with bash. Used with more than one
   * replica, and by the Jobs that write the Secrets of `url` and `secret` and that look for backups, which need
   * openssl.
   * @default - docker.io/library/haproxy:3.0.26
   */
  readonly proxyImage?: string;
  /**
   * The image of the Job that creates the passwords. It needs bash, and a wget that verifies certificates.
   * @default - docker.io/library/bash:5.2.37
   */
  readonly scriptImage?: string;
  /**
   * The image for `metrics`, with redis_exporter 1.99 or later at `/redis_exporter`.
   * @default - docker.io/oliver006/redis_exporter:v1.99.0
   */
  readonly exporterImage?: string;
  /**
   * The keys that are deleted when the memory is full.
   * @default - ALL_KEYS_LRU without persistent storage, NONE with it
   */
  readonly eviction?: ValkeyEviction;
  /**
   * The most memory for data (`maxmemory`): at most 90% of the memory limit, after 32 MiB for the process and the
   * reserve of `maxConnections`. A server that copies its data to a replica or a file needs more memory for each page
   * that clients change meanwhile, and is killed if it exceeds the limit.
   * @default - 60% of that memory; 80% for one instance without persistent storage, which makes no copies
   */
  readonly maxMemory?: Size;
  /**
   * The most connections of clients: 100 or more. Further ones are refused. Each takes 48 KiB that `maxmemory` doesn't
   * count, so their memory is reserved, and less remains for keys. It sets `maxclients`, which is 100 higher for
   * probes, replicas and Sentinels. With replicas, declare twice the need, because each proxy has a fixed share. A
   * change restarts the pods.
   * @default - as many as fit into a tenth of the memory limit: 2,000 for 1 GiB, and at most 9,900
   */
  readonly maxConnections?: number;
  /**
   * How long the primary may be silent before a replica replaces it: 5 to 50 s. A server answers nothing while it runs
   * a script or a command, so this also limits their duration. A larger value makes the outage after a crash longer by
   * the same time, but not a planned switchover. A primary that is cut off from its replicas loses the writes of up to
   * this time. One instance has no failover, and answers `BUSY` to other clients after this time.
   * @default Duration.seconds(5)
   */
  readonly failoverAfter?: Duration;
  /**
   * Further settings of valkey.conf, such as `{ 'notify-keyspace-events': 'Ex' }`. A change restarts the pods.
   * Passwords, unknown names and the settings that the library derives are refused.
   * @default - none
   */
  readonly config?: Record<string, string>;
  /**
   * Regular backups. They need persistent `storage`, and `guarantees.recoveryPoint` (RPO) and `guarantees.recoveryTime`
   * (RTO) need them. If all volumes are empty, the primary waits until the store can be read, and refuses to start
   * without its newest backup.
   * @default - none
   */
  readonly backup?: ValkeyBackupOptions;
  /**
   * The backup from which the cluster starts. It needs persistent `storage`, and has no effect while any server has
   * data. A cluster that has made backups itself starts only from the newest of them, unless `initializeAgain` has a
   * new token.
   * @default - the cluster starts empty
   */
  readonly restore?: ValkeyRestoreOptions;
  /**
   * The image from which the pods for backups, restores and drills copy `/usr/local/bin/rclone` and
   * `/etc/ssl/certs/ca-certificates.crt`. It needs `cp`.
   * @default 'docker.io/rclone/rclone:1.76.0'
   */
  readonly rcloneImage?: string;
  /**
   * Permits one more initialization after all volumes were lost: a one-time token that this cluster has not used
   * before, such as `lost-2026-12`. Without it, a cluster with retained storage or `backup` that once had data refuses
   * to start on empty volumes; in a new Kubernetes cluster, one with `backup` accepts only its newest backup. It never
   * changes a volume with data.
   * @default - the cluster is initialized only once
   */
  readonly initializeAgain?: string;
  /**
   * Whether clients can also connect without TLS, at `plaintextHost`, for charts that have no setting for it. It needs
   * the accepted risk `Rule.SECURITY_ENCRYPTED`. A grant with `plaintext: true` uses it. A change restarts the pods.
   * @default false
   */
  readonly acceptsPlaintext?: boolean;
  /**
   * Whether grants may have `passwordOnly: true`, for charts that have no setting for a user name. Valkey treats such a
   * login as that of the administrator, so it needs the accepted risk `Rule.SECURITY_AUTHENTICATED`.
   * @default false
   */
  readonly acceptsPasswordOnly?: boolean;
}
