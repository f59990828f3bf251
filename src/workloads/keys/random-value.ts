import { refuse } from '../../core/guarantees/message';
import { formatValue } from '../../core/props/values';

const MIN_SIZE = 8;
const MAX_SIZE = 1024;

/**
 * The format of a value in a `GeneratedSecret`. Each size is from 8 to 1024.
 */
export class RandomValue {
  /** Random bytes as twice as many hexadecimal digits, as from `openssl rand -hex`. */
  public static hex(bytes: number): RandomValue {
    return new RandomValue('hex', bytes);
  }

  /** Random bytes in Base64 with padding, as from `openssl rand -base64`. */
  public static base64(bytes: number): RandomValue {
    return new RandomValue('base64', bytes);
  }

  /** Random bytes in URL-safe Base64 with padding. A Fernet key has 32 bytes. */
  public static base64Url(bytes: number): RandomValue {
    return new RandomValue('base64Url', bytes);
  }

  /** Letters and digits. */
  public static alphanumeric(length: number): RandomValue {
    return new RandomValue('alphanumeric', length);
  }

  /** The format as generate-keys.sh reads it. @internal */
  public readonly _format: string;

  private constructor(encoding: string, size: number) {
    if (!Number.isInteger(size) || size < MIN_SIZE || size > MAX_SIZE) {
      refuse({
        path: `RandomValue.${encoding}()`,
        what: 'size',
        got: formatValue(size),
        expected: `a whole number from ${MIN_SIZE} to ${MAX_SIZE}`,
        change: `write RandomValue.${encoding}(32)`,
      });
    }
    this._format = `${encoding}:${size}`;
  }
}
