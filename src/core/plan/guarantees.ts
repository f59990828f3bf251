import { Failure } from './failure';
import { Delivery } from './flow';

/**
 * The guarantees of a workload, with all defaults filled in.
 */
export interface GuaranteeFacts {
  /** The largest failure during which the workload keeps serving. */
  readonly survives: Failure;
  /** Whether that failure loses no acknowledged write. */
  readonly keepsAcknowledgedWrites: boolean;
  /** Whether clients notice nothing of restarts, upgrades and node drains. */
  readonly servesDuringMaintenance: boolean;
  /**
   * Recovery point objective (RPO): the most writes that a disaster may lose, in seconds.
   * @default - no guarantee
   */
  readonly recoveryPointSeconds?: number;
  /**
   * Recovery time objective (RTO): the longest downtime after a disaster, in seconds.
   * @default - no guarantee
   */
  readonly recoveryTimeSeconds?: number;
  /**
   * How often a record takes effect in the target system.
   * @default - no guarantee
   */
  readonly delivery?: Delivery;
}

/**
 * A rule that may be violated, with the reason.
 */
export interface AcceptedRisk {
  /** The rule's id, `storage/durable`. */
  readonly rule: string;
  /** The reason that the user gives. */
  readonly reason: string;
  /**
   * The settings and patched fields that may violate the rule, as in `ConflictPlan.setting`.
   * @default - all
   */
  readonly settings?: string[];
}

/**
 * An explicit setting that contradicts a guarantee.
 * The engine records it, and the rule `guarantees/contradiction` reports it.
 */
export interface ConflictPlan {
  /** The setting in the form that the program contains, `config['min.insync.replicas']`. */
  readonly setting: string;
  /** The value that was given. */
  readonly got: string;
  /** The value that the guarantee needs, in words: `2 or more`. */
  readonly expected: string;
  /** The guarantee that it contradicts, `keepsAcknowledgedWrites`. */
  readonly guarantee: string;
}
