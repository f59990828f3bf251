import { SchemaRestriction, schemaRestrictions } from './restrictions';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMaps } from '../../../core/manifests/value';
import { Path, parseFieldPath } from '../diff/path';

export const CRD_KIND = 'apiextensions.k8s.io/CustomResourceDefinition';

const VERSIONS_PATH = parseFieldPath('spec.versions');
const SCHEMA_PATH = parseFieldPath('schema.openAPIV3Schema');

export function crdVersions(crd: KubeObject): Fields[] {
  return asMaps(at(crd, ...VERSIONS_PATH));
}

export function versionPath({ name }: Fields): Path {
  return [...VERSIONS_PATH, `[${name}]`];
}

/** Returns the places where a version that is in use before and after the change has a narrower schema than before. */
export function crdRestrictions(before: KubeObject, after: KubeObject): SchemaRestriction[] {
  const isUsed = (version: Fields) => version.served !== false || version.storage === true;
  return crdVersions(after)
    .filter(isUsed)
    .flatMap((version) => {
      const former = crdVersions(before).find((other) => other.name === version.name && isUsed(other));
      const path = [...versionPath(version), ...SCHEMA_PATH];
      return former
        ? versionRestrictions(former, version).map((one) => ({ ...one, path: [...path, ...one.path] }))
        : [];
    });
}

/** Returns the places where the schema of one version is narrower than that of the other. */
export function versionRestrictions(from: Fields, to: Fields): SchemaRestriction[] {
  return schemaRestrictions(at(from, ...SCHEMA_PATH), at(to, ...SCHEMA_PATH));
}
