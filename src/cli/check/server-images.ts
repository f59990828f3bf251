/*
 * Compares the images of a server that keeps its data.
 */

import { isOurs } from './ours';
import { Server, ServerChange } from './servers';
import { CONVERSIONS, DATABASE_TRANSITIONS } from '../../catalogue/database-transitions';
import { TRANSITIONS } from '../../catalogue/transitions';
import { Objection, Transition } from '../../core/changes/transition';
import { compareVersions } from '../../core/props/version';
import { distributionOf, Image } from '../survives/read/image';

const MIGRATE = 'keep the image, or copy the data into a new installation with a dump or by replication';

function softwareOf({ system, data: { family } }: Server): string {
  return family?.family.software ?? system.engine;
}

function transitionOf({ was, is }: ServerChange): Transition | undefined {
  const [from, to] = [was, is].map(softwareOf);
  const steps = from === to ? versionTransitions(is) : CONVERSIONS;
  const key = from === to ? to : `${from} to ${to}`;
  return Object.hasOwn(steps, key) ? steps[key] : undefined;
}

function versionTransitions(server: ServerChange['is']) {
  // the systems of this library record their versions in annotations, which have the findings
  return isOurs(server.pool.source) ? DATABASE_TRANSITIONS : TRANSITIONS;
}

/** Returns the reasons why the new version can't use the data. A tag such as `4` stands for the latest minor version, which is not known. */
export function versionObjections(change: ServerChange): Objection[] {
  const [from, to] = [change.was.data.version, change.is.data.version];
  if (from === undefined || to === undefined) return [];
  const floats = [from, to].some((version) => !version.includes('.')) && Number.parseInt(from) === Number.parseInt(to);
  return floats && softwareOf(change.was) === softwareOf(change.is)
    ? []
    : (transitionOf(change)?.({ version: from }, { version: to }) ?? []);
}

/** Returns why the new image can't use the data of the old one, and what to do. */
export function familyProblem(change: ServerChange): string | undefined {
  const { was, is } = change;
  const [from, to] = [was.data.family, is.data.family];
  if (from && to && !isMirror(change)) {
    if (softwareOf(was) !== softwareOf(is) && !transitionOf(change)) {
      return `${is.data.image.name} is another server than ${was.data.image.name}, and may not read its data: ${MIGRATE}`;
    }
    if (from.family.name !== to.family.name) {
      return `${to.family.name} may have another user, other folders, variables and extensions than ${from.family.name}, which wrote the data: ${MIGRATE}`;
    }
  }
  return is.system.data.sortsByLibrary ? libraryProblem(was.data.image, is.data.image) : undefined;
}

/** Only the registry or its folders differ, and they don't show another publisher. */
function isMirror({ was: { data: was }, is: { data: is } }: ServerChange): boolean {
  return (
    was.image.name === is.image.name &&
    (!was.family?.certain || !is.family?.certain || was.family.family === is.family.family)
  );
}

/** A tag without a distribution has the default of its time, which is never Alpine. */
export function libraryProblem(was: Image, is: Image): string | undefined {
  const [from, to] = [was, is].map(distributionOf);
  const differs =
    from !== to &&
    ((from !== undefined && to !== undefined) || (was.name === is.name && [from, to].includes('Alpine')));
  if (!differs) return undefined;
  return (
    `the C library of ${to ?? 'the default image'} may sort text differently than that of ${from ?? 'the default image'}, which corrupts indexes: ` +
    'keep the distribution, or run REINDEX DATABASE in each database after the change, before clients write'
  );
}

/** Returns why the effect of another image on the data is not known. */
export function imageDoubt(change: ServerChange): string | undefined {
  const {
    was: { data: was },
    is: { data: is, system },
  } = change;
  const check = 'check that it can use the data on the volume';
  if (was.image.name === is.image.name && was.image.tag === is.image.tag) return undefined;
  if (!was.family || !is.family) {
    return `the image's name shows neither its version of ${system.title} nor its user and folders: ${check}`;
  }
  if (was.version === undefined || is.version === undefined) {
    return `one of the tags names no version of ${system.title}: ${check}`;
  }
  if (transitionOf(change)) return undefined;
  const [from, to] = [was.version, is.version].map((version) => [...version.split('.'), '0'].slice(0, 2).join('.'));
  if (compareVersions(`${to}.0`, `${from}.0`) < 0) {
    return `${system.title} ${to} may not read the data of ${from}: read its notes on downgrades`;
  }
  return Number.parseInt(to) > Number.parseInt(from)
    ? `${system.title} may need steps between ${from} and ${to}: read its notes on upgrades`
    : undefined;
}
