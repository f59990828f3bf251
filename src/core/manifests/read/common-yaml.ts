/*
 * Reads the YAML that most people and programs write, with js-yaml. It is several times faster than the package `yaml`,
 * which also finds positions. That package reads each document on which js-yaml and kubectl could differ: one with
 * anchors, types, keys that are no texts, unusual characters or mistakes.
 */

import { parsePlainScalar } from './plain-value';
import { matchAt } from '../lookups';

/** What js-yaml shows of the node that it reads. */
interface ParserState {
  readonly input: string;
  /** The offset of the node's start, or of its end when it has been read. */
  readonly position: number;
  readonly anchor: string | null;
  readonly tag: string | null;
  readonly kind: 'scalar' | 'sequence' | 'mapping' | null;
  readonly result: any;
}

/** Characters that end a line for some readers, that YAML forbids, or that are byte order marks. */
const UNUSUAL_CHARACTER = /[\0-\x08\x0b-\x1f\x7f-\x9f\u2028\u2029\ufeff\ufffe\uffff]/;
/** A directive, the end of a document, or a tab that may be meant as indentation. */
const UNUSUAL_LINE = /^(%|\.\.\.|\t| +\t[ \t]*(#|$))/m;
/** What precedes a key that needs no colon. */
const AFTER_QUESTION_MARK = /(?<=\? *)/y;
/** What may follow a value on its line. A colon makes it a key. */
const AFTER_VALUE = / *[\n,\]}]| +#|\0/y;
/** The longest key that YAML allows has 1,024 characters. */
const MAX_KEY_LENGTH = 1000;

let load: ((text: string) => unknown) | undefined;

/** Returns the value of a document with line feeds at the ends of its lines, or undefined if it is not common YAML. */
export function tryParseCommonYaml(text: string): { readonly value: unknown } | undefined {
  if (UNUSUAL_CHARACTER.test(text) || UNUSUAL_LINE.test(text)) return undefined;
  load ??= createLoader();
  try {
    const value = load(text) ?? null;
    return typeof value === 'object' ? { value } : undefined;
  } catch {
    return undefined;
  }
}

function createLoader(): (text: string) => unknown {
  // eslint-disable-next-line @typescript-eslint/no-require-imports -- most programs read no YAML
  const yaml = require('js-yaml');
  const plain = new yaml.Type('plain', { kind: 'scalar', construct: parsePlainScalar });
  const options = { schema: new yaml.Schema({ implicit: [plain] }), listener: checkNode, onWarning: giveUp };
  return (text) => yaml.load(text, options);
}

function checkNode(event: 'open' | 'close', state: ParserState): void {
  if (event === 'open' ? matchAt(AFTER_QUESTION_MARK, state.input, state.position) : !isCommonNode(state)) giveUp();
}

function isCommonNode({ input, position, anchor, tag, kind, result }: ParserState): boolean {
  if (anchor !== null || (tag !== null && tag !== 'plain')) return false;
  if (tag === 'plain' && result?.[0] === ':') return false;
  if (input[position] === ':') return typeof result === 'string' && result !== '<<' && result.length < MAX_KEY_LENGTH;
  // JSON has no `.inf`, and a key without a value may be a map, as in `{{ .Values.name }}`
  if (typeof result === 'number' && !Number.isFinite(result)) return false;
  if (kind === 'mapping' && input[position - 1] === '}' && Object.values(result).includes(null)) return false;
  // js-yaml adds the items of an outer list to an inner one that ends with an empty item
  if (kind === 'sequence' && result.includes(null)) return false;
  return /\s/.test(input[position - 1]) || matchAt(AFTER_VALUE, input, position) !== null;
}

function giveUp(): never {
  throw new Error('not common YAML');
}
