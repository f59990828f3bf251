import { ComponentPlan, TaskPlan } from '../../core/plan';

/*
 * Annotations that `check` reads to judge changes that need several commits. They are on the objects and not in pod templates.
 */

/** The hint what to declare so that a change takes effect. */
export const ASKS_ANNOTATION = 'cdk8s-data/to-change';
/** The ConfigMaps that the pods wait for and that a task of the workload creates. */
export const WAITS_ANNOTATION = 'cdk8s-data/waits-for';
/** The ConfigMaps that the task creates. */
export const LEAVES_ANNOTATION = 'cdk8s-data/leaves';

/** Annotations of objects that can't be changed. */
export function askingMark({ update }: ComponentPlan): Record<string, string> {
  return update.asks === undefined ? {} : { [ASKS_ANNOTATION]: update.asks };
}

/** Annotations of objects that own pods. */
export function waitingMark({ configs = [] }: ComponentPlan): Record<string, string> {
  return names(
    WAITS_ANNOTATION,
    configs.filter(({ left }) => left).map(({ configMapName }) => configMapName),
  );
}

/** Annotations of a task's Job. */
export function leavingMark({ leaves = [] }: TaskPlan): Record<string, string> {
  return names(LEAVES_ANNOTATION, leaves);
}

function names(annotation: string, all: string[]): Record<string, string> {
  return all.length > 0 ? { [annotation]: [...all].sort().join(' ') } : {};
}
