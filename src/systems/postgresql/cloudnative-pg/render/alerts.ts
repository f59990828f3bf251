import { claimSelector, findPooler, instanceSelector, poolerSelector } from './names';
import { siteBehindAlert } from './site-delay';
import { snapshotAlerts } from './snapshot-alerts';
import {
  Alert,
  manualPageUrl,
  MIN_RANGE_SECONDS,
  THRESHOLD,
  volumeFillingAlert,
  withRunbooks,
} from '../../../../core/metrics/alerts';
import { AlertPlan, AlertSeverity, WorkloadPlan } from '../../../../core/plan';
import { maxCronIntervalSeconds } from '../../../../core/props/schedule';
import { maxBackupAgeSeconds } from '../../../../workloads/cluster/task-alerts';
import { diskStalledAlert } from '../../monitoring/alerts';

const { CRITICAL, WARNING } = AlertSeverity;
const RUNBOOKS = manualPageUrl('runbooks/postgresql.md');

/** A replica site has no primary and no commits, and all its instances are behind by design. */
const PRIMARY_SITE_ALERTS = [
  'PostgresNoPrimary',
  'PostgresPrimaryIsolated',
  'PostgresDiskStalled',
  'PostgresCommitsWait',
  'PostgresStandbyBehind',
];

/** A WAL file that has waited for so long is stuck, whatever loss the guarantees allow. */
const MAX_ARCHIVE_WAIT_SECONDS = 3600;

/** Returns the alerts of a cluster. */
export function cloudNativePgAlerts(plan: WorkloadPlan, runbooks = RUNBOOKS): AlertPlan[] {
  const pods = instanceSelector(plan);
  const primaryAlerts = [
    ...instanceAlerts(plan, pods),
    ...(findPooler(plan) ? poolerAlerts(poolerSelector(plan)) : []),
    volumeFillingAlert('Postgres', claimSelector(plan), 'The server stops when it is full.'),
    ...backupAlerts(plan, pods),
    ...snapshotAlerts(plan, pods),
  ];
  const siteAlerts =
    plan.pair?.isPrimary === false
      ? [siteBehindAlert(plan, pods), ...primaryAlerts.filter(({ name }) => !PRIMARY_SITE_ALERTS.includes(name))]
      : primaryAlerts;
  return withRunbooks(siteAlerts, runbooks);
}

/**
 * Returns the expression for the number of connected standbys. The operator's metric also counts the readers of logical
 * slots, such as captures.
 */
export function connectedStandbys(podSelector: string): string {
  const readers = `cnpg_pg_replication_slots_active${podSelector.replace('}', ',slot_type="logical"}')} and on (pod) cnpg_pg_replication_in_recovery${podSelector} == 0`;
  return `max(cnpg_pg_replication_streaming_replicas${podSelector}) - (sum(${readers}) or vector(0))`;
}

