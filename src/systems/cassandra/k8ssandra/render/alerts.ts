import { podPrefix } from './names';
import { needsReaper, reaperName } from './reaper';
import { lastKnownQuery, manualPageUrl, THRESHOLD } from '../../../../core/metrics/alerts';
import { AlertPlan, AlertSeverity, MonitoringPlan, WorkloadPlan } from '../../../../core/plan';
import { partName } from '../../../../render/builtin/names';
import { BACKUP_AGE } from '../../identity';

const RUNBOOKS = manualPageUrl('runbooks/cassandra.md');
const DAY = 24 * 3600;

/**
 * Returns the engine's alerts, with the metrics of the management API's agent and of Reaper. Those that these metrics
 * can't express are omitted.
 */
export function k8ssandraAlerts(plan: WorkloadPlan, monitoring: MonitoringPlan): AlertPlan[] {
  const runbooks = monitoring.runbooks ?? RUNBOOKS;
  const overrides = alertOverrides(plan, runbooks);
  return [
    ...monitoring.alerts
      .filter(({ name }) => name in overrides)
      .map((alert) => ({ ...alert, ...overrides[alert.name] })),
    ...(plan.backup ? [backupOldAlert(plan, runbooks)] : []),
  ];
}

/**
 * Returns the alert for an overdue backup. It reads the CronJob `backup-age`, which runs each hour, and fails while the
 * newest backup is too old.
 */
function backupOldAlert(plan: WorkloadPlan, runbooks: string): AlertPlan {
  const cronJob = `{namespace="${plan.namespaceName}", cronjob="${partName(plan, BACKUP_AGE)}"}`;
  return {
    name: 'CassandraBackupOld',
    rule: 'recovery/provided',
    severity: AlertSeverity.WARNING,
    expression: `time() - (kube_cronjob_status_last_successful_time${cronJob} or kube_cronjob_created${cronJob}) > 7200`,
    forSeconds: 900,
    summary: 'the last scheduled backup has not been completed',
    runbook: `${runbooks}#cassandrabackupold`,
  };
}

/** Returns the fields that differ with the operator, by the alert's name. Alerts without an entry are omitted. */
function alertOverrides(plan: WorkloadPlan, runbooks: string): Record<string, Partial<AlertPlan>> {
  const {
    name,
    namespaceName,
    components: [{ replicas }],
  } = plan;
  const select = (label: string, pattern: string) => `{namespace="${namespaceName}", ${label}=~"${pattern}"}`;
  const members = `${podPrefix(name)}.+-sts-[0-9]+`;
  const requests = (outcome: string) =>
    `org_apache_cassandra_metrics_client_request_${outcome}_total${select('pod', members)}`;
  const claims = select('persistentvolumeclaim', `server-data-${members}`);
  const reaper = select('pod', `${reaperName(plan)}-0`);
  const sinceRepair = `io_cassandrareaper_service_RepairScheduleService_millisSinceLastRepairForSchedule${reaper}`;
  const running = `count(count by (pod) (${requests('unavailables')}))`;
  return {
    CassandraUnavailable: {
      expression: `sum(rate(${requests('unavailables')}[2m])) > 0 or absent(${requests('unavailables')})`,
    },
    CassandraMemberDown: {
      expression: `${running} < ${replicas}`,
      summary: `Cassandra runs in {{ $value }} of ${replicas} pods: after three hours the others stop keeping writes for a member that is down`,
      runbook: `${runbooks}#cassandramemberdown`,
    },
    CassandraTimeouts: {
      expression: `sum(rate(${requests('timeouts')}[5m])) > 0`,
      summary: 'requests time out: the members are overloaded',
    },
    ...(needsReaper(plan) && {
      CassandraRepairOverdue: {
        // A repair starts every seven days. Before the first one, the metric counts from 1970.
        expression: `max by (keyspace) (${lastKnownQuery(sinceRepair)}) > 1000 * ${THRESHOLD} or absent(up${reaper} == 1)`,
        threshold: 8 * DAY,
        forSeconds: DAY,
        summary:
          'the repair of the keyspace {{ $labels.keyspace }} is overdue, or Reaper is down: after ten days deleted rows can come back',
        runbook: `${runbooks}#cassandrarepairoverdue`,
      },
    }),
    CassandraVolumeFilling: {
      expression: `kubelet_volume_stats_available_bytes${claims} / kubelet_volume_stats_capacity_bytes${claims} < ${THRESHOLD}`,
    },
    // These don't read the members' metrics.
    CassandraCertificateNotRenewed: {},
    CassandraJobFailed: {},
  };
}
