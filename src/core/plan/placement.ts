/**
 * A failure domain: a set of nodes that can fail together.
 */
export enum Domain {
  /** One node. */
  HOST = 'host',
  /** One zone. */
  ZONE = 'zone',
}

/** A limit on how many pods of a component run in the same failure domain. */
export interface PlacementPlan {
  /** The failure domain. */
  readonly domain: Domain;
  /** The largest number of pods of the component in one domain, 1 or more. */
  readonly maxPods: number;
  /** Whether a pod stays pending if it would exceed the limit. Otherwise the limit is only a preference. */
  readonly required: boolean;
  /**
   * Whether the pods are spread evenly over all zones of the site, so that the pod template does not depend on their
   * number. `atMost` must be the even share. While a zone is down, only pods that keep the spread even can start. Hard
   * limits over zones only.
   */
  readonly even?: boolean;
}
