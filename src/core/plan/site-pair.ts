import { ObjectStoreRequest } from './object-store';

/**
 * How the primary of two sites got its role.
 */
export enum PairState {
  /** It created the data, or restored it from a backup. */
  INITIAL = 'initial',
  /** The primary has stopped writing for a planned move, so both sites are replicas. */
  DEMOTED = 'demoted',
  /** It was promoted after it had received all writes of the other site. */
  PROMOTED = 'promoted',
  /** It was promoted without the other site, and may lack the last writes. */
  FAILOVER = 'failover',
}

/**
 * One of two Kubernetes clusters that have the same data. The replica reads the writes of the primary from the
 * primary's backups.
 */
export interface SitePairPlan {
  /** The name of this site. */
  readonly ownName: string;
  /** The name of the other site. */
  readonly otherName: string;
  /** The store with the backups of the other site, with the credentials of this site. */
  readonly otherStore: ObjectStoreRequest;
  /** Whether this site accepts writes. */
  readonly isPrimary: boolean;
  /** How the primary got its role. */
  readonly state: PairState;
  /** The position up to which this site must receive the writes of the other before it is promoted. */
  readonly promotionToken?: string;
  /** Whether this site is promoted without reading the other store. */
  readonly isOtherStoreLost?: boolean;
}
