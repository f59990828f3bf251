/*
 * Formats quantities as the API server stores them. It converts all quantities to a canonical form,
 * and a GitOps tool that compares them with git would otherwise always report a difference.
 * Source: Kubernetes, apimachinery/pkg/api/resource/quantity.go, "canonical form".
 */

const BINARY_SUFFIXES = ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei'];
const DECIMAL_SUFFIXES = ['m', '', 'k', 'M', 'G', 'T', 'P', 'E'];

function formatInLargestUnit(value: number, base: number, suffixes: string[]): string {
  let step = 0;
  while (value !== 0 && value % base === 0 && step < suffixes.length - 1) {
    value /= base;
    step += 1;
  }
  return `${value}${suffixes[step]}`;
}

/** Formats bytes: `4Gi`, `1536Mi`, or decimal if it is no multiple of 1,024: `1500M`. */
export function byteQuantity(value: number): string {
  return value % 1024 === 0
    ? formatInLargestUnit(value, 1024, BINARY_SUFFIXES)
    : formatInLargestUnit(value, 1000, DECIMAL_SUFFIXES.slice(1));
}

/** Formats thousandths of a core: `500m`, `2`. */
export function cpuQuantity(millis: number): string {
  return formatInLargestUnit(millis, 1000, DECIMAL_SUFFIXES);
}

/** Returns the number of a quantity in its base unit, or undefined if it is not valid. */
export function parseQuantity(quantity: unknown): number | undefined {
  const match = /^([+-]?[0-9.]+)(?:([eE][+-]?[0-9]+)|(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei))?$/.exec(String(quantity));
  if (!match) return undefined;
  const [, digits, exponent = '', suffix = ''] = match;
  const value = Number(`${digits}${exponent}`);
  return suffix.endsWith('i')
    ? value * 1024 ** BINARY_SUFFIXES.indexOf(suffix)
    : value * 1000 ** (DECIMAL_SUFFIXES.indexOf(suffix) - 1);
}

const DECIMAL_EXPONENTS: Record<string, number> = {
  'n': -9,
  'u': -6,
  'm': -3,
  '': 0,
  'k': 3,
  'M': 6,
  'G': 9,
  'T': 12,
  'P': 15,
  'E': 18,
};
/** The smallest unit is a billionth: apimachinery/pkg/api/resource/quantity.go, Nano. */
const NANO_DIGITS = 9;
/** The largest binary quantity, from the same source: maxAllowed. */
const MAX_BINARY_QUANTITY = 2n ** 63n - 1n;

/**
 * Formats a quantity as the API server does: with the largest unit that needs no fraction, of the same family of units
 * (binary or decimal). Returns undefined if the quantity is not valid, or if Kubernetes would change its value.
 */
export function canonicalQuantity(text: string): string | undefined {
  const match = /^([+-]?)(\d+\.?\d*|\.\d+)(?:([eE])([+-]?\d+)|([numkMGTPE]|[KMGTPE]i))?$/.exec(text);
  if (!match) return undefined;
  const [, sign, digits, exponential, exponent = '0', suffix = ''] = match;
  const binary = suffix.endsWith('i');
  const [whole, fraction = ''] = digits.split('.');
  const decimalPower = exponential ? Number(exponent) : DECIMAL_EXPONENTS[suffix];
  const power = binary ? 0 : decimalPower;
  const factor = binary ? 1024n ** BigInt(BINARY_SUFFIXES.indexOf(suffix)) : 1n;
  // in billionths, rounded away from zero
  const shift = NANO_DIGITS + power - fraction.length;
  if (Math.abs(shift) > 60) return undefined;
  const scaledDigits = BigInt(`${whole}${fraction}`) * factor;
  const nanos =
    shift >= 0 ? scaledDigits * 10n ** BigInt(shift) : divideRoundingUp(scaledDigits, 10n ** BigInt(-shift));
  if (nanos === 0n) return '0';
  const nanosPerUnit = 10n ** BigInt(NANO_DIGITS);
  if (binary && nanos > MAX_BINARY_QUANTITY * nanosPerUnit) return undefined;
  const minus = sign === '-' ? '-' : '';
  if (binary && nanos % nanosPerUnit === 0n && nanos / nanosPerUnit >= 1024n) {
    return minus + formatBigIntInLargestUnit(nanos / nanosPerUnit, 1024n, BINARY_SUFFIXES);
  }
  if (!exponential) return minus + formatBigIntInLargestUnit(nanos, 1000n, Object.keys(DECIMAL_EXPONENTS));
  const units = Object.values(DECIMAL_EXPONENTS).map((each) => (each === 0 ? '' : `e${each}`));
  return minus + formatBigIntInLargestUnit(nanos, 1000n, units);
}

function divideRoundingUp(value: bigint, divisor: bigint): bigint {
  return (value + divisor - 1n) / divisor;
}

function formatBigIntInLargestUnit(value: bigint, base: bigint, units: string[]): string {
  let step = 0;
  while (value % base === 0n && step < units.length - 1) {
    value /= base;
    step += 1;
  }
  return `${value}${units[step]}`;
}
