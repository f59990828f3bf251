/*
 * Compares the folders in which a server looks for its data.
 */

import { posix } from 'path';
import { containerDifferences, podSpecPath, DataServer, ServerChange, formatServerWorkload } from './servers';
import { kindAndName } from '../../../support/model/words';
import { DataFolder, isFolderDurable } from '../../model/read/data';
import { differencesUnder } from '../diff/change';
import { Difference } from '../diff/difference';
import { Change } from '../diff/manifest-diff';
import { configDataDifferences } from '../workloads/configuration';

/** Formats a folder with its volume: `/pgdata of claim orders`. */
function formatDataLocation({ path, mount }: DataFolder): string {
  return mount
    ? `${posix.join('/', mount.subPath, path.slice(mount.path.length)).replace(/(?<=.)\/$/, '')} of ${mount.volumeId}`
    : path;
}

/** Whether the server is known to use the same folders of the same volumes. */
export function keepsFolders({ previous, next }: ServerChange): boolean {
  const [before, after] = [previous, next].map(({ data }) => data.folders.map(formatDataLocation).join('\n'));
  return before !== '' && before === after;
}

/** Returns why the server starts without its data, and what to do. */
export function describeLostFolder({ previous, next }: ServerChange): string | undefined {
  const startsEmpty = `so the server of ${formatServerWorkload(next)} starts empty`;
  if (next.inMemory) return undefined;
  if (next.pool.storage.value === 'pod') {
    return `${next.pool.misplaced?.reason ?? 'no persistent volume holds the data'}, ${startsEmpty}: keep the folder and its mount`;
  }
  const identityProblem = describeIdentityChange({ previous, next });
  if (identityProblem) return identityProblem;
  const [first] = previous.data.folders;
  if (first && next.data.folders.length === 0) {
    const isUnmounted =
      next.data.presumedFolder === first.path &&
      next.data.mount !== undefined &&
      !`${next.data.mount.path}/`.startsWith(`${first.path}/`);
    return isUnmounted ? `no volume is mounted at ${first.path} any more, ${startsEmpty}: keep the mount` : undefined;
  }
  const locations = next.data.folders.filter(isFolderDurable).map(formatDataLocation);
  const abandoned = previous.data.folders.map(formatDataLocation).find((place) => !locations.includes(place));
  return (
    abandoned &&
    `the data is in ${abandoned}, but the server looks in ${locations.join(' and ')}, ${startsEmpty}: keep the folder and its mount, or stop the server, move the data, and then let this rule through`
  );
}

/**
 * Returns the problem if the name to which the data belongs changes. Names with an unresolved variable are not
 * compared.
 */
function describeIdentityChange({ previous, next }: ServerChange): string | undefined {
  const [before, after] = [previous.data.identity, next.data.identity];
  if (!before || !after || before.value === after.value || `${before.value}${after.value}`.includes('$')) {
    return undefined;
  }
  return (
    `the data belongs to the ${before.title} ${before.value}, so as ${after.value} the server of ${formatServerWorkload(next)} ` +
    `${after.effectOfRename}: keep the ${before.title}, or move the data to a new server`
  );
}

/** Returns why it is not known whether the server finds its data. */
export function describeUnknownFolder({ previous, next }: ServerChange): string | undefined {
  const [before, after] = [previous.data.identity, next.data.identity];
  if (before?.value !== after?.value && previous.data.family?.family === next.data.family?.family) {
    return `the manifests don't show whether the server of ${formatServerWorkload(next)} keeps its ${(before ?? after)?.title}, to which its data belongs: check that`;
  }
  const locationKey = ({ data: { presumedFolder, mount } }: DataServer) =>
    [presumedFolder, mount?.path, mount?.volumeId].join('\n');
  if (
    next.inMemory ||
    (previous.data.folders.length > 0 && next.data.folders.length > 0) ||
    locationKey(previous) === locationKey(next)
  ) {
    return undefined;
  }
  return `the manifests don't show in which folder the server of ${formatServerWorkload(next)} keeps its data: check that it still finds the data on ${previous.data.mount?.volumeId}`;
}

/** Returns the differences of an object that can have moved the folder of a server. */
export function folderDifferences(servers: ServerChange, change: Change, remaining: Difference[]): Difference[] {
  const { previous, next } = servers;
  if (change.after !== next.pool.source) {
    const settings = [previous, next]
      .flatMap(({ data }) => [...data.folders, ...(data.identity ? [data.identity] : [])])
      .map(({ field }) => field)
      .filter(({ object }) => object === kindAndName(change.after!));
    return configDataDifferences(change, remaining).filter(
      ({ path }) => path.length === 1 || settings.some((field) => field.path === path[1]),
    );
  }
  const identityChanges =
    previous.data.identity?.value === next.data.identity?.value ? [] : identityDifferences(servers, remaining);
  if (identityChanges.length > 0) return identityChanges;
  const variables = next.system.data.folders
    .flatMap((folder) => folder.variables ?? [])
    .map((name) => ['env', `[${name}]`]);
  const isWholeEnvList = ({ path }: Difference) => path[path.length - 1] === 'env';
  const direct = containerDifferences(servers, remaining, ...variables, ['volumeMounts'], ['command'], ['args']);
  const indirect = [
    ...containerDifferences(servers, remaining, ['env']).filter(isWholeEnvList),
    ...containerDifferences(servers, remaining, ['envFrom'], ['image']),
    ...differencesUnder(remaining, [...podSpecPath(next.pool.source), 'volumes']),
  ];
  return direct.length > 0 ? direct : indirect;
}

/**
 * Returns the differences that can have changed the name to which the data belongs. Its variables may refer to any
 * other variable.
 */
function identityDifferences(servers: ServerChange, remaining: Difference[]): Difference[] {
  const { pool, system } = servers.next;
  const variables = (system.data.identity?.variables ?? []).map((name) => ['env', `[${name}]`]);
  const direct = [
    ...containerDifferences(servers, remaining, ...variables),
    ...['hostname', 'hostNetwork'].flatMap((key) => differencesUnder(remaining, [...podSpecPath(pool.source), key])),
  ];
  return direct.length > 0 ? direct : containerDifferences(servers, remaining, ['env']);
}
