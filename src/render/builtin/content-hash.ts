import { hash } from 'crypto';
import { Fields, sortedKeys } from '../../core/manifests/value';
import { withoutTokenNumbers } from '../../core/props/tokens';

/** Formats JSON with sorted keys, so that equal data gives equal text. `mapString` replaces each string value. */
export function sortedJson(value: unknown, mapString = (text: string) => text): string {
  if (value === null || typeof value !== 'object') {
    return JSON.stringify(typeof value === 'string' ? mapString(value) : value);
  }
  if (Array.isArray(value)) return `[${value.map((item) => sortedJson(item ?? null, mapString)).join()}]`;
  let fields = '';
  for (const key of sortedKeys(value)) {
    const part = (value as Fields)[key];
    if (part !== undefined) fields += `${fields && ','}${JSON.stringify(key)}:${sortedJson(part, mapString)}`;
  }
  return `{${fields}}`;
}

/**
 * Longer texts are scripts. There are few of them, they are the same in all workloads, and hashing them each time is
 * slow.
 */
const MIN_SCRIPT_LENGTH = 2500;
const scriptHashes = new Map<string, string>();

/** Replaces a long text by its hash. */
function hashIfLong(text: string): string {
  if (text.length < MIN_SCRIPT_LENGTH) return withoutTokenNumbers(text);
  if (!scriptHashes.has(text)) scriptHashes.set(text, hash('sha256', withoutTokenNumbers(text)));
  return scriptHashes.get(text)!;
}

/** Returns the first hex digits of the SHA-256 of the data. */
export function contentHash(value: unknown, digits: number): string {
  return hash('sha256', sortedJson(value, hashIfLong)).slice(0, digits);
}
