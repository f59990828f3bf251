/*
 * The names of items in the output and on the command line.
 */

import { UsageFacts, GivenFact } from './options';
import { groupByKeys } from '../../core/manifests/lookups';
import { CostItem } from '../../support/cost/model';
import { formatShortList } from '../../support/model/words';
import { refuse } from '../command/arguments';

/** Returns the names of an item, the shortest first: `db`, `shop/db`, `production:db`, `production:shop/db`. */
function candidateNames({ name, namespace, environment }: CostItem): string[] {
  const qualified = namespace === undefined ? name : `${namespace}/${name}`;
  return [
    name,
    qualified,
    ...(environment === undefined ? [] : [`${environment}:${name}`, `${environment}:${qualified}`]),
  ];
}

function fullNameOf(item: CostItem): string {
  return candidateNames(item).pop() as string;
}

/** Returns the same key for an item before and after a change. */
export function costItemKey(item: CostItem): string {
  return [fullNameOf(item), item.period, item.data?.engine].join(' ');
}

/** Returns a function with the shortest name of an item that no item in another place has. */
export function shortNameLookup(items: readonly CostItem[]): (item: CostItem) => string {
  const named = groupByKeys(items, candidateNames);
  return (item) =>
    candidateNames(item).find((name) => named.get(name)?.every((other) => fullNameOf(other) === fullNameOf(item))) ??
    fullNameOf(item);
}

const FACT_TARGETS: Record<keyof UsageFacts, { readonly noun: string; applies(item: CostItem): boolean }> = {
  writes: { noun: 'data system', applies: ({ data }) => data !== undefined },
  reads: { noun: 'data system', applies: ({ data }) => data !== undefined },
  backups: { noun: 'system or application', applies: ({ period }) => period === 'month' },
  accelerator: {
    noun: 'workload with accelerators',
    applies: ({ pods }) => pods.some(({ accelerators }) => accelerators > 0),
  },
};

/** Returns the facts by the keys of their items. @throws if a name matches no item, or several */
export function factsByKey(given: readonly GivenFact[], items: readonly CostItem[]): Map<string, UsageFacts> {
  const facts = new Map<string, UsageFacts>();
  for (const fact of given) {
    const key = costItemKey(resolveFactTarget(fact, items));
    if (facts.get(key)?.[fact.option] !== undefined) {
      refuse(`--${fact.option} twice for ${fact.name}`, 'one value', 'remove one of them');
    }
    facts.set(key, { ...facts.get(key), [fact.option]: fact.value });
  }
  return facts;
}

function resolveFactTarget({ option, name }: GivenFact, items: readonly CostItem[]): CostItem {
  const { noun, applies } = FACT_TARGETS[option];
  const shortName = shortNameLookup(items);
  const distinctNames = (some: readonly CostItem[]) => [...new Set(some.map(shortName))];
  const candidates = items.filter(applies);
  const named = candidates.filter((item) => candidateNames(item).includes(name));
  const exact = named.filter((item) => shortName(item) === name);
  const found = exact.length > 0 ? exact : named;
  if (found.length === 0) {
    const known = distinctNames(candidates);
    refuse(
      `--${option} for '${name}'`,
      `the name of a ${noun}`,
      known.length > 0 ? `use one of ${formatShortList(known, 10)}` : 'remove the option, because there is none',
    );
  }
  if (distinctNames(found).length > 1) {
    refuse(
      `--${option} for '${name}', which several have as their name`,
      `one ${noun}`,
      `use one of ${formatShortList(distinctNames(found), 10)}`,
    );
  }
  return found[0];
}
