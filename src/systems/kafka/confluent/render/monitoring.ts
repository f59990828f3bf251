import { Fields } from '../../../../core/manifests/value';
import { ScrapeDiscovery, WorkloadPlan } from '../../../../core/plan';
import { Manifest } from '../../../../render/builtin/manifest';
import { alertRules } from '../../../../render/builtin/monitoring/alert-rules';
import { dashboardConfigMap } from '../../../../render/builtin/monitoring/dashboard';
import { podMonitorForSelector } from '../../../../render/builtin/monitoring/pod-monitor';
import { componentsSelector } from '../../../../render/builtin/names';
import { clusterLabelValue } from '../../monitoring/alerts';
import { exporterSettings } from '../../monitoring/metrics';

/** The name of the port of the JMX exporter, which the operator runs in each member. */
const PORT_NAME = 'prometheus';

/** Returns the library's rules for the operator's exporter. The CRD adds `valueFactor` if it is missing. */
export function exporterSpec(plan: WorkloadPlan): Fields | undefined {
  if (!plan.monitoring) return undefined;
  const { objectNames, rules } = exporterSettings(clusterLabelValue(plan));
  return {
    prometheus: { rules: rules.map((rule) => ({ ...rule, cache: true, valueFactor: 1 })), whitelist: objectNames },
  };
}

/** Renders the objects for scraping, alerts and the dashboard. */
export function monitoringObjects(plan: WorkloadPlan): Manifest[] {
  const { monitoring, components } = plan;
  if (!monitoring) return [];
  const members = componentsSelector(
    plan,
    components.map(({ name }) => name),
  );
  return [
    ...(monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR
      ? [podMonitorForSelector(plan, monitoring.scrape, PORT_NAME, members)]
      : []),
    ...(monitoring.alerts.length > 0 ? [alertRules(plan, monitoring)] : []),
    ...(monitoring.dashboard ? [dashboardConfigMap(plan, monitoring.dashboard)] : []),
  ];
}
