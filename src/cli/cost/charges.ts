/*
 * Quantities, and their multiplication with rates.
 */

import { ByKind, HOURS_PER_MONTH, Kind, KINDS, Period, Pods, sumOfKnown } from './model';
import { Rate, Rates } from './prices/prices';
import { withoutUndefined } from '../../core/plan/absent';

/** A quantity of one kind with one rate. */
export interface Charge {
  readonly kind: Kind;
  readonly quantity: number;
  /** The keys of the rates that fit, the best first. Empty if the rate can't be chosen. */
  readonly rates: readonly string[];
}

export interface Priced {
  readonly amounts: ByKind;
  /** Undefined if nothing is counted. */
  readonly total?: number;
  readonly rates: readonly Rate[];
  /** The charges without a rate. */
  readonly unpriced: readonly Charge[];
}

const BY_THE_HOUR: readonly Kind[] = ['cores', 'memory', 'accelerators'];

/** Returns a charge, or none if the quantity is not known. */
export function charge(kind: Kind, quantity: number | undefined, ...rates: string[]): Charge[] {
  return quantity === undefined ? [] : [{ kind, quantity, rates }];
}

export function chargesOfPods({ replicas, cores, memory, accelerators, model, isArm, volumes }: Pods): Charge[] {
  const ofMachine = (kind: Kind, each: number | undefined, rate: string) =>
    charge(kind, each && each * replicas, ...(isArm ? [`${rate}/arm`] : []), rate);
  return [
    ...ofMachine('cores', cores, 'core'),
    ...ofMachine('memory', memory, 'memory'),
    ...charge('accelerators', accelerators * replicas || undefined, ...(model ? [`accelerator/${model}`] : [])),
    ...volumes.flatMap(({ size, storageClass, isShared }) =>
      charge(
        'volumes',
        size,
        ...(storageClass ? [`volume/${storageClass}`] : []),
        isShared ? 'shared-volume' : 'volume',
      ),
    ),
  ];
}

/** Adds up a number of the charges for each kind that has one. */
export function byKind(charges: readonly Charge[], numberOf: (one: Charge) => number | undefined): ByKind {
  const sums = KINDS.map((kind) => [kind, sumOfKnown(charges.filter((one) => one.kind === kind).map(numberOf))]);
  return withoutUndefined(Object.fromEntries(sums));
}

export function priced(charges: readonly Charge[], rates: Rates, period: Period): Priced {
  const rateOf = (one: Charge) => one.rates.flatMap((key) => rates.get(key) ?? [])[0] as Rate | undefined;
  const amounts = byKind(charges, (one) => {
    const rate = rateOf(one);
    const units = (BY_THE_HOUR.includes(one.kind) ? HOURS_PER_MONTH : 1) / (period === 'month' ? 1 : HOURS_PER_MONTH);
    return rate && one.quantity * rate.price * units;
  });
  return {
    amounts,
    total: sumOfKnown(Object.values(amounts)),
    rates: charges.flatMap((one) => rateOf(one) ?? []),
    unpriced: charges.filter((one) => one.quantity > 0 && !rateOf(one)),
  };
}
