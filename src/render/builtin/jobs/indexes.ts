import { ComponentLife, ComponentPlan, DoneWhen } from '../../../core/plan';

/** Whether each pod has an index and a host name. Otherwise the pods are interchangeable. */
export function hasIndexes({ life, finish }: ComponentPlan): boolean {
  return life === ComponentLife.RUN_TO_COMPLETION && finish?.doneWhen !== DoneWhen.ANY;
}
