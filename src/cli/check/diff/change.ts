import { isMadeByController, withInferredNamespace } from './cluster-objects';
import { Difference, diffValues } from './difference';
import { isStoredAlike } from './equivalence';
import { Change, ManifestDiff } from './manifest-diff';
import { groupByKeys } from './memoize';
import { isUnder, Path } from './path';
import { objectKeyOf, groupKindOf, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { ownerDifferences } from '../delivery/owners';
import { systemChanges } from '../systems/systems';
import { taskKey } from '../workloads/tasks';
import { findPodTemplate } from '../workloads/workload';

/** The old value of a removed object, and the new value of an added one. */
export const PRESENT = 'present';

function diffObject(before: KubeObject | undefined, after: KubeObject | undefined): Change {
  const object = (after ?? before)!;
  const kind = groupKindOf(object);
  const fields =
    before && after
      ? [
          ...diffValues(before, after).filter((field) => !isStoredAlike(before, after, field)),
          ...ownerDifferences(before, after),
        ]
      : [{ path: [], was: before && PRESENT, is: after && PRESENT }];
  return { name: objectNameOf(object), kind, before, after, differences: fields };
}

/** Compares two sets of manifests. The order of the objects does not matter. */
export function diffManifests(previousObjects: KubeObject[], nextObjects: KubeObject[]): ManifestDiff {
  const [previous, next] = [
    withInferredNamespace(previousObjects, nextObjects),
    withInferredNamespace(nextObjects, previousObjects),
  ];
  const [previousByKey, nextByKey] = [previous, next].map(
    (objects) => new Map(objects.map((object) => [objectKeyOf(object), object])),
  );
  const removed = [...previousByKey]
    .filter(([key]) => !nextByKey.has(key))
    .sort(compareByKey)
    .map(([, object]) => object)
    .filter((object) => !isMadeByController(object, previous));
  const added = [...nextByKey]
    .filter(([key]) => !previousByKey.has(key))
    .sort(compareByKey)
    .map(([, object]) => object);
  const addedTasks = groupByKeys(added, (object) => [taskKey(object) ?? []].flat());
  const replaced = removed.flatMap((before) => {
    const [after] = addedTasks.get(taskKey(before) ?? '') ?? [];
    return after ? [diffObject(before, after)] : [];
  });
  const paired = new Set(replaced.flatMap(({ before, after }) => [before, after]));
  const changes = [
    ...[...previousByKey]
      .filter(([key]) => nextByKey.has(key))
      .sort(compareByKey)
      .map(([key, before]) => diffObject(before, nextByKey.get(key))),
    ...replaced,
    ...removed.filter((object) => !paired.has(object)).map((object) => diffObject(object, undefined)),
    ...added.filter((object) => !paired.has(object)).map((object) => diffObject(undefined, object)),
    ...systemChanges(previous, next),
  ];
  const workloads = next.filter((object) => findPodTemplate(object) !== undefined);
  return { previous, next, workloads, changes: changes.filter((one) => one.differences.length > 0) };
}

function compareByKey([a]: [string, KubeObject], [b]: [string, KubeObject]): number {
  return a < b ? -1 : 1;
}

/** Returns the differences at a path and below it. */
export function differencesUnder(fields: readonly Difference[], path: Path): Difference[] {
  return fields.filter((difference) => isUnder(difference.path, path));
}
