import { sumByKind, chargeIfKnown, chargesOfPods, priceCharges, PricedCharges } from './charges';
import { ManagedCost, estimateManagedCost } from './managed';
import { factsByKey, costItemKey, shortNameLookup } from './names';
import { CostOptions, UsageFacts } from './options';
import { Cloud, ratesOlderThanAYear, Prices, Rate } from './prices/prices';
import { Saving, suggestSavings } from './savings';
import { isEventLog, estimateTraffic } from './traffic';
import {
  ByKind,
  CostGap,
  CostItem,
  CostKind,
  COST_KINDS,
  Period,
  sumOfKnown,
  UncountedObject,
  Usage,
} from '../../support/cost/model';

/** The cost of an item in one cloud. */
export interface Bill extends PricedCharges {
  readonly managed?: ManagedCost;
  readonly savings: readonly Saving[];
}

export interface Estimate {
  readonly item: CostItem;
  /** The name for the output and the command line. */
  readonly name: string;
  readonly quantities: ByKind;
  /** The gaps in all clouds. */
  readonly gaps: readonly CostGap[];
  readonly assumptions: readonly string[];
  /** In the order of the clouds. */
  readonly bills: readonly Bill[];
}

export interface CostReport {
  readonly prices: Prices;
  readonly today: string;
  readonly estimates: readonly Estimate[];
  readonly uncounted: readonly UncountedObject[];
  /** The rates that were used, and those of them that are older than a year. */
  readonly rates: readonly Rate[];
  readonly outdatedRates: readonly Rate[];
}

/** Prices several states of the manifests, with the same names, facts and clouds. */
export function costReports(states: readonly Usage[], given: CostOptions): CostReport[] {
  const allItems = states.flatMap(({ items }) => items);
  const options = withDeclaredClouds(given, allItems);
  const [nameOf, facts] = [shortNameLookup(allItems), factsByKey(options.facts, allItems)];
  const estimateWithFacts = (item: CostItem) =>
    estimateItem(item, nameOf(item), facts.get(costItemKey(item)) ?? {}, options);
  return states.map(({ items, uncounted }) => reportFromEstimates(items.map(estimateWithFacts), uncounted, options));
}

/** Keeps the clouds that the program declares, unless `--on` has chosen some, or the prices have none of them. */
function withDeclaredClouds(options: CostOptions, items: readonly CostItem[]): CostOptions {
  const declared = new Set(items.map(({ cloud }) => cloud?.name));
  const clouds = options.prices.clouds.filter(({ name }) => declared.has(name.toLowerCase()));
  return options.hasChosenClouds || clouds.length === 0
    ? options
    : { ...options, prices: { ...options.prices, clouds } };
}

/** Returns a report with some estimates of another one, which has their prices. */
export function reportFromEstimates(
  estimates: readonly Estimate[],
  uncounted: readonly UncountedObject[],
  { prices, today }: Pick<CostReport, 'prices' | 'today'>,
): CostReport {
  const rates = [
    ...new Set(
      estimates.flatMap(({ bills }) => bills).flatMap((bill) => [...bill.rates, ...(bill.managed?.rates ?? [])]),
    ),
  ];
  return { prices, today, estimates, uncounted, rates, outdatedRates: ratesOlderThanAYear(rates, today) };
}

function estimateItem(item: CostItem, name: string, facts: UsageFacts, { prices, zones }: CostOptions): Estimate {
  const pods = item.pods.map((one) => ({ ...one, model: facts.accelerator ?? one.model }));
  const traffic = item.data && estimateTraffic(item.data, facts, zones);
  const backups = chargeIfKnown('backups', facts.backups, 'bucket');
  const charges = [
    ...pods.flatMap(chargesOfPods),
    ...backups,
    ...chargeIfKnown(
      'traffic',
      sumOfKnown([traffic?.writeGigabytes, traffic?.replicationGigabytes, traffic?.readGigabytes]),
      'traffic',
    ),
  ];
  const billOf = (cloud: Cloud): Bill => {
    const selfHosted = priceCharges(charges, cloud.rates, item.period);
    return {
      ...selfHosted,
      managed: estimateManagedCost({ item, priced: selfHosted, traffic, backups, zones }, cloud),
      savings: suggestSavings(item, traffic, zones, cloud),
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
    quantities: sumByKind(charges, ({ quantity }) => quantity),
    gaps: [...new Map(gaps.map((gap) => [`${gap.what} ${gap.detail}`, gap])).values()],
    assumptions: assumptionsOf(item, facts, zones),
    bills: prices.clouds.map(billOf),
  };
}

const UNKNOWN_MODEL: CostGap = {
  kind: 'accelerators',
  what: 'accelerators of an unknown model',
  next: 'add --accelerator <name>=h100, with your own model',
};
const UNKNOWN_BACKUPS: CostGap = {
  kind: 'backups',
  what: 'stored backups',
  next: 'add --backups <name>=500GiB, with the size of all that are kept',
};

function assumptionsOf({ data, pods }: CostItem, { writes, reads }: UsageFacts, zones: number): string[] {
  const hasTraffic = data !== undefined && writes !== undefined && zones > 1;
  return [
    ...(hasTraffic
      ? [
          `each write is stored ${data.copies === 1 ? 'once' : `${data.copies} times`}, and clients are spread over ${zones} zones (--zones)`,
        ]
      : []),
    ...(hasTraffic && isEventLog(data) && reads === undefined
      ? ['one group of consumers reads each write from the leader (--reads)']
      : []),
    ...(pods.some(({ isSpot }) => isSpot) ? ['spot nodes have the price of other nodes, although they cost less'] : []),
  ];
}

/** Returns the kinds of cost that an item has, including those that are not counted. */
export function costKindsOf({ quantities, gaps }: Estimate): CostKind[] {
  return COST_KINDS.filter((kind) => quantities[kind] !== undefined || gaps.some((gap) => gap.kind === kind));
}

/** Returns the total of all items that are priced for the period. `cloud` is an index into the report's clouds. */
export function totalCost({ estimates }: CostReport, period: Period, cloud: number): number | undefined {
  return sumOfKnown(estimates.filter(({ item }) => item.period === period).map(({ bills }) => bills[cloud].total));
}

/** Whether all costs of an item are counted. `cloud` is an index into the report's clouds. */
export function isFullyCounted({ gaps, bills }: Estimate, cloud: number): boolean {
  return gaps.length === 0 && bills[cloud].unpriced.length === 0;
}

export function isMonthFullyCounted({ estimates, uncounted }: CostReport, cloud: number): boolean {
  return (
    uncounted.length === 0 &&
    estimates.every((estimate) => estimate.item.period === 'hour' || isFullyCounted(estimate, cloud))
  );
}
