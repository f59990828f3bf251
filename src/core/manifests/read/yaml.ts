import { tryParseCommonYaml } from './common-yaml';
import { parseJsonObjectAt } from './json-stream';
import { isTooDeep, MAX_NESTING_DEPTH, TOO_DEEP_MESSAGE } from './nesting';
import { indentFlowValues } from './yaml-indentation';
import { parseWithFullParser } from './yaml-nodes';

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
interface DocumentSource {
  readonly text: string;
  /** Its first line in the file. */
  readonly line: number;
  readonly error?: Remark;
}

const BYTE_ORDER_MARK = '\ufeff';
/** White space and comments. */
const BEFORE_CONTENT = /^(?:[^\S\n]*(?:#.*)?\n)*/;
/** Characters that goyaml refuses: https://github.com/yaml/go-yaml/blob/v2/readerc.go */
const FORBIDDEN_CHARACTER = /[\0-\x08\x0b\x0c\x0e-\x1f\x7f-\x84\x86-\x9f\ufffe\uffff]/;
/** Characters that end a line only in YAML 1.1. */
const OTHER_LINE_END = /[\x85\u2028\u2029]/;
/** Mistakes in pasted text that the errors of the parser don't name. */
const PASTE_MISTAKES: [RegExp, string][] = [
  [/^```/, 'a code fence of Markdown (```)'],
  [/^\s*\/\//, 'a comment that begins with //'],
  [/^[ -]*\xa0|:\xa0/, 'a no-break space (U+00A0) in place of a space'],
];

/**
 * Returns the documents of a file as kubectl reads them, without empty ones: consecutive JSON objects, or YAML, which
 * may follow a single JSON object.
 * https://github.com/kubernetes/apimachinery/blob/master/pkg/util/yaml/decoder.go (YAMLOrJSONDecoder)
 */
export function readYaml(source: string): YamlDocument[] {
  return parseDocuments(source).map((document) =>
    isTooDeep(document.value) ? invalidDocument(document.line, TOO_DEEP_MESSAGE) : document,
  );
}

function parseDocuments(source: string): YamlDocument[] {
  const text = (source.startsWith(BYTE_ORDER_MARK) ? source.slice(1) : source).replace(/\r\n?/g, '\n');
  const documents: YamlDocument[] = [];
  let [end, line] = [0, 1];
  for (let json = parseJsonObjectAt(text, end); json; json = parseJsonObjectAt(text, end)) {
    line += countLineBreaks(text, end, json.from);
    documents.push(
      json.hasDuplicateKeys
        ? parseDocument({ text: text.slice(json.from, json.to), line })
        : { line, value: json.value, remarks: [] },
    );
    line += countLineBreaks(text, json.from, json.to);
    end = json.to;
  }
  if (documents.length > 1) {
    const after = text.slice(end).search(/\S/);
    return after < 0
      ? documents
      : [
          ...documents,
          invalidDocument(line + countLineBreaks(text, end, end + after), 'text after JSON objects that is not JSON'),
        ];
  }
  const yamlDocuments = splitAtSeparators(text, end, line).map((part) => parseDocument(part));
  return [
    ...documents,
    ...yamlDocuments.filter(({ value, remarks, error }) => error || remarks.length > 0 || value !== null),
  ];
}

function countLineBreaks(text: string, from: number, to: number): number {
  let count = 0;
  for (let at = text.indexOf('\n', from); at >= 0 && at < to; at = text.indexOf('\n', at + 1)) count++;
  return count;
}

function splitAtSeparators(text: string, from: number, firstLine: number): DocumentSource[] {
  const parts: DocumentSource[] = [];
  const separator = /^(\ufeff?)---(.*)\n?/gm;
  separator.lastIndex = from;
  let [begin, line] = [from, firstLine];
  for (let found = separator.exec(text); found; found = separator.exec(text)) {
    parts.push({ text: text.slice(begin, found.index), line });
    line += countLineBreaks(text, begin, found.index);
    const [separatorLine, mark, rest] = found;
    const after = rest.trim();
    if (mark !== '') parts.push({ text: '', line, error: { line, text: 'a byte order mark (U+FEFF) before ---' } });
    if (after !== '' && !after.startsWith('#')) {
      parts.push({ text: '', line, error: { line, text: 'text on the line of a separator (---)' } });
    }
    line += separatorLine.endsWith('\n') ? 1 : 0;
    begin = separator.lastIndex;
  }
  return [...parts, { text: text.slice(begin), line }];
}

function parseDocument(
  { text: whole, line: firstLine, error }: DocumentSource,
  mayIndent: boolean = true,
): YamlDocument {
  if (error) return invalidDocument(error.line, error.text);
  const text = whole.startsWith(BYTE_ORDER_MARK) ? whole.slice(1) : whole;
  const line = firstLine + countLineBreaks(text, 0, BEFORE_CONTENT.exec(text)![0].length);
  const common = tryParseCommonYaml(text);
  if (common) return { line, value: common.value, remarks: [] };
  const lineAt = (offset: number) => firstLine + countLineBreaks(text, 0, offset);
  if (hasTooManyOpenBrackets(text)) return invalidDocument(line, TOO_DEEP_MESSAGE);
  const forbidden = text.search(FORBIDDEN_CHARACTER);
  if (forbidden >= 0) {
    return invalidDocument(
      lineAt(forbidden),
      `the control character U+${hexCodeAt(text, forbidden)}, which YAML does not allow`,
    );
  }
  const { value, remarks, error: problem } = parseWithFullParser(text);
  if (problem) {
    const indented = mayIndent ? indentFlowValues(text) : text;
    const retried = indented === text ? undefined : parseDocument({ text: indented, line: firstLine }, false);
    return retried && !retried.error
      ? retried
      : invalidDocument(lineAt(problem.offset), findPasteMistake(text, problem.offset) ?? problem.text);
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
            text: `kubectl reads U+${hexCodeAt(text, lineEnd)} as the end of the line: write "\\u${hexCodeAt(text, lineEnd)}" in quotes`,
          },
        ]),
  ];
  return {
    line,
    value,
    remarks: [...remarks, ...unexpected].map((remark) => ({ line: lineAt(remark.offset), text: remark.text })),
  };
}

/**
 * Whether brackets or list items are nested far beyond the limit. The complete parser needs much time and memory before
 * it fails on such a text. The margin is for brackets in strings and comments.
 */
function hasTooManyOpenBrackets(text: string): boolean {
  let depth = 0;
  for (const [token] of text.matchAll(/[[\]{}]|(?:- ){1000}/g)) {
    depth = Math.max(0, depth + ('[{'.includes(token) ? 1 : -1));
    if (token.length > 1 || depth > 25 * MAX_NESTING_DEPTH) return true;
  }
  return false;
}

function findPasteMistake(text: string, offset: number): string | undefined {
  const line = text.split('\n')[countLineBreaks(text, 0, offset)];
  return PASTE_MISTAKES.find(([pattern]) => pattern.test(line))?.[1];
}

function hexCodeAt(text: string, offset: number): string {
  return text.charCodeAt(offset).toString(16).toUpperCase().padStart(4, '0');
}

function invalidDocument(line: number, text: string): YamlDocument {
  return { line, value: undefined, remarks: [], error: { line, text } };
}
