import { findConstructOf, RESOURCES } from '../../../catalogue/systems';
import { Consequence, Effect, KnownKind } from '../../../core/changes/known-kind';
import { ManualScaling } from '../../../core/changes/manual-scaling';
import { annotationOf, groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { CHANGE_HINT_ANNOTATION } from '../../../render/builtin/annotations/change-hints';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { Change, ManifestDiff } from '../diff/manifest-diff';
import { memoize } from '../diff/memoize';
import { isUnder, Path } from '../diff/path';
import { ChangeJudgement } from '../rules/rule-definition';

/** Returns the known effects of changes to the custom resource of an operator. */
export function findKnownKind(object: KubeObject): KnownKind | undefined {
  return RESOURCES.get(groupKindOf(object))?.changes;
}

const consequencesIn = memoize(({ previous, next }) =>
  memoize(
    ({ before, after, consequences }: Change) =>
      after && (consequences ?? findKnownKind(after)?.consequences?.(before, after, { previous, next })),
  ),
);

/** Returns the consequences with an effect that concern a field. */
export function consequencesAt(effect: Effect, change: Change, field: Path, diff: ManifestDiff): Consequence[] {
  return (consequencesIn(diff)(change) ?? []).filter(
    (one) => one.effect === effect && (isUnder(one.path, field) || isUnder(field, one.path)),
  );
}

/** Returns the differences with the given effect, according to the operator of the object or to the system. */
export function judgementsWithEffect(
  effect: Effect,
  change: Change,
  remaining: Change['differences'],
  diff: ManifestDiff,
): ChangeJudgement[] {
  return remaining.flatMap((field) => {
    const matching = consequencesAt(effect, change, field.path, diff);
    const remedy = [...new Set(matching.map((one) => one.remedy))].join('. ');
    return matching.length > 0 ? [{ ...field, remedy, impossible: matching.some((one) => one.impossible) }] : [];
  });
}

/** Returns the hint how to change the object in the program, if the object has one. */
export function readChangeHint(object: KubeObject | undefined): string | undefined {
  return isLibraryObject(object) ? annotationOf(object, CHANGE_HINT_ANNOTATION) : undefined;
}

/** Returns the scaling instructions of the object's system, if its members must be drained by hand. */
export function findManualScaling(object: KubeObject | undefined): ManualScaling | undefined {
  return object && isLibraryObject(object) ? findConstructOf(object)?.manualScaling : undefined;
}
