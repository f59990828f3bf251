import { Estimate, Report } from './estimate';
import { KINDS, sumOfKnown } from './model';
import { keyOf } from './names';
import { indexed } from '../../core/manifests/once';
import { same } from '../../core/manifests/value';

/** An item that is added, removed, or uses something else. */
export interface Change {
  readonly was?: Estimate;
  readonly is?: Estimate;
  /** The newer of the two. */
  readonly estimate: Estimate;
  /** For each cloud. Undefined if neither side has a price. */
  readonly differences: readonly (number | undefined)[];
}

/** Sums of the same numbers in another order differ by less. */
const ROUNDING = 1e-9;

export function differs(before: number | undefined, after: number | undefined): boolean {
  return before === undefined || after === undefined ? before !== after : Math.abs(after - before) > ROUNDING;
}

export function differenceOf(before: number | undefined, after: number | undefined): number | undefined {
  return sumOfKnown([after, before === undefined ? undefined : -before]);
}

export function changesOf(previous: Report, next: Report): Change[] {
  const [before, after] = [previous, next].map(({ estimates }) => indexed(estimates, ({ item }) => [keyOf(item)]));
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((key) => {
    const [olds, news] = [before.get(key) ?? [], after.get(key) ?? []];
    return (news.length > olds.length ? news : olds).flatMap((_, i) => changeOf(olds.at(i), news.at(i)));
  });
}

function changeOf(was: Estimate | undefined, is: Estimate | undefined): Change[] {
  const estimate = (is ?? was) as Estimate;
  const isSame =
    was &&
    is &&
    was.item.summary === is.item.summary &&
    same(was.gaps, is.gaps) &&
    KINDS.every((kind) => !differs(was.quantities[kind], is.quantities[kind])) &&
    is.bills.every(({ total }, cloud) => !differs(was.bills[cloud].total, total));
  const differences = estimate.bills.map((_, cloud) => differenceOf(was?.bills[cloud].total, is?.bills[cloud].total));
  return isSame ? [] : [{ was, is, estimate, differences }];
}

export function changeType(was: Estimate | undefined, is: Estimate | undefined): 'added' | 'removed' | 'changed' {
  if (!was) return 'added';
  return is ? 'changed' : 'removed';
}
