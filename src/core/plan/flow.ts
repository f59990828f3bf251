/**
 * How often a record takes effect in the target system, after failures.
 */
export enum Delivery {
  /** At least once: a failure can repeat effects. */
  AT_LEAST_ONCE = 'at-least-once',
  /** Exactly once, as if nothing had failed. */
  EXACTLY_ONCE = 'exactly-once',
}

/**
 * The direction of a flow, as seen by the workload.
 */
export enum FlowDirection {
  /** The workload reads. */
  IN = 'in',
  /** The workload writes. */
  OUT = 'out',
}

/**
 * The delivery capability of a connector: how it handles records that are read or written again after a failure.
 */
export enum FlowEnd {
  /** A source that can be read again from a saved position. */
  REPLAYABLE = 'replayable',
  /** A sink whose writes become visible together with the checkpoint that they belong to. */
  TRANSACTIONAL = 'transactional',
  /** A sink in which repeated writes have no further effect, because records have keys and the last write wins. */
  IDEMPOTENT = 'idempotent',
  /** No capability: repeated records appear more than once. */
  PLAIN = 'plain',
}

/** A connector that fills a source from another system, such as change data capture (CDC) of a table. */
export interface UpstreamPlan {
  /** A readable name. */
  readonly name: string;
  /** Whether a failure can make it write records twice. */
  readonly repeats: boolean;
  /** Whether the source can lose records that it has acknowledged to the connector. */
  readonly losesWrites: boolean;
  /**
   * For a capture: whether the record of an update or a delete has the whole previous row.
   * @default - it is no capture
   */
  readonly wholeRows?: boolean;
  /**
   * For a capture: whether each record's value has its schema, as `{ schema, payload }`.
   * @default - it is no capture that writes JSON
   */
  readonly jsonSchemas?: boolean;
}

/** A system that a workload reads from or writes to. */
export interface FlowPlan {
  /** A readable name, such as `events/orders`. */
  readonly name: string;
  /** Whether the workload reads or writes. */
  readonly direction: FlowDirection;
  /** The delivery capability of the connector. */
  readonly end: FlowEnd;
  /**
   * The transaction timeout that the workload requests, in seconds. Transactional connectors only.
   * @default - no timeout
   */
  readonly transactionSeconds?: number;
  /**
   * The longest transaction timeout that the other system allows, in seconds. Transactional connectors only.
   * @default - unknown
   */
  readonly longestTransactionSeconds?: number;
  /** Whether a failure of the sink can lose writes that it has acknowledged. */
  readonly losesWrites?: boolean;
  /** Whether the sink has no transactions that span a checkpoint, so that it can't be declared as transactional. */
  readonly lacksTransactions?: boolean;
  /**
   * The connector that fills a source from another system.
   * @default - unknown: the guarantee begins at the source
   */
  readonly upstream?: UpstreamPlan;
}
