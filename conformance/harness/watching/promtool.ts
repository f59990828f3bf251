// Tests alerts with promtool.
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { stringify } from 'yaml';
import { promtool } from '../artifacts';
import { command } from '../artifacts/command';
import { KubeObject } from '../kubernetes/api';

export interface Firing {
  readonly alert: string;
  /** The labels that the alert gets from the series, in addition to its own. */
  readonly labels?: Record<string, string>;
  readonly summary: string;
}

export interface Moment {
  readonly what: string;
  readonly series: Record<string, string>;
  /** The time at which the alerts are evaluated. */
  readonly at: string;
  readonly firing: readonly Firing[];
}

/** An alert in the manifests. */
interface AlertRule {
  readonly alert: string;
  expr: string;
  readonly labels: Record<string, string>;
  readonly annotations: Record<string, string>;
}

/** The groups of a PrometheusRule, which are also the content of a rule file. */
export interface Rules {
  readonly groups: { readonly name: string; readonly rules: AlertRule[] }[];
}

const SECONDS = 600;
const INTERVAL = '30s';

/** Checks the rules. Each finding of the linter is an error. */
export async function checkRules(folder: string, rules: Rules): Promise<string> {
  const file = written(folder, 'rules.yaml', rules);
  return command((await promtool()).program, ['check', 'rules', '--lint=all', '--lint-fatal', file], {
    seconds: SECONDS,
  });
}

/**
 * Evaluates the alerts with the series of each moment. Throws an error if an expected alert is missing, another one
 * fires, or a summary is different.
 */
export async function tryMoments(folder: string, rules: Rules, moments: readonly Moment[]): Promise<string> {
  written(folder, 'rules.yaml', rules);
  const file = written(folder, 'moments.yaml', {
    rule_files: ['rules.yaml'],
    evaluation_interval: INTERVAL,
    tests: moments.map(({ what, series, at, firing }) => ({
      name: what,
      interval: INTERVAL,
      input_series: Object.entries(series).map(([name, values]) => ({ series: name, values })),
      alert_rule_test: alertsIn(rules).map((rule) => ({
        eval_time: at,
        alertname: rule.alert,
        exp_alerts: firing
          .filter(({ alert }) => alert === rule.alert)
          .map(({ labels = {}, summary }) => ({
            exp_labels: { ...labels, ...rule.labels },
            exp_annotations: { ...rule.annotations, summary },
          })),
      })),
    })),
  });
  return command((await promtool()).program, ['test', 'rules', file], { cwd: folder, seconds: SECONDS });
}

/** Returns the rules of the PrometheusRule among the objects. */
export function rulesIn(objects: readonly KubeObject[]): Rules {
  return objects.find(({ kind }) => kind === 'PrometheusRule')!.spec;
}

export function alertsIn({ groups }: Rules): AlertRule[] {
  return groups.flatMap(({ rules }) => rules);
}

export function alertNamed(rules: Rules, name: string): AlertRule {
  return alertsIn(rules).find(({ alert }) => alert === name)!;
}

export function summaryOf(rules: Rules, alert: string): string {
  return alertNamed(rules, alert).annotations.summary;
}

/** Throws an error if no alert is selected, because a trial without rules passes whenever it expects none to fire. */
export function onlyAlerts({ groups }: Rules, selected: (name: string) => boolean): Rules {
  const rules = {
    groups: groups.map((group) => ({ ...group, rules: group.rules.filter(({ alert }) => selected(alert)) })),
  };
  if (alertsIn(rules).length === 0) throw new Error('none of the alerts is selected');
  return rules;
}

/** Checks each set of rules, and evaluates it with its moments. A set without moments is only checked. */
export async function tryAlerts(
  ...trials: readonly (readonly [Rules, readonly Moment[]])[]
): Promise<{ situations: number }> {
  const folder = mkdtempSync(join(tmpdir(), 'conformance-alerts-'));
  try {
    for (const [rules, moments] of trials) {
      await checkRules(folder, rules);
      if (moments.length > 0) await tryMoments(folder, rules, moments);
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  return { situations: trials.flatMap(([, moments]) => moments).length };
}

function written(folder: string, name: string, content: unknown): string {
  const file = join(folder, name);
  writeFileSync(file, stringify(content, { lineWidth: 0 }));
  return file;
}
