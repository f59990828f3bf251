import { apiGroupOf, isClusterScoped } from './kinds';
import { at, Fields } from './value';

/** An object as in its manifest. Only its kind and name are certain to exist. */
export interface KubeObject extends Fields {
  readonly apiVersion: string;
  readonly kind: string;
}

/** The identity of an object. An object in another version of its API is the same object. */
export interface ObjectName {
  readonly apiVersion: string;
  readonly kind: string;
  /** Undefined if the object has no namespace, or if its manifest doesn't specify it. */
  readonly namespace?: string;
  readonly name: string;
}

/** Kind with group, `apps/StatefulSet`; without one for the core group, `Service`. */
export function groupKindOf(object: KubeObject): string {
  const group = apiGroupOf(object.apiVersion, object.kind);
  return group === '' ? object.kind : `${group}/${object.kind}`;
}

export function objectNameOf(object: KubeObject): ObjectName {
  const namespace = at(object, 'metadata', 'namespace');
  const isNamespaced = namespace !== undefined && namespace !== '' && !isClusterScoped(groupKindOf(object));
  return {
    apiVersion: object.apiVersion,
    kind: object.kind,
    ...(isNamespaced && { namespace: String(namespace) }),
    name: String(at(object, 'metadata', 'name')),
  };
}

/** Returns the same key for an object before and after a change. */
export function objectKeyOf(object: KubeObject): string {
  const { namespace = '', name } = objectNameOf(object);
  return JSON.stringify([groupKindOf(object), namespace, name]);
}

/** Formats the name of an object: `StatefulSet orders/events-broker`. */
export function formatObjectName({ kind, namespace, name }: ObjectName): string {
  return `${kind} ${namespace === undefined ? '' : `${namespace}/`}${name}`;
}

export function labelOf(object: KubeObject | undefined, label: string): string | undefined {
  const value = at(object, 'metadata', 'labels', label);
  return value === undefined ? undefined : String(value);
}

export function annotationOf(object: KubeObject | undefined, annotation: string): string | undefined {
  const value = at(object, 'metadata', 'annotations', annotation);
  return value === undefined ? undefined : String(value);
}

/** The annotation that marks patched objects. */
export const PATCHED_ANNOTATION = 'cdk8s-data/patched';

export function namespaceOf(object: KubeObject): string {
  return objectNameOf(object).namespace ?? '';
}

/** Returns an object with further annotations. */
export function withAnnotations<T extends Fields>(object: T, annotations: Record<string, string>): T {
  if (Object.keys(annotations).length === 0) return object;
  return {
    ...object,
    metadata: { ...object.metadata, annotations: { ...object.metadata?.annotations, ...annotations } },
  };
}
