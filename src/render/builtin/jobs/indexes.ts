import { ComponentKind, ComponentPlan, SuccessPolicy } from '../../../core/plan';

/** Whether each pod has an index and a host name. Otherwise the pods are interchangeable. */
export function hasIndexes({ kind, job }: ComponentPlan): boolean {
  return kind === ComponentKind.JOB && job?.successPolicy !== SuccessPolicy.ANY;
}
