// The situations of alerts that wait for hours. The values are 30 s apart.
import { Moment } from '../harness/watching/promtool';

/** A moment of one alert. `labels`: those that it gets from the series; undefined if it must not fire. */
export interface Situation extends Omit<Moment, 'firing'> {
  readonly alert: string;
  readonly labels?: Record<string, string>;
}

const HOUR = 120;
/** The values of so many hours, with a failed scrape in each. */
const withGaps = (value: number, hours: number) => `${value}x${HOUR - 2} stale `.repeat(hours).trim();
const ofDatabase = (metric: string, labels = '') => `${metric}{namespace="shop", pod="db-1"${labels}}`;
const ofTrainer = (metric: string) => `training_${metric}{namespace="shop", pod="model-r1-node-0-abcde"}`;
const ofMembers = (metric: string) => `kube_statefulset_${metric}{namespace="shop", statefulset="users-node"}`;
const NO_CHECKPOINT = { 'flink_jobmanager_job_numberOfCompletedCheckpoints{flink_processor="shop/totals"}': '0x400' };
const NO_BACKUP = { [ofDatabase('barman_cloud_cloudnative_pg_io_last_available_backup_timestamp')]: `1x${48 * HOUR}` };

export const OF_LARGE: Situation[] = [
  { alert: 'PostgresBackupOld', what: 'a daily backup is hours late', series: NO_BACKUP, at: '30h' },
  { alert: 'PostgresBackupOld', what: 'it is missed', series: NO_BACKUP, at: '37h', labels: {} },
  {
    alert: 'PostgresArchiveBehind',
    what: 'an upload hangs, with a recovery point of a day',
    series: {
      [ofDatabase('cnpg_collector_pg_wal_archive_status', ', value="ready"')]: '1x200',
      [ofDatabase('cnpg_pg_stat_archiver_archived_count')]: '7x200',
      [ofDatabase('cnpg_pg_replication_in_recovery')]: '0x200',
    },
    at: '65m',
    labels: { pod: 'db-1' },
  },
  { alert: 'FlinkCheckpointsMissing', what: 'the first checkpoint is not due', series: NO_CHECKPOINT, at: '25m' },
  { alert: 'FlinkCheckpointsMissing', what: 'five are missing', series: NO_CHECKPOINT, at: '155m', labels: {} },
  {
    alert: 'TrainingCheckpointStale',
    what: 'no checkpoint is written, and scrapes fail',
    series: { [ofTrainer('step')]: withGaps(500, 5), [ofTrainer('checkpoint_step')]: withGaps(0, 5) },
    at: '250m',
    labels: {},
  },
  {
    alert: 'CassandraMemberNotReady',
    what: 'a pod is not Ready, and scrapes fail',
    series: { [ofMembers('status_replicas_ready')]: withGaps(2, 7), [ofMembers('replicas')]: withGaps(3, 7) },
    at: '370m',
    labels: {},
  },
  {
    alert: 'CassandraRepairFailing',
    what: 'repairs fail, and so do scrapes',
    series: { 'cassandra_failed_repair_ranges{cassandra_cluster="shop/users", pod="users-node-0"}': withGaps(4, 49) },
    at: '2890m',
    labels: { cassandra_cluster: 'shop/users', pod: 'users-node-0' },
  },
];
