import { AfterPlan } from './after';

/**
 * When a Job is done.
 */
export enum SuccessPolicy {
  /** Every index succeeded. */
  ALL = 'all',
  /** Index 0 succeeded. The other pods are stopped. */
  FIRST = 'first',
  /** Any pod succeeded. The other pods end by themselves. They have no indexes, because they are interchangeable. */
  ANY = 'any',
}

/** The schedule on which a Job is repeated. */
export interface SchedulePlan {
  /** Five cron fields, such as `0 3 * * *`. */
  readonly cron: string;
  /** The time zone of these fields, such as `Europe/Berlin`. */
  readonly timeZone: string;
  /** Whether a run starts while the previous one is still active. */
  readonly concurrent?: boolean;
  /**
   * Seconds after its time at which a run that could not start is skipped.
   * @default - it starts however late
   */
  readonly startingDeadlineSeconds?: number;
}

/**
 * When a command that makes no progress is stopped. It reports its progress by touching the file in the variable
 * `PROGRESS_FILE`.
 */
export interface StallPlan {
  /** The longest pause in seconds. After it, the pod fails. */
  readonly seconds: number;
  /** Whether the first pause begins with the command. Otherwise, a pod is watched once it has touched the file. */
  readonly fromStart: boolean;
}

/** When a Job counts as done or failed. */
export interface JobPlan {
  /** When it is done. */
  readonly successPolicy: SuccessPolicy;
  /**
   * Number of retries of failed pods, over all indexes.
   * @default 6
   */
  readonly backoffLimit?: number;
  /**
   * Seconds after which the work is stopped and counts as failed.
   * @default - no limit
   */
  readonly activeDeadlineSeconds?: number;
  /** Exit codes after which the work fails immediately, because another attempt can't succeed. */
  readonly fatalExitCodes?: number[];
  /**
   * Exit codes of pods that were stopped. These pods are retried, and don't count as failures.
   * @default - none: every exit code other than 0 counts as a failure, except for evicted pods
   */
  readonly uncountedExitCodes?: number[];
  /** Whether evicted pods count as failures. */
  readonly countsEvictions?: boolean;
  /** The limit for a command that makes no progress. The image needs `sh` and `stat`. */
  readonly stall?: StallPlan;
  /**
   * Whether the command may exit with 0 after SIGTERM although its work is not done. The pod then exits with 143, so
   * that it runs again.
   */
  readonly zeroWhenStopped?: boolean;
  /**
   * Whether a failed container restarts in its pod. The pauses before restarts grow, and are short again after the
   * container has run for ten minutes. Every failure counts, including evictions, and all exit codes are treated alike.
   * Otherwise, a new pod replaces the failed one, after pauses that grow until a pod succeeds.
   */
  readonly restartsOnFailure?: boolean;
  /** Whether the work is suspended: no pods are created, and running pods are stopped. */
  readonly suspended?: boolean;
  /**
   * The times at which the work starts (a CronJob). With `suspended` no run starts, and active runs continue.
   * @default - it runs once
   */
  readonly schedule?: SchedulePlan;
  /**
   * Work that must succeed first. Not with `schedule`. Built-in objects only.
   * @default - the work starts immediately
   */
  readonly after?: AfterPlan;
}
