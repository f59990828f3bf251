import { serverAlerts } from './alerts';
import { METRICS_PORT } from './exporter';
import { builtinDashboard } from './panels';
import { manualPageUrl, withRunbooks } from '../../../core/metrics/alerts';
import { MetricsRequest } from '../../../core/metrics/metrics';
import { MonitoringPlan, WorkloadPlan } from '../../../core/plan';
import { certificateNotRenewedAlert } from '../../../workloads/cluster/certificate-alert';
import { taskAlerts } from '../../../workloads/cluster/task-alerts';
import { IMPORT, SERVER, SUPERUSER } from '../identity';

const RUNBOOKS = manualPageUrl('runbooks/postgresql.md');

/**
 * Returns the monitoring of a plan that has its components, backups and tasks. An operator has its own exporter, so its
 * renderer adds the alerts that read it, and the panels.
 */
export function monitoring(plan: WorkloadPlan, metrics: MetricsRequest, hasOperator: boolean): MonitoringPlan {
  const { collectorNamespace, scrape, runbooks } = metrics;
  const alerts = [
    ...(hasOperator ? [] : serverAlerts(plan)),
    certificateNotRenewedAlert('Postgres', plan, [SERVER, SUPERUSER]),
    ...taskAlerts('Postgres', plan, `([a-z]+|${IMPORT}-.+)`),
  ];
  return {
    port: METRICS_PORT.name,
    collectorNamespace,
    scrape,
    alerts: withRunbooks(alerts, runbooks ?? RUNBOOKS),
    runbooks,
    ...(metrics.dashboard && { dashboard: builtinDashboard(plan) }),
  };
}
