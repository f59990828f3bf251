/** The speed of a rebalance, which moves data between members after members were added or removed. */
export interface RebalancePlan {
  /** Bytes per second that each member sends and receives. */
  readonly bytesPerSecond: number;
  /** Whether the speed is a default and not declared by the program. An operator may then use its own default. */
  readonly bytesPerSecondIsDefault?: boolean;
  /** Number of pieces that a member receives at the same time. */
  readonly piecesAtOnce: number;
}
