import { resolveVersion, minorOf, SupportedVersions, versionCode } from '../../core/props/version';

/** The oldest version that the library accepts. */
export const OLDEST_KAFKA_STREAMS = '3.5.0';
/** Minor versions that this library's tests run on a real cluster: the suite `kafka-streams`. */
export const TESTED_KAFKA_STREAMS_MINORS = ['4.3'];

const SUPPORTED: SupportedVersions = {
  factory: 'KafkaStreamsVersion.of',
  suggestedReleases: ['4.3.1'],
  oldest: OLDEST_KAFKA_STREAMS,
  tooOldError: {
    because: "older versions can't read settings from environment variables",
    change: "update kafka-streams in the program, and write KafkaStreamsVersion.of('4.3.1')",
  },
};

/**
 * The version of the library kafka-streams in a program. It may differ from the version of the brokers. The constants
 * are versions that this library's tests run on real clusters. All patch versions of their minor versions are accepted.
 */
export class KafkaStreamsVersion {
  /** Kafka Streams 4.3.1. */
  public static readonly V4_3_1 = KafkaStreamsVersion.of('4.3.1');

  /**
   * Returns any version from 3.5 on. A minor version other than those of the constants is accepted and marked as
   * untested in the manifests.
   * @param version `major.minor.patch`
   * @throws below 3.5, because older versions can't read the name of the pod from an environment variable
   * (EnvVarConfigProvider)
   */
  public static of(version: string): KafkaStreamsVersion {
    return new KafkaStreamsVersion(version);
  }

  /** Returns the code for a version that a user has typed, for hints. @internal */
  public static _code(typed: unknown): string {
    return versionCode(typed, SUPPORTED);
  }

  /** The full version, such as `4.3.1`. */
  public readonly version: string;
  /** The minor version, such as `4.3`. */
  public readonly minor: string;
  /** Whether this library's tests cover this minor version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    this.version = resolveVersion(version, SUPPORTED);
    this.minor = minorOf(this.version);
    this.proven = TESTED_KAFKA_STREAMS_MINORS.includes(this.minor);
  }
}
