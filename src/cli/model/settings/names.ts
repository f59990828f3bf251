/*
 * Compares the names of settings. Arguments, variables and files spell the same name differently.
 */

import { SettingsTable } from '../../../support/settings/table';

/** Returns a name in lower case, with dots between its words: `tickTime` and `TICK_TIME` become `tick.time`. */
function dottedName(name: string): string {
  return name
    .replace(/([a-z\d])([A-Z])/g, '$1.$2')
    .toLowerCase()
    .replace(/[._/-]+/g, '.');
}

/** Returns the text that is the same for all spellings of a setting. */
export function settingKey(name: string, { prefix, aliases = '' }: SettingsTable): string {
  const key = prefix ? dottedName(name).replace(prefix, '') : dottedName(name);
  const alias = findName(aliases, key);
  return alias?.value === undefined ? key : dottedName(alias.value);
}

/** An entry of a list of names: `name` or `name=value`. */
interface ListedName {
  readonly pattern: RegExp;
  readonly value?: string;
}

const PARSED_LISTS = new Map<string, ListedName[]>();

/** Returns the first entry of a table's list that matches the key of a setting. */
export function findName(list: string, key: string): ListedName | undefined {
  const names = PARSED_LISTS.get(list) ?? (list.match(/\S+/g) ?? []).map(parseListedName);
  PARSED_LISTS.set(list, names);
  return names.find(({ pattern }) => pattern.test(key));
}

function parseListedName(entry: string): ListedName {
  const [name, value] = entry.split('=');
  return { pattern: new RegExp(`^${dottedName(name).replaceAll('.', '\\.').replaceAll('*', '.*')}$`), value };
}
