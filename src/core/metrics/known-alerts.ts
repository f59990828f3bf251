/*
 * The names of all alerts. One `Metrics` serves several systems, so it checks its options against this table, and not
 * against the alerts of one construct.
 */

export type ThresholdUnit = 'percent' | 'duration' | 'count';

/** The alerts with a threshold, and its unit. docs/metrics.md says what each one measures. */
export const THRESHOLD_UNITS: Readonly<Record<string, ThresholdUnit | undefined>> = {
  CassandraRepairOverdue: 'duration',
  CassandraVolumeFilling: 'percent',
  FlinkCheckpointsFailing: 'count',
  FlinkCheckpointsMissing: 'duration',
  FlinkJobRestarting: 'count',
  KafkaMetadataLag: 'duration',
  KafkaVolumeFillingUp: 'percent',
  KafkaVolumeFull: 'percent',
  PostgresArchiveBehind: 'duration',
  PostgresBackupOld: 'duration',
  PostgresCaptureBehind: 'percent',
  PostgresConnectionsNearLimit: 'percent',
  PostgresDiskStalled: 'duration',
  PostgresPoolerClientsWait: 'duration',
  PostgresSiteBehind: 'duration',
  PostgresSnapshotOld: 'duration',
  PostgresStandbyBehind: 'duration',
  PostgresTransactionIdsOld: 'count',
  PostgresVolumeFilling: 'percent',
  SparkStreamRestarting: 'count',
  SparkStreamSlow: 'duration',
  TrainingAcceleratorsIdle: 'percent',
  ValkeyBackupOld: 'duration',
  ValkeyConnectionsNearLimit: 'percent',
  ValkeyMemoryFilling: 'percent',
  ValkeyReplicaBehind: 'duration',
  ValkeyVolumeFilling: 'percent',
};

/** The alerts that use their threshold as a range of PromQL, which needs two scrapes. */
export const RANGE_THRESHOLDS = ['FlinkCheckpointsMissing', 'PostgresArchiveBehind'];

const TASK_ALERTS = 'BackupFailed CertificateNotRenewed DrillFailed DrillMissedGuarantee DrillOverdue JobFailed';

/** The other alerts, by the first word of their names. */
const WITHOUT_THRESHOLD = {
  Cassandra:
    'BackupOld CertificateNotRenewed JobFailed MemberDown MemberNotReady MemberStalled RepairFailing Timeouts Unavailable',
  Flink: 'JobNotRunning StandbyMissing WatermarkStalled WorkersMissing',
  Kafka:
    'ActiveController BrokerIsolated BrokerStalled BrokersFenced CertificateEnds CertificateNotRenewed ' +
    'ConnectJobFailed ConnectNotRunning ConnectWorkersMissing ConnectorFailed ConsumerStopped ConsumersUnmonitored ' +
    'JobFailed LeaderUnknown LogDirectoryOffline MembersSilent MetadataErrors MirrorStalled MirrorWithoutTasks ' +
    'OfflinePartitions StreamsNotRunning StreamsThreadsMissing UncleanElection UnderMinIsr UnderReplicated',
  Postgres:
    `${TASK_ALERTS} ArchiveFailing CaptureBroken CaptureNotCopied CaptureStopped CommitsWait NoPrimary PoolerDown ` +
    'PrimaryIsolated SnapshotRetentionOverdue StandbyMissing',
  Spark: 'DriverPending RunFailed ScheduleMissed Stalled StreamNotRunning',
  Stream: 'CrashLooping Lagging Suspended',
  Training: 'CheckpointStale Failed GangIncomplete NotStarting ProgressMissing ScheduleMissed Stalled',
  Valkey: `${TASK_ALERTS} NoPrimary ReplicaDisconnected ReplicaMissing ServerNotAnswering WritesRefused`,
};

export const ALERT_NAMES: readonly string[] = [
  ...Object.keys(THRESHOLD_UNITS),
  ...Object.entries(WITHOUT_THRESHOLD).flatMap(([prefix, names]) => names.split(' ').map((name) => prefix + name)),
];

/**
 * The labels that alerts have already. Prometheus fails a rule if two of its results differ only in a label that the
 * rule replaces.
 */
export const OWN_ALERT_LABELS: readonly string[] = (
  'alertname client_id connector consumergroup database datname err instance job_name keyspace name namespace ' +
  'partition persistentvolumeclaim pod severity slave_ip slot_name topic user workload'
).split(' ');
