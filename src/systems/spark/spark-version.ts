import { resolveVersion, compareMinors, minorOf, SupportedVersions, versionCode } from '../../core/props/version';

/** The oldest version that the library accepts. */
export const MIN_SPARK_VERSION = '3.5.0';
/** Minor versions that this library's tests run on a real cluster. */
export const TESTED_SPARK_MINORS = ['4.3'];

const SUPPORTED: SupportedVersions = {
  factory: 'SparkVersion.of',
  suggestedReleases: ['4.3.0'],
  oldest: MIN_SPARK_VERSION,
  tooOldError: {
    because: 'older drivers replace failing executors without a limit',
    change: 'build the image with a newer Spark, and write its version',
  },
};

/**
 * A Spark version. The constants are versions that this library's tests run on real clusters.
 * All patch versions of their minor versions are accepted.
 */
export class SparkVersion {
  /** Spark 4.3.0. */
  public static readonly V4_3_0 = SparkVersion.of('4.3.0');

  /**
   * Returns any version from 3.5 on. A minor version other than those of the constants is accepted and marked as
   * untested in the manifests.
   * @param version `major.minor.patch`
   * @throws below 3.5, because older drivers replace failing executors without a limit
   */
  public static of(version: string): SparkVersion {
    return new SparkVersion(version);
  }

  /** Returns the code for a version that a user has typed, for hints. @internal */
  public static _code(typed: unknown): string {
    return versionCode(typed, SUPPORTED);
  }

  /** The full version, such as `4.3.0`. */
  public readonly version: string;
  /** The minor version, such as `4.3`. */
  public readonly minor: string;
  /** Whether this library's tests cover this minor version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    this.version = resolveVersion(version, SUPPORTED);
    this.minor = minorOf(this.version);
    this.proven = TESTED_SPARK_MINORS.includes(this.minor);
  }

  /** Whether it is this minor version or a later one. @internal */
  public _isAtLeast(major: number, minor: number): boolean {
    return compareMinors(this.minor, `${major}.${minor}`) >= 0;
  }
}
