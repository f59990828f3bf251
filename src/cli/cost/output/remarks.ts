/*
 * The sentences below the tables, which all formats share.
 */

import { money } from './words';
import { count } from '../../../core/guarantees/words';
import { indexed } from '../../../core/manifests/once';
import { someOf } from '../../command/lines';
import { Bill, Report } from '../estimate';
import { Managed } from '../managed';
import { Saving } from '../savings';

export interface Section {
  readonly title: string;
  readonly lines: readonly string[];
}

/** A smaller share of the managed price is called little. */
const LITTLE = 0.25;
const MOST_SAVINGS = 2;
const MOST_NAMES = 6;

export function verdictOf({ total = 0, managed }: Bill): 'saves-nothing' | 'saves-little' | 'saves' | undefined {
  if (!managed) return undefined;
  if (managed.total <= total) return 'saves-nothing';
  return managed.total - total < LITTLE * managed.total ? 'saves-little' : 'saves';
}

function comparison(bill: Bill, currency: string): string[] {
  if (!bill.managed) return [];
  const { service, instances, total } = bill.managed;
  const saved = total - (bill.total ?? 0);
  const [amount, other] = [
    `${money(Math.abs(saved))} ${currency} a month`,
    `${service} with ${count(instances, 'instance')}`,
  ];
  if (verdictOf(bill) === 'saves-nothing') return [`running it yourself saves nothing: ${other} costs ${amount} less`];
  return [
    `running it yourself saves ${verdictOf(bill) === 'saves-little' ? 'little, ' : ''}${amount} (${Math.round((100 * saved) / total)}%) against ${other}${turnOf(bill.managed)}`,
  ];
}

/** Returns a clause for the end of a comparison that the unknown traffic may reverse. */
export function turnOf({ cheaperAbove }: Managed): string {
  return cheaperAbove === undefined
    ? ''
    : `; above ${Number(cheaperAbove.toPrecision(2))} MB/s of writes it saves nothing`;
}

function managedSection({ estimates, prices: { clouds, currency } }: Report): Section {
  const systems = estimates.filter(({ item }) => item.data);
  const without = systems.filter(({ bills }) => bills.every(({ managed }) => !managed));
  const isOffered = (engine = '') =>
    clouds.some(({ services }) => services.some(({ engines }) => engines.includes(engine)));
  const reasons = indexed(without, ({ item }) => [
    isOffered(item.data?.engine)
      ? 'no comparison, because requests or rates are missing'
      : 'no price of a managed service is known',
  ]);
  return {
    title: 'Against a managed service, before the hours of people',
    lines: [
      ...systems.flatMap(({ name, bills }) =>
        bills.flatMap((bill, i) => comparison(bill, currency).map((text) => `${name} on ${clouds[i].name}: ${text}`)),
      ),
      ...[...reasons].map(
        ([reason, some]) =>
          `${someOf(
            some.map(({ name }) => name),
            MOST_NAMES,
          )}: ${reason}`,
      ),
    ],
  };
}

/** Returns the changes that save most in the first cloud, each with the items that it helps. */
export function bestSavings({ estimates }: Report): (Saving & { readonly names: string[] })[] {
  const all = estimates.flatMap(({ name, bills: [bill] }) => bill.savings.map((saving) => ({ ...saving, name })));
  return [...indexed(all, ({ change }) => [change])]
    .map(([change, some]) => ({
      change,
      amount: some.reduce((total, { amount }) => total + amount, 0),
      names: some.map(({ name }) => name),
    }))
    .sort((a, b) => b.amount - a.amount)
    .slice(0, MOST_SAVINGS);
}

function savingsSection(report: Report): Section {
  const {
    clouds: [cloud],
    currency,
  } = report.prices;
  return {
    title: `To save on ${cloud.name} without weakening a guarantee`,
    lines: bestSavings(report).map(
      ({ change, amount, names }) => `${money(amount)} ${currency} a month for ${someOf(names, MOST_NAMES)}: ${change}`,
    ),
  };
}

export function gapsSection({ estimates, unknown, prices: { clouds } }: Report): Section {
  const gaps = estimates.flatMap(({ name, gaps: own }) => own.map((gap) => ({ ...gap, name })));
  const rates = estimates.flatMap(({ name, bills }) =>
    bills.flatMap(({ unpriced }, i) =>
      unpriced.flatMap((one) => one.rates.slice(-1)).map((key) => ({ name, key, cloud: clouds[i].name })),
    ),
  );
  const distinct = (names: string[]) => someOf([...new Set(names)], MOST_NAMES);
  return {
    title: 'Not counted (amounts with + lack a part)',
    lines: [
      ...[...indexed(gaps, ({ what }) => [what])].map(
        ([what, some]) =>
          `${what}, in ${distinct(some.map(({ name, detail }) => (detail ? `${name} (${detail})` : name)))}: ${some[0].next.replace('<name>', () => some[0].name)}`,
      ),
      ...[...indexed(rates, ({ key }) => [key])].map(
        ([key, some]) =>
          `the rate ${key} on ${distinct(some.map(({ cloud }) => cloud))}, for ${distinct(some.map(({ name }) => name))}: add it to a file for --prices`,
      ),
      ...[...indexed(unknown, ({ reason }) => [reason])].map(
        ([reason, some]) => `${distinct(some.map(({ name }) => name))}: ${reason}`,
      ),
    ],
  };
}

export function assumptionsSection({ estimates }: Report): Section {
  const byText = indexed(estimates, ({ assumptions }) => assumptions);
  return {
    title: 'Assumed',
    lines: [...byText].map(
      ([text, some]) => `${someOf([...new Set(some.map(({ name }) => name))], MOST_NAMES)}: ${text}`,
    ),
  };
}

/** Returns a line if rates are older than a year. */
export function ageOf({ rates, old }: Report): string[] {
  const [oldest] = old.map(({ date }) => date).sort();
  const share = `${old.length} of the ${count(rates.length, 'rate')} used ${old.length === 1 ? 'is' : 'are'}`;
  return old.length > 0 ? [`${share} older than a year, back to ${oldest}`] : [];
}

export function pricesSection(report: Report): Section {
  const { file, clouds } = report.prices;
  const places = clouds.map(({ name, region }) => [name, region].filter(Boolean).join(' ')).join(', ');
  return {
    title: 'Prices',
    lines: [
      file === undefined
        ? `list prices without discounts or taxes, for ${places}; --prices takes your own`
        : `from ${file}, for ${places}`,
      ...ageOf(report).map((age) => `${age}: ${someOf(report.old.map(({ name }) => name))}`),
      'never included: the hours of people, unused parts of nodes, the control plane, load balancers, licences, and other traffic',
    ],
  };
}

export function sectionsOf(report: Report, ...makers: ((of: Report) => Section)[]): Section[] {
  return makers.map((make) => make(report)).filter(({ lines }) => lines.length > 0);
}

export function remarksOf(report: Report): Section[] {
  return sectionsOf(report, managedSection, savingsSection, gapsSection, assumptionsSection, pricesSection);
}
