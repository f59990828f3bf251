import { exporterSeries } from './exporter';
import { Rule } from '../../../core/guarantees/rule';
import { Alert, MINUTE, THRESHOLD, volumeFillingAlert } from '../../../core/metrics/alerts';
import { AlertSeverity, WorkloadPlan } from '../../../core/plan';
import { SERVER } from '../identity';

/*
 * The alerts that read postgres_exporter and the kubelet, on built-in objects. docs/runbooks/postgresql.md has their
 * runbooks. The alerts of cloudnative-pg/render/alerts.ts have the same names and thresholds.
 */

const { CRITICAL, WARNING } = AlertSeverity;

/** The wait events of writes to the WAL and to tables. Version 17 spells them `Wal`, and earlier ones `WAL`. */
export const DISK_WRITE_EVENTS = '(Wal|WAL)(Init)?(Write|Sync)|DataFile(Extend|Write)';

/** Returns the PromQL selector of the instance's PVC. */
export function pvcSelector({ name, namespaceName }: WorkloadPlan): string {
  return `{namespace="${namespaceName}", persistentvolumeclaim=~"data-${name}-${SERVER}-[0-9]+"}`;
}

/**
 * Returns the share of the connections that clients use, 0 to 1. Those that are reserved for the superuser don't count
 * as available.
 */
export function usedConnectionsRatio(plan: WorkloadPlan): string {
  const setting = (name: string) => `max(${exporterSeries(plan, `pg_settings_${name}`)})`;
  // The exporter omits its own connection, so a server without clients has no such series.
  const used = `(sum(${exporterSeries(plan, 'pg_stat_activity_count', 'backend_type="client backend"')}) or vector(0))`;
  return `${used} / (${setting('max_connections')} - ${setting('superuser_reserved_connections')})`;
}

/**
 * Returns the alert for a disk whose writes hang. `waitSeconds`: the expression for the age of the oldest transaction
 * that waits for a write.
 */
export function diskStalledAlert(waitSeconds: string, pod: string): Alert {
  return {
    name: 'PostgresDiskStalled',
    rule: Rule.STORAGE_DURABLE.id,
    severity: CRITICAL,
    expression: `${waitSeconds} > ${THRESHOLD}`,
    threshold: MINUTE,
    forSeconds: 2 * MINUTE,
    summary: `The disk of ${pod} hangs or is saturated: transactions wait for its writes.`,
  };
}

export function serverAlerts(plan: WorkloadPlan): Alert[] {
  return [
    {
      name: 'PostgresNoPrimary',
      rule: Rule.AVAILABILITY_SINGLE_POINT.id,
      severity: CRITICAL,
      expression: `absent(${exporterSeries(plan, 'pg_up')} == 1)`,
      // two scrapes, and longer than a restart
      forSeconds: 2 * MINUTE,
      summary: 'The server accepts no connection, or its exporter is not scraped.',
    },
    {
      name: 'PostgresConnectionsNearLimit',
      rule: Rule.AVAILABILITY_SINGLE_POINT.id,
      severity: WARNING,
      expression: `${usedConnectionsRatio(plan)} > ${THRESHOLD}`,
      threshold: 0.9,
      forSeconds: 5 * MINUTE,
      summary: 'Clients use {{ $value | humanizePercentage }} of the connections that the server allows.',
    },
    diskStalledAlert(
      `max(${exporterSeries(plan, 'pg_stat_activity_max_tx_duration', `wait_event=~"${DISK_WRITE_EVENTS}"`)})`,
      `${plan.name}-${SERVER}-0`,
    ),
    volumeFillingAlert('Postgres', pvcSelector(plan), 'Writes fail when it is full.'),
  ];
}
