/*
 * Judges a change of version by the releases that a system's upgrades must not skip.
 */

import { UpgradeProblem, UpgradeValidator } from '../../core/changes/transition';

/** The first two numbers of a version; the second is 0 where the version has none. */
export type Series = readonly [number, number];

/** The upgrades and downgrades that a system's manual supports. */
export interface UpgradePath {
  readonly title: string;
  /** The minor version for which a tag such as `8` stands, by major version. The default is 0. */
  readonly newestMinors?: Readonly<Record<number, number>>;
  /** The step that must precede each upgrade: a clause that begins with a verb. */
  readonly beforeEachStep?: string;
  /** A condition under which a longer step is supported. */
  readonly exception?: string;
  /** Whether a rollback can follow another one. */
  readonly rollsBackRepeatedly?: boolean;
  /** Returns the newest series that one upgrade on the way to `to` can reach, or undefined if there is no limit. */
  furthestStep(from: Series, to: Series): Series | undefined;
  /** Returns the steps that undo one upgrade. Without it, the system has no downgrade. */
  rollback?(to: string): string;
}

/** Further releases in between are not listed. It also ends the search for a version that the path never reaches. */
const MAX_LISTED_STOPS = 6;

export function formatSeries(series: Series): string {
  return series.join('.');
}

/** Below zero if a is older. */
export function compareSeries(a: Series, b: Series): number {
  return a[0] - b[0] || a[1] - b[1];
}

export function parseSeries(version: string): Series | undefined {
  const numbers = /^v?(\d+)(?:\.(\d+))?/.exec(version);
  return numbers ? [Number(numbers[1]), Number(numbers[2] ?? 0)] : undefined;
}

function lacksMinor(version: string): boolean {
  return !/^v?\d+\.\d/.test(version);
}

/** Returns the validator of a path. A version that is not a number, such as `latest`, is not judged. */
export function upgradePathValidator(path: UpgradePath): UpgradeValidator {
  return (from, to) => {
    const versions = [from.version, to.version];
    const [before, after] = versions.map((version) => resolveSeries(path, version));
    if (!before || !after) return [];
    // the manifests don't show which minor version such a tag has pulled
    if (before[0] === after[0] && versions.some(lacksMinor)) return [];
    const target = lacksMinor(to.version) && after[1] > 0 ? `${to.version} (${formatSeries(after)})` : to.version;
    const problem =
      compareSeries(after, before) < 0
        ? describeDowngrade(path, before, after)
        : findSkippedRelease(path, before, after);
    return problem ? [{ got: `version ${from.version} -> ${target}`, ...problem }] : [];
  };
}

function resolveSeries({ newestMinors = {} }: UpgradePath, version: string): Series | undefined {
  const series = parseSeries(version);
  return series && lacksMinor(version) ? [series[0], newestMinors[series[0]] ?? 0] : series;
}

/** Returns the series that must run between two others, in their order. */
function requiredStops(path: UpgradePath, from: Series, to: Series): Series[] {
  const stops: Series[] = [];
  let stop = path.furthestStep(from, to);
  while (stop && compareSeries(stop, to) < 0 && stops.length <= MAX_LISTED_STOPS) {
    stops.push(stop);
    stop = path.furthestStep(stop, to);
  }
  return stops;
}

function findSkippedRelease(path: UpgradePath, from: Series, to: Series): Omit<UpgradeProblem, 'got'> | undefined {
  const [first, ...later] = requiredStops(path, from, to).map(formatSeries);
  if (first === undefined) return undefined;
  const steps = later.length < MAX_LISTED_STOPS ? [...later, formatSeries(to)] : [...later.slice(0, -1), 'later ones'];
  const sentences = [`upgrade to ${first} first, then to ${steps.join(', then to ')}, each in a separate change`];
  if (path.beforeEachStep) sentences.push(`Before each, ${path.beforeEachStep}`);
  if (path.exception) sentences.push(`If ${path.exception}, let this rule through`);
  return { expected: `${path.title} ${first} in between`, change: sentences.join('. ') };
}

function describeDowngrade(path: UpgradePath, from: Series, to: Series): Omit<UpgradeProblem, 'got'> {
  const stops = requiredStops(path, to, from);
  const expected = `${formatSeries(from)} or later, because older servers cannot read the data`;
  if (path.rollback && stops.length === 0) {
    return { expected, change: `keep the version, or ${path.rollback(formatSeries(to))}` };
  }
  if (path.rollsBackRepeatedly) {
    return { expected, change: 'keep the version, or go back by one minor version in each change' };
  }
  return {
    expected,
    change: `keep the version, or restore a backup of the older version into a new installation. If ${formatSeries(from)} never started, let this rule through`,
    impossible: true,
  };
}

/** Returns the series after this one. `lastMinors` has the last minor version of each completed major version. */
export function nextSeries([major, minor]: Series, lastMinors: Record<number, number>, firstMinor = 0): Series {
  return minor >= lastMinors[major] ? [major + 1, firstMinor] : [major, minor + 1];
}

/** Returns the first of the listed series that is newer than `from`. */
export function firstAfter(from: Series, list: readonly Series[]): Series | undefined {
  return list.find((series) => compareSeries(series, from) > 0);
}
