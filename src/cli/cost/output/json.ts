import { bestSavings, verdictOf } from './remarks';
import { Change, changeType } from '../changes';
import { Estimate, isComplete, isMonthComplete, Report, totalOf } from '../estimate';
import { ByKind, KINDS } from '../model';

/** The version of the format. It changes only if programs that read the former one would misread the new one. */
const FORMAT = 1;

/** Formats a report as JSON for programs. docs/commands/cost.md describes the format. */
export function json(
  report: Report,
  compared?: { readonly previous: Report; readonly changes: readonly Change[] },
): string {
  const changes = compared?.changes.map(({ was, is, estimate, differences }) => ({
    name: estimate.name,
    period: estimate.item.period,
    change: changeType(was, is),
    difference: byCloud(report, (cloud) => rounded(differences[cloud])),
  }));
  const value = {
    format: FORMAT,
    currency: report.prices.currency,
    ...stateOf(report),
    savings: bestSavings(report).map((saving) => ({
      cloud: report.prices.clouds[0].name,
      ...saving,
      amount: rounded(saving.amount),
    })),
    rates: report.rates.map((rate) => ({ ...rate, olderThanAYear: report.old.includes(rate) })),
    previous: compared && stateOf(compared.previous),
    changes,
  };
  return `${JSON.stringify(value, undefined, 2)}\n`;
}

function stateOf(report: Report) {
  return {
    month: byCloud(report, (cloud) => ({
      total: rounded(totalOf(report, 'month', cloud)),
      complete: isMonthComplete(report, cloud),
    })),
    items: report.estimates.map((estimate) => itemJson(estimate, report)),
    unknown: report.unknown,
  };
}

export function itemJson(estimate: Estimate, report: Report) {
  const {
    name,
    item: { namespace, environment, summary, period, data },
    quantities,
    gaps,
    assumptions,
    bills,
  } = estimate;
  const costIn = (cloud: number) => {
    const { total, amounts, unpriced, managed } = bills[cloud];
    return {
      total: rounded(total),
      complete: isComplete(estimate, cloud),
      amounts: kindsOf(amounts),
      missingRates: [...new Set(unpriced.flatMap(({ rates }) => rates.slice(-1)))],
      managed: !managed
        ? null
        : {
            service: managed.service,
            instances: managed.instances,
            total: rounded(managed.total),
            verdict: verdictOf(bills[cloud]),
            cheaperAboveMegabytesPerSecond: rounded(managed.cheaperAbove),
          },
    };
  };
  const notCounted = gaps.map((gap) => ({ ...gap, next: gap.next.replace('<name>', () => name) }));
  const described = { name, namespace, environment, engine: data?.engine, summary, period };
  return { ...described, quantities: kindsOf(quantities), notCounted, assumptions, cost: byCloud(report, costIn) };
}

function byCloud<Value>({ prices }: Report, valueOf: (cloud: number) => Value): Record<string, Value> {
  return Object.fromEntries(prices.clouds.map(({ name }, cloud) => [name, valueOf(cloud)]));
}

function kindsOf(numbers: ByKind): Record<string, number | null> {
  return Object.fromEntries(KINDS.map((kind) => [kind, rounded(numbers[kind])]));
}

function rounded(number: number | undefined): number | null {
  return number === undefined ? null : Number(number.toFixed(6));
}
