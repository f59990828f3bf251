import { shown } from './values';
import { refuse } from '../guarantees/message';

/** The versions of a system that the library accepts. */
interface SupportedVersions {
  /** The function that users call, such as `KafkaVersion.of`. */
  readonly factory: string;
  /** The version that errors suggest. */
  readonly suggested: string;
  /** The first version of the oldest accepted minor version. */
  readonly oldest: string;
  /** The reason why older versions are refused, and the fix. */
  readonly older: { readonly because: string; readonly change: string };
}

/** Returns the numbers of a version: [4, 3, 1] for `4.3.1`. */
export function versionNumbers(version: string): number[] {
  return version.split('.').map(Number);
}

/** Returns the major version: 4 for `4.3.1`, and 17 for the tag `17-trixie`. */
export function majorOf(version: string): number {
  return Number.parseInt(version, 10);
}

/** Returns the minor version: `4.3` for `4.3.1`. */
export function minorOf(version: string): string {
  return version.split('.').slice(0, 2).join('.');
}

/** Returns a negative number if `a` is older than `b`. Both have the form `major.minor.patch`. */
export function compareVersions(a: string, b: string): number {
  return compareMinors(a, b) || versionNumbers(a)[2] - versionNumbers(b)[2];
}

/** Returns a negative number if `a` has an older minor version than `b`, and 0 for the same one. Patch versions are ignored. */
export function compareMinors(a: string, b: string): number {
  const [[major, minor], [otherMajor, otherMinor]] = [a, b].map(versionNumbers);
  return major - otherMajor || minor - otherMinor;
}

/**
 * Reads a version for a class such as `KafkaVersion`.
 * @throws if it is not `major.minor.patch`, or too old
 */
export function checkedVersion(
  version: string,
  { factory: path, suggested, oldest, older }: SupportedVersions,
): { major: number; minor: number } {
  const got = shown(version);
  if (!/^\d+\.\d+\.\d+$/.test(version)) {
    refuse({ path, what: 'version', got, expected: 'major.minor.patch', change: `write ${path}('${suggested}')` });
  }
  if (compareMinors(version, oldest) < 0) {
    refuse({
      path,
      what: 'version',
      got,
      expected: `${oldest} or later, because ${older.because}`,
      change: older.change,
    });
  }
  const [major, minor] = versionNumbers(version);
  return { major, minor };
}
