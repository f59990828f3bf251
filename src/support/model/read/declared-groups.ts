import { tryParseJson } from '../../../core/manifests/json-text';
import { annotationOf, KubeObject } from '../../../core/manifests/kube-object';
import { asMaps } from '../../../core/manifests/value';
import { GroupPlan } from '../../../core/plan';
import { GROUPS_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { isLibraryObject } from '../../../render/builtin/library-objects';

/** A group of a user's engine, as its workloads describe it. */
export type DeclaredGroup = Omit<GroupPlan, 'components'>;

/**
 * Returns the groups that a workload of a user's engine belongs to. Other objects have none, and neither has one with a
 * damaged annotation.
 */
export function readDeclaredGroups(object: KubeObject | undefined): DeclaredGroup[] {
  const text = isLibraryObject(object) ? annotationOf(object, GROUPS_ANNOTATION) : undefined;
  if (text === undefined) return [];
  const isCount = (value: unknown) => Number.isSafeInteger(value) && Number(value) >= 0;
  const groups = asMaps(tryParseJson(text));
  const isValid = groups.every(
    ({ name, copies, servesWith, acknowledgedBy = 0 }) =>
      typeof name === 'string' && [copies, servesWith, acknowledgedBy].every(isCount),
  );
  return isValid ? (groups as DeclaredGroup[]) : [];
}
