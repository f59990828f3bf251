import { plainKey, plainValue, Scalar } from './plain-value';
import { Fields } from '../value';

/** Thrown, without a stack trace, if a document needs the complete parser. */
export const OTHER_YAML = Symbol('other YAML');

/** The key that adds another map. */
const MERGE = '<<';

/** The longest key that YAML allows has 1,024 characters. */
const LONGEST_KEY = 1000;

const BLANKS = / */y;
const QUOTED = /"(?:[^"\\\t]|\\["\\nrt])*"|'(?:[^'\t]|'')*'/y;
/** A text without quotes inside of braces or brackets. A colon is part of it if no space follows. */
const PLAIN = /(?:[^\s\-?:,[\]{}#&*!|>'"%@`]|-(?=[^\s,[\]{}]))(?:[^\s:,[\]{}#]|:(?=[^\s,[\]{}])| +(?=[^\s:,[\]{}#]))*/y;
const COLON = /: */y;

/** Reads texts in quotes, `{a: b}` and `[a, b]` that begin and end on one line. */
export class FlowReader {
  private at = 0;

  public constructor(private readonly line: string) {}

  /** The value that the line consists of, apart from a comment. */
  public value(): unknown {
    const value = this.read();
    this.take(BLANKS);
    if (this.at < this.line.length && this.line[this.at] === '#' && this.line[this.at - 1] === ' ') return value;
    return this.at === this.line.length ? value : other();
  }

  private read(): unknown {
    switch (this.line[this.at]) {
      case '{':
        return this.map();
      case '[':
        return this.list();
      case '"':
      case "'":
        return unquoted(this.take(QUOTED));
      default:
        return finite(this.take(PLAIN));
    }
  }

  private map(): Fields {
    const map: Fields = {};
    this.items('}', () => {
      const isQuoted = /["']/.test(this.line[this.at]);
      const text = this.take(isQuoted ? QUOTED : PLAIN);
      const name = isQuoted ? unquoted(text) : plainKey(text === MERGE ? other() : text);
      if (this.line[this.at + 1] !== ' ') other();
      this.take(COLON);
      addTo(map, name, this.read());
    });
    return map;
  }

  private list(): unknown[] {
    const list: unknown[] = [];
    this.items(']', () => list.push(this.read()));
    return list;
  }

  private items(end: string, item: () => void): void {
    this.at++;
    this.take(BLANKS);
    while (this.line[this.at] !== end) {
      item();
      this.take(BLANKS);
      if (this.line[this.at] === ',') {
        this.at++;
        this.take(BLANKS);
      } else if (this.line[this.at] !== end) {
        other();
      }
    }
    this.at++;
  }

  private take(pattern: RegExp): string {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.line)?.[0] ?? other();
    this.at += found.length;
    return found;
  }
}

/** Returns the value of a text without quotes. JSON has no `.inf` and `.nan`, so the complete parser reports their position. */
export function finite(text: string): Scalar {
  const value = plainValue(text);
  return typeof value === 'number' && !Number.isFinite(value) ? other() : value;
}

export function other(): never {
  throw OTHER_YAML;
}

/** Adds a key that the map does not have yet. */
export function addTo(map: Fields, name: string | undefined, value: unknown): void {
  if (name === undefined || name.length > LONGEST_KEY || name === '__proto__' || Object.hasOwn(map, name)) other();
  map[name!] = value;
}

function unquoted(text: string): string {
  if (text.startsWith("'")) return text.slice(1, -1).replaceAll("''", "'");
  return text.includes('\\') ? JSON.parse(text) : text.slice(1, -1);
}
