import { alertRules } from './alert-rules';
import { dashboardMap } from './dashboard';
import { Manifest } from './manifest';
import { podMonitor } from './pod-monitor';
import { ScrapeWay, WorkloadPlan } from '../../core/plan';

/** Renders the PodMonitor, the alerts and the dashboard of a workload, as far as it has them. */
export function monitoringObjects(plan: WorkloadPlan): Manifest[] {
  const { monitoring } = plan;
  return !monitoring
    ? []
    : [
        ...(monitoring.scrape.way === ScrapeWay.POD_MONITOR ? [podMonitor(plan, monitoring)] : []),
        ...(monitoring.alerts.length > 0 ? [alertRules(plan, monitoring)] : []),
        ...(monitoring.dashboard ? [dashboardMap(plan, monitoring.dashboard)] : []),
      ];
}
