import { ApiPermission } from './component';
import { VariablePlan } from './container';
import { CloudIdentity } from './identity';
import { DestinationPlan } from './network';
import { ObjectStoreRequest } from './object-store';
import { PodOptions } from './pod';
import { BorrowedFilePlan, ConfigMapMountPlan, FilePlan, SecretMountPlan, SecretVariable, VolumePlan } from './volume';

/**
 * When a task runs.
 */
export enum TaskKind {
  /** Once. A changed task is a new object, and runs again. */
  JOB = 'Job',
  /** On a schedule. */
  CRON_JOB = 'CronJob',
}

/**
 * Work that some operators do themselves. With such an operator no task is created for it.
 */
export enum Duty {
  /** Creates and updates the resources that are declared inside the system. */
  CONTENTS = 'contents',
  /** Creates users and their permissions. */
  PRINCIPALS = 'principals',
  /** Creates the Secrets that contain passwords. */
  PASSWORDS = 'passwords',
  /** Rebalances data between the members. */
  REBALANCE = 'rebalance',
  /** Raises the version of the stored data and the protocol, after all members run the new binaries. */
  STATE_VERSION = 'state-version',
  /** Applies settings that can change while the system runs. */
  SETTINGS = 'settings',
  /** Stops the work so that another run can continue from its state. */
  STOP = 'stop',
}

/**
 * One-shot work on a running workload, such as the creation of topics and users, rebalances, and backups.
 * It is safe to run it twice.
 */
export interface TaskPlan {
  /** Short name, such as `topics`. The name of the Kubernetes object ends with a hash of the task. */
  readonly name: string;
  /** When it runs. */
  readonly kind: TaskKind;
  /**
   * The work that the task does, if an operator can do the same.
   * @default - none: only renderers that run tasks support it
   */
  readonly duty?: Duty;
  /** A cron schedule. Only with `kind: CRON_JOB`. */
  readonly schedule?: string;
  /**
   * The time zone of the schedule, such as `Etc/UTC`.
   * @default - that of the Kubernetes controller manager
   */
  readonly timeZone?: string;
  /**
   * Whether a run starts although an earlier one has not ended. Otherwise a pod on a lost node blocks the schedule
   * until it is removed. Only with `kind: CRON_JOB`.
   */
  readonly concurrent?: boolean;
  /** The container image. */
  readonly image: string;
  /** The command and its arguments. */
  readonly command: string[];
  /** Numeric user and group ID. */
  readonly runAsUser: number;
  /**
   * The name of that user, if programs look it up in /etc/passwd. See `userName` of a component. Not with `job`.
   * @default - the programs need no entry
   */
  readonly userName?: string;
  /** Memory in bytes. Request and limit are equal. */
  readonly memoryBytes: number;
  /**
   * Size limit of /tmp in bytes. The kubelet evicts a pod that writes more.
   * @default - no limit
   */
  readonly temporaryBytes?: number;
  /**
   * A volume for more data than /tmp should hold. A persistent one is a PVC that is deleted with the pod; otherwise the
   * pod requests that much of the node's disk. Not with `job`.
   */
  readonly scratch?: VolumePlan;
  /**
   * Seconds after which a finished Job is deleted with its pods. Only with `kind: CRON_JOB`, because a GitOps tool
   * would create another Job again.
   * @default - until later runs displace it
   */
  readonly ttlSecondsAfterFinished?: number;
  /**
   * CPU request in thousandths of a core. There is no limit. Without a request, the container gets CPU time last, and a
   * namespace with a quota on requests rejects it.
   * @default - no request
   */
  readonly cpuMillis?: number;
  /** Environment variables with plain values. */
  readonly environment?: Record<string, string>;
  /**
   * Environment variables with references or with any source. With them, `$(NAME)` in `command` is a reference too. Not
   * with `job`.
   */
  readonly variables?: VariablePlan[];
  /**
   * The command of an init container with the plan's `scriptImage`. Only that container then gets the token for
   * `permissions`, and it gets no Secrets. Not with `job`.
   */
  readonly initCommand?: string[];
  /**
   * The variables of `environment` that have one record on each line, and may be of any length. Above 16 KiB such a
   * variable is empty, and its lines are in the files `/etc/task/lists/<part>/<variable>`.
   */
  readonly listVariables?: string[];
  /** Names of the ConfigMaps that the task creates and other pods wait for. */
  readonly createdConfigMaps?: string[];
  /** Names of the Secrets that the task creates. Synthesis warns if anything else writes to them. */
  readonly createdSecrets?: string[];
  /** The scripts that it runs, in `/etc/task/files`. */
  readonly files: FilePlan[];
  /** Secrets that are mounted as files. */
  readonly secrets?: SecretMountPlan[];
  /** ConfigMaps that are mounted as files but not created by this task. */
  readonly configMaps?: ConfigMapMountPlan[];
  /** Environment variables with values from Secrets. Not with `job`. */
  readonly secretVariables?: SecretVariable[];
  /** Files that are copied from other images. */
  readonly borrowed?: BorrowedFilePlan[];
  /** The cloud identity (such as an IAM role) that the pods use. Not with `job`. */
  readonly identity?: CloudIdentity;
  /** The object stores that the pods connect to, for egress rules. */
  readonly stores?: ObjectStoreRequest[];
  /** The other servers outside of the workload that the pods connect to, for egress rules. */
  readonly destinations?: DestinationPlan[];
  /**
   * Permissions on the Kubernetes API.
   * @default - none, and the pods get no token
   */
  readonly permissions?: ApiPermission[];
  /**
   * Number of retries after a failed run.
   * @default 6
   */
  readonly backoffLimit?: number;
  /**
   * Seconds after which the task is stopped and counts as failed. Without it, a scheduled run that hangs blocks all
   * later ones. Not with `job`.
   * @default - no limit
   */
  readonly activeDeadlineSeconds?: number;
  /** Exit codes after which the task is not retried. */
  readonly fatalExitCodes?: number[];
  /**
   * Whether only the newest version of the task may run. The file `/etc/task/current/name` contains the name of the
   * newest Job and is updated while the task runs. The variable `CURRENT_TASK` contains the name of the task's own Job.
   * Only with `kind: JOB`.
   */
  readonly exclusive?: boolean;
  /**
   * The name of a Job that runs this task and others in one pod, in turns. The task's command is then
   * `bash /etc/task/files/<name>.sh`. Variables that several of these tasks set must have equal values. Only with
   * `kind: JOB`.
   * @default - a separate Job with the task's name
   */
  readonly job?: string;
  /** Whether it may run for hours. The other tasks of its Job run first. */
  readonly takesLong?: boolean;
  /** Whether a NetworkPolicy refuses all connections to its pods. */
  readonly deniesIngress?: boolean;
  /** Names of the component ports that the task connects to. */
  readonly uses?: string[];
  /**
   * The user's additions to all pods, such as node selectors and pull secrets. Sidecars, init containers, added volumes
   * and the identity are ignored.
   */
  readonly pod?: PodOptions;
}
