/** Whether something holds data, or decides what happens to data. `none` needs evidence, as `likely` does. */
export type DataSign = 'likely' | 'unknown' | 'none';

const STRONGEST_FIRST: readonly DataSign[] = ['likely', 'unknown', 'none'];

/** Returns the strongest of the signs, or `unknown` if there are none. */
export function strongestSign(signs: readonly DataSign[]): DataSign {
  return STRONGEST_FIRST.find((sign) => signs.includes(sign)) ?? 'unknown';
}

/** Orders the stronger sign first. */
export function compareSigns(a: DataSign, b: DataSign): number {
  return STRONGEST_FIRST.indexOf(a) - STRONGEST_FIRST.indexOf(b);
}
