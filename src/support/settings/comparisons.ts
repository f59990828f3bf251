/*
 * The ways in which the rules of the tables compare two values of a setting.
 */

import { Comparison } from './table';
import { parseDurationMillis, parseSizeBytes } from '../../core/props/hint-code';

/** Returns a value in lower case, and each spelling of a switch as `on` or `off`. */
export function canonicalValue(value: string): string {
  if (/^(on|true|yes|1)$/i.test(value)) return 'on';
  return /^(off|false|no|0)$/i.test(value) ? 'off' : value.toLowerCase();
}

/** The values are listed from the least safe to the safest. A change to a later one is harmless. */
export function safestLast(...values: string[]): Comparison {
  const rankOf = (value: string | undefined) => values.map(canonicalValue).indexOf(canonicalValue(value ?? ''));
  return ({ previous, next }) => {
    const [from, to] = [rankOf(previous), rankOf(next)];
    if (to === values.length - 1) return true;
    return from < 0 || to < 0 ? undefined : to >= from;
  };
}

export const ON_IS_SAFER = safestLast('off', 'on');
export const OFF_IS_SAFER = safestLast('on', 'off');

/** A change to one of the values is harmless. */
export function isOneOf(...values: string[]): Comparison {
  return ({ next }) => (next === undefined ? undefined : values.map(canonicalValue).includes(canonicalValue(next)));
}

/** A higher number or size is harmless. `unlimited` is the value that stands for no limit. */
export function isRaised(unlimited?: string): Comparison {
  return compareAmounts(parseSize, unlimited);
}

/** A longer time is harmless. `unlimited` is the value that stands for no limit. */
export function isLonger(unlimited?: string): Comparison {
  return compareAmounts(parseDurationMillis, unlimited);
}

/** Returns the comparison of the opposite change. */
export function reversed(comparison: Comparison): Comparison {
  return (change) => comparison({ ...change, previous: change.next, next: change.previous });
}

function compareAmounts(parseWithUnit: (text: string) => number | undefined, unlimited?: string): Comparison {
  return ({ previous, next }) => {
    if (next !== undefined && next === unlimited) return true;
    if (previous === undefined || next === undefined) return undefined;
    const [from, to] = [previous, next].map((text) => (isNumber(text) ? Number(text) : parseWithUnit(text)));
    if (to === undefined) return undefined;
    if (previous === unlimited) return false;
    if (from === undefined) return undefined;
    // a number without a unit has that of its setting, which is not known
    const haveSameUnit = isNumber(previous) === isNumber(next) || from === 0 || to === 0;
    return haveSameUnit ? to >= from : undefined;
  };
}

function isNumber(text: string): boolean {
  return /^-?\d+(\.\d+)?$/.test(text);
}

function parseSize(text: string): number | undefined {
  return /^\d+B$/i.test(text) ? Number.parseInt(text) : parseSizeBytes(text);
}

/** Any number or size in the range is harmless, as is the default. */
export function isWithin(minimum: number, maximum: number = Infinity): Comparison {
  return ({ next }) => {
    if (next === undefined) return true;
    const amount = isNumber(next) ? Number(next) : parseSize(next);
    return amount === undefined ? undefined : amount >= minimum && amount <= maximum;
  };
}

/**
 * A change is harmless if the new value of `larger` is at least `factor` times that of `smaller`, or one is
 * absent. Each name may be followed by its default: `name=100`.
 */
export function keepsRatio(smaller: string, larger: string, factor: number = 1): Comparison {
  return ({ valuesOf }) => {
    const [low, high] = [smaller, larger].map((entry) => {
      const [name, fallback] = entry.split('=');
      const value = valuesOf(name)[1] ?? fallback;
      return value === undefined ? undefined : (parseSize(value) ?? Number(value));
    });
    return low === undefined || high === undefined || high >= factor * low;
  };
}

/** Any size is harmless that is below the memory limit of the container. A number without a unit counts as bytes. */
export const FITS_IN_MEMORY: Comparison = ({ next, memoryBytes = Infinity }) =>
  next === undefined || (parseSize(next) ?? (Number(next) || 0)) < memoryBytes;

/** A change is harmless if all comparisons say so. */
export function allOf(...comparisons: Comparison[]): Comparison {
  return (change) => {
    const results = comparisons.map((comparison) => comparison(change));
    return results.includes(false) ? false : results.every(Boolean) || undefined;
  };
}
