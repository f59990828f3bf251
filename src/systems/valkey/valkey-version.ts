import { imageName, IMAGES } from '../../core/props/known-images';
import { resolveVersion, minorOf, SupportedVersions, versionCode } from '../../core/props/version';

/** The oldest version that the library accepts. */
export const MIN_VALKEY_VERSION = '8.1.0';
/** Minor versions that this library's tests run on a real cluster. */
export const TESTED_VALKEY_MINORS = ['8.1', '9.1'];

const SUPPORTED: SupportedVersions = {
  factory: 'ValkeyVersion.of',
  suggestedReleases: ['8.1.9', '9.1.4'],
  oldest: MIN_VALKEY_VERSION,
  tooOldError: {
    because: 'older versions are not tested',
    change: `write ValkeyVersion.V8; for Redis 7.2, add image: '${imageName(IMAGES.redis)}'`,
  },
};

/**
 * A Valkey version.
 */
export class ValkeyVersion {
  /** Valkey 8.1.9. This library's tests run its minor version on real clusters. */
  public static readonly V8 = ValkeyVersion.of('8.1.9');
  /** Valkey 9.1.4. This library's tests run its minor version on real clusters. Valkey 8 can't read its data. */
  public static readonly V9 = ValkeyVersion.of('9.1.4');

  /**
   * Returns any version from 8.1 on. Other minor versions than those of the constants are accepted and marked as
   * untested in the manifests.
   * @param version `major.minor.patch`
   * @throws below 8.1. Redis 7.2 is declared with `image`.
   */
  public static of(version: string): ValkeyVersion {
    return new ValkeyVersion(version);
  }

  /** Returns the code for a version that a user has typed, for hints. @internal */
  public static _code(typed: unknown): string {
    return versionCode(typed, SUPPORTED);
  }

  /** The full version, such as `8.1.9`. */
  public readonly version: string;
  /** The minor version, such as `8.1`. */
  public readonly minor: string;
  /** Whether this library's tests cover this minor version. */
  public readonly proven: boolean;

  private constructor(version: string) {
    this.version = resolveVersion(version, SUPPORTED);
    this.minor = minorOf(this.version);
    this.proven = TESTED_VALKEY_MINORS.includes(this.minor);
  }
}
