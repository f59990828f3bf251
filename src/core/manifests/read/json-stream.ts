import { normalizeInteger } from './plain-value';
import { isMap } from '../value';

/** A JSON object in a text. */
interface JsonObject {
  readonly value: unknown;
  /** The offsets of its beginning and its end. */
  readonly from: number;
  readonly to: number;
  /** Whether a map has a key twice, so that one value is lost. */
  readonly hasDuplicateKeys: boolean;
}

/** Texts, brackets, colons, and whole numbers that a JavaScript number may not hold. */
const TOKEN = /"[^"\\]*(?:\\[^][^"\\]*)*"|[{}[\]:]|-?\d{16,}(?![\d.eE])/g;
/** The prefix of such a number while JSON.parse reads it as a text. */
const LONG_NUMBER_PREFIX = '\ue000number ';

/** Returns the object that begins at the offset, after white space, or undefined if there is none. */
export function parseJsonObjectAt(text: string, offset: number): JsonObject | undefined {
  const from = offset + /^\s*/.exec(text.slice(offset, offset + 4096))![0].length;
  if (text[from] !== '{') return undefined;
  const parts: string[] = [];
  let copiedUpTo = from;
  let depth = 0;
  let keys = 0;
  TOKEN.lastIndex = from;
  for (let token = TOKEN.exec(text); token; token = TOKEN.exec(text)) {
    const [word] = token;
    if (word === '{' || word === '[') {
      depth++;
    } else if (word === '}' || word === ']') {
      depth--;
    } else if (word === ':') {
      keys++;
    } else if (word[0] !== '"') {
      parts.push(text.slice(copiedUpTo, token.index), `"${LONG_NUMBER_PREFIX}${word}"`);
      copiedUpTo = TOKEN.lastIndex;
    }
    if (depth > 0) continue;
    const to = TOKEN.lastIndex;
    try {
      const value =
        parts.length === 0
          ? JSON.parse(text.slice(from, to))
          : JSON.parse(parts.join('') + text.slice(copiedUpTo, to), reviveLongNumber);
      return { value, from, to, hasDuplicateKeys: countKeys(value) < keys };
    } catch {
      return undefined;
    }
  }
  return undefined;
}

function reviveLongNumber(_: string, value: unknown): unknown {
  return typeof value === 'string' && value.startsWith(LONG_NUMBER_PREFIX)
    ? normalizeInteger(BigInt(value.slice(LONG_NUMBER_PREFIX.length)))
    : value;
}

function countKeys(value: unknown): number {
  const countNestedKeys = (values: unknown[]) =>
    values.reduce((sum: number, item) => sum + (typeof item === 'object' ? countKeys(item) : 0), 0);
  if (Array.isArray(value)) return countNestedKeys(value);
  if (!isMap(value)) return 0;
  const values = Object.values(value);
  return values.length + countNestedKeys(values);
}
