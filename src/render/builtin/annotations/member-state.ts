import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { withoutUndefined } from '../../../core/plan/absent';

/*
 * Synthesis does not see the previous manifests. Information that `check` needs to compare two versions, and that no
 * other field contains, is written into annotations of the StatefulSet.
 */

/** Ordinals of members that are being drained, separated by commas. */
export const DRAINING_ANNOTATION = 'cdk8s-data/draining';

/** Present if each member holds all data. */
export const FULL_COPIES_ANNOTATION = 'cdk8s-data/full-copies';

/** Present if members restore the content of their volumes from another system. */
export const RESTORES_STATE_ANNOTATION = 'cdk8s-data/restores-state';

/** The number of pods that a suspended StatefulSet has when it is resumed. */
export const SUSPENDED_ANNOTATION = 'cdk8s-data/suspended-replicas';

/** The version of the binaries. */
export const VERSION_ANNOTATION = 'cdk8s-data/version';

/** The version of the stored data and the protocol, if it is raised separately. */
export const STATE_VERSION_ANNOTATION = 'cdk8s-data/state-version';

/** The beginning of the annotations with values that the volumes were created with. The value's name follows. */
export const FIXED_ANNOTATION_PREFIX = 'cdk8s-data/fixed.';

/**
 * The groups of a component as JSON, if its engine is the user's. For the library's own systems the commands have
 * built-in models.
 */
export const GROUPS_ANNOTATION = 'cdk8s-data/groups';

/** Returns the annotations of a StatefulSet that `check` compares between two versions. */
export function memberStateAnnotations(plan: WorkloadPlan, component: ComponentPlan): Record<string, string> {
  const draining = [...new Set(component.draining ?? [])].sort((a, b) => a - b);
  return withoutUndefined({
    [VERSION_ANNOTATION]: plan.version,
    [STATE_VERSION_ANNOTATION]: plan.stateVersion,
    ...(draining.length > 0 && { [DRAINING_ANNOTATION]: draining.join() }),
    ...(component.fullCopies && { [FULL_COPIES_ANNOTATION]: 'true' }),
    ...(component.restoresState && { [RESTORES_STATE_ANNOTATION]: 'true' }),
    ...(component.suspended && { [SUSPENDED_ANNOTATION]: String(component.replicas) }),
    ...Object.fromEntries(
      Object.entries(component.fixedOnDisk ?? {}).map(([name, value]) => [FIXED_ANNOTATION_PREFIX + name, value]),
    ),
  });
}
