import { claimsOf, usedConnections } from './alerts';
import { exported } from './exporter';
import { each, lines, stat } from '../../core/metrics/panels';
import { DashboardPlan, PanelPlan, WorkloadPlan } from '../../core/plan';
import { backupPanels, freeVolumePanel } from '../../workloads/cluster/panels';

/** The series that the panels read. postgres_exporter and CloudNativePG have them under different names. */
interface PostgresSeries {
  /** The connections, with the label `state`. */
  readonly connections: string;
  readonly longestTransaction: string;
  readonly databaseBytes: string;
  /** The bytes of the write-ahead log that each replication slot keeps. */
  readonly slotBytes: string;
  /** The selector of the claims. */
  readonly claims: string;
  /** Selects a column of `pg_stat_database`, which both export with the label `datname`. */
  statistic(column: string): string;
}

/** Returns a dashboard that begins with the panels in `state`. */
export function dashboardOf(
  { name, namespaceName }: WorkloadPlan,
  state: PanelPlan[],
  series: PostgresSeries,
): DashboardPlan {
  const perSecond = (column: string) => `sum(rate(${series.statistic(column)}[5m]))`;
  const rates = (columns: Record<string, string>) =>
    Object.entries(columns).map(([legend, column]) => ({ expression: perSecond(column), legend }));
  return {
    title: `PostgreSQL ${namespaceName}/${name}`,
    panels: [
      ...state,
      lines('Connections', 'Connections by their state. Few should be idle in a transaction.', 'short', [
        each(`sum by (state) (${series.connections})`, 'state'),
      ]),
      lines(
        'Transactions',
        'Transactions per second.',
        'ops',
        rates({ 'committed': 'xact_commit', 'rolled back': 'xact_rollback' }),
      ),
      lines(
        'Changed rows',
        'Rows per second.',
        'rowsps',
        rates({ inserted: 'tup_inserted', updated: 'tup_updated', deleted: 'tup_deleted' }),
      ),
      lines(
        'Blocks',
        'Blocks per second from shared_buffers, and from the page cache or the disk.',
        'ops',
        rates({ hit: 'blks_hit', read: 'blks_read' }),
      ),
      lines('Longest transaction', "Vacuum can't remove rows that an open transaction may still see.", 's', [
        { expression: `max(${series.longestTransaction})`, legend: 'age' },
      ]),
      lines(
        'Deadlocks and temporary files',
        'Per second. A sort that exceeds work_mem writes a temporary file.',
        'ops',
        rates({ deadlocks: 'deadlocks', files: 'temp_files' }),
      ),
      lines('Databases', 'The size of each database.', 'bytes', [
        each(`max by (datname) (${series.databaseBytes})`, 'datname'),
      ]),
      lines('Replication slots', 'The write-ahead log (WAL) that each slot keeps on the volume.', 'bytes', [
        each(`max by (slot_name) (${series.slotBytes})`, 'slot_name'),
      ]),
      freeVolumePanel(series.claims),
    ],
  };
}

/** Returns the dashboard on built-in objects. */
export function dashboard(plan: WorkloadPlan): DashboardPlan {
  return dashboardOf(
    plan,
    [
      stat('Primary', '1 while the server accepts connections.', `max(${exported(plan, 'pg_up')}) or vector(0)`, {
        goodFrom: 1,
      }),
      stat(
        'Connections used',
        'The share of the connections that clients may open.',
        usedConnections(plan),
        { badFrom: 0.9 },
        'percentunit',
      ),
      ...backupPanels(plan),
    ],
    {
      statistic: (column) => exported(plan, `pg_stat_database_${column}`),
      connections: exported(plan, 'pg_stat_activity_count'),
      longestTransaction: exported(plan, 'pg_stat_activity_max_tx_duration'),
      databaseBytes: exported(plan, 'pg_database_size_bytes'),
      slotBytes: exported(plan, 'pg_replication_slots_pg_wal_lsn_diff'),
      claims: claimsOf(plan),
    },
  );
}
