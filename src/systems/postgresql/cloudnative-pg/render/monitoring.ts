import { cloudNativePgAlerts, connectedStandbys } from './alerts';
import { scrapedPods, claimSelector, instanceSelector } from './names';
import { queryPerLabel, timeSeriesPanel, statPanel } from '../../../../core/metrics/panels';
import { ScrapeDiscovery, WorkloadPlan, DashboardPlan } from '../../../../core/plan';
import { Manifest } from '../../../../render/builtin/manifest';
import { alertRules } from '../../../../render/builtin/monitoring/alert-rules';
import { dashboardConfigMap } from '../../../../render/builtin/monitoring/dashboard';
import { podMonitorForSelector } from '../../../../render/builtin/monitoring/pod-monitor';
import { postgresDashboard } from '../../monitoring/panels';

/** The port of the exporter in each instance, named `metrics`. https://cloudnative-pg.io/docs/1.30/monitoring */
export const METRICS_PORT_NUMBER = 9187;

/** Renders the objects for scraping, alerts and the dashboard. The operator's own PodMonitor is deprecated. */
export function monitoringObjects(plan: WorkloadPlan): Manifest[] {
  const { monitoring } = plan;
  if (!monitoring) return [];
  return [
    ...(monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR
      ? [podMonitorForSelector(plan, monitoring.scrape, monitoring.port, scrapedPods(plan))]
      : []),
    alertRules(plan, {
      ...monitoring,
      alerts: [...cloudNativePgAlerts(plan, monitoring.runbooks), ...monitoring.alerts],
    }),
    ...(monitoring.dashboard ? [dashboardConfigMap(plan, cloudNativePgDashboard(plan))] : []),
  ];
}

/** Returns the dashboard with the metrics of the operator's default queries. */
function cloudNativePgDashboard(plan: WorkloadPlan): DashboardPlan {
  const {
    components: [{ replicas }],
    backup,
  } = plan;
  const pods = instanceSelector(plan);
  const series = (metric: string) => `cnpg_${metric}${pods}`;
  const lastBackup = `max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp${pods})`;
  return postgresDashboard(
    plan,
    [
      statPanel(
        'Primary',
        'The instances that accept writes: exactly one.',
        `count(${series('pg_replication_in_recovery')} == 0) or vector(0)`,
        { goodFrom: 1, badFrom: 2 },
      ),
      statPanel('Standbys', `The connected standbys, of ${replicas - 1}.`, connectedStandbys(pods), {
        goodFrom: replicas - 1,
      }),
      ...(backup
        ? [
            statPanel(
              'Newest backup',
              'The age of the last full backup. The archived WAL continues it.',
              `time() - ${lastBackup}`,
              {},
              's',
            ),
          ]
        : []),
      timeSeriesPanel('Replication lag', 'How late each standby replays the WAL.', 's', [
        queryPerLabel(series('pg_replication_lag')),
      ]),
    ],
    {
      databaseStatistic: (column) => series(`pg_stat_database_${column}`),
      connections: series('backends_total'),
      longestTransaction: series('backends_max_tx_duration_seconds'),
      databaseBytes: series('pg_database_size_bytes'),
      slotBytes: series('pg_replication_slots_pg_wal_lsn_diff'),
      claimSelector: claimSelector(plan),
    },
  );
}
