import { refuse } from '../../core/guarantees/message';
import { checkedVersion } from '../../core/props/version';

/** The first version that repairs its data by itself. */
export const OLDEST_CASSANDRA = '5.0.8';
/** Minor versions that this library's tests run on a real cluster. */
export const TESTED_CASSANDRA_MINORS = ['5.0'];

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

  /** The full version, such as `5.0.9`. */
  public readonly version: string;
  /** The minor version, such as `5.0`. */
  public readonly minor: string;
  /** Whether this library's tests cover this minor version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    const factory = 'CassandraVersion.of';
    const older = { because: 'older versions have no scheduler for repairs', change: 'write CassandraVersion.V5_0_9' };
    const { major, minor } = checkedVersion(version, { factory, suggested: '5.0.9', oldest: OLDEST_CASSANDRA, older });
    if (/^5\.0\.[0-7]$/.test(version)) {
      refuse({
        path: factory,
        what: 'version',
        got: `'${version}'`,
        expected: `${OLDEST_CASSANDRA} or later, because ${older.because}`,
        change: older.change,
      });
    }
    this.version = version;
    this.minor = `${major}.${minor}`;
    this.proven = TESTED_CASSANDRA_MINORS.includes(this.minor);
  }
}
