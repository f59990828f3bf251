/*
 * The names of items in the output and on the command line.
 */

import { Item } from './model';
import { Facts, GivenFact } from './options';
import { indexed } from '../../core/manifests/once';
import { refuse } from '../command/arguments';
import { someOf } from '../command/lines';

/** `db`, `shop/db`, `production:shop/db`. */
function namesOf({ name, namespace, environment }: Item): string[] {
  const qualified = namespace === undefined ? name : `${namespace}/${name}`;
  return [
    name,
    qualified,
    ...(environment === undefined ? [] : [`${environment}:${name}`, `${environment}:${qualified}`]),
  ];
}

function fullNameOf(item: Item): string {
  return namesOf(item).pop() as string;
}

/** Returns the same key for an item before and after a change. */
export function keyOf(item: Item): string {
  return [fullNameOf(item), item.period, item.data?.engine].join(' ');
}

/** Returns a function with the shortest name of an item that no item in another place has. */
export function shortNames(items: readonly Item[]): (item: Item) => string {
  const named = indexed(items, namesOf);
  return (item) =>
    namesOf(item).find((name) => named.get(name)?.every((other) => fullNameOf(other) === fullNameOf(item))) ??
    fullNameOf(item);
}

const SUBJECTS: Record<keyof Facts, { readonly noun: string; applies(item: Item): boolean }> = {
  writes: { noun: 'data system', applies: ({ data }) => data !== undefined },
  reads: { noun: 'data system', applies: ({ data }) => data !== undefined },
  backups: { noun: 'system or application', applies: ({ period }) => period === 'month' },
  accelerator: {
    noun: 'workload with accelerators',
    applies: ({ pods }) => pods.some(({ accelerators }) => accelerators > 0),
  },
};

/** Returns the facts by the keys of their items. @throws if a name matches no item, or several */
export function factsByKey(given: readonly GivenFact[], items: readonly Item[]): Map<string, Facts> {
  const facts = new Map<string, Facts>();
  for (const fact of given) {
    const key = keyOf(subjectOf(fact, items));
    if (facts.get(key)?.[fact.option] !== undefined) {
      refuse(`--${fact.option} twice for ${fact.name}`, 'one value', 'remove one of them');
    }
    facts.set(key, { ...facts.get(key), [fact.option]: fact.value });
  }
  return facts;
}

function subjectOf({ option, name }: GivenFact, items: readonly Item[]): Item {
  const { noun, applies } = SUBJECTS[option];
  const shortName = shortNames(items);
  const distinct = (some: readonly Item[]) => [...new Set(some.map(shortName))];
  const candidates = items.filter(applies);
  const named = candidates.filter((item) => namesOf(item).includes(name));
  const exact = named.filter((item) => shortName(item) === name);
  const found = exact.length > 0 ? exact : named;
  if (found.length === 0) {
    const known = distinct(candidates);
    refuse(
      `--${option} for '${name}'`,
      `the name of a ${noun}`,
      known.length > 0 ? `use one of ${someOf(known, 10)}` : 'remove the option, because there is none',
    );
  }
  if (distinct(found).length > 1) {
    refuse(
      `--${option} for '${name}', which several have as their name`,
      `one ${noun}`,
      `use one of ${someOf(distinct(found), 10)}`,
    );
  }
  return found[0];
}
