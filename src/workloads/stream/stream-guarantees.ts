import { Duration } from 'cdk8s';
import { resolveGuarantees } from '../../core/guarantees/guarantees';
import { Delivery, Failure, GuaranteeFacts } from '../../core/plan';

/**
 * The guarantees of a stream processor.
 */
export interface StreamGuarantees {
  /**
   * The largest failure from which it recovers automatically: it pauses, and then continues from its last checkpoint.
   * `NODE` and `ZONE` need a standby JobManager on another node or in another zone.
   * @default Failure.NODE
   */
  readonly survives?: Failure;
  /**
   * How often a record takes effect in the target system, after failures.
   * @default - Delivery.AT_LEAST_ONCE with `state`, otherwise no guarantee
   */
  readonly delivery?: Delivery;
  /**
   * Whether clients notice nothing of restarts, upgrades and node drains. The rule `availability/pause` reports `true`,
   * because the work pauses each time.
   * @default false
   */
  readonly servesDuringMaintenance?: boolean;
  /**
   * The most work that may be repeated after a failure. `checkpointEvery` must not be longer.
   * @default - no guarantee
   */
  readonly recoveryPoint?: Duration;
}

/** Fills in the defaults of a stream processor's guarantees. */
export function resolveStreamGuarantees(guarantees: StreamGuarantees = {}): GuaranteeFacts {
  const { delivery, survives, servesDuringMaintenance = false, recoveryPoint } = guarantees;
  return {
    ...resolveGuarantees({ survives, servesDuringMaintenance, recoveryPoint }),
    delivery,
  };
}

/** A processor with `state` loses no record, unless its user accepts that risk. */
export function withDefaultDelivery(guarantees: GuaranteeFacts, hasState: boolean): GuaranteeFacts {
  return hasState ? { ...guarantees, delivery: guarantees.delivery ?? Delivery.AT_LEAST_ONCE } : guarantees;
}
