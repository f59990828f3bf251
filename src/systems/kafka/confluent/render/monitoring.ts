import { Fields } from '../../../../core/manifests/value';
import { ScrapeWay, WorkloadPlan } from '../../../../core/plan';
import { alertRules } from '../../../../render/builtin/alert-rules';
import { dashboardMap } from '../../../../render/builtin/dashboard';
import { Manifest } from '../../../../render/builtin/manifest';
import { selectorOf } from '../../../../render/builtin/names';
import { podMonitorOf } from '../../../../render/builtin/pod-monitor';
import { clusterOf } from '../../alerts';
import { exporterSettings } from '../../metrics';

/** The name of the port of the JMX exporter, which the operator runs in each member. */
const PORT_NAME = 'prometheus';

/** Returns the library's rules for the operator's exporter. The CRD adds `valueFactor` if it is missing. */
export function exporter(plan: WorkloadPlan): Fields | undefined {
  if (!plan.monitoring) return undefined;
  const { objectNames, rules } = exporterSettings(clusterOf(plan));
  return {
    prometheus: { rules: rules.map((rule) => ({ ...rule, cache: true, valueFactor: 1 })), whitelist: objectNames },
  };
}

/** Renders the objects for scraping, alerts and the dashboard. */
export function monitoringObjects(plan: WorkloadPlan): Manifest[] {
  const { monitoring, components } = plan;
  if (!monitoring) return [];
  const members = selectorOf(
    plan,
    components.map(({ name }) => name),
  );
  return [
    ...(monitoring.scrape.way === ScrapeWay.POD_MONITOR
      ? [podMonitorOf(plan, monitoring.scrape, PORT_NAME, members)]
      : []),
    ...(monitoring.alerts.length > 0 ? [alertRules(plan, monitoring)] : []),
    ...(monitoring.dashboard ? [dashboardMap(plan, monitoring.dashboard)] : []),
  ];
}
