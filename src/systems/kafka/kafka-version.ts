import {
  resolveVersion,
  compareMinors,
  majorOf,
  minorOf,
  SupportedVersions,
  versionCode,
} from '../../core/props/version';

/**
 * The oldest metadata version with which controllers can join and leave the quorum (`kraft.version` 1). The next
 * version was 4.0.
 * https://github.com/apache/kafka/blob/4.3.1/server-common/src/main/java/org/apache/kafka/server/common/KRaftVersion.java
 */
export const OLDEST_METADATA = '3.9';

/** The oldest version that the library accepts. */
export const OLDEST_KAFKA = '4.2.0';
/** Minor versions that this library's tests run on a real cluster. */
export const TESTED_KAFKA_MINORS = ['4.2', '4.3', '4.4'];

const SUPPORTED: SupportedVersions = {
  factory: 'KafkaVersion.of',
  // The last one is for programs without a version, so the operators must support it.
  suggestedReleases: ['4.2.0', '4.4.0', '4.3.1'],
  oldest: OLDEST_KAFKA,
  tooOldError: {
    because: "controllers of older versions can't rejoin with an empty disk automatically",
    change: "write KafkaVersion.of('4.3.1'), and upgrade a running cluster first",
  },
};

/**
 * A Kafka version. The constants are versions that this library's tests run on real clusters.
 * All patch versions of their minor versions are accepted.
 */
export class KafkaVersion {
  /** Kafka 4.2.0. */
  public static readonly V4_2_0 = KafkaVersion.of('4.2.0');
  /** Kafka 4.3.1. */
  public static readonly V4_3_1 = KafkaVersion.of('4.3.1');
  /** Kafka 4.4.0. Strimzi 1.2 and Confluent for Kubernetes 3.4 don't run it. */
  public static readonly V4_4_0 = KafkaVersion.of('4.4.0');

  /**
   * Returns any version from 4.2 on. A newer minor version than those of the constants is accepted and marked as
   * untested in the manifests.
   * @param version `major.minor.patch`
   * @throws below 4.2, because a controller with an empty disk could not rejoin the quorum automatically
   * (`controller.quorum.auto.join.enable`, KIP-1186, is in 4.2.0 and not in 4.1.2)
   */
  public static of(version: string): KafkaVersion {
    return new KafkaVersion(version);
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
    this.proven = TESTED_KAFKA_MINORS.includes(this.minor);
  }

  /**
   * Whether this version supports metadata of the version `minor`, such as `4.2`: its own or an older one, down to 3.9,
   * the last before 4.0.
   */
  public speaks(minor: string): boolean {
    if (minor === OLDEST_METADATA) return true;
    return majorOf(minor) >= 4 && compareMinors(minor, this.minor) <= 0;
  }
}
