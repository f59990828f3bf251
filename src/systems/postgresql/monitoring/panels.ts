import { pvcSelector, usedConnectionsRatio } from './alerts';
import { exporterSeries } from './exporter';
import { queryPerLabel, timeSeriesPanel, statPanel } from '../../../core/metrics/panels';
import { DashboardPlan, PanelPlan, WorkloadPlan } from '../../../core/plan';
import { backupPanels, freeVolumePanel } from '../../../workloads/cluster/panels';

/** The series that the panels read. postgres_exporter and CloudNativePG have them under different names. */
interface PostgresSeries {
  /** The connections, with the label `state`. */
  readonly connections: string;
  readonly longestTransaction: string;
  readonly databaseBytes: string;
  /** The bytes of the write-ahead log that each replication slot keeps. */
  readonly slotBytes: string;
  /** The PromQL selector of the PVCs. */
  readonly claimSelector: string;
  /** Selects a column of `pg_stat_database`, which both export with the label `datname`. */
  databaseStatistic(column: string): string;
}

/** Returns a dashboard that begins with `statusPanels`. */
export function postgresDashboard(
  { name, namespaceName }: WorkloadPlan,
  statusPanels: PanelPlan[],
  series: PostgresSeries,
): DashboardPlan {
  const perSecond = (column: string) => `sum(rate(${series.databaseStatistic(column)}[5m]))`;
  const rates = (columns: Record<string, string>) =>
    Object.entries(columns).map(([legend, column]) => ({ expression: perSecond(column), legend }));
  return {
    title: `PostgreSQL ${namespaceName}/${name}`,
    panels: [
      ...statusPanels,
      timeSeriesPanel('Connections', 'Connections by their state. Few should be idle in a transaction.', 'short', [
        queryPerLabel(`sum by (state) (${series.connections})`, 'state'),
      ]),
      timeSeriesPanel(
        'Transactions',
        'Transactions per second.',
        'ops',
        rates({ 'committed': 'xact_commit', 'rolled back': 'xact_rollback' }),
      ),
      timeSeriesPanel(
        'Changed rows',
        'Rows per second.',
        'rowsps',
        rates({ inserted: 'tup_inserted', updated: 'tup_updated', deleted: 'tup_deleted' }),
      ),
      timeSeriesPanel(
        'Blocks',
        'Blocks per second from shared_buffers, and from the page cache or the disk.',
        'ops',
        rates({ hit: 'blks_hit', read: 'blks_read' }),
      ),
      timeSeriesPanel('Longest transaction', "Vacuum can't remove rows that an open transaction may still see.", 's', [
        { expression: `max(${series.longestTransaction})`, legend: 'age' },
      ]),
      timeSeriesPanel(
        'Deadlocks and temporary files',
        'Per second. A sort that exceeds work_mem writes a temporary file.',
        'ops',
        rates({ deadlocks: 'deadlocks', files: 'temp_files' }),
      ),
      timeSeriesPanel('Databases', 'The size of each database.', 'bytes', [
        queryPerLabel(`max by (datname) (${series.databaseBytes})`, 'datname'),
      ]),
      timeSeriesPanel('Replication slots', 'The write-ahead log (WAL) that each slot keeps on the volume.', 'bytes', [
        queryPerLabel(`max by (slot_name) (${series.slotBytes})`, 'slot_name'),
      ]),
      freeVolumePanel(series.claimSelector),
    ],
  };
}

/** Returns the dashboard on built-in objects. */
export function builtinDashboard(plan: WorkloadPlan): DashboardPlan {
  return postgresDashboard(
    plan,
    [
      statPanel(
        'Primary',
        '1 while the server accepts connections.',
        `max(${exporterSeries(plan, 'pg_up')}) or vector(0)`,
        {
          goodFrom: 1,
        },
      ),
      statPanel(
        'Connections used',
        'The share of the connections that clients may open.',
        usedConnectionsRatio(plan),
        { badFrom: 0.9 },
        'percentunit',
      ),
      ...backupPanels(plan),
    ],
    {
      databaseStatistic: (column) => exporterSeries(plan, `pg_stat_database_${column}`),
      connections: exporterSeries(plan, 'pg_stat_activity_count'),
      longestTransaction: exporterSeries(plan, 'pg_stat_activity_max_tx_duration'),
      databaseBytes: exporterSeries(plan, 'pg_database_size_bytes'),
      slotBytes: exporterSeries(plan, 'pg_replication_slots_pg_wal_lsn_diff'),
      claimSelector: pvcSelector(plan),
    },
  );
}
