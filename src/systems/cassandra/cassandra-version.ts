import { resolveVersion, minorOf, SupportedVersions, versionCode } from '../../core/props/version';

/** The first version that repairs its data by itself. */
export const MIN_CASSANDRA_VERSION = '5.0.8';
/** Minor versions that this library's tests run on a real cluster. */
export const TESTED_CASSANDRA_MINORS = ['5.0'];

const SUPPORTED: SupportedVersions = {
  factory: 'CassandraVersion.of',
  suggestedReleases: ['5.0.9'],
  oldest: MIN_CASSANDRA_VERSION,
  tooOldError: {
    because: 'older versions have no scheduler for repairs',
    change: 'write CassandraVersion.V5_0_9',
  },
};

/**
 * A version of Apache Cassandra.
 */
export class CassandraVersion {
  /** Cassandra 5.0.9. This library's tests run it on real clusters. */
  public static readonly V5_0_9 = CassandraVersion.of('5.0.9');

  /**
   * Returns any version from 5.0.8 on. A newer minor version is accepted and marked as untested in the manifests.
   * @param version `major.minor.patch`
   * @throws below 5.0.8
   */
  public static of(version: string): CassandraVersion {
    return new CassandraVersion(version);
  }

  /** Returns the code for a version that a user has typed, for hints. @internal */
  public static _code(typed: unknown): string {
    return versionCode(typed, SUPPORTED);
  }

  /** The full version, such as `5.0.9`. */
  public readonly version: string;
  /** The minor version, such as `5.0`. */
  public readonly minor: string;
  /** Whether this library's tests cover this minor version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    this.version = resolveVersion(version, SUPPORTED);
    this.minor = minorOf(this.version);
    this.proven = TESTED_CASSANDRA_MINORS.includes(this.minor);
  }
}
