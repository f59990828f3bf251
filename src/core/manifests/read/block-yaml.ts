import { addTo, finite, FlowReader, other, OTHER_YAML } from './flow-yaml';
import { plainKey } from './plain-value';
import { Fields } from '../value';

/*
 * Reads the YAML that most people and programs write: maps and lists by indentation, texts, literal blocks, and braces and brackets on
 * one line. It is about ten times faster than the package `yaml`, which also finds positions and comments. Documents with anything else
 * (aliases, types, folded blocks, mistakes) are parsed by that package.
 */

const BLANK = /^ *(#.*)?$/;
const SPACES = /^ */;
const ITEM = /^-( +|$)/;
const ENTRY = /^([\w$./-]+|"[^"\\\t]*"|'[^'\t]*'):(?: +(.*))?$/;
const LITERAL = /^\|-?$/;
const PLAIN = /^(?:[^\s\-?:,[\]{}#&*!|>'"%@`]|-(?=[^\s]))/;
const NOT_PLAIN = /: |:$| #|\t/;
/** Characters that end a line for some readers, that YAML forbids, or that are byte order marks. */
const UNUSUAL = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/;

/** Returns the value of a document with line feeds at the ends of its lines, or undefined if the document needs the complete parser. */
export function blockValue(text: string): { readonly value: unknown } | undefined {
  if (UNUSUAL.test(text)) return undefined;
  try {
    return { value: new BlockReader(text.split('\n')).document() };
  } catch (thrown) {
    if (thrown === OTHER_YAML || thrown instanceof RangeError) return undefined;
    throw thrown;
  }
}

class BlockReader {
  private at = 0;
  /** The indentation of the line at `at`, or -1 after the last one. */
  private indent = 0;

  public constructor(private readonly lines: string[]) {}

  public document(): unknown {
    this.goTo(0);
    const value = this.indent < 0 ? null : this.node();
    return this.indent < 0 ? value : other();
  }

  /** Goes to the line, or to the next one with content. */
  private goTo(line: number): void {
    this.at = line;
    while (this.at < this.lines.length && BLANK.test(this.lines[this.at])) this.at++;
    this.indent = this.at < this.lines.length ? indentOf(this.lines[this.at]) : -1;
  }

  private node(): unknown {
    return this.isItem() ? this.list() : this.map();
  }

  private isItem(): boolean {
    return ITEM.test(this.lines[this.at].slice(this.indent));
  }

  private map(): Fields {
    const indent = this.indent;
    const map: Fields = {};
    while (this.indent === indent) {
      const [, key, rest = ''] = ENTRY.exec(this.lines[this.at].slice(indent)) ?? other();
      addTo(map, /^["']/.test(key) ? key.slice(1, -1) : plainKey(key), this.value(rest, indent, true));
    }
    return this.indent > indent ? other() : map;
  }

  private list(): unknown[] {
    const indent = this.indent;
    const list: unknown[] = [];
    // A line without a dash is the next key of the map that has this list.
    while (this.indent === indent && this.isItem()) {
      const line = this.lines[this.at].slice(indent);
      const rest = line.slice(ITEM.exec(line)![0].length);
      if (ITEM.test(rest) || ENTRY.test(rest)) {
        this.indent += line.length - rest.length;
        this.lines[this.at] = ' '.repeat(this.indent) + rest;
        list.push(this.node());
      } else {
        list.push(this.value(rest, indent, false));
      }
    }
    return this.indent > indent ? other() : list;
  }

  /** Reads the value after a key or a dash at `indent`, and goes to the line after it. */
  private value(written: string, indent: number, inMap: boolean): unknown {
    if (LITERAL.test(written)) return this.literal(indent, written === '|');
    if (PLAIN.test(written)) return finite(this.plain(written, indent));
    this.goTo(this.at + 1);
    if (written !== '' && !written.startsWith('#')) return new FlowReader(written).value();
    const isNested = this.indent > indent || (inMap && this.indent === indent && this.isItem());
    return isNested ? this.node() : null;
  }

  /** Reads a text without quotes. It continues as long as lines have a larger indentation. */
  private plain(first: string, indent: number): string {
    const comment = first.indexOf(' #');
    let text = (comment < 0 ? first : first.slice(0, comment)).trimEnd();
    if (NOT_PLAIN.test(text)) other();
    let next = this.at + 1;
    for (let breaks = 0; next < this.lines.length; next++) {
      const line = this.lines[next].trim();
      if (line === '') {
        breaks++;
      } else {
        if (indentOf(this.lines[next]) <= indent) break;
        if (line.startsWith('#')) break;
        if (comment >= 0 || NOT_PLAIN.test(this.lines[next])) other();
        text += (breaks > 0 ? '\n'.repeat(breaks) : ' ') + line;
        breaks = 0;
      }
    }
    this.goTo(next);
    return text;
  }

  /** Reads a block after `|` or `|-`. */
  private literal(indent: number, endsWithBreak: boolean): string {
    const begin = this.at + 1;
    let next = begin;
    while (this.lines[next] === '') next++;
    const inner = indentOf(this.lines[next] ?? '');
    if (inner <= indent || /^(\t|$)/.test(this.lines[next].slice(inner))) other();
    while (next < this.lines.length && (indentOf(this.lines[next]) >= inner || /^ *$/.test(this.lines[next]))) next++;
    const text = this.lines.slice(begin, next).map((line) => line.slice(inner));
    this.goTo(next);
    while (text[text.length - 1] === '') text.pop();
    return text.join('\n') + (endsWithBreak ? '\n' : '');
  }
}

function indentOf(line: string): number {
  return SPACES.exec(line)![0].length;
}
