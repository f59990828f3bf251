/*
 * The value of a text without quotes, as kubectl reads it. It follows neither YAML 1.1 nor 1.2: `0o17`, `0644` and `08`
 * are numbers, while `e2`, `12e4567`, dates and `12:30:00` are texts.
 * https://github.com/yaml/go-yaml/blob/v2/resolve.go
 */

/** Whole numbers that a JavaScript number cannot hold are a bigint. */
export type Scalar = string | number | bigint | boolean | null;

const KEYWORDS = new Map<string, Scalar>([
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map((word) => [word, true] as const),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map((word) => [word, false] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, NaN] as const),
  ...['', '+', '-'].flatMap((sign) =>
    ['.inf', '.Inf', '.INF'].map((word) => [`${sign}${word}`, sign === '-' ? -Infinity : Infinity] as const),
  ),
]);
const MAX_KEYWORD_LENGTH = 5;

const SHORT_INTEGER = /^(0|-?[1-9]\d{0,14})$/;
const INTEGER = /^([-+]?)(0b[01]+|0o?[0-7]+|0x[\da-f]+|0|[1-9]\d*)$/i;
const DECIMAL = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i;

const INT64_LIMIT = 2n ** 63n;

export function parsePlainScalar(text: string): Scalar {
  if (text.length <= MAX_KEYWORD_LENGTH) {
    const word = KEYWORDS.get(text);
    if (word !== undefined) return word;
  }
  return /^[-+.\d]/.test(text) ? parseNumberOrText(text) : text;
}

function parseNumberOrText(text: string): Scalar {
  if (SHORT_INTEGER.test(text)) return Number(text);
  // a date is a text, and no underscore may come first after a point
  const plain = text.startsWith('.') ? text.replace(/(?<=\d)_(?=\d)/g, '') : text.replace(/_/g, '');
  const [, sign, digits] = INTEGER.exec(plain) ?? [];
  if (digits !== undefined) {
    const magnitude = BigInt(/^0\d/.test(digits) ? `0o${digits}` : digits);
    if (
      magnitude < INT64_LIMIT ||
      (sign === '-' && magnitude === INT64_LIMIT) ||
      (sign === '' && magnitude < 2n * INT64_LIMIT)
    ) {
      return normalizeInteger(sign === '-' ? -magnitude : magnitude);
    }
  }
  const value = DECIMAL.test(plain) ? Number(plain) : NaN;
  return Number.isFinite(value) ? normalizeFloat(value) : text;
}

/** Returns a number as the API server stores it: in 64 bits, as an integer or with a floating point. */
export function normalizeInteger(value: bigint): number | bigint {
  return Number.isSafeInteger(Number(value)) || value >= INT64_LIMIT || value < -INT64_LIMIT ? Number(value) : value;
}

/** Like `normalizeInteger`, for a number with a fraction or an exponent, which may still be whole: `1e17`. */
function normalizeFloat(value: number): number | bigint {
  if (!Number.isInteger(value) || Number.isSafeInteger(value) || Math.abs(value) >= 1e21) {
    return value === 0 ? 0 : value;
  }
  return normalizeInteger(BigInt(String(value)));
}

/**
 * Returns a text without quotes as the key of a map. kubectl converts numbers and booleans to texts. Returns undefined
 * for null, which kubectl refuses.
 */
export function parsePlainKey(text: string): string | undefined {
  const value = parsePlainScalar(text);
  if (typeof value === 'string') return value;
  if (value === null) return undefined;
  const isWhole = INTEGER.test(text.replace(/_/g, '')) && (typeof value === 'bigint' || Number.isSafeInteger(value));
  return isWhole || typeof value === 'boolean' ? String(value) : formatFloat32(Number(value));
}

/** Returns the shortest decimal digits that give the same number in 32 bits, as Go writes them with the format `g`. */
function formatFloat32(value: number): string {
  const single = Math.fround(value);
  if (Number.isNaN(value)) return '.nan';
  if (!Number.isFinite(single)) return value < 0 ? '-.inf' : '.inf';
  let digits = 1;
  while (Math.fround(Number(single.toPrecision(digits))) !== single) digits++;
  const short = Number(single.toPrecision(digits));
  const [mantissa, exponent] = short.toExponential().split('e');
  const power = Number(exponent);
  return power < -4 || power >= 6
    ? `${mantissa}e${power < 0 ? '-' : '+'}${String(Math.abs(power)).padStart(2, '0')}`
    : String(short);
}
