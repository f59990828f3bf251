import { Duration } from 'cdk8s';
import { MIN_RANGE_SECONDS } from './alerts';
import { ALERT_NAMES, OWN_ALERT_LABELS, RANGE_THRESHOLDS, THRESHOLD_UNITS, ThresholdUnit } from './known-alerts';
import { refuse } from '../guarantees/message';
import { nearestWord } from '../guarantees/nearest';
import { AlertChange, AlertSeverity } from '../plan';
import { withoutUndefined } from '../plan/absent';
import { suggestValidSpelling } from '../props/hint-code';
import { checkWholeNumber, checkWholeSeconds, formatValue } from '../props/values';

/** Prometheus reserves the names that begin with two underscores. */
const LABEL_NAME = /^(?!__)[a-zA-Z_]\w*$/;

const THRESHOLD_EXAMPLES: Record<ThresholdUnit, string> = {
  percent: 'AlertThreshold.percent(20)',
  duration: 'AlertThreshold.duration(Duration.minutes(5))',
  count: 'AlertThreshold.count(10)',
};

/**
 * The value at which an alert's condition holds. docs/metrics.md lists the alerts that have one, and what it measures.
 */
export class AlertThreshold {
  /**
   * A share, such as the free space of a volume: `20` is a fifth.
   * @throws unless it is a whole number from 1 to 99
   */
  public static percent(percent: number): AlertThreshold {
    if (!Number.isInteger(percent) || percent < 1 || percent > 99) {
      const nearest = Math.min(99, Math.round(percent < 1 ? 100 * percent : percent));
      refuse({
        path: 'AlertThreshold.percent',
        what: 'percent',
        got: String(percent),
        expected: 'a whole number from 1 to 99',
        change: `write AlertThreshold.percent(${nearest >= 1 ? nearest : 20})`,
      });
    }
    return new AlertThreshold('percent', percent / 100);
  }

  /**
   * A time, such as the delay of a standby or the age of a backup.
   * @throws unless it is whole seconds, 1 or more
   */
  public static duration(duration: Duration): AlertThreshold {
    const seconds = checkWholeSeconds('AlertThreshold.duration', 'duration', duration, 'Duration.minutes(5)');
    return new AlertThreshold('duration', seconds);
  }

  /**
   * A number, such as that of restarts.
   * @throws unless it is a whole number, 1 or more
   */
  public static count(count: number): AlertThreshold {
    return new AlertThreshold('count', checkWholeNumber('AlertThreshold.count', 'count', count, 1, 10));
  }

  /** @internal */
  public readonly _unit: ThresholdUnit;
  /** A share from 0 to 1, seconds, or a count. @internal */
  public readonly _value: number;

  private constructor(unit: ThresholdUnit, value: number) {
    this._unit = unit;
    this._value = value;
  }
}

/**
 * Changes to one alert. Its summary follows them. To read the defaults, synthesize without changes, and find the
 * alert's rule in the PrometheusRule, or with `Scrape.annotations()` in the ConfigMap with the alerts.
 */
export interface AlertOptions {
  /**
   * The value at which its condition holds. Only for alerts that have one.
   * @default - the value in `expr` of its synthesized rule
   */
  readonly threshold?: AlertThreshold;
  /**
   * How long its condition must hold before it fires (`for` in Prometheus): whole seconds, 0 or more.
   * @default - `for` of its synthesized rule
   */
  readonly after?: Duration;
  /**
   * Its label `severity`.
   * @default - that label of its synthesized rule
   */
  readonly severity?: AlertSeverity;
  /**
   * Whether the alert exists.
   * @default true
   */
  readonly enabled?: boolean;
}

/** Checks the labels for all alerts. */
export function checkAlertLabels(path: string, labels: Record<string, string>): Record<string, string> {
  for (const [name, value] of Object.entries(labels)) {
    const call = { path, what: 'alertLabels' };
    if (!LABEL_NAME.test(name)) {
      const spelled = name.replace(/\W+/g, '_').replace(/^[\d_]+/, '');
      refuse({
        ...call,
        got: `the name '${name}'`,
        expected: 'letters, digits and underscores, with a letter first',
        change: `write ${suggestValidSpelling(name, LABEL_NAME, 'team', spelled)} instead`,
      });
    }
    if (OWN_ALERT_LABELS.includes(name)) {
      refuse({
        ...call,
        problem: `alerts have their own label '${name}'`,
        change: name === 'severity' ? 'write severity for each of them in alerts' : `write 'owner_${name}' instead`,
      });
    }
    if (value === '' || value.includes('{{')) {
      refuse({
        ...call,
        got: `${formatValue(value)} for '${name}'`,
        expected: 'a text that is not empty and has no {{, which Prometheus would evaluate',
        change: `write a fixed value, or remove '${name}'`,
      });
    }
  }
  return labels;
}

/** Checks the changes to alerts, by their names. */
export function resolveAlertChanges(path: string, alerts: Record<string, AlertOptions>): Record<string, AlertChange> {
  return Object.fromEntries(
    Object.entries(alerts).map(([name, options]) => [name, resolveAlertChange(path, name, options)]),
  );
}

function resolveAlertChange(path: string, name: string, options: AlertOptions): AlertChange {
  const what = `alerts.${name}`;
  const { threshold, after, severity, enabled } = options;
  if (!ALERT_NAMES.includes(name)) {
    const change = `write ${nearestWord(name, ALERT_NAMES).word} instead`;
    refuse({ path, what: 'alerts', problem: `no system has an alert '${name}'`, change });
  }
  if (enabled === false && (threshold ?? after ?? severity) !== undefined) {
    const problem = 'the alert is off, so its other options have no effect';
    refuse({ path, what, problem, change: 'remove them, or remove enabled' });
  }
  if (threshold) checkThreshold(path, name, threshold);
  const forSeconds =
    after?.toMilliseconds() === 0 ? 0 : after && checkWholeSeconds(path, `${what}.after`, after, 'Duration.minutes(5)');
  return withoutUndefined({ threshold: threshold?._value, forSeconds, severity, enabled });
}

function checkThreshold(path: string, name: string, { _unit: given, _value: value }: AlertThreshold): void {
  const call = { path, what: `alerts.${name}.threshold` };
  const unit = THRESHOLD_UNITS[name];
  if (unit === undefined) {
    refuse({ ...call, problem: 'this alert has no threshold', change: 'remove threshold' });
  }
  if (given !== unit) {
    const change = `write threshold: ${THRESHOLD_EXAMPLES[unit]}`;
    refuse({ ...call, got: `AlertThreshold.${given}()`, expected: `AlertThreshold.${unit}()`, change });
  }
  if (RANGE_THRESHOLDS.includes(name) && value < MIN_RANGE_SECONDS) {
    refuse({
      ...call,
      got: `${value} s`,
      expected: `${MIN_RANGE_SECONDS} s or more, because the alert compares two scrapes`,
      change: `write threshold: AlertThreshold.duration(Duration.seconds(${MIN_RANGE_SECONDS}))`,
    });
  }
}
