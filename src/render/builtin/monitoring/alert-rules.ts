import { PROMETHEUS_OPERATOR_API, prometheusMetadata } from './pod-monitor';
import type * as k8s from '../../../core/manifests/k8s';
import { markForeignTemplate } from '../../../core/manifests/write/foreign-templates';
import { embeddedYaml } from '../../../core/manifests/write/yaml-quoting';
import { resolveAlert } from '../../../core/metrics/alerts';
import { AlertPlan, MonitoringPlan, ScrapeDiscovery, WorkloadPlan } from '../../../core/plan';
import { Manifest, objectMetadata } from '../manifest';
import { partName } from '../names';

/** Formats seconds as Prometheus does: `15m`, `90s`. */
function formatPrometheusDuration(seconds: number): string {
  return seconds % 60 === 0 ? `${seconds / 60}m` : `${seconds}s`;
}

function alertRule(plan: WorkloadPlan, alert: AlertPlan, labels?: Record<string, string>): object {
  return {
    alert: alert.name,
    expr: alert.expression,
    ...(alert.forSeconds > 0 && { for: formatPrometheusDuration(alert.forSeconds) }),
    // aggregating expressions drop all labels, so the labels that identify the workload are added again
    labels: {
      ...labels,
      ...alert.labels,
      namespace: plan.namespaceName,
      severity: alert.severity,
      workload: plan.name,
    },
    annotations: { rule: alert.rule, runbook_url: alert.runbook, summary: markForeignTemplate(alert.summary) },
  };
}

/** The group stays if the program turns all its alerts off, because a tool that does not prune would keep them. */
function ruleGroups(plan: WorkloadPlan, { alerts, scrape }: MonitoringPlan): object[] {
  const { alertLabels, alertChanges = {} } = scrape;
  const rules = alerts
    .filter(({ name }) => alertChanges[name]?.enabled !== false)
    .map((alert) => alertRule(plan, resolveAlert(alert, alertChanges[alert.name]), alertLabels));
  return [{ name: `${plan.namespaceName}/${plan.name}`, rules }];
}

/**
 * Renders the alerts for Prometheus: as a PrometheusRule for the Prometheus operator, or without the operator as a rule
 * file, which the user must mount. `part`: the name of a further set of alerts, which gets a separate object.
 */
export function alertRules(plan: WorkloadPlan, monitoring: MonitoringPlan, part?: string): Manifest {
  const owner = part === undefined ? plan.name : partName(plan, part);
  if (monitoring.scrape.discovery === ScrapeDiscovery.ANNOTATIONS) {
    const name = partName({ name: owner }, 'alerts');
    return {
      apiVersion: 'v1',
      kind: 'ConfigMap',
      metadata: objectMetadata(plan, name),
      data: {
        [`${plan.namespaceName}-${name}.yaml`]: markForeignTemplate(
          embeddedYaml({ groups: ruleGroups(plan, monitoring) }),
        ),
      },
    } satisfies k8s.ConfigMap;
  }
  return {
    apiVersion: PROMETHEUS_OPERATOR_API,
    kind: 'PrometheusRule',
    metadata: { ...prometheusMetadata(plan, monitoring.scrape), name: owner },
    spec: { groups: ruleGroups(plan, monitoring) },
  };
}
