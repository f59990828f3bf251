import type * as k8s from '../../../core/manifests/k8s';
import { SweepPlan } from '../../../core/plan';

/** Since this version, a Job can count failures for each index (KEP-3850, beta and enabled by default in 1.29). */
export const MINOR_WITH_LIMIT_PER_INDEX = 29;

function shellQuote(value: string): string {
  return /^[-+\w.,/:]+$/.test(value) ? value : `'${value.replace(/'/g, "'\\''")}'`;
}

/** Returns the variables of trial.sh. */
export function sweepVariables(
  { trials, ranking, trialSeconds }: SweepPlan,
  graceSeconds = 30,
): Record<string, string> {
  const names = Object.keys(trials[0].environment);
  return {
    ...(names.length > 0 && {
      RUN_TRIALS: trials
        .map(({ environment }) => names.map((name) => `${name}=${shellQuote(environment[name])}`).join(' '))
        .join('\n'),
    }),
    ...(trialSeconds !== undefined && {
      RUN_TRIAL_SECONDS: String(trialSeconds),
      RUN_GRACE_SECONDS: String(graceSeconds),
    }),
    ...(ranking && {
      RUN_RANKING: ranking.folder,
      RUN_RANKING_ORDER: ranking.highestFirst ? '-gr' : '-g',
      TRIAL_SCORE_FILE: '/tmp/trial-score',
    }),
  };
}

/** The fields of a Job that define how failures count. */
export type FailureFields = Pick<k8s.JobSpec, 'backoffLimit' | 'podFailurePolicy'>;

/**
 * Renders the fields of a Job with an index for each trial. The backoff limit and the fatal exit codes apply to each
 * trial.
 */
export function sweepFields(sweep: SweepPlan, { backoffLimit, podFailurePolicy }: FailureFields): Partial<k8s.JobSpec> {
  return {
    backoffLimit: undefined,
    backoffLimitPerIndex: backoffLimit,
    completions: sweep.trials.length,
    maxFailedIndexes: sweep.maxFailed,
    podFailurePolicy: podFailurePolicy && {
      rules: podFailurePolicy.rules.map((rule): k8s.PodFailurePolicyRule =>
        rule.action === 'FailJob' ? { ...rule, action: 'FailIndex' } : rule,
      ),
    },
  };
}
