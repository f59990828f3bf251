import { PodOptions } from './pod';
import { ResourcePlan } from './resources';

/** A role that some pods of a component have, such as worker or parameter server. */
export interface RolePlan {
  /** Its name in the system, `worker`. */
  readonly name: string;
  /** Number of pods with this role, 1 or more. Their indexes follow those of the previous roles. */
  readonly replicas: number;
  /**
   * Environment variables that describe the role and the index of a pod. `{index}` is a placeholder for the pod's index
   * within the role, from 0; `{host:N}` is one for the host name of the component's pod with the index N. Operators
   * that set these variables themselves ignore this field.
   * @default - none: `RanksPlan.environment` is sufficient
   */
  readonly environment?: Record<string, string>;
  /**
   * The resources of its pods, if they differ from those of the component. Only for renderers with a template for each
   * role.
   * @default - the resources of the component
   */
  readonly resources?: ResourcePlan;
  /**
   * The additions to its pods, if they differ from those of the component. For example, pods without devices should not
   * run on nodes with devices.
   * @default - the additions of the component
   */
  readonly pod?: PodOptions;
}

/** The smallest and the largest number of pods with which elastic work continues. */
export interface ElasticPlan {
  /** The smallest number of pods: 1 or more. */
  readonly minReplicas: number;
  /** The largest number of pods: at least `fewest`. */
  readonly maxReplicas: number;
  /** How often the remaining pods may restart the work with new ones. */
  readonly restarts: number;
}

/** How the pods of a component find each other and divide the work. */
export interface RanksPlan {
  /** How they work together, by its name in the system: `multi-worker`, `parameter-server`. */
  readonly strategy: string;
  /** The roles, in the order of the pods' indexes. At least one. Together they have as many pods as the component. */
  readonly roles: RolePlan[];
  /** Name of the component's port at which the pods connect to each other. */
  readonly port: string;
  /**
   * Processes in each pod.
   * @default 1
   */
  readonly processes?: number;
  /**
   * The number of pods with which the work continues, if pods can join and leave.
   * @default - not elastic: the work needs all pods
   */
  readonly elastic?: ElasticPlan;
  /**
   * Seconds within which the pods must have an address. After that the work fails, so that waiting pods release their
   * devices. Kubernetes Jobs only.
   * @default - no limit
   */
  readonly startSeconds?: number;
  /**
   * Number of pods that must have an address before the work starts.
   * @default - all
   */
  readonly startPods?: number;
  /**
   * Environment variables of all pods. `{index}` is a placeholder for the pod's index within the component, and
   * `{host:N}` for a host name as in the roles. Operators that set these variables themselves ignore this field.
   */
  readonly environment?: Record<string, string>;
}
