/*
 * Quantities, and their multiplication with rates.
 */

import { Rate, Rates } from './prices/prices';
import { withoutUndefined } from '../../core/plan/absent';
import { ByKind, HOURS_PER_MONTH, CostKind, COST_KINDS, Period, PodUsage, sumOfKnown } from '../../support/cost/model';

/** A quantity of one kind with one rate. */
export interface Charge {
  readonly kind: CostKind;
  readonly quantity: number;
  /** The keys of the rates that fit, the best first. Empty if the rate can't be chosen. */
  readonly rateKeys: readonly string[];
}

export interface PricedCharges {
  readonly amounts: ByKind;
  /** Undefined if nothing is counted. */
  readonly total?: number;
  readonly rates: readonly Rate[];
  /** The charges without a rate. */
  readonly unpriced: readonly Charge[];
}

const HOURLY_KINDS: readonly CostKind[] = ['cores', 'memory', 'accelerators'];

/** Returns a charge, or none if the quantity is not known. */
export function chargeIfKnown(kind: CostKind, quantity: number | undefined, ...rateKeys: string[]): Charge[] {
  return quantity === undefined ? [] : [{ kind, quantity, rateKeys }];
}

export function chargesOfPods({ replicas, cores, memory, accelerators, model, isArm, volumes }: PodUsage): Charge[] {
  const machineCharge = (kind: CostKind, perPod: number | undefined, rate: string) =>
    chargeIfKnown(kind, perPod && perPod * replicas, ...(isArm ? [`${rate}/arm`] : []), rate);
  return [
    ...machineCharge('cores', cores, 'core'),
    ...machineCharge('memory', memory, 'memory'),
    ...chargeIfKnown('accelerators', accelerators * replicas || undefined, ...(model ? [`accelerator/${model}`] : [])),
    ...volumes.flatMap(({ sizeGib, storageClass, isShared }) =>
      chargeIfKnown(
        'volumes',
        sizeGib,
        ...(storageClass ? [`volume/${storageClass}`] : []),
        isShared ? 'shared-volume' : 'volume',
      ),
    ),
  ];
}

/** Sums `numberOf` over the charges of each kind. Kinds without a known number are omitted. */
export function sumByKind(charges: readonly Charge[], numberOf: (charge: Charge) => number | undefined): ByKind {
  const sums = COST_KINDS.map((kind) => [
    kind,
    sumOfKnown(charges.filter((charge) => charge.kind === kind).map(numberOf)),
  ]);
  return withoutUndefined(Object.fromEntries(sums));
}

export function priceCharges(charges: readonly Charge[], rates: Rates, period: Period): PricedCharges {
  const rateOf = (charge: Charge) => charge.rateKeys.flatMap((key) => rates.get(key) ?? [])[0] as Rate | undefined;
  const amounts = sumByKind(charges, (charge) => {
    const rate = rateOf(charge);
    const units =
      (HOURLY_KINDS.includes(charge.kind) ? HOURS_PER_MONTH : 1) / (period === 'month' ? 1 : HOURS_PER_MONTH);
    return rate && charge.quantity * rate.price * units;
  });
  return {
    amounts,
    total: sumOfKnown(Object.values(amounts)),
    rates: charges.flatMap((charge) => rateOf(charge) ?? []),
    unpriced: charges.filter((charge) => charge.quantity > 0 && !rateOf(charge)),
  };
}
