import { hash } from 'crypto';
import { Fields, sortedKeys } from '../../core/manifests/value';
import { withoutTokenNumbers } from '../../core/props/tokens';

/** Formats JSON with sorted keys, so that equal data gives equal text. `written`: what is written instead of a text. */
export function sortedJson(value: unknown, written = (text: string) => text): string {
  if (value === null || typeof value !== 'object') {
    return JSON.stringify(typeof value === 'string' ? written(value) : value);
  }
  if (Array.isArray(value)) return `[${value.map((item) => sortedJson(item ?? null, written)).join()}]`;
  let fields = '';
  for (const key of sortedKeys(value)) {
    const part = (value as Fields)[key];
    if (part !== undefined) fields += `${fields && ','}${JSON.stringify(key)}:${sortedJson(part, written)}`;
  }
  return `{${fields}}`;
}

/** Longer texts are scripts. There are few of them, they are the same in all workloads, and hashing them each time is slow. */
const SCRIPT_LENGTH = 2500;
const scriptHashes = new Map<string, string>();

/** Replaces a long text by its hash. */
function shortened(text: string): string {
  if (text.length < SCRIPT_LENGTH) return withoutTokenNumbers(text);
  if (!scriptHashes.has(text)) scriptHashes.set(text, hash('sha256', withoutTokenNumbers(text)));
  return scriptHashes.get(text)!;
}

/** Returns the first hex digits of the SHA-256 of the data. */
export function contentHash(value: unknown, digits: number): string {
  return hash('sha256', sortedJson(value, shortened)).slice(0, digits);
}
