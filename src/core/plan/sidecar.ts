import { ProbePlan } from './probe';
import { SecretMountPlan, SecretVariable } from './volume';

/**
 * A process that runs in each pod of a component, for work that only the member itself can do, such as a repair with a
 * local tool. It is a further container with the volumes and environment of the main one, and reaches the server at
 * localhost. It must not exit, because the pod is not Ready until Kubernetes has restarted it.
 */
export interface SidecarPlan {
  /** The container's name, such as `repair`. */
  readonly name: string;
  /** The command and its arguments. */
  readonly command: string[];
  /** Memory in bytes, in addition to that of the main container. Request and limit are equal. */
  readonly memoryBytes: number;
  /**
   * CPU request in thousandths of a core. There is no limit.
   * @default - no request
   */
  readonly cpuMillis?: number;
  /**
   * The container image.
   * @default - the component's image
   */
  readonly image?: string;
  /**
   * The only Secrets of a container that must not read the data or the credentials of the main one, such as an exporter
   * of metrics.
   * @default - it has the volumes and the environment of the main container
   */
  readonly isolated?: IsolationPlan;
  /**
   * Readiness probe. While it fails, the whole pod is not Ready.
   * @default - the container is ready as soon as it runs
   */
  readonly readinessProbe?: ProbePlan;
  /**
   * Liveness probe. If it fails, this container is restarted.
   * @default - none: the container is restarted only if its process ends
   */
  readonly livenessProbe?: ProbePlan;
}

/** The Secrets of a sidecar that shares no volume and no variable with the main container. */
export interface IsolationPlan {
  /** Secrets that are mounted as files. The names of their volumes must be unique in the pod. */
  readonly secrets: SecretMountPlan[];
  /** Environment variables with values from Secrets. */
  readonly secretVariables: SecretVariable[];
}
