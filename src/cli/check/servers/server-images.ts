/*
 * Compares the images of a server that keeps its data.
 */

import { DataServer, ServerChange } from './servers';
import { SOFTWARE } from '../../../catalogue/systems';
import { findUpgradeValidator, judgePatchDowngrade } from '../../../catalogue/upgrades';
import { UpgradeProblem, UpgradeValidator } from '../../../core/changes/transition';
import { compareVersions } from '../../../core/props/version';
import { isLibraryObject } from '../../../render/builtin/library-objects';
import { findDistribution, Image } from '../../../support/model/read/image';

const MIGRATION_REMEDY = 'keep the image, or copy the data into a new installation with a dump or by replication';

function softwareName({ system, data: { family } }: DataServer): string {
  return family?.family.software ?? system.engine;
}

function findTransition({ previous, next }: ServerChange): UpgradeValidator | undefined {
  const [from, to] = [previous, next].map(softwareName);
  const software = SOFTWARE.get(to);
  if (from !== to) return software?.conversions?.[from];
  return isLibraryObject(next.pool.source) && software?.hasVersionAnnotations ? undefined : findUpgradeValidator(to);
}

/**
 * Returns the reasons why the new version can't use the data. A tag such as `4` stands for the latest minor version,
 * which is not known.
 */
export function versionObjections(change: ServerChange): UpgradeProblem[] {
  const [from, to] = [change.previous.data.version, change.next.data.version];
  if (from === undefined || to === undefined) return [];
  const isFloatingTag =
    [from, to].some((version) => !version.includes('.')) && Number.parseInt(from) === Number.parseInt(to);
  return isFloatingTag && softwareName(change.previous) === softwareName(change.next)
    ? []
    : (findTransition(change)?.({ version: from }, { version: to }) ?? []);
}

/** Whether the new image has other software, to which no upgrade leads. */
export function isAnotherServer(change: ServerChange): boolean {
  const { previous, next } = change;
  const areFamiliesKnown = previous.data.family !== undefined && next.data.family !== undefined;
  return (
    areFamiliesKnown && !isMirror(change) && softwareName(previous) !== softwareName(next) && !findTransition(change)
  );
}

/** Returns why the new image can't use the data of the old one, and what to do. */
export function findImageFamilyProblem(change: ServerChange): string | undefined {
  const { previous, next } = change;
  const [from, to] = [previous.data.family, next.data.family];
  if (isAnotherServer(change)) {
    return `${next.data.image.name} is another server than ${previous.data.image.name}, and may not read its data: ${MIGRATION_REMEDY}`;
  }
  if (from && to && !isMirror(change) && from.family.name !== to.family.name) {
    return `${to.family.name} may have another user, other folders, variables and extensions than ${from.family.name}, which wrote the data: ${MIGRATION_REMEDY}`;
  }
  return next.system.data.sortsByLibc ? findCLibraryProblem(previous.data.image, next.data.image) : undefined;
}

/**
 * Whether the new image is a mirror: only the registry or its path differs, and neither indicates another publisher.
 */
function isMirror({ previous: { data: previous }, next: { data: next } }: ServerChange): boolean {
  return (
    previous.image.name === next.image.name &&
    (!previous.family?.certain || !next.family?.certain || previous.family.family === next.family.family)
  );
}

/**
 * Returns the problem if the images have different C libraries. A tag that names no distribution uses the default at
 * its release, which is never Alpine.
 */
export function findCLibraryProblem(previous: Image, next: Image): string | undefined {
  const [from, to] = [previous, next].map(findDistribution);
  const differs =
    from !== to &&
    ((from !== undefined && to !== undefined) || (previous.name === next.name && [from, to].includes('Alpine')));
  if (!differs) return undefined;
  return (
    `the C library of ${to ?? 'the default image'} may sort text differently than that of ${from ?? 'the default image'}, which corrupts indexes: ` +
    'keep the distribution, or stop the clients, let this rule through, and run REINDEX DATABASE in each database'
  );
}

export function describePatchDowngrade(title: string, from: string, to: string): string {
  return `${title} does not promise that ${to} reads the data of ${from}: take a backup, and read the notes of the releases in between`;
}

/** Returns why the effect of another image on the data is not known. */
export function describeUnknownImageEffect(change: ServerChange): string | undefined {
  const {
    previous: { data: previous },
    next: { data: next, system },
  } = change;
  const remedy = 'check that it can use the data on the volume';
  if (previous.image.name === next.image.name && previous.image.tag === next.image.tag) return undefined;
  if (!previous.family || !next.family) {
    return `the image's name shows neither its version of ${system.title} nor its user and folders: ${remedy}`;
  }
  if (previous.version === undefined || next.version === undefined) {
    return `one of the tags names no version of ${system.title}: ${remedy}`;
  }
  if (judgePatchDowngrade(softwareName(change.next), previous.version, next.version) === 'unknown') {
    return describePatchDowngrade(system.title, previous.version, next.version);
  }
  if (findTransition(change)) return undefined;
  const [from, to] = [previous.version, next.version].map((version) =>
    [...version.split('.'), '0'].slice(0, 2).join('.'),
  );
  if (compareVersions(`${to}.0`, `${from}.0`) < 0) {
    return `${system.title} ${to} may not read the data of ${from}: read its notes on downgrades`;
  }
  return Number.parseInt(to) > Number.parseInt(from)
    ? `${system.title} may need steps between ${from} and ${to}: read its notes on upgrades`
    : undefined;
}
