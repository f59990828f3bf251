import { bestSavings, selfHostingVerdict } from './remarks';
import { ByKind, COST_KINDS } from '../../../support/cost/model';
import { printableJson } from '../../command/printable';
import { CostChange, changeType } from '../changes';
import { Estimate, isFullyCounted, isMonthFullyCounted, CostReport, totalCost } from '../estimate';

/** The version of the format. It changes only if programs that read the former one would misread the new one. */
const FORMAT_VERSION = 1;

/**
 * Formats a report as JSON for programs. docs/commands/access-cost-decide.md lists the main fields.
 * - `quantities` are in cores, GiB and, for traffic, GB. `period` is `month` or `hour`.
 * - `unknown` has the objects and files of which nothing is counted. `savings` are for the first cloud.
 */
export function formatCostJson(
  report: CostReport,
  comparison?: { readonly previous: CostReport; readonly changes: readonly CostChange[] },
): string {
  const changes = comparison?.changes.map(({ previous, next, estimate, differences }) => ({
    name: estimate.name,
    period: estimate.item.period,
    change: changeType(previous, next),
    difference: byCloud(report, (cloud) => roundOrNull(differences[cloud])),
  }));
  const value = {
    format: FORMAT_VERSION,
    currency: report.prices.currency,
    ...reportJson(report),
    savings: bestSavings(report).map((saving) => ({
      cloud: report.prices.clouds[0].name,
      ...saving,
      amount: roundOrNull(saving.amount),
    })),
    rates: report.rates.map((rate) => ({ ...rate, olderThanAYear: report.outdatedRates.includes(rate) })),
    previous: comparison && reportJson(comparison.previous),
    changes,
  };
  return printableJson(value);
}

function reportJson(report: CostReport) {
  return {
    month: byCloud(report, (cloud) => ({
      total: roundOrNull(totalCost(report, 'month', cloud)),
      complete: isMonthFullyCounted(report, cloud),
    })),
    items: report.estimates.map((estimate) => itemJson(estimate, report)),
    unknown: report.uncounted,
  };
}

export function itemJson(estimate: Estimate, report: CostReport) {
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
      total: roundOrNull(total),
      complete: isFullyCounted(estimate, cloud),
      amounts: roundByKind(amounts),
      missingRates: [...new Set(unpriced.flatMap(({ rateKeys }) => rateKeys.slice(-1)))],
      managed: !managed
        ? null
        : {
            service: managed.service,
            instances: managed.instances,
            total: roundOrNull(managed.total),
            verdict: selfHostingVerdict(bills[cloud]),
            cheaperAboveMegabytesPerSecond: roundOrNull(managed.breakEvenWriteRate),
          },
    };
  };
  const notCounted = gaps.map((gap) => ({ ...gap, next: gap.next.replace('<name>', () => name) }));
  const described = { name, namespace, environment, engine: data?.engine, summary, period };
  return { ...described, quantities: roundByKind(quantities), notCounted, assumptions, cost: byCloud(report, costIn) };
}

function byCloud<Value>({ prices }: CostReport, valueOf: (cloud: number) => Value): Record<string, Value> {
  return Object.fromEntries(prices.clouds.map(({ name }, cloud) => [name, valueOf(cloud)]));
}

function roundByKind(numbers: ByKind): Record<string, number | null> {
  return Object.fromEntries(COST_KINDS.map((kind) => [kind, roundOrNull(numbers[kind])]));
}

function roundOrNull(number: number | undefined): number | null {
  return number === undefined ? null : Number(number.toFixed(6));
}
