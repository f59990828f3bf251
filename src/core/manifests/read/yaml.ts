import { blockValue } from './block-yaml';
import { jsonObjectAt } from './json-stream';
import { isTooDeep, MOST_LEVELS, TOO_DEEP } from './nesting';
import { indentEnclosed } from './yaml-indentation';
import { readNodes } from './yaml-nodes';

/** A position in a file, with a remark. */
interface Remark {
  readonly line: number;
  readonly text: string;
}

/** A document of a file. */
interface YamlDocument {
  /** The line where its content begins. */
  readonly line: number;
  readonly value: unknown;
  /** Places that kubectl probably reads differently than their author intended. */
  readonly remarks: Remark[];
  /** The reason why kubectl refuses it. The value is not meaningful then. */
  readonly error?: Remark;
}

/** The text between two separators. */
interface Part {
  readonly text: string;
  /** Its first line in the file. */
  readonly line: number;
  readonly error?: Remark;
}

const BYTE_ORDER_MARK = '\ufeff';
/** White space and comments. */
const BEFORE_CONTENT = /^(?:[^\S\n]*(?:#.*)?\n)*/;
/** Characters that goyaml refuses: https://github.com/yaml/go-yaml/blob/v2/readerc.go */
const FORBIDDEN = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;
/** Characters that end a line only in YAML 1.1. */
const OTHER_LINE_END = /[\x85\u2028\u2029]/;
/** Mistakes in pasted text that the errors of the parser don't name. */
const PASTED: [RegExp, string][] = [
  [/^```/, 'a code fence of Markdown (```)'],
  [/^\s*\/\//, 'a comment that begins with //'],
  [/^[ -]*\xa0|:\xa0/, 'a no-break space (U+00A0) in place of a space'],
];

/**
 * Returns the documents of a file as kubectl reads them, without empty ones: consecutive JSON objects, or YAML, which may follow a single JSON object.
 * https://github.com/kubernetes/apimachinery/blob/master/pkg/util/yaml/decoder.go (YAMLOrJSONDecoder)
 */
export function readYaml(source: string): YamlDocument[] {
  return documentsOf(source).map((document) =>
    isTooDeep(document.value) ? refused(document.line, TOO_DEEP) : document,
  );
}

function documentsOf(source: string): YamlDocument[] {
  const text = (source.startsWith(BYTE_ORDER_MARK) ? source.slice(1) : source).replace(/\r\n?/g, '\n');
  const documents: YamlDocument[] = [];
  let [end, line] = [0, 1];
  for (let json = jsonObjectAt(text, end); json; json = jsonObjectAt(text, end)) {
    line += breaksIn(text, end, json.from);
    documents.push(
      json.repeats
        ? readPart({ text: text.slice(json.from, json.to), line })
        : { line, value: json.value, remarks: [] },
    );
    line += breaksIn(text, json.from, json.to);
    end = json.to;
  }
  if (documents.length > 1) {
    const after = text.slice(end).search(/\S/);
    return after < 0
      ? documents
      : [...documents, refused(line + breaksIn(text, end, end + after), 'text after JSON objects that is not JSON')];
  }
  const read = partsOf(text, end, line).map((part) => readPart(part));
  return [...documents, ...read.filter(({ value, remarks, error }) => error || remarks.length > 0 || value !== null)];
}

function breaksIn(text: string, from: number, to: number): number {
  let count = 0;
  for (let at = text.indexOf('\n', from); at >= 0 && at < to; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

function partsOf(text: string, from: number, firstLine: number): Part[] {
  const parts: Part[] = [];
  const separator = /^(\ufeff?)---(.*)\n?/gm;
  separator.lastIndex = from;
  let [begin, line] = [from, firstLine];
  for (let found = separator.exec(text); found; found = separator.exec(text)) {
    parts.push({ text: text.slice(begin, found.index), line });
    line += breaksIn(text, begin, found.index);
    const [all, mark, rest] = found;
    const after = rest.trim();
    if (mark !== '') parts.push({ text: '', line, error: { line, text: 'a byte order mark (U+FEFF) before ---' } });
    if (after !== '' && !after.startsWith('#')) {
      parts.push({ text: '', line, error: { line, text: `${after} on the line of a separator (---)` } });
    }
    line += all.endsWith('\n') ? 1 : 0;
    begin = separator.lastIndex;
  }
  return [...parts, { text: text.slice(begin), line }];
}

function readPart({ text: whole, line: first, error }: Part, mayIndent: boolean = true): YamlDocument {
  if (error) return refused(error.line, error.text);
  const text = whole.startsWith(BYTE_ORDER_MARK) ? whole.slice(1) : whole;
  const line = first + breaksIn(text, 0, BEFORE_CONTENT.exec(text)![0].length);
  const quick = blockValue(text);
  if (quick) return { line, value: quick.value, remarks: [] };
  const lineAt = (offset: number) => first + breaksIn(text, 0, offset);
  if (opensTooMany(text)) return refused(line, TOO_DEEP);
  const forbidden = text.search(FORBIDDEN);
  if (forbidden >= 0) {
    return refused(lineAt(forbidden), `the control character U+${codeAt(text, forbidden)}, which YAML does not allow`);
  }
  const { value, remarks, error: problem } = readNodes(text);
  if (problem) {
    const indented = mayIndent ? indentEnclosed(text) : text;
    const again = indented === text ? undefined : readPart({ text: indented, line: first }, false);
    return again && !again.error
      ? again
      : refused(lineAt(problem.offset), pastedAt(text, problem.offset) ?? problem.text);
  }
  const mark = text.search(/^\ufeff/m);
  const lineEnd = text.search(OTHER_LINE_END);
  const unexpected = [
    ...(text.startsWith('%')
      ? [{ offset: 0, text: 'kubectl refuses a file with a directive such as %YAML: remove the line' }]
      : []),
    ...(mark < 0
      ? []
      : [{ offset: mark, text: 'kubectl reads this byte order mark (U+FEFF) as part of the key: remove it' }]),
    ...(lineEnd < 0
      ? []
      : [
          {
            offset: lineEnd,
            text: `kubectl reads U+${codeAt(text, lineEnd)} as the end of the line: write "\\u${codeAt(text, lineEnd)}" in quotes`,
          },
        ]),
  ];
  return {
    line,
    value,
    remarks: [...remarks, ...unexpected].map((remark) => ({ line: lineAt(remark.offset), text: remark.text })),
  };
}

/** The complete parser needs much time and memory before it fails on such a text. The margin is for brackets in texts and comments. */
function opensTooMany(text: string): boolean {
  let depth = 0;
  for (const [token] of text.matchAll(/[[\]{}]|(?:- ){1000}/g)) {
    depth = Math.max(0, depth + ('[{'.includes(token) ? 1 : -1));
    if (token.length > 1 || depth > 25 * MOST_LEVELS) return true;
  }
  return false;
}

function pastedAt(text: string, offset: number): string | undefined {
  const line = text.split('\n')[breaksIn(text, 0, offset)];
  return PASTED.find(([pattern]) => pattern.test(line))?.[1];
}

function codeAt(text: string, offset: number): string {
  return text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
}

function refused(line: number, text: string): YamlDocument {
  return { line, value: undefined, remarks: [], error: { line, text } };
}
