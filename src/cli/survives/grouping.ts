/* Groups equal systems, findings and reasons, so that the outputs print each once. */

import { qualifiedSystemName } from './accepted';
import { stringifyJson } from '../../core/manifests/json-text';
import { groupByKeys } from '../../core/manifests/lookups';
import { formatShortList } from '../../support/model/words';
import { EventName, EVENTS, NotJudged, SystemReport } from '../model/report';

/** A system, and the environments in which it has the same findings. */
export interface SystemRow {
  readonly system: SystemReport;
  readonly environments: readonly string[];
}

/** Returns one row for each system, merging the environments in which it has the same findings. */
export function systemRows(systems: readonly SystemReport[]): SystemRow[] {
  return groupByJsonKey(systems, (system) => [qualifiedSystemName(system), system.summary, findingsKey(system)]).map(
    (equal) => ({
      system: equal[0],
      environments: equal.flatMap(({ environment }) => environment ?? []),
    }),
  );
}

/** Groups the rows that have equal findings. */
export function groupByFindings(rows: readonly SystemRow[]): SystemRow[][] {
  return groupByJsonKey(rows, ({ system }) => findingsKey(system));
}

function findingsKey({ events, risks, siteLoss, present }: SystemReport): unknown {
  return [
    present,
    risks,
    siteLoss?.reason,
    EVENTS.map((event) => events[event]).map(({ verdict, reason, change, steps, accepted }) => [
      verdict,
      reason,
      change,
      steps,
      accepted,
    ]),
  ];
}

/** Returns each change once, with the events that it helps in. */
export function suggestedChanges({ events }: SystemReport): [change: string, events: EventName[]][] {
  return [
    ...groupByKeys(
      EVENTS.filter((event) => events[event].accepted === undefined),
      (event) => [events[event].change ?? []].flat(),
    ),
  ];
}

/** Groups the objects and files that were not judged by their reason, and removes duplicates. */
export function groupByReason(notJudged: readonly NotJudged[]): NotJudged[][] {
  const distinct = groupByJsonKey(notJudged, ({ name, reason, place, accepted }) => [
    name,
    reason,
    place,
    accepted,
  ]).map(([first]) => first);
  return groupByJsonKey(distinct, ({ data, reason, next, accepted }) => [data, reason, next, accepted]);
}

/** Returns a suffix such as ` in dev, prod`, or an empty string if there are no environments. */
export function environmentSuffix(environments: readonly string[]): string {
  return environments.length > 0 ? ` in ${formatShortList(environments)}` : '';
}

function groupByJsonKey<Item>(items: readonly Item[], keyOf: (item: Item) => unknown): Item[][] {
  return [...groupByKeys(items, (item) => [stringifyJson(keyOf(item))]).values()];
}
