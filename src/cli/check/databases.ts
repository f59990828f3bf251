import { isOurs } from './ours';
import { Path, pathOf } from './path';
import { libraryProblem } from './server-images';
import { Change } from './world';
import { DATABASE_FIELDS } from '../../catalogue/database-fields';
import { TRANSITIONS } from '../../catalogue/transitions';
import { Objection } from '../../core/changes/transition';
import { kindOf, KubeObject } from '../../core/manifests/kube-object';
import { at } from '../../core/manifests/value';
import { databaseOf } from '../../systems/database-images';
import { imageOf } from '../survives/read/image';
import { SYSTEMS } from '../survives/systems';

/** A database and the field that sets its version. */
interface Database {
  readonly path: Path;
  readonly system: string;
  readonly version: string;
  /** How its operator upgrades to another major version. */
  readonly upgrade?: string;
}

/** A change between two versions that the stored data does not support. */
interface RefusedStep {
  readonly path: Path;
  readonly objections: Objection[];
}

/** Returns the databases of a custom resource with a version change that their data does not support. */
export function refusedSteps(before: KubeObject, after: KubeObject): RefusedStep[] {
  const former = databasesIn(before);
  return databasesIn(after).flatMap((is) => {
    const was = former.find(({ path, system }) => path.join('\n') === is.path.join('\n') && system === is.system);
    const objections = was && Object.hasOwn(TRANSITIONS, is.system) ? TRANSITIONS[is.system](was, is) : [];
    return was && objections.length > 0
      ? [{ path: is.path, objections: objections.map((one) => byOperator(one, was, is)) }]
      : [];
  });
}

/** Returns the images of a custom resource that get another C library, if their database depends on it. */
export function otherLibraries({ before, after }: Change): { path: Path; todo?: string }[] {
  if (!before || !after || isOurs(after)) return [];
  return databasesIn(after)
    .filter(({ system }) => SYSTEMS.some(({ engine, data }) => engine === system && data.sortsByLibrary))
    .filter(({ path }) => at(before, ...path) !== undefined)
    .map(({ path }) => ({ path, todo: libraryProblem(imageOf(at(before, ...path)), imageOf(at(after, ...path))) }));
}

/** Replaces the general advice by that of the operator if the operator upgrades the data. No operator downgrades it. */
function byOperator(objection: Objection, was: Database, is: Database): Objection {
  const isUpgrade = Number.parseFloat(is.version) > Number.parseFloat(was.version);
  return isUpgrade && is.upgrade !== undefined
    ? { ...objection, expected: 'a planned upgrade to another major version', change: is.upgrade }
    : objection;
}

function databasesIn(object: KubeObject): Database[] {
  const fields = Object.hasOwn(DATABASE_FIELDS, kindOf(object)) ? DATABASE_FIELDS[kindOf(object)] : [];
  return fields.flatMap(({ path, system, upgrade }): Database[] => {
    const value = at(object, ...pathOf(path));
    const found = databaseInField(system, value);
    return found ? [{ ...found, path: pathOf(path), upgrade }] : [];
  });
}

function databaseInField(system: Database['system'] | undefined, value: unknown) {
  if (system === undefined) return databaseOf(value);
  return value === undefined ? undefined : { system, version: String(value) };
}
