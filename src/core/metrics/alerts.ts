import { MIN_FREE_VOLUME_RATIO } from './thresholds';
import { Rule } from '../guarantees/rule';
import { AlertPlan, AlertSeverity } from '../plan';

/** An alert to which `withRunbooks` adds the address of its runbook. */
export type Alert = Omit<AlertPlan, 'runbook'>;

export const MINUTE = 60;

/**
 * Returns the address of a page of the manual, such as `valkey/alerts.md`. Manifests contain it, so the page must stay.
 */
export function manualPageUrl(page: string): string {
  return `https://github.com/cdk8s-data/cdk8s-data/blob/main/docs/${page}`;
}

/** Links each alert to the heading with its name on a page. */
export function withRunbooks(alerts: readonly Alert[], page: string): AlertPlan[] {
  return alerts.map((alert) => ({ ...alert, runbook: `${page}#${alert.name.toLowerCase()}` }));
}

/** Returns the PromQL for the free share of each PVC that a selector matches, 0 to 1. The kubelet has these metrics. */
export function freeVolumeRatioQuery(pvcSelector: string): string {
  return `kubelet_volume_stats_available_bytes${pvcSelector} / kubelet_volume_stats_capacity_bytes${pvcSelector}`;
}

/**
 * Returns the alert for a volume that is nearly full. The threshold is that of kubernetes-mixin. `effect`: a sentence
 * about the full volume.
 */
export function volumeFillingAlert(prefix: string, pvcSelector: string, effect: string): Alert {
  return {
    name: `${prefix}VolumeFilling`,
    rule: Rule.STORAGE_DURABLE.id,
    severity: AlertSeverity.WARNING,
    expression: `${freeVolumeRatioQuery(pvcSelector)} < ${MIN_FREE_VOLUME_RATIO}`,
    forSeconds: 5 * MINUTE,
    summary: `Less than ${MIN_FREE_VOLUME_RATIO * 100} % of {{ $labels.persistentvolumeclaim }} is free. ${effect}`,
  };
}
