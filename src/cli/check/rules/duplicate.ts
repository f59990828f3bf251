import { describeDataLoss } from './removed-state';
import { ChangeRule } from './rule-definition';
import { formatObjectName, KubeObject, objectKeyOf, objectNameOf } from '../../../core/manifests/kube-object';
import { asMaps, at, isDeepEqual } from '../../../core/manifests/value';
import { formatShortList } from '../../../support/model/words';
import { asOwner, formatOwner, Owner, ownerOf } from '../../repository/delivery/owner';
import { groupByKeys, memoize } from '../diff/memoize';
import { ChangeClass } from '../risk/change-class';

export const DUPLICATE: ChangeRule = {
  id: 'change/duplicate',
  class: ChangeClass.TWO_STEPS,
  proves:
    'An Application, an ApplicationSet or a Kustomization does not begin to deploy two different manifests of one object.',
  source: 'By definition: a cluster has one object with each name, so one manifest replaces the other.',
  judge: ({ before, after }, remaining, diff) => {
    const others = otherManifestsOf(after);
    if (others.length === 0 || otherManifestsOf(before).length > 0) return [];
    const pruned = others
      .flatMap((other) => asOwner(other)?.deployedObjects ?? [])
      .sort((a, b) => Number(!describeDataLoss(a, diff)) - Number(!describeDataLoss(b, diff)))
      .map((object) => formatObjectName(objectNameOf(object)));
    const effect = pruned.length > 0 ? `, and pruning deletes ${formatShortList(pruned)}` : '';
    const remedy = `${formatOwner(ownerOf(after)!)} has another manifest with this name. One replaces the other${effect}: give each its own name`;
    return remaining.map((field) => ({ ...field, remedy, impossible: true }));
  },
};

const deployedByKey = memoize((owner: Owner) => groupByKeys(owner.deployedObjects, (one) => [objectKeyOf(one)]));

/** In an Application with several sources, a later one is meant to replace the objects of an earlier one. */
function otherManifestsOf(object: KubeObject | undefined): KubeObject[] {
  const owner = ownerOf(object);
  if (!object || !owner || asMaps(at(owner.object, 'spec', 'sources')).length > 1) return [];
  return (deployedByKey(owner).get(objectKeyOf(object)) ?? []).filter((other) => !isDeepEqual(other, object));
}
