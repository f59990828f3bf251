/*
 * The tables of the text and of Markdown: a name, a quantity, and an amount for each cloud.
 */

import { formatAmount, formatCostDifference, formatFigure, COST_KIND_LABELS, formatUsage } from './words';
import { CostKind, COST_KINDS, Period } from '../../../support/cost/model';
import {
  areComparable,
  CostChange,
  changeType,
  costDifference,
  amountDifference,
  differsBeyondRounding,
} from '../changes';
import { Estimate, isFullyCounted, isMonthFullyCounted, costKindsOf, CostReport, totalCost } from '../estimate';

const CHANGE_PREFIXES = { added: 'added: ', removed: 'removed: ', changed: '' };

interface Row {
  /** Whether it is a part of the row above. */
  readonly isPart?: boolean;
  readonly cells: readonly string[];
}

export interface Table {
  readonly head: readonly string[];
  readonly rows: readonly Row[];
}

const PERIOD_WORDS: Readonly<Record<Period, string>> = { month: 'a month', hour: 'an hour of a job' };

function tablesByPeriod({ prices: { currency, clouds } }: CostReport, rowsOf: (period: Period) => Row[]): Table[] {
  return (['month', 'hour'] as const)
    .map((period) => ({
      head: [`${currency} for ${PERIOD_WORDS[period]}`, '', ...clouds.map(({ name }) => name)],
      rows: rowsOf(period),
    }))
    .filter(({ rows }) => rows.length > 0);
}

export function costTables(report: CostReport): Table[] {
  const total: Row = { cells: ['total', '', ...monthCells(report)] };
  return tablesByPeriod(report, (period) => {
    const estimates = report.estimates
      .filter(({ item }) => item.period === period)
      .sort((a, b) => compareAmounts(totalsOf(a), totalsOf(b)));
    return [...estimates.flatMap(itemRows), ...(period === 'month' && estimates.length > 0 ? [total] : [])];
  });
}

function totalsOf({ bills }: Estimate): (number | undefined)[] {
  return bills.map(({ total }) => total);
}

/** Puts the larger amount or difference first, by the first cloud that has a price for it. */
function compareAmounts(one: readonly (number | undefined)[], other: readonly (number | undefined)[]): number {
  const sizeOf = (amounts: typeof one) => Math.abs(amounts.find((amount) => amount !== undefined) ?? 0);
  return sizeOf(other) - sizeOf(one);
}

function monthCells(report: CostReport): string[] {
  return report.prices.clouds.map((_, cloud) =>
    formatAmount(totalCost(report, 'month', cloud), isMonthFullyCounted(report, cloud)),
  );
}

/**
 * Returns the row with an item's total, and one for each kind of cost. A workload with only cores and memory takes one
 * row.
 */
function itemRows(estimate: Estimate): Row[] {
  const { name, item, quantities, bills } = estimate;
  const kinds = costKindsOf(estimate);
  const totals = bills.map(({ total }, cloud) => formatAmount(total, isFullyCounted(estimate, cloud)));
  if (!item.data && kinds.every((kind) => kind === 'cores' || kind === 'memory')) {
    const { cores, memory } = quantities;
    const sizes = [
      ...(cores === undefined ? [] : [`${formatFigure(cores)} ${cores === 1 ? 'core' : 'cores'}`]),
      ...(memory === undefined ? [] : [formatUsage('memory', memory)]),
    ];
    return [{ cells: [name, [item.summary, ...sizes].join(', '), ...totals] }];
  }
  const managed = bills.map((bill, cloud) =>
    bill.managed ? formatAmount(bill.managed.total, isFullyCounted(estimate, cloud)) : 'no price',
  );
  return [
    { cells: [name, item.summary, ...totals] },
    ...kinds.map((kind) => kindRow(estimate, kind)),
    ...(bills.some((bill) => bill.managed)
      ? [{ isPart: true, cells: ['as a managed service', 'in place of the sum above', ...managed] }]
      : []),
  ];
}

function kindRow({ quantities, gaps, bills }: Estimate, kind: CostKind): Row {
  const amounts = bills.map(({ amounts: { [kind]: amount }, unpriced }) =>
    quantities[kind] === undefined
      ? ''
      : formatAmount(amount, ![...gaps, ...unpriced].some((missing) => missing.kind === kind)),
  );
  return { isPart: true, cells: [COST_KIND_LABELS[kind], formatUsage(kind, quantities[kind]), ...amounts] };
}

export function changeTables(changes: readonly CostChange[], previous: CostReport, next: CostReport): Table[] {
  const monthly = ({ estimates }: CostReport) => estimates.filter(({ item }) => item.period === 'month');
  const differences = next.prices.clouds.map((_, cloud) =>
    areComparable(monthly(previous), monthly(next), cloud)
      ? amountDifference(totalCost(previous, 'month', cloud), totalCost(next, 'month', cloud))
      : undefined,
  );
  const before =
    previous.estimates.length + previous.uncounted.length > 0
      ? [{ isPart: true, cells: ['before', '', ...monthCells(previous)] }]
      : [];
  const totals = [
    { cells: ['total', '', ...differences.map(formatCostDifference)] },
    ...before,
    { isPart: true, cells: ['after', '', ...monthCells(next)] },
  ];
  return tablesByPeriod(next, (period) => {
    const rows = changes
      .filter(({ estimate }) => estimate.item.period === period)
      .sort((a, b) => compareAmounts(a.differences, b.differences))
      .flatMap(changeRows);
    return period === 'month' && rows.length > 0 ? [...rows, ...totals] : rows;
  });
}

function changeRows({ previous, next, estimate: { name, item, bills }, differences }: CostChange): Row[] {
  const quantityCell = (side: Estimate | undefined, kind: CostKind) =>
    side && costKindsOf(side).includes(kind) ? formatUsage(kind, side.quantities[kind]) : 'none';
  const amountsDiffer = (kind: CostKind) =>
    bills.some((_, cloud) =>
      differsBeyondRounding(previous?.bills[cloud].amounts[kind], next?.bills[cloud].amounts[kind]),
    );
  const parts = COST_KINDS.filter(
    (kind) => differsBeyondRounding(previous?.quantities[kind], next?.quantities[kind]) || amountsDiffer(kind),
  ).map((kind) => ({
    isPart: true,
    cells: [
      COST_KIND_LABELS[kind],
      `${quantityCell(previous, kind)} -> ${quantityCell(next, kind)}`,
      ...bills.map((_, cloud) => formatCostDifference(costDifference(previous, next, cloud, kind))),
    ],
  }));
  return [
    {
      cells: [
        name,
        `${CHANGE_PREFIXES[changeType(previous, next)]}${item.summary}`,
        ...differences.map(formatCostDifference),
      ],
    },
    ...parts,
  ];
}
