import { resolveVersion, minorOf, SupportedVersions, versionCode, versionNumbers } from '../../core/props/version';

/** The oldest version that the library accepts. */
export const OLDEST_FLINK = '1.20.0';
/**
 * Minor versions that this library's tests run on a real cluster: the suites `flink`, `flink-controls` and `pipeline`.
 */
export const TESTED_FLINK_MINORS = ['2.3'];
/** The last minor version of Flink 2 for which the names of its ConfigMaps are known. */
const LAST_KNOWN_MINOR = 3;

const SUPPORTED: SupportedVersions = {
  factory: 'FlinkVersion.of',
  suggestedReleases: ['2.3.0'],
  oldest: OLDEST_FLINK,
  tooOldError: {
    because: 'older versions have other names for the checkpoint settings',
    change: "take a savepoint with a version in between, then write FlinkVersion.of('2.3.0')",
  },
};

/**
 * A Flink version. The constants are versions that this library's tests run on real clusters.
 * All patch versions of their minor versions are accepted.
 */
export class FlinkVersion {
  /** Flink 2.3.0. */
  public static readonly V2_3_0 = FlinkVersion.of('2.3.0');

  /**
   * Returns any version from 1.20 on. A minor version other than those of the constants is accepted and marked as
   * untested in the manifests.
   * @param version `major.minor.patch`
   * @throws below 1.20, because older versions have other names for the settings that define where and how often
   * checkpoints are written
   */
  public static of(version: string): FlinkVersion {
    return new FlinkVersion(version);
  }

  /** Returns the code for a version that a user has typed, for hints. @internal */
  public static _code(typed: unknown): string {
    return versionCode(typed, SUPPORTED);
  }

  /** The full version, such as `2.3.0`. */
  public readonly version: string;
  /** The minor version, such as `2.3`. */
  public readonly minor: string;
  /** Whether this library's tests cover this minor version. */
  public readonly proven: boolean;
  /**
   * Whether it reads its configuration from `config.yaml`, as standard YAML. Older versions read `flink-conf.yaml` line
   * by line.
   */
  public readonly standardYaml: boolean;

  /** Whether the names of the ConfigMaps that this minor version creates are known. @internal */
  public readonly _hasKnownConfigMapNames: boolean;

  private constructor(version: string) {
    this.version = resolveVersion(version, SUPPORTED);
    this.minor = minorOf(this.version);
    const [major, minor] = versionNumbers(this.version);
    this.proven = TESTED_FLINK_MINORS.includes(this.minor);
    this.standardYaml = major > 1;
    this._hasKnownConfigMapNames = major === 1 || (major === 2 && minor <= LAST_KNOWN_MINOR);
  }
}
