import { ownerRole, readerRole, writerRole } from '../identity';

/** The groups of a database. Each has all privileges of those before it. */
const LEVELS = [readerRole, writerRole, ownerRole];

/**
 * Returns the groups that a user leaves, except those whose privileges it keeps in another group of the same database.
 */
export function lostGroups(before: readonly string[], after: readonly string[]): string[] {
  return before.filter((group) => {
    const levels = LEVELS.map((level) => level(group.replace(/_[a-z]+$/, '')));
    const covering = levels.includes(group) ? levels.slice(levels.indexOf(group)) : [group];
    return !covering.some((each) => after.includes(each));
  });
}
