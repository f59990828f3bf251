/** Returns the majority: the smallest number that is more than half of the voters. */
export function majorityOf(voters: number): number {
  return Math.floor(voters / 2) + 1;
}

/** Returns how many voters can fail while a majority remains: floor((n-1)/2). */
export function toleratedFailures(voters: number): number {
  return voters - majorityOf(voters);
}

/** Returns the number of members in the fullest domain if they are distributed as evenly as possible: ceil(n/z). */
export function evenShare(members: number, domains: number): number {
  return Math.ceil(members / domains);
}

/**
 * Returns the largest number of copies in some of the domains, if each domain holds one copy before any domain holds a
 * second one.
 */
export function maxCopiesInDomains(copies: number, domains: number, chosenDomains: number = 1): number {
  return Math.max(chosenDomains, copies - (domains - chosenDomains));
}
