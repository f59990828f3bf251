/** One trial of a sweep. */
export interface TrialPlan {
  /**
   * The environment variables of its pod. All trials have the same names.
   */
  readonly environment: Record<string, string>;
}

/** How trials are compared. */
export interface RankingPlan {
  /** The folder on a shared volume in which the file `ranking` lists the scores. */
  readonly folder: string;
  /** Whether the highest score is the best. */
  readonly highestFirst: boolean;
}

/** Independent trials of the same program. Each has an index and one pod, and its failures are counted separately. */
export interface SweepPlan {
  /**
   * The trials, in the order of their indexes. The `replicas` of the component are the number that run at the same
   * time.
   */
  readonly trials: TrialPlan[];
  /**
   * The number of trials that may fail. If more fail, the others are stopped.
   * @default - all trials run
   */
  readonly maxFailed?: number;
  /**
   * Seconds after which the command of a trial is stopped, and the trial fails. They begin again in each pod.
   * @default - no limit
   */
  readonly trialSeconds?: number;
  /**
   * How the trials are compared.
   * @default - they are not compared
   */
  readonly ranking?: RankingPlan;
}
