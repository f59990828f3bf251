import { serverAlerts } from './alerts';
import { METRICS_PORT } from './exporter';
import { SERVER } from './identity';
import { dashboard } from './panels';
import { ValkeyEviction } from './valkey-options';
import { manualPageUrl, withRunbooks } from '../../core/metrics/alerts';
import { MetricsRequest } from '../../core/metrics/metrics';
import { MonitoringPlan, WorkloadPlan } from '../../core/plan';
import { certificateNotRenewedAlert } from '../../workloads/cluster/certificate-alert';
import { taskAlerts } from '../../workloads/cluster/task-alerts';

const RUNBOOKS = manualPageUrl('runbooks/valkey.md');

/** Returns the monitoring of a plan that has its components, backups and tasks. */
export function monitoring(plan: WorkloadPlan, metrics: MetricsRequest, eviction: ValkeyEviction): MonitoringPlan {
  const { collectorNamespace, scrape, runbooks = RUNBOOKS } = metrics;
  const alerts = [
    ...serverAlerts(plan, eviction),
    certificateNotRenewedAlert('Valkey', plan, [SERVER]),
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
