import { connectedStandbys } from './alerts';
import { each, lines, stat } from '../../../../core/metrics/panels';
import { DashboardPlan, WorkloadPlan } from '../../../../core/plan';
import { dashboardOf } from '../../panels';

/** Returns the dashboard with the metrics of the operator's default queries. */
export function dashboard(plan: WorkloadPlan): DashboardPlan {
  const {
    name,
    namespaceName,
    components: [{ replicas }],
    backup,
  } = plan;
  const select = (label: string) => `{namespace="${namespaceName}",${label}=~"${name}-[0-9]+"}`;
  const of = (metric: string) => `cnpg_${metric}${select('pod')}`;
  const lastBackup = `max(barman_cloud_cloudnative_pg_io_last_available_backup_timestamp${select('pod')})`;
  return dashboardOf(
    plan,
    [
      stat(
        'Primary',
        'The instances that accept writes: exactly one.',
        `count(${of('pg_replication_in_recovery')} == 0) or vector(0)`,
        { goodFrom: 1, badFrom: 2 },
      ),
      stat('Standbys', `The connected standbys, of ${replicas - 1}.`, connectedStandbys(select('pod')), {
        goodFrom: replicas - 1,
      }),
      ...(backup
        ? [
            stat(
              'Newest backup',
              'The age of the last full backup. The archived WAL continues it.',
              `time() - ${lastBackup}`,
              {},
              's',
            ),
          ]
        : []),
      lines('Replication lag', 'How late each standby replays the WAL.', 's', [each(of('pg_replication_lag'))]),
    ],
    {
      statistic: (column) => of(`pg_stat_database_${column}`),
      connections: of('backends_total'),
      longestTransaction: of('backends_max_tx_duration_seconds'),
      databaseBytes: of('pg_database_size_bytes'),
      slotBytes: of('pg_replication_slots_pg_wal_lsn_diff'),
      claims: select('persistentvolumeclaim'),
    },
  );
}
