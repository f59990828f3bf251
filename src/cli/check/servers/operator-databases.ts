import { describePatchDowngrade, findCLibraryProblem } from './server-images';
import { RESOURCES, SERVERS } from '../../../catalogue/systems';
import { findUpgradeValidator, judgePatchDowngrade } from '../../../catalogue/upgrades';
import { UpgradeProblem } from '../../../core/changes/transition';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at } from '../../../core/manifests/value';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { parseImage } from '../../../support/model/read/image';
import { parseDatabaseImage } from '../../../systems/database-images';
import { Change } from '../diff/manifest-diff';
import { Path, parseFieldPath } from '../diff/path';

/** A database and the field that sets its version. */
interface Database {
  readonly path: Path;
  readonly system: string;
  readonly version: string;
  /** How its operator upgrades to another major version. */
  readonly upgradeAdvice?: string;
}

/** A change between two versions that the stored data does not support. */
interface UnsupportedStep {
  readonly path: Path;
  readonly problems: UpgradeProblem[];
}

/** Returns the databases of a custom resource with a version change that their data does not support. */
export function unsupportedVersionSteps(before: KubeObject, after: KubeObject): UnsupportedStep[] {
  return pairDatabases(before, after).flatMap(([previous, next]) => {
    const objections = findUpgradeValidator(next.system)?.(previous, next) ?? [];
    return objections.length > 0
      ? [{ path: next.path, problems: objections.map((one) => withOperatorAdvice(one, previous, next)) }]
      : [];
  });
}

/** Returns the fields of a custom resource with a lower patch version that may not read the data. */
export function unknownPatchDowngrades({ before, after }: Change): { path: Path; remedy: string }[] {
  if (!before || !after) return [];
  return pairDatabases(before, after)
    .filter(([previous, next]) => judgePatchDowngrade(next.system, previous.version, next.version) === 'unknown')
    .map(([previous, { path, system, version }]) => {
      const title = SERVERS.get(system)?.model.title ?? system;
      return { path, remedy: describePatchDowngrade(title, previous.version, version) };
    });
}

function pairDatabases(before: KubeObject, after: KubeObject): [Database, Database][] {
  const previousDatabases = readDatabases(before);
  return readDatabases(after).flatMap((next): [Database, Database][] => {
    const previous = previousDatabases.find(
      ({ path, system }) => path.join('\n') === next.path.join('\n') && system === next.system,
    );
    return previous ? [[previous, next]] : [];
  });
}

/** Returns the images of a custom resource that get another C library, if their database depends on it. */
export function cLibraryChanges({ before, after }: Change): { path: Path; remedy?: string }[] {
  if (!before || !after || isLibraryObject(after)) return [];
  return readDatabases(after)
    .filter(({ system }) => SERVERS.get(system)?.model.data.sortsByLibc)
    .filter(({ path }) => at(before, ...path) !== undefined)
    .map(({ path }) => ({
      path,
      remedy: findCLibraryProblem(parseImage(at(before, ...path)), parseImage(at(after, ...path))),
    }));
}

/** Replaces the general advice by that of the operator if the operator upgrades the data. No operator downgrades it. */
function withOperatorAdvice(objection: UpgradeProblem, previous: Database, next: Database): UpgradeProblem {
  const isUpgrade = Number.parseFloat(next.version) > Number.parseFloat(previous.version);
  return isUpgrade && next.upgradeAdvice !== undefined
    ? { ...objection, expected: 'a planned upgrade to another major version', change: next.upgradeAdvice }
    : objection;
}

function readDatabases(object: KubeObject): Database[] {
  const fields = RESOURCES.get(groupKindOf(object))?.versions ?? [];
  return fields.flatMap(({ path, system, upgradeAdvice }): Database[] => {
    const value = at(object, ...parseFieldPath(path));
    const found = parseDatabaseField(system, value);
    return found ? [{ ...found, path: parseFieldPath(path), upgradeAdvice }] : [];
  });
}

function parseDatabaseField(system: Database['system'] | undefined, value: unknown) {
  if (system === undefined) return parseDatabaseImage(value);
  return value === undefined ? undefined : { system, version: String(value) };
}