function instanceAlerts(
  { components: [{ replicas }], groups: [{ acknowledgedBy = 1 }] }: WorkloadPlan,
  podSelector: string,
): Alert[] {
  const standbys = connectedStandbys(podSelector);
  return [
    {
      name: 'PostgresNoPrimary',
      rule: 'availability/single-point',
      severity: CRITICAL,
      expression: `absent(cnpg_pg_replication_in_recovery${podSelector} == 0)`,
      forSeconds: 120,
      summary: 'No instance accepts writes, or none is scraped.',
    },
    // With a single standby, the fault could as well be in that standby.
    ...(replicas < 3 ? [] : [primaryIsolatedAlert(podSelector, replicas)]),
    ...(acknowledgedBy === 1
      ? []
      : [
          {
            name: 'PostgresCommitsWait',
            rule: 'replication/acknowledged-copies',
            severity: CRITICAL,
            expression: `${standbys} < ${acknowledgedBy - 1}`,
            forSeconds: 120,
            summary: `Commits wait, because {{ $value }} of the ${acknowledgedBy - 1} standbys that must confirm them are connected.`,
          },
        ]),
    ...(replicas === 1
      ? []
      : [
          {
            name: 'PostgresStandbyMissing',
            rule: 'replication/copies',
            severity: WARNING,
            expression: `${standbys} < ${replicas - 1}`,
            forSeconds: 900,
            summary: `Only {{ $value }} of ${replicas - 1} standbys are connected.`,
          },
          {
            name: 'PostgresStandbyBehind',
            rule: 'replication/copies',
            severity: WARNING,
            expression: `cnpg_pg_replication_lag${podSelector} > ${THRESHOLD}`,
            threshold: 300,
            forSeconds: 300,
            summary: '{{ $labels.pod }} is {{ $value }} s behind the primary, so a failover to it would be slow.',
          },
        ]),
    diskStalledAlert(`max by (pod) (cnpg_disk_wait_seconds${podSelector})`, '{{ $labels.pod }}'),
    {
      name: 'PostgresConnectionsNearLimit',
      rule: 'availability/single-point',
      severity: WARNING,
      expression: `sum by (pod) (cnpg_backends_total${podSelector}) / max by (pod) (cnpg_pg_settings_setting${podSelector.replace('}', ',name="max_connections"}')}) > ${THRESHOLD}`,
      threshold: 0.9,
      forSeconds: 300,
      summary: `{{ $labels.pod }} uses more than ${THRESHOLD} of max_connections.`,
    },
    {
      name: 'PostgresTransactionIdsOld',
      rule: 'availability/single-point',
      severity: WARNING,
      expression: `max by (datname) (cnpg_pg_database_xid_age${podSelector}) > ${THRESHOLD}`,
      // as in the operator's sample; autovacuum starts at 200 million, and writes stop at 2 billion
      threshold: 300_000_000,
      forSeconds: 3600,
      summary: 'Vacuum does not keep up in the database {{ $labels.datname }}.',
    },
  ];
}

/**
 * Returns the alert for a primary that no standby reaches. All standbys run and none receives WAL, so the fault is at
 * the primary. Prometheus may not reach that either, so the expression takes its last role, for as long as the pod is a
 * target.
 *
 * It also takes the last values of the standbys that respond. A scrape lacks the results of all queries if it coincides
 * with a change of the Cluster, as in a failover, and each such gap would restart the alert's wait. The wait is as long
 * as the range, so a single scrape can't fire the alert.
 *
 * If Prometheus copies the labels of pods, a switchover starts new series, and the ended ones keep the former roles.
 */
function primaryIsolatedAlert(podSelector: string, replicas: number): Alert {
  const inRecovery = `cnpg_pg_replication_in_recovery${podSelector}`;
  const receivesWal = `cnpg_pg_replication_is_wal_receiver_up${podSelector}`;
  const recent = (series: string) => `last_over_time(${series}[${MIN_RANGE_SECONDS}s])`;
  const wasPrimary = `last_over_time(${inRecovery}[1h]) == 0 and on (pod, instance) up${podSelector}`;
  const primary = `${wasPrimary} unless on (pod) ${inRecovery} == 1`;
  const disconnected = `${recent(inRecovery)} == 1 and ${recent(receivesWal)} == 0 and on (pod, instance) up${podSelector} == 1`;
  return {
    name: 'PostgresPrimaryIsolated',
    rule: 'replication/copies',
    severity: CRITICAL,
    expression: `max by (pod) (${primary}) and on () count(max by (pod) (${disconnected})) >= ${replicas - 1}`,
    forSeconds: MIN_RANGE_SECONDS,
    summary: 'All standbys run, but none reaches the primary {{ $labels.pod }}, and the operator has not replaced it.',
  };
}

function poolerAlerts(podSelector: string): Alert[] {
  return [
    {
      name: 'PostgresPoolerDown',
      rule: 'availability/single-point',
      severity: CRITICAL,
      // The exporter outlives PgBouncer, and has no metric `up`.
      expression: `absent(cnpg_pgbouncer_last_collection_error${podSelector} == 0)`,
      forSeconds: 120,
      summary: 'No pod of the pooler answers, or none is scraped.',
    },
    {
      name: 'PostgresPoolerClientsWait',
      rule: 'availability/single-point',
      severity: WARNING,
      // In a busy pool some client always waits for a moment, so this reads the wait of the oldest one.
      expression: `max by (database, user) (cnpg_pgbouncer_pools_maxwait${podSelector}) >= ${THRESHOLD}`,
      threshold: 1,
      forSeconds: 300,
      summary: 'Clients of {{ $labels.user }} wait {{ $value }} s for a connection to {{ $labels.database }}.',
    },
  ];
}

