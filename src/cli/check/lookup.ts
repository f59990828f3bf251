import { indexed, once } from './once';
import { keyOf, kindOf, KubeObject } from '../../core/manifests/kube-object';

const byKind = once((objects: readonly KubeObject[]) => indexed(objects, (object) => [kindOf(object)]));
const byKey = once((objects: readonly KubeObject[]) => new Map(objects.map((object) => [keyOf(object), object])));

/** Returns the objects of a kind, such as `apps/StatefulSet`. */
export function ofKind(kind: string, objects: readonly KubeObject[]): KubeObject[] {
  return byKind(objects).get(kind) ?? [];
}

/** Returns the object with the same kind, namespace and name. */
export function counterpartOf(object: KubeObject, objects: readonly KubeObject[]): KubeObject | undefined {
  return byKey(objects).get(keyOf(object));
}
