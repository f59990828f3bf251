import { under } from './change';
import { Difference } from './difference';
import { knownKind } from './known-kinds';
import { Path } from './path';
import { Software } from '../../core/changes/transition';
import { annotationOf, KubeObject, labelOf } from '../../core/manifests/kube-object';
import { NAME_LABEL } from '../../render/builtin/names';
import { STATE_VERSION_ANNOTATION, VERSION_ANNOTATION } from '../../render/builtin/remembered';

/** The versions of a system, and the name by which its supported upgrades are found. */
interface SystemSoftware extends Software {
  readonly system: string;
}

/**
 * Returns the versions that the members of a workload run, if the manifest contains them. An operator's custom resource has fields for them,
 * other objects have annotations.
 */
export function softwareOf(object: KubeObject | undefined): SystemSoftware | undefined {
  if (!object) return undefined;
  const said = knownKind(object)?.software?.(object) ?? {
    system: labelOf(object, NAME_LABEL) ?? '',
    version: annotationOf(object, VERSION_ANNOTATION),
    stateVersion: annotationOf(object, STATE_VERSION_ANNOTATION),
  };
  const { system, version, stateVersion } = said;
  return version === undefined ? undefined : { system, version, stateVersion };
}

/** Returns the differences of the version of the binaries. */
export function versionFields(object: KubeObject, open: Difference[]): Difference[] {
  return under(open, pathsOf(object).version);
}

/** Returns the differences of the version of the stored data. */
export function stateVersionFields(object: KubeObject, open: Difference[]): Difference[] {
  return under(open, pathsOf(object).stateVersion);
}

function pathsOf(object: KubeObject): { version: Path; stateVersion: Path } {
  const annotation = (name: string) => ['metadata', 'annotations', name];
  return (
    knownKind(object)?.versionPaths ?? {
      version: annotation(VERSION_ANNOTATION),
      stateVersion: annotation(STATE_VERSION_ANNOTATION),
    }
  );
}
