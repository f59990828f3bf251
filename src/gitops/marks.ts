import { ApiObject } from 'cdk8s';

/**
 * Kinds that the tools must never delete. Deleting a CRD deletes all its custom resources, deleting a namespace deletes all its objects, and deleting
 * a claim or a volume deletes its data.
 */
const KEPT = new Set([
  'apiextensions.k8s.io/CustomResourceDefinition',
  'core/Namespace',
  'core/PersistentVolumeClaim',
  'core/PersistentVolume',
]);

export function kindOf(object: ApiObject): string {
  return `${object.apiGroup}/${object.kind}`;
}

export function isDefinition(object: ApiObject): boolean {
  return kindOf(object) === 'apiextensions.k8s.io/CustomResourceDefinition';
}

export function isNamespace(object: ApiObject): boolean {
  return kindOf(object) === 'core/Namespace';
}

/** Whether the tools must never delete the object. */
export function isKept(object: ApiObject): boolean {
  return KEPT.has(kindOf(object));
}

/** Returns an annotation of the object's metadata, before any patch. */
export function annotation(object: ApiObject, key: string): string | undefined {
  return object.metadata.toJson()?.annotations?.[key];
}
