import type * as k8s from '../../../../core/manifests/k8s';
import { ScrapeWay, WorkloadPlan } from '../../../../core/plan';
import { withoutUndefined } from '../../../../core/plan/absent';
import { alertRules } from '../../../../render/builtin/alert-rules';
import { dashboardMap } from '../../../../render/builtin/dashboard';
import { Manifest, metadata } from '../../../../render/builtin/manifest';
import { podMonitorOf, scrapeAnnotationsOf } from '../../../../render/builtin/pod-monitor';

/**
 * The port of the exporter, which is part of Strimzi's images.
 * https://github.com/strimzi/strimzi-kafka-operator/tree/1.2.0/packaging/examples/metrics
 */
const PORT = { name: 'tcp-prometheus', number: 9404 };
/** The key of the exporter's configuration in the ConfigMap. */
const RULES = 'jmx-exporter.yaml';

/** The reference to the exporter's configuration in the Kafka resource. */
export function metricsConfig(plan: WorkloadPlan): any {
  if (!plan.monitoring) return undefined;
  return { type: 'jmxPrometheusExporter', valueFrom: { configMapKeyRef: { key: RULES, name: mapName(plan) } } };
}

/** The annotations for a Prometheus server without the Prometheus operator. */
export function scrapeAnnotations(plan: WorkloadPlan): Record<string, string> {
  return scrapeAnnotationsOf(plan, PORT.number);
}

/** Renders the exporter's configuration, and the objects for scraping, alerts and the dashboard. */
export function metricsObjects(plan: WorkloadPlan, podLabels: Record<string, string>): Manifest[] {
  const { monitoring } = plan;
  if (!monitoring) return [];
  return [
    {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: metadata(plan, mapName(plan)),
      data: withoutUndefined({ [RULES]: monitoring.exporterRules }),
    } satisfies k8s.ConfigMap,
    ...(monitoring.scrape.way === ScrapeWay.POD_MONITOR
      ? [podMonitorOf(plan, monitoring.scrape, PORT.name, { matchLabels: podLabels })]
      : []),
    ...(monitoring.alerts.length > 0 ? [alertRules(plan, monitoring)] : []),
    ...(monitoring.dashboard ? [dashboardMap(plan, monitoring.dashboard)] : []),
  ];
}

function mapName(plan: WorkloadPlan): string {
  return `${plan.name}-metrics`;
}
