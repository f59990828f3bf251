/*
 * The cost of a decision's system on Kubernetes and as a managed service. It is shown, and never changes the answer.
 */

import { withDefaults } from './answers';
import { Arguments } from './arguments';
import { either } from './questions';
import { Subject } from './subjects';
import { count } from '../../core/guarantees/words';
import { Estimate, Report, reportsOf, reportWith } from '../cost/estimate';
import { Item } from '../cost/model';
import { costOptionsOf } from '../cost/options';
import { turnOf, verdictOf } from '../cost/output/remarks';
import { KIND_WORDS, money } from '../cost/output/words';
import { uncounted } from '../cost/read/pods';

export interface Cost {
  readonly report: Report;
  /** Whether the sizes are an example, because the decision has no manifests. */
  readonly isExample: boolean;
  /** The options with which it was calculated, as they were written. */
  readonly options: string;
}

const EXAMPLE = { cores: 2, memory: 8, disk: 100 };
const USUAL_COPIES = 3;
const VERDICTS = { 'saves-nothing': 'saves nothing', 'saves-little': 'saves little', 'saves': 'is cheaper' };

/** Returns the cost of each subject. A job without manifests has none. */
export function costsOf(subjects: readonly Subject[], { costOptions, today }: Arguments): (Cost | undefined)[] {
  const options = costOptionsOf(costOptions, today);
  const written = Object.entries(costOptions)
    .flatMap(([name, values = []]) => values.map((value) => `--${name} ${value}`))
    .join(' ');
  const items = subjects.map((subject) => subject.items ?? exampleOf(subject));
  const zones = subjects.map(({ system, given }) => withDefaults(system, given).zones);
  const usage = { items: items.flat(), unknown: [] };
  const byZones = new Map(
    [...new Set(zones)].map((number) => [number, reportsOf([usage], { ...options, zones: number })[0]]),
  );
  return subjects.map((subject, i) => {
    const estimates = byZones.get(zones[i])?.estimates.filter(({ item }) => items[i].includes(item)) ?? [];
    if (estimates.length === 0) return undefined;
    return { report: reportWith(estimates, [], options), isExample: subject.items === undefined, options: written };
  });
}

function exampleOf({ name, system, given }: Subject): Item[] {
  if (system.kind !== 'cluster') return [];
  const { replicas } = withDefaults(system, given);
  const { cores, memory, disk } = EXAMPLE;
  const members = [{ ...uncounted(), replicas, cores, memory, volumes: [{ size: replicas * disk, isShared: false }] }];
  const copies = ['kafka', 'cassandra'].includes(system.id) ? Math.min(replicas, USUAL_COPIES) : replicas;
  const summary = `${count(replicas, 'instance')} with ${cores} cores, ${memory} GiB of memory and a disk of ${disk} GiB${replicas > 1 ? ' each' : ''}`;
  return [
    { name, summary, period: 'month', pods: members, data: { engine: system.id, members, copies, hasBackups: false } },
  ];
}

/** Returns a heading and sentences without terms of Kubernetes. They don't depend on the date, so that a record stays as it is. */
export function costInWords(cost: Cost | undefined): { heading: string; lines: string[] } {
  if (!cost) {
    return {
      heading: 'Cost',
      lines: ['it depends on the size of the program; the command cost calculates it from the manifests'],
    };
  }
  const {
    report: { estimates, prices, rates },
    isExample,
    options,
  } = cost;
  const dates = rates.map(({ date }) => date.slice(0, 7)).sort();
  const unpriced = estimates
    .flatMap(({ bills }) => bills)
    .flatMap((bill) => bill.unpriced.map(({ kind }) => `${KIND_WORDS[kind]} without a price`));
  const missing = new Set([...estimates.flatMap(({ gaps }) => gaps.map(({ what }) => what)), ...unpriced]);
  const period = estimates[0].item.period === 'month' ? 'a month' : 'an hour of running';
  return {
    heading: `Cost in ${prices.currency} for ${period}${isExample ? `, as an example: ${estimates[0].item.summary}` : ''}`,
    lines: [
      ...estimates.flatMap((estimate) =>
        prices.clouds.map(
          ({ name }, cloud) =>
            `${estimates.length > 1 ? `${estimate.name} ` : ''}on ${name}: ${compared(estimate, cloud)}`,
        ),
      ),
      `not counted: ${either([...missing, 'the hours of people'], 'and')}`,
      ...(dates.length > 0
        ? [
            `${prices.file ? 'your own prices' : 'list prices'} of ${[...new Set([dates[0], dates.at(-1)])].join(' to ')}${options && `, with ${options}`}`,
          ]
        : []),
    ],
  };
}

function compared({ item, bills }: Estimate, cloud: number): string {
  const { total, managed } = bills[cloud];
  const verdict = verdictOf(bills[cloud]);
  if (total === undefined) return 'not counted';
  if (!managed || !verdict) {
    return `${money(total)} on Kubernetes${item.data ? '; no managed service is compared' : ''}`;
  }
  return `${money(total)} on Kubernetes, ${money(managed.total)} with ${managed.service}. Running it yourself ${VERDICTS[verdict]}${turnOf(managed)}`;
}
