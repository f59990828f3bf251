import { Duration } from 'cdk8s';
import { Failure, GuaranteeFacts } from '../plan';

/**
 * The guarantees of a workload. The library derives settings from them. Synthesis fails if a setting would break a
 * guarantee, unless the risk is accepted with a reason.
 */
export interface Guarantees {
  /**
   * The largest failure during which the workload keeps serving.
   *
   * `NODE` needs three members on different nodes if the system votes or if acknowledged writes must not be lost.
   * `ZONE` then needs three zones, because a majority can't survive the loss of one of two zones.
   * Work that only pauses when a pod is lost continues automatically after the failure.
   *
   * @default Failure.NODE
   */
  readonly survives?: Failure;

  /**
   * Whether acknowledged writes survive that failure. Clients must use the acknowledgement settings of the client
   * properties that the workload provides. The guarantee does not cover writes with weaker acknowledgement, or several
   * zones that lose power at the same time.
   *
   * @default - true, except for Valkey, which can't give this guarantee
   */
  readonly keepsAcknowledgedWrites?: boolean;

  /**
   * Whether clients notice nothing of restarts, upgrades and node drains: members restart one at a time,
   * each after the previous one has caught up, and node drains are never blocked permanently.
   * The guarantee does not cover a failure during maintenance.
   *
   * @default - true; false for one replica with `survives: Failure.NONE`, unless a risk accepts its downtime
   */
  readonly servesDuringMaintenance?: boolean;

  /**
   * Recovery point objective (RPO): the most writes that a disaster (a failure larger than `survives`) may lose, as a
   * duration. Synthesis fails if nothing provides it.
   *
   * @default - no guarantee
   */
  readonly recoveryPoint?: Duration;

  /**
   * Recovery time objective (RTO): the longest downtime after a disaster (a failure larger than `survives`). Synthesis
   * fails if nothing provides it.
   *
   * @default - no guarantee
   */
  readonly recoveryTime?: Duration;
}

/** Fills in the defaults of the guarantees. */
export function resolveGuarantees(guarantees: Guarantees = {}): GuaranteeFacts {
  const { survives = Failure.NODE, keepsAcknowledgedWrites = true, servesDuringMaintenance = true } = guarantees;
  return {
    survives,
    keepsAcknowledgedWrites,
    servesDuringMaintenance,
    ...(guarantees.recoveryPoint && {
      recoveryPointSeconds: floorToSeconds(guarantees.recoveryPoint),
    }),
    ...(guarantees.recoveryTime && {
      recoveryTimeSeconds: floorToSeconds(guarantees.recoveryTime),
    }),
  };
}

/** Rounds down, so that the guarantee never becomes weaker. */
function floorToSeconds(duration: Duration): number {
  return Math.floor(duration.toSeconds({ integral: false }));
}
