import { cloudNativePgAlerts } from './alerts';
import { scrapedPods } from './names';
import { cloudNativePgDashboard } from './panels';
import { ScrapeDiscovery, WorkloadPlan } from '../../../../core/plan';
import { Manifest } from '../../../../render/builtin/manifest';
import { alertRules } from '../../../../render/builtin/monitoring/alert-rules';
import { dashboardConfigMap } from '../../../../render/builtin/monitoring/dashboard';
import { podMonitorForSelector } from '../../../../render/builtin/monitoring/pod-monitor';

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