function backupAlerts(plan: WorkloadPlan, podSelector: string): Alert[] {
  const { name, backup, pair } = plan;
  if (!backup) return [];
  const interval = maxCronIntervalSeconds(name, 'backup.schedule', backup.schedule);
  // At a replica site, the instance that reads the other store also archives.
  const onPrimary = pair?.isPrimary === false ? '' : ` and on (pod) cnpg_pg_replication_in_recovery${podSelector} == 0`;
  const lastBackup = `(max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp${podSelector}) or vector(0))`;
  // The plugin records only a failure of its command. The operator records all, such as a deleted pod, but its metric
  // is deprecated, and a replica site lacks it.
  const failures =
    '__name__=~"cnpg_collector_last_failed_backup_timestamp|barman_cloud_cloudnative_pg_io_last_failed_backup_timestamp"';
  return [
    {
      name: 'PostgresArchiveFailing',
      rule: 'recovery/provided',
      severity: CRITICAL,
      expression: `cnpg_pg_stat_archiver_last_failed_time${podSelector} > cnpg_pg_stat_archiver_last_archived_time${podSelector}${onPrimary}`,
      forSeconds: 300,
      summary:
        'The write-ahead log (WAL) does not reach the store. A restore would lose the newest writes, and the WAL fills the volume.',
    },
    archiveBehindAlert(plan, podSelector, onPrimary),
    {
      name: 'PostgresBackupFailed',
      rule: 'recovery/provided',
      severity: WARNING,
      expression: `max(${podSelector.replace('{', `{${failures},`)}) > ${lastBackup}`,
      forSeconds: 300,
      summary: backup.snapshots
        ? 'A base backup or a volume snapshot has failed since the last good base backup.'
        : 'The last base backup has failed.',
    },
    {
      name: 'PostgresBackupOld',
      rule: 'recovery/provided',
      severity: WARNING,
      expression: `time() - ${lastBackup} > ${THRESHOLD}`,
      threshold: interval,
      // A backup that has started needs this long to end. The wait must end well before the next backup does, which
      // would hide a missed one.
      forSeconds: Math.max(3600, Math.min(backup.restoresSeconds, Math.ceil(interval / 2))),
      summary: 'The last scheduled backup has not been completed.',
    },
  ];
}

/**
 * Returns the alert for a WAL file that waits too long for the archive. No metric has the age of the oldest WAL file
 * that waits. But files are archived in order, so one has waited for a whole range if fewer were archived in it than
 * waited at its start. This also finds an upload that hangs.
 */
function archiveBehindAlert(plan: WorkloadPlan, podSelector: string, onPrimary: string): Alert {
  const allowed = Math.ceil(maxBackupAgeSeconds(plan, plan.backup!));
  const breaksGuarantee = plan.guarantees.recoveryPointSeconds !== undefined && allowed <= MAX_ARCHIVE_WAIT_SECONDS;
  const waiting = `cnpg_collector_pg_wal_archive_status${podSelector.replace('}', ',value="ready"}')}`;
  const waitedAtStart = `max by (pod) (${waiting} offset ${THRESHOLD}s)`;
  const archived = `sum by (pod) (increase(cnpg_pg_stat_archiver_archived_count${podSelector}[${THRESHOLD}s]))`;
  // `increase` misses a file that was archived before the first sample of the range.
  const neverEmpty = `min by (pod) (min_over_time(${waiting}[${THRESHOLD}s])) > 0`;
  return {
    name: 'PostgresArchiveBehind',
    rule: 'recovery/provided',
    severity: breaksGuarantee ? CRITICAL : WARNING,
    expression: `${waitedAtStart} > ${archived} and ${neverEmpty}${onPrimary}`,
    threshold: Math.max(MIN_RANGE_SECONDS, Math.min(allowed, MAX_ARCHIVE_WAIT_SECONDS)),
    forSeconds: 60,
    summary: `The WAL archive of {{ $labels.pod }} is more than ${THRESHOLD} behind. A restore would lose these writes.`,
  };
}
