import { ApiObject } from 'cdk8s';

/**
 * Kinds that the tools must never delete. Deleting a CRD deletes all its custom resources, deleting a namespace deletes
 * all its objects, and deleting a claim or a volume deletes its data.
 */
const PROTECTED_KINDS = new Set([
  'apiextensions.k8s.io/CustomResourceDefinition',
  'core/Namespace',
  'core/PersistentVolumeClaim',
  'core/PersistentVolume',
]);

export function groupAndKind(object: ApiObject): string {
  return `${object.apiGroup}/${object.kind}`;
}

export function isCrd(object: ApiObject): boolean {
  return groupAndKind(object) === 'apiextensions.k8s.io/CustomResourceDefinition';
}

export function isNamespace(object: ApiObject): boolean {
  return groupAndKind(object) === 'core/Namespace';
}

/** Whether the tools must never delete the object. */
export function isProtectedFromDeletion(object: ApiObject): boolean {
  return PROTECTED_KINDS.has(groupAndKind(object));
}

/** Returns an annotation of the object's metadata, before any patch. */
export function findUnpatchedAnnotation(object: ApiObject, key: string): string | undefined {
  return object.metadata.toJson()?.annotations?.[key];
}
