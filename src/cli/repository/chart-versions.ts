/*
 * Compares the versions of charts with the ranges of Helm, Flux and Argo CD: https://github.com/Masterminds/semver
 */

interface Semver {
  coerce(version: string | undefined, options: object): object | null;
  validRange(range: string, options: object): string | null;
  satisfies(version: object, range: string, options: object): boolean;
  rcompare(one: object, other: object): number;
}

// eslint-disable-next-line @typescript-eslint/no-require-imports -- most runs compare no version
const loadSemver = (): Semver => require('semver');

/** Like Helm, it reads `v1.2` as 1.2.0. */
function toSemver(version: string | undefined): object | null {
  return loadSemver().coerce(version, { includePrerelease: true, loose: true });
}

/** Returns a range as npm writes it: without commas, and without the `_` that a tag has in place of `+`. */
function toNpmRange(range: string): string {
  return range
    .replaceAll(',', ' ')
    .replaceAll('=>', '>=')
    .replaceAll('=<', '<=')
    .replace(/(?<=\d)_/, '+');
}

/** Whether a version is in a range, or equals another version. A prerelease is only in a range that names one. */
export function satisfiesRange(version: string | undefined, range: string = '*'): boolean {
  const parsed = toSemver(version);
  const satisfies = (part: string) => loadSemver().satisfies(parsed!, part, { includePrerelease: true, loose: true });
  const isPrerelease = /^[^+]*-/.test(version ?? '');
  return toNpmRange(range)
    .split('||')
    .some((alternative) => {
      if (!parsed || (isPrerelease && !/\w-\w/.test(alternative))) return false;
      const excluded = [...alternative.matchAll(/!= *(\S+)/g)].map(([, one]) => one);
      return satisfies(alternative.replace(/!= *\S+/g, '')) && !excluded.some(satisfies);
    });
}

/** Returns the chart with the highest version in a range. */
export function findNewestInRange<Chart extends { readonly version?: string }>(
  charts: readonly Chart[],
  range: string | undefined,
): Chart | undefined {
  return charts
    .filter(({ version }) => satisfiesRange(version, range))
    .sort((a, b) => loadSemver().rcompare(toSemver(a.version)!, toSemver(b.version)!))[0];
}

/** Whether a text is a branch or a tag such as `main`, which says nothing about the version of a chart. */
export function isRevisionName(text: string | undefined): boolean {
  return /^[\w./-]+$/.test(text ?? '') && loadSemver().validRange(toNpmRange(text!), { loose: true }) === null;
}
