import { alertRules } from './alert-rules';
import { dashboardConfigMap } from './dashboard';
import { podMonitor } from './pod-monitor';
import { ScrapeDiscovery, WorkloadPlan } from '../../../core/plan';
import { Manifest } from '../manifest';

/** Renders the PodMonitor, the alerts and the dashboard of a workload, as far as it has them. */
export function monitoringObjects(plan: WorkloadPlan): Manifest[] {
  const { monitoring } = plan;
  if (!monitoring) return [];
  const objects: Manifest[] = [];
  if (monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR) objects.push(podMonitor(plan, monitoring));
  if (monitoring.alerts.length > 0) objects.push(alertRules(plan, monitoring));
  if (monitoring.dashboard) objects.push(dashboardConfigMap(plan, monitoring.dashboard));
  return objects;
}
