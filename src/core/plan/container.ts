import { ProbePlan } from './probe';
import { ResourcePlan } from './resources';

/**
 * An environment variable as in Kubernetes.
 */
export interface VariablePlan {
  /** Its name. */
  readonly name: string;
  /**
   * Its value, in which `$(NAME)` stands for another variable.
   * @default - the value comes from `valueFrom`
   */
  readonly value?: string;
  /**
   * The source of its value, as in `valueFrom` of a Kubernetes container.
   * @default - none
   */
  readonly valueFrom?: any;
}

/**
 * A container of a user's engine. In its command and arguments, `$(NAME)` stands for one of its variables.
 */
export interface ContainerPlan {
  /** The container's name. */
  readonly name: string;
  /** The container image. */
  readonly image: string;
  /** @default - the entry point of the image */
  readonly command?: string[];
  /** @default - the arguments of the image */
  readonly args?: string[];
  /** All of its variables. */
  readonly variables: VariablePlan[];
  /** Its resources, in addition to those of the other containers. */
  readonly resources: ResourcePlan;
  /** @default - none */
  readonly readinessProbe?: ProbePlan;
  /** @default - none */
  readonly livenessProbe?: ProbePlan;
  /** @default - none */
  readonly startupProbe?: ProbePlan;
  /**
   * The command of the preStop hook.
   * @default - none
   */
  readonly preStop?: string[];
}
