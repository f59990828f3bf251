import type * as k8s from '../../../../core/manifests/k8s';
import { ScrapeDiscovery, WorkloadPlan } from '../../../../core/plan';
import { withoutUndefined } from '../../../../core/plan/absent';
import { retainsData, withPruneProtection } from '../../../../operators/custom-resources/prune-protection';
import { Manifest, objectMetadata } from '../../../../render/builtin/manifest';
import { alertRules } from '../../../../render/builtin/monitoring/alert-rules';
import { dashboardConfigMap } from '../../../../render/builtin/monitoring/dashboard';
import { podMonitorForSelector, scrapeAnnotationsForPort } from '../../../../render/builtin/monitoring/pod-monitor';

/**
 * The port of the exporter, which is part of Strimzi's images.
 * https://github.com/strimzi/strimzi-kafka-operator/tree/1.2.0/packaging/examples/metrics
 */
const EXPORTER_PORT = { name: 'tcp-prometheus', containerPort: 9404 };
/** The key of the exporter's configuration in the ConfigMap. */
const RULES_KEY = 'jmx-exporter.yaml';

/** The reference to the exporter's configuration in the Kafka resource. */
export function metricsConfig(plan: WorkloadPlan): any {
  if (!plan.monitoring) return undefined;
  return {
    type: 'jmxPrometheusExporter',
    valueFrom: { configMapKeyRef: { key: RULES_KEY, name: metricsConfigMapName(plan) } },
  };
}

/** The annotations for a Prometheus server without the Prometheus operator. */
export function strimziScrapeAnnotations(plan: WorkloadPlan): Record<string, string> {
  return scrapeAnnotationsForPort(plan, EXPORTER_PORT.containerPort);
}

/** Renders the exporter's configuration, and the objects for scraping, alerts and the dashboard. */
export function metricsObjects(plan: WorkloadPlan, podLabels: Record<string, string>): Manifest[] {
  const { monitoring } = plan;
  if (!monitoring) return [];
  return [
    // The operator stops reconciling a cluster whose ConfigMap is missing.
    withPruneProtection(retainsData(plan), {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: objectMetadata(plan, metricsConfigMapName(plan)),
      data: withoutUndefined({ [RULES_KEY]: monitoring.exporterRules }),
    } satisfies k8s.ConfigMap),
    ...(monitoring.scrape.discovery === ScrapeDiscovery.POD_MONITOR
      ? [podMonitorForSelector(plan, monitoring.scrape, EXPORTER_PORT.name, { matchLabels: podLabels })]
      : []),
    ...(monitoring.alerts.length > 0 ? [alertRules(plan, monitoring)] : []),
    ...(monitoring.dashboard ? [dashboardConfigMap(plan, monitoring.dashboard)] : []),
  ];
}

function metricsConfigMapName(plan: WorkloadPlan): string {
  return `${plan.name}-metrics`;
}
