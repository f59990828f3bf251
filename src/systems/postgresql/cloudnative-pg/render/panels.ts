import { connectedStandbys } from './alerts';
import { claimSelector, instanceSelector } from './names';
import { queryPerLabel, timeSeriesPanel, statPanel } from '../../../../core/metrics/panels';
import { DashboardPlan, WorkloadPlan } from '../../../../core/plan';
import { postgresDashboard } from '../../monitoring/panels';

/** Returns the dashboard with the metrics of the operator's default queries. */
export function cloudNativePgDashboard(plan: WorkloadPlan): DashboardPlan {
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
