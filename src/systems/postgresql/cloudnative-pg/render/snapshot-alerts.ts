import { RETENTION_SCHEDULE } from './snapshots';
import { Alert, THRESHOLD } from '../../../../core/metrics/alerts';
import { missedScheduleCondition } from '../../../../core/metrics/job-outcomes';
import { AlertSeverity, WorkloadPlan } from '../../../../core/plan';
import { maxCronIntervalSeconds } from '../../../../core/props/schedule';
import { partName } from '../../../../render/builtin/names';
import { SNAPSHOT_RETENTION } from '../identity';

/** Returns the alerts for missing snapshots and for those that pile up. `PostgresBackupFailed` reports failed ones. */
export function snapshotAlerts(plan: WorkloadPlan, podSelector: string): Alert[] {
  const snapshots = plan.backup?.snapshots;
  if (!snapshots) return [];
  const interval = maxCronIntervalSeconds(plan.name, 'backup.snapshots.schedule', snapshots.schedule);
  // The operator's metric omits the backups of plugins, so base backups and snapshots don't hide each other.
  const lastSnapshot = `(max(cnpg_collector_last_available_backup_timestamp${podSelector}) or vector(0))`;
  const retention = partName(plan, SNAPSHOT_RETENTION);
  return [
    {
      name: 'PostgresSnapshotOld',
      rule: 'recovery/provided',
      severity: AlertSeverity.WARNING,
      expression: `time() - ${lastSnapshot} > ${THRESHOLD}`,
      threshold: interval,
      forSeconds: Math.max(3600, snapshots.maxDelaySeconds),
      summary: 'The last scheduled volume snapshot has not been completed.',
    },
    {
      name: 'PostgresSnapshotRetentionOverdue',
      rule: 'recovery/provided',
      severity: AlertSeverity.WARNING,
      expression: missedScheduleCondition(plan.namespaceName, retention, RETENTION_SCHEDULE).expression,
      forSeconds: 300,
      summary: 'Old volume snapshots are not deleted, so they cost money and outlast the WAL that they need.',
    },
  ];
}
