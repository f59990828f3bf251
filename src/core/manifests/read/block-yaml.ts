import { addUniqueKey, parseFiniteScalar, FlowReader, deferToFullParser, NEEDS_FULL_PARSER } from './flow-yaml';
import { parsePlainKey } from './plain-value';
import { Fields } from '../value';

/*
 * Reads the YAML that most people and programs write: maps and lists by indentation, texts, literal blocks, and braces
 * and brackets on one line. It is about ten times faster than the package `yaml`, which also finds positions and
 * comments. Documents with anything else (aliases, types, folded blocks, mistakes) are parsed by that package.
 */

const BLANK = /^ *(#.*)?$/;
const SPACES = /^ */;
const ITEM = /^-( +|$)/;
const ENTRY = /^([\w$./-]+|"[^"\\\t]*"|'[^'\t]*'):(?: +(.*))?$/;
const LITERAL = /^\|-?$/;
const PLAIN = /^(?:[^\s\-?:,[\]{}#&*!|>'"%@`]|-(?=[^\s]))/;
const NOT_PLAIN = /: |:$| #|\t/;
/** Characters that end a line for some readers, that YAML forbids, or that are byte order marks. */
const UNUSUAL_CHARACTER = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/;

/**
 * Returns the value of a document with line feeds at the ends of its lines, or undefined if the document needs the
 * complete parser.
 */
export function tryParseBlockYaml(text: string): { readonly value: unknown } | undefined {
  if (UNUSUAL_CHARACTER.test(text)) return undefined;
  try {
    return { value: new BlockReader(text.split('\n')).readDocument() };
  } catch (thrown) {
    if (thrown === NEEDS_FULL_PARSER || thrown instanceof RangeError) return undefined;
    throw thrown;
  }
}

class BlockReader {
  private lineIndex = 0;
  /** The indentation of the line at `lineIndex`, or -1 after the last one. */
  private indent = 0;

  public constructor(private readonly lines: string[]) {}

  public readDocument(): unknown {
    this.goTo(0);
    const value = this.indent < 0 ? null : this.readNode();
    return this.indent < 0 ? value : deferToFullParser();
  }

  /** Goes to the line, or to the next one with content. */
  private goTo(line: number): void {
    this.lineIndex = line;
    while (this.lineIndex < this.lines.length && BLANK.test(this.lines[this.lineIndex])) this.lineIndex++;
    this.indent = this.lineIndex < this.lines.length ? indentOf(this.lines[this.lineIndex]) : -1;
  }

  private readNode(): unknown {
    return this.isItem() ? this.readList() : this.readMap();
  }

  private isItem(): boolean {
    return ITEM.test(this.lines[this.lineIndex].slice(this.indent));
  }

  private readMap(): Fields {
    const indent = this.indent;
    const map: Fields = {};
    while (this.indent === indent) {
      const [, key, rest = ''] = ENTRY.exec(this.lines[this.lineIndex].slice(indent)) ?? deferToFullParser();
      addUniqueKey(map, /^["']/.test(key) ? key.slice(1, -1) : parsePlainKey(key), this.readValue(rest, indent, true));
    }
    return this.indent > indent ? deferToFullParser() : map;
  }

  private readList(): unknown[] {
    const indent = this.indent;
    const list: unknown[] = [];
    // A line without a dash is the next key of the map that has this list.
    while (this.indent === indent && this.isItem()) {
      const line = this.lines[this.lineIndex].slice(indent);
      const rest = line.slice(ITEM.exec(line)![0].length);
      if (ITEM.test(rest) || ENTRY.test(rest)) {
        this.indent += line.length - rest.length;
        this.lines[this.lineIndex] = ' '.repeat(this.indent) + rest;
        list.push(this.readNode());
      } else {
        list.push(this.readValue(rest, indent, false));
      }
    }
    return this.indent > indent ? deferToFullParser() : list;
  }

  /** Reads the value after a key or a dash at `indent`, and goes to the line after it. */
  private readValue(source: string, indent: number, inMap: boolean): unknown {
    if (LITERAL.test(source)) return this.readLiteralBlock(indent, source === '|');
    if (PLAIN.test(source)) return parseFiniteScalar(this.readPlainScalar(source, indent));
    this.goTo(this.lineIndex + 1);
    if (source !== '' && !source.startsWith('#')) return new FlowReader(source).readLine();
    const isNested = this.indent > indent || (inMap && this.indent === indent && this.isItem());
    return isNested ? this.readNode() : null;
  }

  /** Reads a text without quotes. It continues as long as lines have a larger indentation. */
  private readPlainScalar(first: string, indent: number): string {
    const comment = first.indexOf(' #');
    let text = (comment < 0 ? first : first.slice(0, comment)).trimEnd();
    if (NOT_PLAIN.test(text)) deferToFullParser();
    let next = this.lineIndex + 1;
    for (let breaks = 0; next < this.lines.length; next++) {
      const line = this.lines[next].trim();
      if (line === '') {
        breaks++;
      } else {
        if (indentOf(this.lines[next]) <= indent) break;
        if (line.startsWith('#')) break;
        if (comment >= 0 || NOT_PLAIN.test(this.lines[next])) deferToFullParser();
        text += (breaks > 0 ? '\n'.repeat(breaks) : ' ') + line;
        breaks = 0;
      }
    }
    this.goTo(next);
    return text;
  }

  /** Reads a block after `|` or `|-`. */
  private readLiteralBlock(indent: number, endsWithBreak: boolean): string {
    const begin = this.lineIndex + 1;
    let next = begin;
    while (this.lines[next] === '') next++;
    const blockIndent = indentOf(this.lines[next] ?? '');
    if (blockIndent <= indent || /^(\t|$)/.test(this.lines[next].slice(blockIndent))) deferToFullParser();
    while (next < this.lines.length && (indentOf(this.lines[next]) >= blockIndent || /^ *$/.test(this.lines[next]))) {
      next++;
    }
    const text = this.lines.slice(begin, next).map((line) => line.slice(blockIndent));
    this.goTo(next);
    while (text[text.length - 1] === '') text.pop();
    return text.join('\n') + (endsWithBreak ? '\n' : '');
  }
}

function indentOf(line: string): number {
  return SPACES.exec(line)![0].length;
}
