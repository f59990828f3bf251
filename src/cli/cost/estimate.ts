import { byKind, charge, chargesOfPods, priced, Priced } from './charges';
import { Managed, managedOf } from './managed';
import { ByKind, Gap, Item, Kind, KINDS, Period, sumOfKnown, Unknown, Usage } from './model';
import { factsByKey, keyOf, shortNames } from './names';
import { CostOptions, Facts } from './options';
import { Cloud, olderThanAYear, Prices, Rate } from './prices/prices';
import { Saving, savingsOf } from './savings';
import { isLog, trafficOf } from './traffic';

/** The cost of an item in one cloud. */
export interface Bill extends Priced {
  readonly managed?: Managed;
  readonly savings: readonly Saving[];
}

export interface Estimate {
  readonly item: Item;
  /** The name for the output and the command line. */
  readonly name: string;
  readonly quantities: ByKind;
  /** The gaps in all clouds. */
  readonly gaps: readonly Gap[];
  readonly assumptions: readonly string[];
  /** In the order of the clouds. */
  readonly bills: readonly Bill[];
}

export interface Report {
  readonly prices: Prices;
  readonly estimates: readonly Estimate[];
  readonly unknown: readonly Unknown[];
  /** The rates that were used, and those of them that are older than a year. */
  readonly rates: readonly Rate[];
  readonly old: readonly Rate[];
}

/** Prices several states of the manifests, with the same names and facts. */
export function reportsOf(states: readonly Usage[], options: CostOptions): Report[] {
  const all = states.flatMap(({ items }) => items);
  const [nameOf, facts] = [shortNames(all), factsByKey(options.facts, all)];
  const estimated = (item: Item) => estimateOf(item, nameOf(item), facts.get(keyOf(item)) ?? {}, options);
  return states.map(({ items, unknown }) => reportWith(items.map(estimated), unknown, options));
}

export function reportWith(
  estimates: readonly Estimate[],
  unknown: readonly Unknown[],
  { prices, today }: CostOptions,
): Report {
  const rates = [
    ...new Set(
      estimates.flatMap(({ bills }) => bills).flatMap((bill) => [...bill.rates, ...(bill.managed?.rates ?? [])]),
    ),
  ];
  return { prices, estimates, unknown, rates, old: olderThanAYear(rates, today) };
}

function estimateOf(item: Item, name: string, facts: Facts, { prices, zones }: CostOptions): Estimate {
  const pods = item.pods.map((one) => ({ ...one, model: facts.accelerator ?? one.model }));
  const traffic = item.data && trafficOf(item.data, facts, zones);
  const backups = charge('backups', facts.backups, 'bucket');
  const charges = [
    ...pods.flatMap(chargesOfPods),
    ...backups,
    ...charge('traffic', sumOfKnown([traffic?.writers, traffic?.copies, traffic?.readers]), 'traffic'),
  ];
  const billOf = (cloud: Cloud): Bill => {
    const own = priced(charges, cloud.rates, item.period);
    return {
      ...own,
      managed: managedOf({ item, priced: own, traffic, backups, zones }, cloud),
      savings: savingsOf(item, traffic, zones, cloud),
    };
  };
  const gaps = [
    ...pods.flatMap((one) => one.gaps),
    ...(pods.some(({ accelerators, model }) => accelerators > 0 && !model) ? [UNKNOWN_MODEL] : []),
    ...(item.data?.hasBackups && facts.backups === undefined ? [UNKNOWN_BACKUPS] : []),
    ...(traffic?.gaps ?? []),
  ];
  return {
    item,
    name,
    quantities: byKind(charges, ({ quantity }) => quantity),
    gaps: [...new Map(gaps.map((gap) => [`${gap.what} ${gap.detail}`, gap])).values()],
    assumptions: assumptionsOf(item, facts, zones),
    bills: prices.clouds.map(billOf),
  };
}

const UNKNOWN_MODEL: Gap = {
  kind: 'accelerators',
  what: 'accelerators of an unknown model',
  next: 'add --accelerator <name>=h100, with your own model',
};
const UNKNOWN_BACKUPS: Gap = {
  kind: 'backups',
  what: 'stored backups',
  next: 'add --backups <name>=500GiB, with the size of all that are kept',
};

function assumptionsOf({ data, pods }: Item, { writes, reads }: Facts, zones: number): string[] {
  const hasTraffic = data !== undefined && writes !== undefined && zones > 1;
  return [
    ...(hasTraffic
      ? [
          `each write is stored ${data.copies === 1 ? 'once' : `${data.copies} times`}, and clients are spread over ${zones} zones (--zones)`,
        ]
      : []),
    ...(hasTraffic && isLog(data) && reads === undefined
      ? ['one group of consumers reads each write from the leader (--reads)']
      : []),
    ...(pods.some(({ isSpot }) => isSpot) ? ['spot nodes have the price of other nodes, although they cost less'] : []),
  ];
}

/** Returns the kinds of cost that an item has, including those that are not counted. */
export function kindsOf({ quantities, gaps }: Estimate): Kind[] {
  return KINDS.filter((kind) => quantities[kind] !== undefined || gaps.some((gap) => gap.kind === kind));
}

/** Returns the sum of the items with a period in the cloud with an index. */
export function totalOf({ estimates }: Report, period: Period, cloud: number): number | undefined {
  return sumOfKnown(estimates.filter(({ item }) => item.period === period).map(({ bills }) => bills[cloud].total));
}

/** Whether all costs of an item are counted in the cloud with an index. */
export function isComplete({ gaps, bills }: Estimate, cloud: number): boolean {
  return gaps.length === 0 && bills[cloud].unpriced.length === 0;
}

export function isMonthComplete({ estimates, unknown }: Report, cloud: number): boolean {
  return (
    unknown.length === 0 &&
    estimates.every((estimate) => estimate.item.period === 'hour' || isComplete(estimate, cloud))
  );
}
