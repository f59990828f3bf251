/**
 * How a changed pod template is rolled out.
 */
export enum UpdateStrategy {
  /** One pod after the other. The next pod is restarted when the previous one is ready. */
  ROLLING_UPDATE = 'rolling-update',
  /** All pods of the component are stopped, then the new ones start. */
  RECREATE = 'recreate',
  /** New pods start before old pods stop. */
  SURGE = 'surge',
  /** The pods are never updated. A changed template creates a new object. */
  REPLACE = 'replace',
}

/** How a component is updated. */
export interface UpdatePlan {
  /** The order in which pods are replaced. */
  readonly strategy: UpdateStrategy;
  /**
   * A hint what to declare so that a change takes effect, if it is not rolled out automatically: a clause that begins
   * with a verb, `write ...`. It becomes part of the manifests.
   * @default - none: a change creates another object
   */
  readonly asks?: string;
  /**
   * Seconds that a pod must be ready before it counts as available (`minReadySeconds`).
   * @default 0
   */
  readonly minReadySeconds?: number;
  /**
   * Whether running members keep their pod template until a later change releases them. The construct sets it for
   * `holdRestarts`.
   */
  readonly held?: boolean;
}
