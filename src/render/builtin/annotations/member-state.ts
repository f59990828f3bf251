import { refuse } from '../../../core/guarantees/message';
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

/**
 * Returns the annotations of a StatefulSet that `check` compares between two versions. @throws if a draining ordinal
 * does not exist
 */
export function memberStateAnnotations(
  path: string,
  plan: WorkloadPlan,
  component: ComponentPlan,
): Record<string, string> {
  const draining = [...new Set(component.draining ?? [])].sort((a, b) => a - b);
  const invalidOrdinal = draining.find(
    (ordinal) => !Number.isInteger(ordinal) || ordinal < 0 || ordinal >= component.replicas,
  );
  if (invalidOrdinal !== undefined) {
    refuse({
      path,
      what: `draining of ${component.name}`,
      got: String(invalidOrdinal),
      expected: `ordinals of its members, 0 to ${component.replicas - 1}`,
      change: 'use existing ordinals: a member is drained first, and removed in a later change',
    });
  }
  return withoutUndefined({
    [VERSION_ANNOTATION]: plan.version,
    [STATE_VERSION_ANNOTATION]: plan.stateVersion,
    ...(draining.length > 0 && { [DRAINING_ANNOTATION]: draining.join() }),
    ...(component.fullCopies && { [FULL_COPIES_ANNOTATION]: 'true' }),
    ...(component.restoresState && { [RESTORES_STATE_ANNOTATION]: 'true' }),
    ...(component.suspended && { [SUSPENDED_ANNOTATION]: String(component.replicas) }),
    ...fixedOnDiskAnnotations(path, component),
  });
}

function fixedOnDiskAnnotations(path: string, { name: part, fixedOnDisk = {} }: ComponentPlan): Record<string, string> {
  return Object.fromEntries(
    Object.entries(fixedOnDisk).map(([name, value]) => {
      // the name of an annotation has at most 63 characters after the slash
      if (!/^[-._a-zA-Z0-9]{0,56}[a-zA-Z0-9]$/.test(name)) {
        const expected = 'at most 57 letters, digits, dots, hyphens and underscores that end with a letter or digit';
        refuse({ path, what: `fixedOnDisk of ${part}`, got: `the name '${name}'`, expected, change: 'rename it' });
      }
      return [`${FIXED_ANNOTATION_PREFIX}${name}`, value];
    }),
  );
}
