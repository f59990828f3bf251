/*
 * The sentences below the tables, which all formats share.
 */

import { formatMoney } from './words';
import { formatCount } from '../../../core/guarantees/words';
import { groupByKeys } from '../../../core/manifests/lookups';
import { formatShortList } from '../../../support/model/words';
import { Bill, CostReport } from '../estimate';
import { ManagedCost } from '../managed';
import { Saving } from '../savings';

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
}

/** A saving below this share of the managed price is reported as little. */
const SMALL_SAVING_SHARE = 0.25;
const MAX_SAVINGS = 2;
const MAX_NAMES = 6;

export function selfHostingVerdict({
  total = 0,
  managed,
}: Bill): 'saves-nothing' | 'saves-little' | 'saves' | undefined {
  if (!managed) return undefined;
  if (managed.total <= total) return 'saves-nothing';
  return managed.total - total < SMALL_SAVING_SHARE * managed.total ? 'saves-little' : 'saves';
}

function describeComparison(bill: Bill, currency: string): string[] {
  if (!bill.managed) return [];
  const { service, instances, total } = bill.managed;
  const saved = total - (bill.total ?? 0);
  const [amount, other] = [
    `${formatMoney(Math.abs(saved))} ${currency} a month`,
    `${service} with ${formatCount(instances, 'instance')}`,
  ];
  if (selfHostingVerdict(bill) === 'saves-nothing') {
    return [`running it yourself saves nothing: ${other} costs ${amount} less`];
  }
  return [
    `running it yourself saves ${selfHostingVerdict(bill) === 'saves-little' ? 'little, ' : ''}${amount} (${Math.round((100 * saved) / total)}%) against ${other}${describeBreakEven(bill.managed)}`,
  ];
}

/** Returns a clause for the end of a comparison that the unknown traffic may reverse. */
export function describeBreakEven({ breakEvenWriteRate }: ManagedCost): string {
  return breakEvenWriteRate === undefined
    ? ''
    : `; above ${Number(breakEvenWriteRate.toPrecision(2))} MB/s of writes it saves nothing`;
}

function managedSection({ estimates, prices: { clouds, currency } }: CostReport): Section {
  const systems = estimates.filter(({ item }) => item.data);
  const uncompared = systems.filter(({ bills }) => bills.every(({ managed }) => !managed));
  const isOffered = (engine = '') =>
    clouds.some(({ services }) => services.some(({ engines }) => engines.includes(engine)));
  const reasons = groupByKeys(uncompared, ({ item }) => [
    isOffered(item.data?.engine)
      ? 'no comparison, because requests or rates are missing'
      : 'no price of a managed service is known',
  ]);
  return {
    title: 'Against a managed service, before the hours of people',
    lines: [
      ...systems.flatMap(({ name, bills }) =>
        bills.flatMap((bill, i) =>
          describeComparison(bill, currency).map((text) => `${name} on ${clouds[i].name}: ${text}`),
        ),
      ),
      ...[...reasons].map(
        ([reason, group]) =>
          `${formatShortList(
            group.map(({ name }) => name),
            MAX_NAMES,
          )}: ${reason}`,
      ),
    ],
  };
}

/** Returns the changes that save most in the first cloud, each with the items that it helps. */
export function bestSavings({ estimates }: CostReport): (Saving & { readonly names: string[] })[] {
  const savings = estimates.flatMap(({ name, bills: [bill] }) => bill.savings.map((saving) => ({ ...saving, name })));
  return [...groupByKeys(savings, ({ change }) => [change])]
    .map(([change, group]) => ({
      change,
      amount: group.reduce((total, { amount }) => total + amount, 0),
      names: group.map(({ name }) => name),
    }))
    .sort((a, b) => b.amount - a.amount)
    .slice(0, MAX_SAVINGS);
}

function savingsSection(report: CostReport): Section {
  const {
    clouds: [cloud],
    currency,
  } = report.prices;
  return {
    title: `To save on ${cloud.name} without weakening a guarantee`,
    lines: bestSavings(report).map(
      ({ change, amount, names }) =>
        `${formatMoney(amount)} ${currency} a month for ${formatShortList(names, MAX_NAMES)}: ${change}`,
    ),
  };
}

