import {
  AcceptedRisk,
  ClaimPlan,
  TerminationPlan,
  CloudIdentity,
  ObjectStoreRequest,
  PodOptions,
  ProgressPlan,
  GuaranteeFacts,
  QueuePlan,
  ResourcePlan,
  SecretMountPlan,
  SecretVariable,
  SharedVolumePlan,
  SitePlan,
  VolumePlan,
  WorkloadPlan,
} from '../../core/plan';

/** A slice of connected devices that several workers share. */
export interface DeviceSlice {
  /** The topology, which describes how the devices are connected: `4x4`. */
  readonly topology: string;
  /** The number of workers that share the slice. The job must have exactly this number of workers. */
  readonly workers: number;
}

/**
 * A validated declaration with all defaults filled in. A framework creates a plan from it, and adds the roles of the
 * pods and the variables through which they find each other.
 */
export interface TrainingRequest {
  /** The construct's path, for messages. */
  readonly path: string;
  /** The job's name with its run, `mnist-r7`. */
  readonly name: string;
  /** Its Kubernetes namespace. */
  readonly namespaceName: string;
  /** The image. */
  readonly image: string;
  /**
   * The command and its arguments. It is empty if the entry point of the image starts the trainer, and must then be
   * empty in the plan too.
   */
  readonly command: string[];
  /**
   * The arguments for the entry point of the image. The job adds them to the plan.
   * @default - the job has a command
   */
  readonly args?: string[];
  /**
   * Whether the image contains a shell.
   * @default true
   */
  readonly shell?: boolean;
  /** Numeric user and group ID of the processes. */
  readonly user: number;
  /** The resources of one worker, including its devices. */
  readonly resources: ResourcePlan;
  /**
   * The device slice that several workers share.
   * @default - none: each worker has separate devices
   */
  readonly slice?: DeviceSlice;
  /** Whether all pods have the same template, as in a Kubernetes Job. All roles then have the same resources. */
  readonly oneTemplate: boolean;
  /**
   * Environment variables of all processes, such as the locations of checkpoints and data. The user's variables are in
   * `pods`.
   */
  readonly environment: Record<string, string>;
  /** Environment variables with values from Secrets. */
  readonly secretVariables: SecretVariable[];
  /** Secrets that are mounted as files, such as the private CA of the stores. */
  readonly secrets?: SecretMountPlan[];
  /** Volumes that are deleted with the pods. */
  readonly volumes: VolumePlan[];
  /** Where the pods mount the PVCs. */
  readonly shared: SharedVolumePlan[];
  /** The PVCs that the pods share. */
  readonly claims: ClaimPlan[];
  /** The cloud identity (such as an IAM role) that the pods use. */
  readonly identity?: CloudIdentity;
  /** The object stores that the pods connect to, for egress rules. */
  readonly stores?: ObjectStoreRequest[];
  /** Whether the pods run on interruptible nodes (spot nodes), which can be removed at any time. */
  readonly interruptible: boolean;
  /** The additions of the user, the accelerators and the platform to the pods. */
  readonly pods: PodOptions;
  /** The same additions for pods of roles without devices. */
  readonly podsWithoutDevices: PodOptions;
  /** The time for a last checkpoint, and the termination grace period. */
  readonly termination: TerminationPlan;
  /**
   * Seconds within which all pods must have an address, if they need each other.
   * @default - no limit
   */
  readonly startSeconds?: number;
  /**
   * Size limit of /tmp in bytes.
   * @default - no limit
   */
  readonly temporaryBytes?: number;
  /** How often the work may restart before it counts as failed: 0 or more. */
  readonly maxRestarts: number;
  /**
   * Seconds after which the work is stopped and counts as failed.
   * @default - no limit
   */
  readonly deadlineSeconds?: number;
  /** Exit codes after which the work fails immediately. */
  readonly fatalExitCodes: number[];
  /** Whether the work is suspended. */
  readonly suspended: boolean;
  /** The checkpoints from which the work continues after a failure. */
  readonly progress: ProgressPlan;
  /** The scheduler or queue that starts the pods together or not at all (gang scheduling). */
  readonly gangScheduler?: string;
  /** The queue in which the work waits. */
  readonly queue?: QueuePlan;
  /** The guarantees. */
  readonly guarantees: GuaranteeFacts;
  /** The platform. */
  readonly site: SitePlan;
  /** Rules that may be violated. */
  readonly acceptedRisks: AcceptedRisk[];
}

/**
 * A training framework, such as TensorFlow. It turns a declaration into a plan. It creates no Kubernetes objects, and
 * always returns the same plan for the same request.
 */
export interface ITrainingFramework {
  /**
   * Returns the plan for a declaration.
   * @throws if the framework does not support the declaration
   * @internal
   */
  _plan(request: TrainingRequest): WorkloadPlan;
}
