import { ProbePlan } from './probe';
import { ResourcePlan } from './resources';

/** An environment variable as in Kubernetes. In its value, `$(NAME)` stands for another one. */
export interface VariablePlan {
  readonly name: string;
  readonly value?: string;
  readonly valueFrom?: object;
}

/** A container of a user's engine. In its command and arguments, `$(NAME)` stands for one of its variables. */
export interface ContainerPlan {
  readonly name: string;
  readonly image: string;
  readonly command?: string[];
  readonly args?: string[];
  readonly variables: VariablePlan[];
  readonly resources: ResourcePlan;
  readonly readinessProbe?: ProbePlan;
  readonly livenessProbe?: ProbePlan;
  readonly startupProbe?: ProbePlan;
  /** The command of the preStop hook. */
  readonly preStop?: string[];
}