export function gapsSection({ estimates, uncounted, prices: { clouds } }: CostReport): Section {
  const gaps = estimates.flatMap(({ name, gaps: itemGaps }) => itemGaps.map((gap) => ({ ...gap, name })));
  const rates = estimates.flatMap(({ name, bills }) =>
    bills.flatMap(({ unpriced }, i) =>
      unpriced.flatMap((one) => one.rateKeys.slice(-1)).map((key) => ({ name, key, cloud: clouds[i].name })),
    ),
  );
  const formatDistinct = (names: string[]) => formatShortList([...new Set(names)], MAX_NAMES);
  return {
    title: 'Not counted (amounts with + lack a part)',
    lines: [
      ...[...groupByKeys(gaps, ({ what }) => [what])].map(
        ([what, group]) =>
          `${what}, in ${formatDistinct(group.map(({ name, detail }) => (detail ? `${name} (${detail})` : name)))}: ${group[0].next.replace('<name>', () => group[0].name)}`,
      ),
      ...[...groupByKeys(rates, ({ key }) => [key])].map(
        ([key, group]) =>
          `the rate ${key} on ${formatDistinct(group.map(({ cloud }) => cloud))}, for ${formatDistinct(group.map(({ name }) => name))}: add it to a file for --prices`,
      ),
      ...[...groupByKeys(uncounted, ({ reason }) => [reason])].map(
        ([reason, group]) => `${formatDistinct(group.map(({ name }) => name))}: ${reason}`,
      ),
    ],
  };
}

export function assumptionsSection({ estimates }: CostReport): Section {
  const byText = groupByKeys(estimates, ({ assumptions }) => assumptions);
  return {
    title: 'Assumed',
    lines: [...byText].map(
      ([text, group]) => `${formatShortList([...new Set(group.map(({ name }) => name))], MAX_NAMES)}: ${text}`,
    ),
  };
}

/** Returns a line if rates are older than a year. */
export function describeOutdatedRates({ rates, outdatedRates }: CostReport): string[] {
  const [oldest] = outdatedRates.map(({ date }) => date).sort();
  const share = `${outdatedRates.length} of the ${formatCount(rates.length, 'rate')} used ${outdatedRates.length === 1 ? 'is' : 'are'}`;
  return outdatedRates.length > 0 ? [`${share} older than a year, back to ${oldest}`] : [];
}

/** Returns a line for each cloud in which the program declares another region than that of the prices. */
export function describeOtherRegions({ estimates, prices }: CostReport): string[] {
  return prices.clouds.flatMap(({ name, region }) => {
    const declared = estimates.flatMap(
      ({ item: { cloud } }) => (cloud?.name === name.toLowerCase() && cloud.region) || [],
    );
    const others = [...new Set(declared)].filter((one) => one !== region);
    return region !== undefined && others.length > 0
      ? [`the program runs in ${formatShortList(others)}, but the prices of ${name} are those of ${region}`]
      : [];
  });
}

export function pricesSection(report: CostReport): Section {
  const { file, clouds } = report.prices;
  const places = clouds.map(({ name, region }) => [name, region].filter(Boolean).join(' ')).join(', ');
  return {
    title: 'Prices',
    lines: [
      file === undefined
        ? `list prices without discounts or taxes, for ${places}; --prices takes your own`
        : `from ${file}, for ${places}`,
      ...describeOtherRegions(report),
      ...describeOutdatedRates(report).map(
        (age) => `${age}: ${formatShortList(report.outdatedRates.map(({ name }) => name))}`,
      ),
      'never included: the hours of people, unused parts of nodes, the control plane, load balancers, licences, and other traffic',
    ],
  };
}

export function nonEmptySections(report: CostReport, ...makers: ((report: CostReport) => Section)[]): Section[] {
  return makers.map((make) => make(report)).filter(({ lines }) => lines.length > 0);
}

export function remarkSections(report: CostReport): Section[] {
  return nonEmptySections(report, managedSection, savingsSection, gapsSection, assumptionsSection, pricesSection);
}
