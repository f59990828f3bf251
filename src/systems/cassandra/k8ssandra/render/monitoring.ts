import { k8ssandraAlerts } from './alerts';
import { memberLabels } from './names';
import { needsReaper, REAPER, REAPER_METRICS_PATH, reaperLabels } from './reaper';
import { ScrapePlan, ScrapeDiscovery, WorkloadPlan } from '../../../../core/plan';
import { Manifest } from '../../../../render/builtin/manifest';
import { alertRules } from '../../../../render/builtin/monitoring/alert-rules';
import { podMonitorForSelector } from '../../../../render/builtin/monitoring/pod-monitor';
import { partName } from '../../../../render/builtin/names';

/**
 * Renders the objects for scraping and alerts. The operator's own ServiceMonitors can't have another interval, and it
 * has no alerts.
 */
export function monitoringObjects(plan: WorkloadPlan): Manifest[] {
  const { monitoring } = plan;
  if (!monitoring) return [];
  return [
    ...(monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR ? podMonitors(plan, monitoring.scrape) : []),
    alertRules(plan, { ...monitoring, alerts: k8ssandraAlerts(plan, monitoring) }),
  ];
}

function podMonitors(plan: WorkloadPlan, scrape: ScrapePlan): Manifest[] {
  const members = podMonitorForSelector(plan, scrape, 'metrics', { matchLabels: memberLabels(plan) });
  if (!needsReaper(plan)) return [members];
  const { metadata, spec, ...kind } = podMonitorForSelector(plan, scrape, 'admin', { matchLabels: reaperLabels(plan) });
  const podMetricsEndpoints = [{ ...spec.podMetricsEndpoints[0], path: REAPER_METRICS_PATH }];
  return [
    members,
    { ...kind, metadata: { ...metadata, name: partName(plan, REAPER) }, spec: { ...spec, podMetricsEndpoints } },
  ];
}
