/*
 * Chooses between the fix for a first install and the fix for a system that has data.
 */

import type { PreflightFacts } from './finding';
import { KubeObject, labelOf, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { INSTANCE_LABEL } from '../../render/builtin/names';
import { valueOrUndefined } from '../cluster/lists';

interface Fixes {
  /** The fix that keeps the volumes, their zones and their members. */
  readonly withData: string;
  readonly firstInstall: string;
}

/** Returns the fix that suits the objects, or both if the PVCs of their namespace can't be read. */
export function chooseFix(
  objects: readonly KubeObject[],
  facts: PreflightFacts,
  { withData, firstInstall }: Fixes,
): string {
  const answers = objects.map((object) => hasBoundClaim(object, facts));
  if (answers.includes(true)) return withData;
  return answers.includes(undefined) ? `${withData}; before a first install, ${firstInstall}` : firstInstall;
}

/**
 * Whether a bound PVC belongs to the object. StatefulSets and operators put its name into those of its PVCs, and give
 * them its label for the instance.
 */
function hasBoundClaim(object: KubeObject, facts: PreflightFacts): boolean | undefined {
  const instance = labelOf(object, INSTANCE_LABEL);
  const belongsToObject = (claim: KubeObject) =>
    `-${objectNameOf(claim).name}-`.includes(`-${objectNameOf(object).name}-`) ||
    (instance !== undefined && labelOf(claim, INSTANCE_LABEL) === instance);
  return valueOrUndefined(facts.namespaces.get(namespaceOf(object))?.claims)?.some(
    (claim) => claim.status?.phase === 'Bound' && belongsToObject(claim),
  );
}
