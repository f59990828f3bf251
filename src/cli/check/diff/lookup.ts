import { indexBy, memoize } from './memoize';
import { objectKeyOf, groupKindOf, KubeObject } from '../../../core/manifests/kube-object';

const byKind = indexBy((object: KubeObject) => [groupKindOf(object)]);
const byKey = memoize(
  (objects: readonly KubeObject[]) => new Map(objects.map((object) => [objectKeyOf(object), object])),
);

/** Returns the objects of a kind, such as `apps/StatefulSet`. */
export function objectsOfKind(kind: string, objects: readonly KubeObject[]): KubeObject[] {
  return byKind(objects, kind);
}

/** Returns the object with the same kind, namespace and name. */
export function findCounterpart(object: KubeObject, objects: readonly KubeObject[]): KubeObject | undefined {
  return byKey(objects).get(objectKeyOf(object));
}
