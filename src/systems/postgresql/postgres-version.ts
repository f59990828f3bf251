import { resolveVersion, majorOf, SupportedVersions, versionCode } from '../../core/props/version';

/** The oldest major version that the library accepts. */
export const OLDEST_POSTGRES = 15;
/** Major versions that this library's tests run on a real cluster. */
export const TESTED_POSTGRES_MAJORS = [17, 18];

const SUPPORTED: SupportedVersions = {
  factory: 'PostgresVersion.of',
  suggestedReleases: ['15.19', '16.15', '17.12', '18.7'],
  oldest: `${OLDEST_POSTGRES}.0`,
  form: 'major.minor, so that all nodes run the same image',
  tooOldError: {
    because: 'older versions let users with read access create tables',
    change: 'write version: PostgresVersion.V18, and move the data with pg_dump',
  },
};

/**
 * A PostgreSQL version. A new minor version only needs a restart; a new major version needs a migration of the data.
 */
export class PostgresVersion {
  /**
   * PostgreSQL 17, in the minor version that this library's tests run. A later release of the library may raise the
   * minor version; `of()` pins it.
   */
  public static readonly V17 = PostgresVersion.of('17.12');
  /** PostgreSQL 18. A later release of the library may raise the minor version; `of()` pins it. */
  public static readonly V18 = PostgresVersion.of('18.7');

  /**
   * Returns any version from 15 on. Other major versions than those of the constants are accepted and marked as
   * untested in the manifests.
   * @param version `major.minor`, such as `18.7`
   * @throws below 15, because every user could create tables in the schema `public` of older versions
   */
  public static of(version: string): PostgresVersion {
    return new PostgresVersion(version);
  }

  /** Returns the code for a version that a user has typed, for hints. @internal */
  public static _code(typed: unknown): string {
    return versionCode(typed, SUPPORTED);
  }

  /** The full version, such as `17.12`. */
  public readonly version: string;
  /** The major version, which defines the format of the data. */
  public readonly major: number;
  /** Whether this library's tests cover this major version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    this.version = resolveVersion(version, SUPPORTED);
    this.major = majorOf(this.version);
    this.proven = TESTED_POSTGRES_MAJORS.includes(this.major);
  }
}
