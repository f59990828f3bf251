/*
 * Reads the records of the program from the files of the compared manifests.
 */

import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { memoize } from '../../../core/manifests/lookups';
import {
  objectDigest,
  parseProgramRecord,
  ProgramRecord,
  RecordedCall,
  RecordedObject,
  recordedName,
} from '../../../core/manifests/program-record';
import { ManifestFile } from '../../../core/manifests/read/manifests';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { originsOf } from '../../repository/source-locations';

/** An object of the manifests, and what the record of its file says about it. */
export interface WrittenObject {
  readonly manifest: KubeObject;
  readonly recorded?: RecordedObject;
}

/** One side of an environment. */
export interface WrittenProgram {
  /** The version of the library. Undefined if no file has a record. */
  readonly library?: string;
  /** Whether it has objects of this library, but no record. */
  readonly lacksRecord: boolean;
  /** The calls of each construct, by its name. */
  readonly constructs: ReadonlyMap<string, readonly RecordedCall[]>;
  /** By their `recordedName()`. */
  readonly objects: ReadonlyMap<string, WrittenObject>;
}

const recordOf = memoize(({ text }: ManifestFile) => parseProgramRecord(text));
const recordedObjectsOf = memoize(({ objects }: ProgramRecord) => new Map(objects.map((one) => [one.object, one])));

function findRecord(manifest: KubeObject): ProgramRecord | undefined {
  return originsOf(manifest)
    .map(({ file }) => recordOf(file))
    .find(Boolean);
}

export function hasRecord(manifest: KubeObject): boolean {
  return findRecord(manifest) !== undefined;
}

export function readProgram(manifests: readonly KubeObject[]): WrittenProgram {
  const records = new Set<ProgramRecord>();
  const objects = new Map<string, WrittenObject>();
  for (const manifest of manifests) {
    const [name, record] = [recordedName(objectNameOf(manifest)), findRecord(manifest)];
    if (record) records.add(record);
    objects.set(name, { manifest, recorded: record && recordedObjectsOf(record).get(name) });
  }
  const constructs = new Map<string, RecordedCall[]>();
  for (const call of [...records].flatMap(({ calls }) => calls)) {
    const calls = constructs.get(call.construct);
    // each chart repeats its platform
    if (calls && call.methods) calls.push(call);
    if (!calls) constructs.set(call.construct, [call]);
  }
  const library = [...records][0]?.library;
  return { library, lacksRecord: records.size === 0 && manifests.some(isLibraryObject), constructs, objects };
}

/** Whether the library has written the object, and nothing has changed it since. */
export const isAsSynthesized = memoize(
  ({ manifest, recorded }: WrittenObject) => recorded?.digest === objectDigest(manifest),
);
