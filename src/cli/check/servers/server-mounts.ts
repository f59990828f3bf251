/*
 * Compares the mounts from which a server gets its configuration, scripts and passwords.
 */

import { ServerEffect } from './effects';
import { DataServer, inventoryOf, podSpecPath, ServerChange } from './servers';
import { Effect } from '../../../core/changes/known-kind';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, asMaps, Fields, isDeepEqual, scalarText } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { isUnrelatedFile } from '../../../support/model/read/setting-list';
import { mayConfigure, readDataEntries } from '../../../support/model/read/setting-sources';
import { podSpecOf } from '../../../support/model/read/workload';
import { ManifestDiff } from '../diff/manifest-diff';

/** The volume at a path. */
interface MountedFiles {
  /** `ConfigMap db`, or the type of another volume. */
  readonly origin: string;
  /** The part of the content that is not compared setting by setting. Undefined if the input lacks it. */
  readonly secretValues?: Record<string, string>;
  /** Whether it may have settings that the input lacks. */
  readonly hidesSettings: boolean;
}

/** Returns an effect for each path whose files are removed, or replaced by unknown ones. */
export function mountEffects({ previous, next }: ServerChange, diff: ManifestDiff): ServerEffect[] {
  const { source } = next.pool;
  if (isLibraryObject(source) || previous.pool.storage.value === 'pod') return [];
  const [before, after] = [readMountedFiles(previous, diff.previous), readMountedFiles(next, diff.next)];
  return [...new Set([...before.keys(), ...after.keys()])]
    .filter((path) => !isUnrelatedFile(path) && !keepsFiles(before.get(path), after.get(path)))
    .map((path) => ({
      object: source,
      path: [...podSpecPath(source), 'containers', `[${next.container.name}]`, 'volumeMounts', `[${path}]`],
      was: before.get(path)?.origin,
      is: after.get(path)?.origin,
      effect: Effect.NOT_KNOWN,
      remedy: `${path}: check that the server still finds its settings, scripts and passwords`,
    }));
}

function keepsFiles(previous: MountedFiles | undefined, next: MountedFiles | undefined): boolean {
  if (!previous || !next) return next !== undefined && !next.hidesSettings;
  if (previous.origin === next.origin) return true;
  return previous.secretValues !== undefined && isDeepEqual(previous.secretValues, next.secretValues);
}

/** The volumes that end with their pod. Other rules judge the mounts of those with data. */
const FILE_VOLUMES = ['configMap', 'secret', 'projected', 'emptyDir'];

function readMountedFiles(
  { container, pool: { source } }: DataServer,
  objects: readonly KubeObject[],
): Map<string, MountedFiles> {
  const readVolume = (volume: Fields, type: string): MountedFiles => {
    const name = scalarText(at(volume, 'configMap', 'name') ?? at(volume, 'secret', 'secretName'));
    if (name === undefined) return { origin: type, hidesSettings: false };
    const kind = type === 'secret' ? 'Secret' : 'ConfigMap';
    const holder = inventoryOf(objects).findByName(kind, name, source);
    const entries = holder && readDataEntries(holder).filter(({ isOpaque }) => isOpaque);
    return {
      origin: `${kind} ${name}`,
      secretValues: entries && Object.fromEntries(entries.map((entry) => [entry.name, entry.text])),
      hidesSettings: !holder && mayConfigure(kind, name),
    };
  };
  return new Map(
    asMaps(container.volumeMounts).flatMap(({ name, mountPath }): [string, MountedFiles][] => {
      const volume = asMaps(podSpecOf(source).volumes).find((one) => one.name === name);
      const type = FILE_VOLUMES.find((key) => volume !== undefined && key in volume);
      return volume && type ? [[String(mountPath).replace(/\/$/, ''), readVolume(volume, type)]] : [];
    }),
  );
}
