/*
 * The cost of a decision's system on Kubernetes and as a managed service. It is shown, and never changes the answer.
 */

import { withDefaultAnswers } from './answers';
import { Arguments } from './arguments';
import { joinWithConjunction } from './questions';
import { DecisionSubject } from './subjects';
import { formatCount } from '../../core/guarantees/words';
import { CostItem } from '../../support/cost/model';
import { uncountedPods } from '../../support/cost/pods';
import { Estimate, CostReport, costReports, reportFromEstimates } from '../cost/estimate';
import { resolveCostOptions } from '../cost/options';
import { describeBreakEven, describeOtherRegions, selfHostingVerdict } from '../cost/output/remarks';
import { COST_KIND_LABELS, formatMoney } from '../cost/output/words';

export interface Cost {
  readonly report: CostReport;
  /** Whether the sizes are an example, because the decision has no manifests. */
  readonly isExample: boolean;
  /** The options with which it was calculated, as they were written. */
  readonly optionsText: string;
}

const EXAMPLE_SIZE = { cores: 2, memory: 8, disk: 100 };
const DEFAULT_COPIES = 3;
const VERDICT_PHRASES = { 'saves-nothing': 'saves nothing', 'saves-little': 'saves little', 'saves': 'is cheaper' };

/** Returns the cost of each subject. A job without manifests has none. */
export function estimateCosts(
  subjects: readonly DecisionSubject[],
  { costOptions, today }: Arguments,
): (Cost | undefined)[] {
  const options = resolveCostOptions(costOptions, today);
  const optionsText = Object.entries(costOptions)
    .flatMap(([name, values = []]) => values.map((value) => `--${name} ${value}`))
    .join(' ');
  const items = subjects.map((subject) => subject.items ?? exampleItems(subject));
  const zones = subjects.map(({ system, given }) => withDefaultAnswers(system, given).zones);
  const usage = { items: items.flat(), uncounted: [] };
  const byZones = new Map(
    [...new Set(zones)].map((number) => [number, costReports([usage], { ...options, zones: number })[0]]),
  );
  return subjects.map((subject, i) => {
    const report = byZones.get(zones[i])!;
    const estimates = report.estimates.filter(({ item }) => items[i].includes(item));
    if (estimates.length === 0) return undefined;
    return {
      report: reportFromEstimates(estimates, [], report),
      isExample: subject.items === undefined,
      optionsText,
    };
  });
}

function exampleItems({ name, system, given }: DecisionSubject): CostItem[] {
  if (system.kind !== 'cluster') return [];
  const { replicas } = withDefaultAnswers(system, given);
  const { cores, memory, disk } = EXAMPLE_SIZE;
  const members = [
    { ...uncountedPods(), replicas, cores, memory, volumes: [{ sizeGib: replicas * disk, isShared: false }] },
  ];
  const copies = system.isPartitioned ? Math.min(replicas, DEFAULT_COPIES) : replicas;
  const summary = `${formatCount(replicas, 'instance')} with ${cores} cores, ${memory} GiB of memory and a disk of ${disk} GiB${replicas > 1 ? ' each' : ''}`;
  return [
    { name, summary, period: 'month', pods: members, data: { engine: system.id, members, copies, hasBackups: false } },
  ];
}

/**
 * Returns a heading and sentences without terms of Kubernetes. They don't depend on the date, so that a record stays as
 * it is.
 */
export function describeCost(cost: Cost | undefined): { heading: string; lines: string[] } {
  if (!cost) {
    return {
      heading: 'Cost',
      lines: ['it depends on the size of the program; the command cost calculates it from the manifests'],
    };
  }
  const {
    report: { estimates, prices, rates },
    isExample,
    optionsText,
  } = cost;
  const dates = rates.map(({ date }) => date.slice(0, 7)).sort();
  const unpriced = estimates
    .flatMap(({ bills }) => bills)
    .flatMap((bill) => bill.unpriced.map(({ kind }) => `${COST_KIND_LABELS[kind]} without a price`));
  const missing = new Set([...estimates.flatMap(({ gaps }) => gaps.map(({ what }) => what)), ...unpriced]);
  const period = estimates[0].item.period === 'month' ? 'a month' : 'an hour of running';
  return {
    heading: `Cost in ${prices.currency} for ${period}${isExample ? `, as an example: ${estimates[0].item.summary}` : ''}`,
    lines: [
      ...estimates.flatMap((estimate) =>
        prices.clouds.map(
          ({ name }, cloud) =>
            `${estimates.length > 1 ? `${estimate.name} ` : ''}on ${name}: ${describeComparison(estimate, cloud)}`,
        ),
      ),
      `not counted: ${joinWithConjunction([...missing, 'the hours of people'], 'and')}`,
      ...(dates.length > 0
        ? [
            `${prices.file ? 'your own prices' : 'list prices'} of ${[...new Set([dates[0], dates.at(-1)])].join(' to ')}${optionsText && `, with ${optionsText}`}`,
          ]
        : []),
      ...describeOtherRegions(cost.report),
    ],
  };
}

function describeComparison({ item, bills }: Estimate, cloud: number): string {
  const { total, managed } = bills[cloud];
  const verdict = selfHostingVerdict(bills[cloud]);
  if (total === undefined) return 'not counted';
  if (!managed || !verdict) {
    return `${formatMoney(total)} on Kubernetes${item.data ? '; no managed service is compared' : ''}`;
  }
  return `${formatMoney(total)} on Kubernetes, ${formatMoney(managed.total)} with ${managed.service}. Running it yourself ${VERDICT_PHRASES[verdict]}${describeBreakEven(managed)}`;
}
