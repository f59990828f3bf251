import { wholeNumber } from './plain-value';
import { isMap } from '../value';

/** A JSON object in a text. */
interface JsonObject {
  readonly value: unknown;
  /** The offsets of its beginning and its end. */
  readonly from: number;
  readonly to: number;
  /** Whether a map has a key twice, so that one value is lost. */
  readonly repeats: boolean;
}

/** Texts, brackets, colons, and whole numbers that a JavaScript number may not hold. */
const TOKEN = /"[^"\\]*(?:\\[^][^"\\]*)*"|[{}[\]:]|-?\d{16,}(?![\d.eE])/g;
/** The prefix of such a number while JSON.parse reads it as a text. */
const LONG = '\ue000number ';

/** Returns the object that begins at the offset, after white space, or undefined if there is none. */
export function jsonObjectAt(text: string, offset: number): JsonObject | undefined {
  const from = offset + /^\s*/.exec(text.slice(offset, offset + 4096))![0].length;
  if (text[from] !== '{') return undefined;
  const parts: string[] = [];
  let copied = from;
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
      parts.push(text.slice(copied, token.index), `"${LONG}${word}"`);
      copied = TOKEN.lastIndex;
    }
    if (depth > 0) continue;
    const to = TOKEN.lastIndex;
    try {
      const value =
        parts.length === 0
          ? JSON.parse(text.slice(from, to))
          : JSON.parse(parts.join('') + text.slice(copied, to), revived);
      return { value, from, to, repeats: keysIn(value) < keys };
    } catch {
      return undefined;
    }
  }
  return undefined;
}

function revived(_: string, value: unknown): unknown {
  return typeof value === 'string' && value.startsWith(LONG) ? wholeNumber(BigInt(value.slice(LONG.length))) : value;
}

function keysIn(value: unknown): number {
  const inside = (values: unknown[]) =>
    values.reduce((sum: number, item) => sum + (typeof item === 'object' ? keysIn(item) : 0), 0);
  if (Array.isArray(value)) return inside(value);
  if (!isMap(value)) return 0;
  const values = Object.values(value);
  return values.length + inside(values);
}
