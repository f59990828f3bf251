import { ProbePlan } from './probe';
import { ResourcePlan } from './resources';
import type * as k8s from '../manifests/k8s';

/** An environment variable as in Kubernetes. In its value, `$(NAME)` stands for another one. */
export type VariablePlan = k8s.EnvVar;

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
