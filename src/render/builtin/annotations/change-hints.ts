import { ComponentPlan, TaskPlan } from '../../../core/plan';

/*
 * Annotations that `check` reads to judge changes that need several commits. They are on the objects and not in pod
 * templates.
 */

/** The annotation that says what to declare so that a change takes effect. */
export const CHANGE_HINT_ANNOTATION = 'cdk8s-data/to-change';
/** The ConfigMaps that the pods wait for and that a task of the workload creates. */
export const WAITS_FOR_ANNOTATION = 'cdk8s-data/waits-for';
/** The ConfigMaps that the task creates. */
export const CREATED_CONFIG_MAPS_ANNOTATION = 'cdk8s-data/leaves';
/** Present if `holdRestarts` has set the update strategy. A patch can set the same strategy for other reasons. */
export const HOLD_ANNOTATION = 'cdk8s-data/hold-restarts';

export function holdAnnotation({ update }: ComponentPlan): Record<string, string> {
  return update.held ? { [HOLD_ANNOTATION]: 'true' } : {};
}

/** Returns the annotation for an immutable object that says what to declare so that a change takes effect. */
export function changeHintAnnotation({ update }: ComponentPlan): Record<string, string> {
  return update.asks === undefined ? {} : { [CHANGE_HINT_ANNOTATION]: update.asks };
}

/** Returns the annotation for a task's Job that lists the ConfigMaps that it creates. */
export function createdConfigMapsAnnotation({ createdConfigMaps = [] }: TaskPlan): Record<string, string> {
  const names = [...createdConfigMaps].sort().join(' ');
  return names ? { [CREATED_CONFIG_MAPS_ANNOTATION]: names } : {};
}
