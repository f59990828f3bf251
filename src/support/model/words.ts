import { SourcedValue, Pool } from './system';
import { DecidingField } from './verdict';
import { stringifyJson } from '../../core/manifests/json-text';
import { KubeObject, objectNameOf } from '../../core/manifests/kube-object';
import { hideSecrets } from '../../core/secrets/hide-secrets';

const MAX_VALUE_LENGTH = 120;

/** Returns the kind and name of an object: `StatefulSet/db`. */
export function kindAndName(object: KubeObject): string {
  return `${object.kind}/${objectNameOf(object).name}`;
}

/** Describes a field of an object for a report. A long value is truncated. */
export function decidingField(object: KubeObject, path: string, value?: unknown): DecidingField {
  if (value === undefined || value === null) return { object: kindAndName(object), path };
  const shown = hideSecrets(value, path.split(' '));
  const text = typeof shown === 'string' ? shown : stringifyJson(shown);
  return {
    object: kindAndName(object),
    path,
    value: text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}...` : text,
  };
}

/** `brokers`, `proxies`. */
export function plural(noun: string): string {
  return noun.endsWith('s') ? noun : `${noun.replace(/(?<![aeou])y$/, 'ie')}s`;
}

/** Returns the role that the pools share, or `member`. */
export function commonRole(pools: readonly Pool[]): string {
  const roles = new Set(pools.map(({ role }) => role));
  return roles.size === 1 ? pools[0].role : 'member';
}

/** Returns a phrase such as `2 of 3 brokers`, `all 3 brokers` or `the only broker`. */
export function describeShare(affected: number, total: number, role: string): string {
  if (total === 1 && affected === 1) return `the only ${role}`;
  return affected === total
    ? `${total === 2 ? 'both' : `all ${total}`} ${plural(role)}`
    : `${affected} of ${total} ${plural(role)}`;
}

export function isOrAre(number: number): string {
  return number === 1 ? 'is' : 'are';
}

/**
 * Returns the field of a setting. If it is not set, returns a field without a value in the object of the first pool.
 */
export function settingField(
  pools: readonly Pool[],
  name: string,
  setting: SourcedValue<unknown> | undefined,
): DecidingField[] {
  return setting ? [setting.field] : pools.slice(0, 1).map(({ source }) => decidingField(source, name));
}

/** Returns a phrase such as `in 3 shards`, or undefined for one shard. */
export function describeShards(shards: number): string | undefined {
  return shards > 1 ? `in ${shards} shards` : undefined;
}

/** Lists the first names and counts the others: `a, b, c and 2 more`. */
export function formatShortList(names: readonly string[], limit: number = 3): string {
  return names.length > limit + 1
    ? `${names.slice(0, limit).join(', ')} and ${names.length - limit} more`
    : names.join(', ');
}
