/*
 * The rows that `access` and `check` print: the actions that one holder may take on one resource.
 */

import { systemTitle } from '../../catalogue/systems';
import { BUCKET_SYSTEM, Right, UnlimitedReason } from '../../core/manifests/access-record';
import { groupByKeys } from '../../core/manifests/lookups';

/** A right of one workload, or of a user whose workloads the program does not name. */
export interface Holding extends Omit<Right, 'workloads'> {
  readonly workload?: string;
  /** The overlays, charts or folders that have it, if the manifests have several. */
  readonly environments?: readonly string[];
}

/** For each reason, the words that follow "not limited:". */
const UNLIMITED_REASONS: Record<UnlimitedReason, string> = {
  'login': 'it has all privileges of its login on the existing server',
  'bucket': "it has all permissions of its keys or cloud identity, which the store's own policy decides",
  'shared-user': "it has all privileges that the cluster's own program gives to this user",
  'own-engine': 'its privileges are up to the engine',
  'anonymous': 'the server has an endpoint without authentication, which only NetworkPolicies protect',
  'password-only': "a login without a user name is the administrator's",
};

/** Returns a holding for each workload of each right. Those of one holder and user on one resource are joined. */
export function listHoldings(rights: readonly Right[]): Holding[] {
  const holdings = rights.flatMap(({ workloads, ...right }): Holding[] =>
    workloads.length === 0 ? [right] : workloads.map((workload) => ({ ...right, workload })),
  );
  return [...joinHoldings(holdings, (one) => JSON.stringify([one.workload, one.user, resourceKey(one)])).values()];
}

/** Joins the actions of the holdings that have the same key. */
export function joinHoldings(holdings: readonly Holding[], keyOf: (holding: Holding) => string): Map<string, Holding> {
  const joined = new Map<string, Holding>();
  for (const [key, group] of groupByKeys(holdings, (holding) => [keyOf(holding)])) {
    const implied = [...new Set(group.flatMap((one) => one.implied ?? []))];
    const actions = [...new Set(group.flatMap((one) => one.actions))].filter((action) => !implied.includes(action));
    joined.set(key, { ...group[0], actions, implied });
  }
  return joined;
}

/** A right that limits nothing is another one than the same right with a limit. */
export function resourceKey({ system, server, type, name, unlimited }: Holding): string {
  return JSON.stringify([system, server, type, name, unlimited]);
}

export function describeHolder({ workload, user }: Holding): string {
  return workload ?? `user ${user}`;
}

export function describeServer({ system, server }: Holding): string {
  return `${systemTitle(system)} ${server}`;
}

/** Returns `PostgreSQL shop/db, database payments`, or `bucket s3://shop/uploads`. */
export function describeResource(holding: Holding): string {
  const { system, server, type, name } = holding;
  const resource = [type, name].filter(Boolean).join(' ');
  if (system === BUCKET_SYSTEM) return server === undefined ? resource : `${resource} at ${server}`;
  return [describeServer(holding), resource].filter(Boolean).join(', ');
}

export function describeUnlimited(reason: UnlimitedReason): string {
  return Object.hasOwn(UNLIMITED_REASONS, reason) ? UNLIMITED_REASONS[reason] : reason;
}

/** Sorts by holder and resource. Workloads come before users. */
export function sortHoldings<T extends Holding>(holdings: readonly T[]): T[] {
  const keyOf = (one: T) => [one.workload === undefined ? 1 : 0, describeHolder(one), describeResource(one)].join('\0');
  return holdings
    .map((holding) => ({ holding, key: keyOf(holding) }))
    .sort((a, b) => Number(a.key > b.key) - Number(a.key < b.key))
    .map(({ holding }) => holding);
}

/** Returns the items of all environments, each once. With several environments, an item names those it is in. */
export function acrossEnvironments<T extends object>(
  environments: readonly { readonly name: string; readonly items: readonly T[] }[],
): (T & { environments?: string[] })[] {
  if (environments.length === 1) return [...environments[0].items];
  const placed = environments.flatMap(({ name, items }) => items.map((item) => ({ name: name || '.', item })));
  return [...groupByKeys(placed, ({ item }) => [JSON.stringify(item)]).values()].map((equal) => ({
    ...equal[0].item,
    environments: equal.map(({ name }) => name),
  }));
}

/** Returns ` in production, staging`, or nothing. */
export function environmentsSuffix({ environments }: Pick<Holding, 'environments'>): string {
  return environments === undefined ? '' : ` in ${environments.join(', ')}`;
}

/** Returns a holding as the JSON of both commands has it. */
export function holdingJson(holding: Holding): object {
  const { workload, user, system, server, type, name, actions, implied = [], unlimited, environments } = holding;
  return { workload, user, system, server, type, name, actions, implied, unlimited, environments };
}
