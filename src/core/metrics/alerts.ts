import { THRESHOLD_UNITS } from './known-alerts';
import { MIN_FREE_VOLUME_RATIO } from './thresholds';
import { Rule } from '../guarantees/rule';
import { describeSeconds } from '../guarantees/words';
import { AlertChange, AlertPlan, AlertSeverity } from '../plan';

/** An alert to which `withRunbooks` adds the address of its runbook. */
export type Alert = Omit<AlertPlan, 'runbook'>;

export const MINUTE = 60;
/** A range of this length has two scrapes at the longest interval that `Scrape` allows. */
export const MIN_RANGE_SECONDS = 150;

/** Stands for an alert's threshold in its expression and its summary. */
export const THRESHOLD = '<threshold>';
/** Stands for an alert's wait in its summary, such as `30 minutes`. */
export const WAIT = '<wait>';

/** Returns an alert with the program's change, and with its threshold and its wait in its texts. */
export function resolveAlert(planned: AlertPlan, change?: AlertChange): AlertPlan {
  const alert = { ...planned, ...change };
  const { name, threshold = NaN, forSeconds } = alert;
  const texts = { percent: `${Math.round(100 * threshold)} %`, duration: `${threshold} s`, count: String(threshold) };
  return {
    ...alert,
    expression: alert.expression.replaceAll(THRESHOLD, String(threshold)),
    summary: alert.summary
      .replaceAll(THRESHOLD, texts[THRESHOLD_UNITS[name] ?? 'count'])
      .replaceAll(WAIT, describeSeconds(forSeconds)),
  };
}

/**
 * Returns the PromQL for the last value of each series, also after failed scrapes. These end a series, which would
 * restart the wait of an alert.
 */
export function lastKnownQuery(selector: string): string {
  return `last_over_time(${selector}[5m])`;
}

/**
 * Returns the address of a page of the manual, such as `runbooks/valkey.md`. Manifests contain it, so it must stay.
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
    expression: `${freeVolumeRatioQuery(pvcSelector)} < ${THRESHOLD}`,
    threshold: MIN_FREE_VOLUME_RATIO,
    forSeconds: 5 * MINUTE,
    summary: `Less than ${THRESHOLD} of {{ $labels.persistentvolumeclaim }} is free. ${effect}`,
  };
}
