/*
 * A feature is a setting, an option or a command that only some versions of a system have.
 */

import { scalarText } from '../../core/manifests/value';
import { versionNumbers } from '../../core/props/version';

export interface VersionRange {
  /** The first version that has it. */
  readonly since?: string;
  /** The first version of an older series that got it too. */
  readonly backport?: string;
  /** The first version that no longer has it. */
  readonly until?: string;
}

export interface Feature extends VersionRange {
  /** Its words in the advice, or the name of the setting. */
  readonly name: string;
  /** Other words for it, or for what came with it. */
  readonly aliases?: readonly string[];
  /** The program that has it, if that is not the system. The manifests don't show its version. */
  readonly program?: string;
  /** The words that replace the name in the advice for an older version. Without them, the advice is to upgrade. */
  readonly instead?: string;
  /** Matches the setting in the configuration. A server that has it in another version is not judged. */
  readonly written?: RegExp;
  /** The versions that start with the setting, if they are more than those in which it works. */
  readonly accepted?: VersionRange;
  readonly source: string;
}

/**
 * The versions that have each setting on which a verdict rests, and each command and option of the advice. A test fails
 * for one that is missing.
 */
export interface SystemFeatures {
  /** Returns, for other software of the family, the version of the original with the same features. */
  readonly forks?: Readonly<Record<string, (version?: string) => string | undefined>>;
  readonly features?: readonly Feature[];
  /**
   * The words of the advice and the settings that all versions with an image have, and the variables of images.
   * Spaces separate them.
   */
  readonly inAllVersions: string;
}

/** Returns up to three numbers of a version in a custom resource. */
export function findVersionNumber(value: unknown): string | undefined {
  return /\d+(\.\d+){0,2}/.exec(scalarText(value) ?? '')?.[0];
}

/** Below zero if the version is older than the limit. A tag such as `3.13` stands for its newest release. */
export function compareToLimit(version: string, limit: string): number {
  const numbers = versionNumbers(version);
  return (
    versionNumbers(limit)
      .map((number, i) => (numbers[i] ?? Infinity) - number)
      .find((difference) => difference !== 0) ?? 0
  );
}

export function isInRange(version: string, { since, backport, until }: VersionRange): boolean {
  const isFrom = (limit: string) => compareToLimit(version, limit) >= 0;
  const hasBackport = backport !== undefined && isFrom(backport) && version.startsWith(backport.replace(/\.\d+$/, ''));
  return (since === undefined || isFrom(since) || hasBackport) && (until === undefined || !isFrom(until));
}

export const github = (path: string) => `https://github.com/${path}`;
