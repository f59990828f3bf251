import { refuse } from '../../core/guarantees/message';
import { shown } from '../../core/props/values';
import { majorOf } from '../../core/props/version';

/** The oldest major version that the library accepts. */
export const OLDEST_POSTGRES = 15;
/** Major versions that this library's tests run on a real cluster. */
export const TESTED_POSTGRES_MAJORS = [17];

/**
 * A PostgreSQL version. A new minor version only needs a restart; a new major version needs a migration of the data.
 */
export class PostgresVersion {
  /** PostgreSQL 17, in the minor version that this library's tests run. A later release of the library may raise the minor version; `of()` pins it. */
  public static readonly V17 = PostgresVersion.of('17.12');

  /**
   * Returns any version from 15 on. Other major versions than those of the constants are accepted and marked as untested in the manifests.
   * @param version `major.minor`, such as `18.6`
   * @throws below 15, because every user could create tables in the schema `public` of older versions
   */
  public static of(version: string): PostgresVersion {
    return new PostgresVersion(version);
  }

  /** The full version, such as `17.12`. */
  public readonly version: string;
  /** The major version, which defines the format of the data. */
  public readonly major: number;
  /** Whether this library's tests cover this major version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    const complaint = { path: 'PostgresVersion.of', what: 'version', got: shown(version) };
    if (typeof version !== 'string' || !/^\d+\.\d+$/.test(version)) {
      refuse({
        ...complaint,
        expected: 'major.minor, so that all nodes run the same image',
        change: "write PostgresVersion.of('17.12')",
      });
    }
    this.version = version;
    this.major = majorOf(version);
    if (this.major < OLDEST_POSTGRES) {
      refuse({
        ...complaint,
        expected: `${OLDEST_POSTGRES}.0 or later, because older versions let users with read access create tables`,
        change: 'write version: PostgresVersion.V17, and move the data with pg_dump',
      });
    }
    this.proven = TESTED_POSTGRES_MAJORS.includes(this.major);
  }
}
