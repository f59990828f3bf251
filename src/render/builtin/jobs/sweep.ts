import { refuse } from '../../../core/guarantees/message';
import type * as k8s from '../../../core/manifests/k8s';
import { SweepPlan, WorkloadPlan } from '../../../core/plan';
import { describeVersionGap, hasKubernetes } from '../../../core/platform/kubernetes-version';

/** Since this version, a Job can count failures for each index (KEP-3850, beta and enabled by default in 1.29). */
export const MINOR_WITH_LIMIT_PER_INDEX = 29;
/**
 * Linux starts no program with a longer environment variable: MAX_ARG_STRLEN in
 * https://man7.org/linux/man-pages/man2/execve.2.html
 */
const MAX_TRIALS_BYTES = 128 * 1024 - 'RUN_TRIALS=\0'.length;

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
export function sweepFields(
  path: string,
  { site }: WorkloadPlan,
  sweep: SweepPlan,
  { backoffLimit, podFailurePolicy }: FailureFields,
): Partial<k8s.JobSpec> {
  if (!hasKubernetes(site, MINOR_WITH_LIMIT_PER_INDEX)) {
    refuse({
      path,
      what: 'sweep',
      expected: `1.${MINOR_WITH_LIMIT_PER_INDEX} or later, which counts the failures of each trial separately`,
      ...describeVersionGap(site.kubernetesMinor),
    });
  }
  const bytes = Buffer.byteLength(sweepVariables(sweep).RUN_TRIALS ?? '');
  if (bytes > MAX_TRIALS_BYTES) {
    refuse({
      path,
      what: 'sweep',
      problem: `the parameters of all trials have ${bytes} bytes, but an environment variable holds at most ${MAX_TRIALS_BYTES}`,
      change: `write Sweep.numbered(${sweep.trials.length}), and choose the parameters by TRIAL_INDEX in the trainer`,
    });
  }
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
