import { Path, pathOf } from './path';
import { NarrowerSchema, narrower } from './schema/narrower';
import { KubeObject } from '../../core/manifests/kube-object';
import { at, Fields, mapsOf } from '../../core/manifests/value';

export const DEFINITION_KIND = 'apiextensions.k8s.io/CustomResourceDefinition';

const VERSIONS = pathOf('spec.versions');
const SCHEMA = pathOf('schema.openAPIV3Schema');

export function versionsOf(definition: KubeObject): Fields[] {
  return mapsOf(at(definition, ...VERSIONS));
}

export function versionPath({ name }: Fields): Path {
  return [...VERSIONS, `[${name}]`];
}

/** Returns the places where a version that is in use before and after the change has a narrower schema than before. */
export function narrowerIn(before: KubeObject, after: KubeObject): NarrowerSchema[] {
  const isUsed = (version: Fields) => version.served !== false || version.storage === true;
  return versionsOf(after)
    .filter(isUsed)
    .flatMap((version) => {
      const former = versionsOf(before).find((other) => other.name === version.name && isUsed(other));
      const path = [...versionPath(version), ...SCHEMA];
      return former ? narrowerThan(former, version).map((one) => ({ ...one, path: [...path, ...one.path] })) : [];
    });
}

/** Returns the places where the schema of one version is narrower than that of the other. */
export function narrowerThan(from: Fields, to: Fields): NarrowerSchema[] {
  return narrower(at(from, ...SCHEMA), at(to, ...SCHEMA));
}
