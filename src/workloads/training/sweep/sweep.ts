import { Duration } from 'cdk8s';
import { refuse } from '../../../core/guarantees/message';
import { formatValue, checkWholeNumber, checkWholeSeconds } from '../../../core/props/values';

/**
 * Which score of a trial is the best.
 */
export enum BestScore {
  /** The lowest, as of a loss. */
  LOWEST = 'lowest',
  /** The highest, as of an accuracy. */
  HIGHEST = 'highest',
}

/**
 * Options of all sweeps.
 */
export interface SweepOptions {
  /**
   * The number of trials that run at the same time, 1 or more.
   * @default - all. Required with a queue, which reserves quota for all of them together
   */
  readonly atOnce?: number;
  /**
   * The number of trials that may fail. If more fail, the others are stopped.
   * @default - all trials run
   */
  readonly maxFailed?: number;
  /**
   * The longest time that one pod of a trial may run. The trial then fails, and the others continue. The image needs
   * GNU `timeout`.
   * @default - no limit: a trial that hangs keeps the sweep from ending
   */
  readonly trialDeadline?: Duration;
  /**
   * Ranks the trials by the number that each writes to the file `TRIAL_SCORE_FILE`. The file `ranking` in the folder of
   * the run lists them, the best first, as lines `<score> trial-<index> <parameters>`. The checkpoints must be on a
   * PVC, and the image needs `sort -g`. Scores such as `nan` are omitted.
   * @default - the trials are not ranked
   */
  readonly best?: BestScore;
}

/** A validated sweep. */
interface SweepRequest extends Omit<SweepOptions, 'trialDeadline'> {
  readonly trialSeconds?: number;
  /** The parameters of each trial. */
  readonly trials: Record<string, string>[];
}

/**
 * With more indexes, Kubernetes requires a limit for the failed ones:
 * https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/job-v1/
 */
const MAX_TRIALS = 100_000;
/** The variables that the library sets in each trial. */
const RESERVED_PARAMETERS = ['index', 'score_file'];

/**
 * Independent trials of one trainer, as one Job with an index for each trial. A parameter `lr` is the variable
 * `TRIAL_LR`, and replaces `{lr}` in the command. Each trial has one pod, its own `attempts`, and the folder
 * `trial-<index>` for its checkpoints.
 */
export class Sweep {
  /**
   * A trial for each combination of the values: `{ lr: ['0.1', '0.01'], batch: ['32', '64'] }` has four. The parameters
   * are combined in the order of their names, and the last one changes first.
   * @throws if there is no parameter, or one has no values
   */
  public static grid(parameters: Record<string, string[]>, options: SweepOptions = {}): Sweep {
    const path = 'Sweep.grid';
    const lists = Object.entries(parameters).sort(([a], [b]) => (a < b ? -1 : 1));
    const empty = lists.find(([, values]) => values.length === 0);
    if (empty || lists.length === 0) {
      refuse({
        path,
        what: empty?.[0] ?? 'parameters',
        problem: `the sweep has no trials, because ${empty ? 'this parameter has no values' : 'it has no parameters'}`,
        change: `write { ${empty?.[0] ?? 'lr'}: ['0.1', '0.01'] }`,
      });
    }
    checkTrialCount(
      path,
      lists.reduce((product, [, values]) => product * values.length, 1),
    );
    const trials = lists.reduce<Record<string, string>[]>(
      (all, [name, values]) => all.flatMap((trial) => values.map((value) => ({ ...trial, [name]: value }))),
      [{}],
    );
    return new Sweep(path, trials, options);
  }

  /**
   * A trial for each entry: `[{ lr: '0.1', batch: '64' }, { lr: '0.01', batch: '32' }]`.
   * @throws if the list is empty, or the entries have different parameters
   */
  public static list(trials: Record<string, string>[], options: SweepOptions = {}): Sweep {
    const path = 'Sweep.list';
    if (trials.length === 0) {
      refuse({
        path,
        what: 'trials',
        problem: 'the sweep has no trials',
        change: "write [{ lr: '0.1' }, { lr: '0.01' }]",
      });
    }
    checkTrialCount(path, trials.length);
    return new Sweep(path, trials, options);
  }

  /**
   * Trials without parameters. The trainer chooses them by `TRIAL_INDEX`, or asks a service such as Optuna.
   * @throws if `trials` is less than 1
   */
  public static numbered(trials: number, options: SweepOptions = {}): Sweep {
    const path = 'Sweep.numbered';
    checkTrialCount(path, checkWholeNumber(path, 'trials', trials, 1));
    return new Sweep(
      path,
      Array.from({ length: trials }, () => ({})),
      options,
    );
  }

  private readonly request: SweepRequest;

  private constructor(
    path: string,
    trials: Record<string, string>[],
    { atOnce, maxFailed, best, trialDeadline }: SweepOptions,
  ) {
    checkParameters(path, trials);
    if (atOnce !== undefined) checkWholeNumber(path, 'atOnce', atOnce, 1);
    if (maxFailed !== undefined && checkWholeNumber(path, 'maxFailed', maxFailed, 0) >= trials.length) {
      refuse({
        path,
        what: 'maxFailed',
        got: String(maxFailed),
        expected: `fewer than the ${trials.length} trials`,
        change: 'remove maxFailed',
      });
    }
    const trialSeconds = trialDeadline && checkWholeSeconds(path, 'trialDeadline', trialDeadline, 'Duration.hours(4)');
    this.request = { trials, atOnce, maxFailed, best, trialSeconds };
  }

  /** @internal */
  public _toRequest(): SweepRequest {
    return this.request;
  }
}

function checkTrialCount(path: string, trials: number): void {
  if (trials > MAX_TRIALS) {
    refuse({
      path,
      what: 'trials',
      got: String(trials),
      expected: `at most ${MAX_TRIALS}`,
      change: 'split the sweep into several jobs',
    });
  }
}

function checkParameters(path: string, trials: Record<string, string>[]): void {
  const formatParameterNames = (trial: Record<string, string>) =>
    Object.keys(trial ?? {})
      .sort()
      .join(', ') || 'none';
  const names = formatParameterNames(trials[0]);
  trials.forEach((trial, index) => {
    if (formatParameterNames(trial) !== names) {
      refuse({
        path,
        what: `trial ${index}`,
        got: `the parameters ${formatParameterNames(trial)}`,
        expected: `those of the first trial: ${names}`,
        change: 'give all trials the same parameters',
      });
    }
    for (const [name, value] of Object.entries(trial ?? {})) {
      if (!/^[a-z][a-z0-9_]*$/.test(name) || RESERVED_PARAMETERS.includes(name)) {
        refuse({
          path,
          what: 'parameter',
          got: formatValue(name),
          expected: `lower-case letters, digits and underscores, other than ${RESERVED_PARAMETERS.join(' and ')}`,
          change: 'rename it',
        });
      }
      if (/[\n\r\0]/.test(value)) {
        refuse({
          path,
          what: name,
          got: formatValue(value),
          expected: 'a string of one line',
          change: 'change the value',
        });
      }
    }
  });
}
