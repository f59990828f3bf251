import { schemaGroupPrefix } from '../../identity';
import { ACCESS_LEVELS, GROUP_NAMES } from '../../roles/access-groups';

/** The groups of a database or a schema. Each has all privileges of those before it. */
const LEVELS = ACCESS_LEVELS.map((level) => GROUP_NAMES[level]);

/** Returns the names of the database, and of the schema's prefix, to which a group may belong. */
export function groupPrefixes(group: string): string[] {
  const prefix = group.replace(/_[a-z]+$/, '');
  return [prefix, prefix.split(schemaGroupPrefix('', ''))[0]];
}

export function isSchemaGroup(role: string): boolean {
  const [prefix, database] = groupPrefixes(role);
  return prefix !== database && LEVELS.some((level) => level(prefix) === role);
}

/**
 * Returns the groups that a user leaves, except those whose privileges it keeps in another group of the same schema or
 * database.
 */
export function lostGroups(before: readonly string[], after: readonly string[]): string[] {
  return before.filter((group) => {
    const prefixes = groupPrefixes(group);
    const rank = LEVELS.findIndex((level) => level(prefixes[0]) === group);
    const covering = rank === -1 ? [group] : LEVELS.slice(rank).flatMap((level) => prefixes.map(level));
    return !covering.some((each) => after.includes(each));
  });
}
