/** An address of the pod that responds over HTTP. Status codes from 200 to 399 count as success. */
export interface HttpGetPlan {
  /** The name of a port of the container, or a number. */
  readonly port: string | number;
  /** @default - the pod's address */
  readonly host?: string;
  /** @default false */
  readonly https?: boolean;
  /** The path, `/readyz`. */
  readonly path: string;
}

/** A port of the pod that accepts connections. */
export interface TcpSocketPlan {
  /** The name of a port of the container, or a number. */
  readonly port: string | number;
  /** @default - the pod's address */
  readonly host?: string;
}

/** A readiness, liveness or startup probe. */
export interface ProbePlan {
  /** The command and its arguments. Exit code 0 counts as success. Empty with `httpGet` or `tcpSocket`. */
  readonly command: string[];
  /**
   * An HTTP request that is sent instead of running a command.
   * @default - none: the command is run
   */
  readonly httpGet?: HttpGetPlan;
  /**
   * A connection that is opened instead of running a command.
   * @default - none: the command is run
   */
  readonly tcpSocket?: TcpSocketPlan;
  /** @default 0 */
  readonly initialDelaySeconds?: number;
  /** @default 1 */
  readonly successThreshold?: number;
  /** Seconds between two runs. */
  readonly periodSeconds: number;
  /** Seconds after which a run counts as failed. The command ends before this time. */
  readonly timeoutSeconds: number;
  /**
   * Number of failed runs in a row after which the probe fails.
   * @default 3
   */
  readonly failureThreshold?: number;
  /**
   * Liveness probes only: seconds after which a container that has failed the probe is killed. A frozen process does
   * not react to the stop signal.
   * @default - the pod's termination grace period
   */
  readonly terminationGracePeriodSeconds?: number;
}

/** How a pod is stopped: the preStop hook and the termination grace period. */
export interface TerminationPlan {
  /**
   * The command of the preStop hook, which runs before the stop signal and within the grace period.
   * @default - no hook
   */
  readonly preStop?: string[];
  /** The longest time that the command takes, in seconds. 0 without a command. */
  readonly preStopSeconds: number;
  /** The longest time that the system takes to shut down after the signal, in seconds. */
  readonly stopSeconds: number;
  /**
   * Seconds after the signal at which the system's launcher kills its processes, even if the grace period is longer.
   * @default - the launcher waits for them
   */
  readonly killedAfterSeconds?: number;
  /** The termination grace period in seconds: at least `waitSeconds` + `stopSeconds`. */
  readonly gracePeriodSeconds: number;
}
