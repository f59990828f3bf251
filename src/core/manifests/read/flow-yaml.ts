import { parsePlainKey, parsePlainScalar, Scalar } from './plain-value';
import { Fields } from '../value';

/** Thrown, without a stack trace, if a document needs the complete parser. */
export const NEEDS_FULL_PARSER = Symbol('other YAML');

/** The key that adds another map. */
const MERGE_KEY = '<<';

/** The longest key that YAML allows has 1,024 characters. */
const MAX_KEY_LENGTH = 1000;

const BLANKS = / */y;
const QUOTED = /"(?:[^"\\\t]|\\["\\nrt])*"|'(?:[^'\t]|'')*'/y;
/** A text without quotes inside of braces or brackets. A colon is part of it if no space follows. */
const PLAIN = /(?:[^\s\-?:,[\]{}#&*!|>'"%@`]|-(?=[^\s,[\]{}]))(?:[^\s:,[\]{}#]|:(?=[^\s,[\]{}])| +(?=[^\s:,[\]{}#]))*/y;
const COLON = /: */y;

/** Reads texts in quotes, `{a: b}` and `[a, b]` that begin and end on one line. */
export class FlowReader {
  private offset = 0;

  public constructor(private readonly line: string) {}

  /** The value that the line consists of, apart from a comment. */
  public readLine(): unknown {
    const value = this.readValue();
    this.consume(BLANKS);
    if (this.offset < this.line.length && this.line[this.offset] === '#' && this.line[this.offset - 1] === ' ') {
      return value;
    }
    return this.offset === this.line.length ? value : deferToFullParser();
  }

  private readValue(): unknown {
    switch (this.line[this.offset]) {
      case '{':
        return this.readMap();
      case '[':
        return this.readList();
      case '"':
      case "'":
        return unquote(this.consume(QUOTED));
      default:
        return parseFiniteScalar(this.consume(PLAIN));
    }
  }

  private readMap(): Fields {
    const map: Fields = {};
    this.readItems('}', () => {
      const isQuoted = /["']/.test(this.line[this.offset]);
      const text = this.consume(isQuoted ? QUOTED : PLAIN);
      const name = isQuoted ? unquote(text) : parsePlainKey(text === MERGE_KEY ? deferToFullParser() : text);
      if (this.line[this.offset + 1] !== ' ') deferToFullParser();
      this.consume(COLON);
      addUniqueKey(map, name, this.readValue());
    });
    return map;
  }

  private readList(): unknown[] {
    const list: unknown[] = [];
    this.readItems(']', () => list.push(this.readValue()));
    return list;
  }

  private readItems(end: string, readItem: () => void): void {
    this.offset++;
    this.consume(BLANKS);
    while (this.line[this.offset] !== end) {
      readItem();
      this.consume(BLANKS);
      if (this.line[this.offset] === ',') {
        this.offset++;
        this.consume(BLANKS);
      } else if (this.line[this.offset] !== end) {
        deferToFullParser();
      }
    }
    this.offset++;
  }

  private consume(pattern: RegExp): string {
    pattern.lastIndex = this.offset;
    const found = pattern.exec(this.line)?.[0] ?? deferToFullParser();
    this.offset += found.length;
    return found;
  }
}

/**
 * Returns the value of a text without quotes. JSON has no `.inf` and `.nan`, so the complete parser reports their
 * position.
 */
export function parseFiniteScalar(text: string): Scalar {
  const value = parsePlainScalar(text);
  return typeof value === 'number' && !Number.isFinite(value) ? deferToFullParser() : value;
}

/** Aborts the fast reader, so that the package `yaml` parses the document. */
export function deferToFullParser(): never {
  throw NEEDS_FULL_PARSER;
}

/** Adds a key that the map does not have yet. */
export function addUniqueKey(map: Fields, name: string | undefined, value: unknown): void {
  if (name === undefined || name.length > MAX_KEY_LENGTH || name === '__proto__' || Object.hasOwn(map, name)) {
    deferToFullParser();
  }
  map[name!] = value;
}

function unquote(text: string): string {
  if (text.startsWith("'")) return text.slice(1, -1).replaceAll("''", "'");
  return text.includes('\\') ? JSON.parse(text) : text.slice(1, -1);
}
