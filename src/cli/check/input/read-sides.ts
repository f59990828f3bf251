/*
 * Reads the previous and the new manifests in the same way, so that their environments can be compared.
 */

import { dirname, join, relative } from 'path';
import { RenderScope } from './render-scope';
import { Side, SideName, Sides } from './sides';
import { isSameInput, tryStat } from '../../../core/manifests/read/folder';
import { UsageError, throwUsageError } from '../../../core/manifests/read/usage-error';
import { ChartOptions } from '../../repository/chart-options';
import { readTextFile, withFileCache } from '../../repository/file-cache';
import { copyFromCommit, openCommit } from '../../repository/git';
import { Obstacle } from '../../repository/obstacle';
import { ReadOptions, readRepository } from '../../repository/repository';
import { originsOf } from '../../repository/source-locations';
import { inTemporaryFolder, ToolOutputCache } from '../../repository/tools';
import { hasUnchangedManifests } from '../../repository/unchanged';
import { Arguments } from '../arguments';

/** `omitsUnaffected`: whether a comparison with a commit may omit the manifests that the change can't affect. */
export function readSides(
  {
    previous,
    next,
    isCommit,
    charts,
    exclude,
  }: Pick<Arguments, 'previous' | 'next' | 'isCommit' | 'charts' | 'exclude'>,
  omitsUnaffected: boolean = false,
): Sides {
  if (!isCommit) {
    if (isSameInput(previous, next)) {
      throwUsageError(
        next,
        'new manifests',
        'the previous manifests',
        'two sets of manifests',
        'use a copy of the previous manifests for --previous, such as a git worktree of the deployed commit',
      );
    }
    return withFileCache(() => readBothSides(previous, next, { charts, exclude }, (file) => file));
  }
  const base = openCommit(previous, next);
  if (omitsUnaffected && hasUnchangedManifests(base)) return { before: emptySide(next), after: emptySide(next) };
  const scope = omitsUnaffected ? new RenderScope(charts?.pullsNamed === true) : undefined;
  const options = { isRepository: true, excluded: base.findUntrackedReason, charts, exclude };
  return inTemporaryFolder((folder) => {
    const path = copyFromCommit(base, folder);
    try {
      return withFileCache(() => readBothSides(path, next, options, (file) => join(next, relative(path, file)), scope));
    } catch (error) {
      if (error instanceof UsageError) error.message = error.message.replaceAll(`${folder}/`, `${previous}:`);
      throw error;
    }
  });
}

function emptySide(input: string): Side {
  const repository = readRepository([], { use: 'new manifests' });
  return { ...repository, input, isPartial: true, relativePath: (path) => path, displayPath: (file) => file };
}

/**
 * Reads both inputs, and reads them again until both sides render the same kustomizations and charts and follow the
 * same owners, and until the scope has all that the change can affect.
 */
function readBothSides(
  previous: string,
  next: string,
  { excluded, ...options }: Pick<ReadOptions, 'isRepository' | 'excluded' | 'charts' | 'exclude'>,
  previousDisplayPath: (file: string) => string,
  scope?: RenderScope,
): Sides {
  const unfollowed = new Map<string, Obstacle>();
  // a kustomization may have become a base of another one, and one that is not rendered is replaced by its bases
  const [wanted, unwanted] = [new Set<string>(), new Set<string>()];
  const shared = {
    ...options,
    outputs: new ToolOutputCache(),
    withoutRandom: true,
    unfollowed,
    aliases: [next, previous],
  };
  const readSide = (name: SideName, sideOptions: ReadOptions, last: Side | undefined): Side => {
    // standard input can be read only once
    if (last && last.isRenderedByName.size + last.obstaclesBySource.size === 0) return last;
    const input = name === 'before' ? previous : next;
    const [alwaysRendered, neverRendered] = [wanted, unwanted].map(
      (names) => new Set([...names].map((path) => dirname(join(input, path, '*')))),
    );
    const isFolder = input !== '-' && tryStat(input)?.isDirectory();
    const relativePath = (path: string) => (isFolder ? relative(input, path) : '*');
    const omission = scope && { omits: scope.startReading(name), relativePath };
    return {
      ...readRepository([input], { ...shared, ...sideOptions, alwaysRendered, neverRendered, omission }),
      input,
      isPartial: scope?.omitsAny,
      relativePath,
      displayPath: name === 'before' ? previousDisplayPath : (file) => file,
    };
  };
  let sides: Sides | undefined;
  for (;;) {
    const before = readSide('before', { use: '--previous', toleratesBrokenValues: true }, sides?.before);
    const charts = withPreviousRepositories(before, options.charts);
    sides = { before, after: readSide('after', { use: 'new manifests', excluded, charts }, sides?.after) };
    if (scope?.widen(sides)) continue;
    const sizeBefore = wanted.size + unwanted.size + unfollowed.size;
    for (const [key, previousObstacles] of before.obstaclesBySource) {
      const obstacles = sides.after.obstaclesBySource.get(key) ?? previousObstacles;
      if (obstacles.length !== previousObstacles.length) unfollowed.set(key, obstacles[0] ?? previousObstacles[0]);
    }
    const [was, is] = [before, sides.after].map(
      (side) => new Map([...side.isRenderedByName].map(([name, isRendered]) => [side.relativePath(name), isRendered])),
    );
    for (const name of new Set([...was.keys(), ...is.keys()])) {
      if (was.get(name) !== is.get(name)) (was.has(name) && is.has(name) ? unwanted : wanted).add(name);
    }
    if (wanted.size + unwanted.size + unfollowed.size === sizeBefore) {
      return { before, after: { ...sides.after, changedFiles: changedSourceFiles(sides) } };
    }
  }
}

function changedSourceFiles({ before, after }: Sides): Set<string> {
  const texts = new Map(
    after.environments
      .filter(({ renderedFrom }) => renderedFrom !== undefined)
      .flatMap(({ objects }) => objects.flatMap(originsOf))
      .map(({ file }) => [after.relativePath(file.name), file.text]),
  );
  const isChanged = (path: string) => {
    const previous = join(before.input, path);
    return !tryStat(previous)?.isFile() || readTextFile(previous) !== texts.get(path);
  };
  return new Set([...texts.keys()].filter(isChanged));
}

/** Limits `--pull` to the repositories of the previous manifests, because anyone may have written the new ones. */
export function withPreviousRepositories(
  { chartRepositories }: Side,
  charts: ChartOptions | undefined,
): ChartOptions | undefined {
  if (!charts?.pullsNamed) return charts;
  return { folder: charts.folder, pullFrom: [...(charts.pullFrom ?? []), ...chartRepositories] };
}
