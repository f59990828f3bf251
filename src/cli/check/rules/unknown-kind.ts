import { ChangeRule } from './rule-definition';
import { isStandardKind } from '../../../core/manifests/kinds';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { asOwner, readersOf } from '../../repository/delivery/owner';
import { formatObstacle, Obstacle } from '../../repository/obstacle';
import { addedObjects } from '../diff/added-objects';
import { objectsOfKind } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { memoize } from '../diff/memoize';
import { isHarmless } from '../harmless';
import { ChangeClass } from '../risk/change-class';
import { dataSignOfChange } from '../risk/touched-data';
import { CRD_KIND } from '../schema/crd-versions';
import { findKnownKind } from '../systems/known-kinds';

export const UNKNOWN_KIND: ChangeRule = {
  id: 'change/unknown-kind',
  class: ChangeClass.IN_PLACE,
  proves:
    'The effect of changing a custom resource depends on its controller. If that effect is not known and may touch data, the change is reported as not judged.',
  source: 'By definition: only the controller of a custom resource defines its meaning.',
  judge: (change, remaining, diff) => {
    const { kind, before, after } = change;
    if (isStandardKind(kind) || findKnownKind((after ?? before)!)) return [];
    if (!(before && after) && isLibraryObject(after ?? before)) return [];
    if (!before && (kind.endsWith('/Backup') || isInstalledWithCrd(kind, diff))) return [];
    const touchesNoData = dataSignOfChange(change, diff) === 'none';
    const remedy = formatObstacle([after, before].flatMap(obstaclesOf)[0] ?? UNKNOWN_CONTROLLER);
    return remaining.map((field) =>
      touchesNoData || isHarmless(change, field) ? field : { ...field, judged: false, remedy },
    );
  },
};

const UNKNOWN_CONTROLLER: Obstacle = {
  reason: 'no rule describes how its controller reacts',
  nextStep: "read that in the controller's manual",
};

/** Returns why an owner is not rendered, or the owners that get their chart from the object. */
function obstaclesOf(object: KubeObject | undefined): Obstacle[] {
  return [asOwner(object), ...readersOf(object)].flatMap((owner) => owner?.obstacle ?? []);
}

const addedCrdKinds = memoize(
  (diff) =>
    new Set(
      objectsOfKind(CRD_KIND, addedObjects(diff)).map(
        ({ spec }) => `${at(spec, 'group')}/${at(spec, 'names', 'kind')}`,
      ),
    ),
);

/**
 * Whether the same change adds the CRD of the kind. Its operator then has no earlier objects that a new one could
 * affect.
 */
function isInstalledWithCrd(kind: string, diff: ManifestDiff): boolean {
  return addedCrdKinds(diff).has(kind);
}
