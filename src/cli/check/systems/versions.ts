import { findKnownKind } from './known-kinds';
import { SoftwareVersions } from '../../../core/changes/transition';
import { annotationOf, KubeObject, labelOf } from '../../../core/manifests/kube-object';
import { STATE_VERSION_ANNOTATION, VERSION_ANNOTATION } from '../../../render/builtin/annotations/member-state';
import { NAME_LABEL } from '../../../render/builtin/names';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Path } from '../diff/path';

/** The versions of a system, and the name by which its supported upgrades are found. */
interface SystemSoftware extends SoftwareVersions {
  readonly system: string;
}

/**
 * Returns the versions that the members of a workload run, if the manifest contains them. An operator's custom resource
 * has fields for them, other objects have annotations.
 */
export function readSoftwareVersions(object: KubeObject | undefined): SystemSoftware | undefined {
  if (!object) return undefined;
  const declared = findKnownKind(object)?.software?.(object) ?? {
    system: labelOf(object, NAME_LABEL) ?? '',
    version: annotationOf(object, VERSION_ANNOTATION),
    stateVersion: annotationOf(object, STATE_VERSION_ANNOTATION),
  };
  const { system, version, stateVersion } = declared;
  return version === undefined ? undefined : { system, version, stateVersion };
}

/** Returns the differences of the version of the binaries. */
export function versionDifferences(object: KubeObject, remaining: Difference[]): Difference[] {
  return differencesUnder(remaining, versionPaths(object).version);
}

/** Returns the differences of the version of the stored data. */
export function stateVersionDifferences(object: KubeObject, remaining: Difference[]): Difference[] {
  return differencesUnder(remaining, versionPaths(object).stateVersion);
}

function versionPaths(object: KubeObject): { version: Path; stateVersion: Path } {
  const annotationPath = (name: string) => ['metadata', 'annotations', name];
  return (
    findKnownKind(object)?.versionPaths ?? {
      version: annotationPath(VERSION_ANNOTATION),
      stateVersion: annotationPath(STATE_VERSION_ANNOTATION),
    }
  );
}
