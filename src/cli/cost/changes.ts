import { Estimate, CostReport } from './estimate';
import { costItemKey } from './names';
import { groupByKeys } from '../../core/manifests/lookups';
import { isDeepEqual } from '../../core/manifests/value';
import { CostKind, COST_KINDS, sum, sumOfKnown } from '../../support/cost/model';

/** An item that is added or removed, or whose usage changes. */
export interface CostChange {
  readonly previous?: Estimate;
  readonly next?: Estimate;
  /** The newer of the two. */
  readonly estimate: Estimate;
  /**
   * The difference of the total in each cloud. Undefined if neither side has a price, or if they are not comparable.
   */
  readonly differences: readonly (number | undefined)[];
}

/** The tolerance for comparisons, because a floating-point sum depends on the order of its numbers. */
const ROUNDING_TOLERANCE = 1e-9;

export function differsBeyondRounding(before: number | undefined, after: number | undefined): boolean {
  return before === undefined || after === undefined ? before !== after : Math.abs(after - before) > ROUNDING_TOLERANCE;
}

export function amountDifference(before: number | undefined, after: number | undefined): number | undefined {
  return sumOfKnown([after, before === undefined ? undefined : -before]);
}

/**
 * Whether both sides have the same quantities without a rate, so that their amounts can be compared. Otherwise a
 * missing rate would look like a saving.
 */
export function areComparable(
  before: readonly Estimate[],
  after: readonly Estimate[],
  cloud: number,
  kinds: readonly CostKind[] = COST_KINDS,
): boolean {
  if (before.length === 0 || after.length === 0) return true;
  const unpricedQuantity = (estimates: readonly Estimate[], kind: CostKind) =>
    sum(estimates.flatMap(({ bills }) => bills[cloud].unpriced).map((one) => (one.kind === kind ? one.quantity : 0)));
  return kinds.every((kind) => !differsBeyondRounding(unpricedQuantity(before, kind), unpricedQuantity(after, kind)));
}

/** Returns the difference of an item's total in a cloud, or of its amount of one kind. */
export function costDifference(
  previous: Estimate | undefined,
  next: Estimate | undefined,
  cloud: number,
  kind?: CostKind,
) {
  if (previous && next && !areComparable([previous], [next], cloud, kind && [kind])) return undefined;
  const [before, after] = [previous, next].map((side) =>
    kind ? side?.bills[cloud].amounts[kind] : side?.bills[cloud].total,
  );
  return amountDifference(before, after);
}

export function costChanges(previous: CostReport, next: CostReport): CostChange[] {
  const [before, after] = [previous, next].map(({ estimates }) =>
    groupByKeys(estimates, ({ item }) => [costItemKey(item)]),
  );
  return [...new Set([...after.keys(), ...before.keys()])].flatMap((key) => {
    const [oldEstimates, newEstimates] = [before.get(key) ?? [], after.get(key) ?? []];
    return (newEstimates.length > oldEstimates.length ? newEstimates : oldEstimates).flatMap((_, i) =>
      compareEstimates(oldEstimates.at(i), newEstimates.at(i)),
    );
  });
}

function compareEstimates(previous: Estimate | undefined, next: Estimate | undefined): CostChange[] {
  const estimate = (next ?? previous) as Estimate;
  const isSame =
    previous &&
    next &&
    previous.item.summary === next.item.summary &&
    isDeepEqual(previous.gaps, next.gaps) &&
    COST_KINDS.every((kind) => !differsBeyondRounding(previous.quantities[kind], next.quantities[kind])) &&
    next.bills.every(({ total }, cloud) => !differsBeyondRounding(previous.bills[cloud].total, total));
  const differences = estimate.bills.map((_, cloud) => costDifference(previous, next, cloud));
  return isSame ? [] : [{ previous, next, estimate, differences }];
}

export function changeType(
  previous: Estimate | undefined,
  next: Estimate | undefined,
): 'added' | 'removed' | 'changed' {
  if (!previous) return 'added';
  return next ? 'changed' : 'removed';
}
