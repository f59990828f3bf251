import { isMap } from '../value';

/*
 * Writes manifests as YAML, with the same bytes as cdk8s. Its writer decides again for each key and value how to write
 * it, which takes four fifths of a synthesis. This module only writes the indentation of maps and lists. It asks cdk8s
 * once how to write a text, and remembers the answer.
 */

/** The writer of cdk8s. */
type Stringify = (document: unknown) => string;

/**
 * Texts that no version of YAML quotes: longer than `false`, unlike the number `e10000`, and without the colon of a key
 * or a comment.
 */
const PLAIN = /^(?![eE][-+]?\d+$)(?!.*(: | #))[a-zA-Z/][ -~]{5,}(?<![: ])$/;
/** Keys that are written like values. */
const SIMPLE_KEY = /^\w[\w./-]{0,300}$/;
/** Contains each form that this module writes itself. */
const SAMPLE = {
  list: [{ a: 1, b: [[true, 'no'], {}] }, [], 'two\nlines\n'],
  map: { long: 'word '.repeat(40).trim() },
};

class Unsupported extends Error {}

/**
 * Returns a faster form of the writer. It passes a document on to cdk8s unless it is a map of plain data in which no
 * object occurs twice. It passes all documents on if that version of cdk8s has another layout.
 */
export function fasterWriter(stringify: Stringify): Stringify {
  /** The written values, for each depth. A key that contained the depth would copy each script at each lookup. */
  const scalarCacheByDepth: Map<unknown, string>[] = [];
  /** The written keys. Manifests have few different ones. */
  const keyCache = new Map<string, string>();
  /** The maps and lists of the current document. cdk8s writes an alias for each repetition. */
  const visited = new Set<object>();

  /** Formats a scalar as cdk8s does. `indent` is the indentation of its continuation lines. */
  function writeScalar(value: unknown, indent: string): string {
    if (typeof value === 'string' && PLAIN.test(value)) return value;
    if (!['string', 'number', 'boolean'].includes(typeof value) || Object.is(value, -0)) throw new Unsupported();
    const depth = typeof value === 'string' && value.includes('\n') ? indent.length / 2 : 1;
    const cache = (scalarCacheByDepth[depth] ??= new Map<unknown, string>());
    let text = cache.get(value);
    if (text === undefined) {
      const nested = Array.from({ length: depth }).reduce((inner) => [inner], value);
      text = stringify(nested).slice(2 * depth, -1);
      cache.set(value, text);
    }
    return text;
  }

  function writeKey(key: string): string {
    let text = keyCache.get(key);
    if (text === undefined) {
      if (!SIMPLE_KEY.test(key)) throw new Unsupported();
      text = writeScalar(key, '');
      keyCache.set(key, text);
    }
    return text;
  }

  /**
   * Formats any value. `indent` is the indentation of its entries, `opening` the text before a map or list with
   * entries, and `space` the text before other values.
   */
  function write(value: unknown, indent: string, space: string, opening: string): string {
    if (typeof value !== 'object' || value === null) return space + writeScalar(value, indent);
    if (!Array.isArray(value) && Object.getPrototypeOf(value) !== Object.prototype) throw new Unsupported();
    if (visited.has(value)) throw new Unsupported();
    visited.add(value);
    const inner = `${indent}  `;
    const nextLine = `\n${indent}`;
    // unlike `join`, appending does not copy each script again at each depth
    let text = '';
    if (Array.isArray(value)) {
      for (const item of value) text += `${text ? nextLine : opening}-${write(item, inner, ' ', ' ')}`;
      return text || `${space}[]`;
    }
    for (const [key, item] of Object.entries(value)) {
      text += `${text ? nextLine : opening}${writeKey(key)}:${write(item, inner, ' ', `${nextLine}  `)}`;
    }
    return text || `${space}{}`;
  }

  function writeDocument(document: unknown): string {
    visited.clear();
    return `${write(document, '', '', '')}\n`;
  }

  if (writeDocument(SAMPLE) !== stringify(SAMPLE)) return stringify;
  return (document) => {
    try {
      return isMap(document) ? writeDocument(document) : stringify(document);
    } catch (error) {
      if (error instanceof Unsupported) return stringify(document);
      throw error;
    }
  };
}
