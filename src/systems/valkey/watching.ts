import { serverAlerts } from './alerts';
import { METRICS_PORT } from './exporter';
import { SERVER } from './identity';
import { dashboard } from './panels';
import { ValkeyEviction } from './valkey-options';
import { manualPage, withRunbooks } from '../../core/metrics/alerts';
import { MetricsRequest } from '../../core/metrics/metrics';
import { MonitoringPlan, WorkloadPlan } from '../../core/plan';
import { certificateNotRenewed } from '../../workloads/cluster/certificate-alert';
import { taskAlerts } from '../../workloads/cluster/task-alerts';

const RUNBOOKS = manualPage('valkey/alerts.md');

/** Returns the monitoring of a plan that has its components, backups and tasks. */
export function monitoring(plan: WorkloadPlan, metrics: MetricsRequest, eviction: ValkeyEviction): MonitoringPlan {
  const { collectorNamespace, scrape, runbooks = RUNBOOKS } = metrics;
  const alerts = [
    ...serverAlerts(plan, eviction),
    certificateNotRenewed('Valkey', plan, [SERVER]),
    ...taskAlerts('Valkey', plan),
  ];
  return {
    port: METRICS_PORT.name,
    collectorNamespace,
    scrape,
    alerts: withRunbooks(alerts, runbooks),
    ...(metrics.dashboard && { dashboard: dashboard(plan) }),
  };
}
