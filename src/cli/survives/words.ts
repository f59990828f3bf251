import { Fact, Pool } from './model';
import { DecidingField } from './report';
import { jsonText } from '../../core/manifests/json-text';
import { KubeObject, nameOf } from '../../core/manifests/kube-object';

const LONGEST_VALUE = 120;

/** `StatefulSet/db`. */
export function referenceTo(object: KubeObject): string {
  return `${object.kind}/${nameOf(object).name}`;
}

export function fieldOf(object: KubeObject, path: string, value?: unknown): DecidingField {
  if (value === undefined || value === null) return { object: referenceTo(object), path };
  const text = typeof value === 'string' ? value : jsonText(value);
  return {
    object: referenceTo(object),
    path,
    value: text.length > LONGEST_VALUE ? `${text.slice(0, LONGEST_VALUE)}...` : text,
  };
}

/** `brokers`, `proxies`. */
export function plural(noun: string): string {
  return noun.endsWith('s') ? noun : `${noun.replace(/(?<![aeou])y$/, 'ie')}s`;
}

/** Returns the role that the pools share, or `member`. */
export function roleOf(pools: readonly Pool[]): string {
  const roles = new Set(pools.map(({ role }) => role));
  return roles.size === 1 ? pools[0].role : 'member';
}

/** `2 of 3 brokers`, `all 3 brokers`, `the only broker`. */
export function share(some: number, all: number, role: string): string {
  if (all === 1 && some === 1) return `the only ${role}`;
  return some === all ? `${all === 2 ? 'both' : `all ${all}`} ${plural(role)}` : `${some} of ${all} ${plural(role)}`;
}

/** `is` or `are`. */
export function be(number: number): string {
  return number === 1 ? 'is' : 'are';
}

/** Returns the field of a setting, or its absence from the first of the pools. */
export function settingField(pools: readonly Pool[], name: string, fact: Fact<unknown> | undefined): DecidingField[] {
  return fact ? [fact.field] : pools.slice(0, 1).map(({ source }) => fieldOf(source, name));
}

/** `in 3 shards`, or nothing for one. */
export function inShards(shards: number): string | undefined {
  return shards > 1 ? `in ${shards} shards` : undefined;
}
