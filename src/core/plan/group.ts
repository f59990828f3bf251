import { Domain } from './placement';

/**
 * The failover: how another member takes over when one is lost.
 */
export enum Takeover {
  /** The system elects a leader or uses another copy. */
  SYSTEM = 'system',
  /** An agent beside each member promotes another one. */
  AGENT = 'agent',
  /** No other member takes over: the same pod must come back. */
  SAME_POD = 'same-pod',
  /** There is nothing to take over. */
  NOT_NEEDED = 'not-needed',
}

/**
 * The effect on clients when one member is lost.
 */
export enum LossEffect {
  /** No effect, or one retry. */
  NOTHING = 'nothing',
  /** The work stops until the member is replaced. */
  PAUSE = 'pause',
  /** The work restarts from its last checkpoint. */
  START_OVER = 'start-over',
}

/** The saved progress from which interrupted work continues, such as checkpoints. */
export interface ProgressPlan {
  /**
   * Whether it is stored in a place that outlives the pods and the workload: a retained shared volume, or an object
   * store.
   */
  readonly keptOutside: boolean;
  /**
   * The interval between checkpoints in seconds. A failure costs at most this much work, plus the time to restart.
   * @default - no progress is saved while the work runs
   */
  readonly everySeconds?: number;
  /**
   * The timeout for saving a checkpoint, in seconds.
   * @default - unknown: counted as 0
   */
  readonly takesSeconds?: number;
  /** The setting that defines this timeout, in the form that a program contains. */
  readonly takesSetting?: string;
  /**
   * The longest time between a failure and the restart of the work, in seconds, as far as the system's settings define
   * it.
   * @default - unknown: counted as 0
   */
  readonly resumesSeconds?: number;
}

/** Members that depend on each other: a quorum, a ring, the replicas of partitions, or a gang of workers. */
export interface GroupPlan {
  /** Short name, such as `quorum`. */
  readonly name: string;
  /** Names of the components. Their pods are the members. */
  readonly components: string[];
  /**
   * Number of members that hold each piece of data: all members of a quorum, or the replication factor of partitions.
   */
  readonly copies: number;
  /**
   * A hint how to get more members, if their number is not declared: a clause that begins with a verb, `write ...`.
   * @default - declare a larger number
   */
  readonly moreBy?: string;
  /** Number of copies that must be available to serve. */
  readonly servesWith: number;
  /**
   * Number of copies that hold a write when the client gets the acknowledgement, with the settings of the client
   * properties.
   * @default - the group acknowledges no writes
   */
  readonly acknowledgedBy?: number;
  /** Whether `servesWith` must be a majority of `copies`. */
  readonly votes?: boolean;
  /**
   * The failure domain across which the system distributes the copies of a piece.
   * @default - none: any members may hold the copies
   */
  readonly spreadOver?: Domain;
  /** The failover: how another member takes over. */
  readonly takeover: Takeover;
  /** The effect on clients when one member is lost. */
  readonly lossOfOne: LossEffect;
  /** Whether a copy that lacks acknowledged writes can become the leader. */
  readonly electsStale?: boolean;
  /**
   * Whether the members hold state that can't be recreated from elsewhere.
   */
  readonly holdsState: boolean;
  /**
   * The saved progress from which the work continues after a loss that pauses or restarts it.
   * @default - none: the work has no state to lose
   */
  readonly progress?: ProgressPlan;
  /**
   * How often the work may restart before it counts as failed. The loss of one member counts once, even if all pods
   * restart with it.
   * @default - limited only by the attempts of the components
   */
  readonly maxRestarts?: number;
  /**
   * The scheduler or queue that starts the members together or not at all (gang scheduling). Only for groups that need
   * all members.
   * @default - none: some members may hold resources while they wait for others
   */
  readonly gangScheduler?: string;
}

/** The number of pods that may be evicted at the same time (a PodDisruptionBudget). */
export interface PdbPlan {
  /** Names of the components that are counted together. Each component is in at most one PodDisruptionBudget (PDB). */
  readonly components: string[];
  /** The number of pods that may be down at the same time, 1 or more. */
  readonly maxUnavailable: number;
  /** Whether pods that are not ready may always be evicted, because they never hold the only copy of any data. */
  readonly evictsUnhealthyPods?: boolean;
}
