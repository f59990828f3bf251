/*
 * kubectl ignores the indentation of lines between brackets or quotes. The package `yaml` requires that of YAML 1.2.
 */

import { yaml } from './yaml-package';

export const QUOTED = /^(?:"(?:[^"\\]|\\[^])*"|'(?:[^']|'')*')$/;

/** A value between brackets or quotes. */
interface FlowValueRange {
  readonly from: number;
  /** Undefined if the package finds no end. */
  readonly to?: number;
}

/** Returns the text with enough indentation between brackets and quotes. Its values and line numbers stay the same. */
export function indentFlowValues(source: string): string {
  let text = source;
  for (let lastIndented = -1; ;) {
    const from = [...flowValueRanges(text)].find(({ to }) => to === undefined)?.from;
    if (from === undefined || from <= lastIndented) return text;
    // at the start of a document, a value needs no indentation
    const [{ to: length } = { to: undefined }] = flowValueRanges(text.slice(from));
    if (length === undefined) return text;
    const spaces = ' '.repeat(from - text.lastIndexOf('\n', from));
    // kubectl refuses some tabs as indentation, so lines with such a tab are not indented
    text =
      text.slice(0, from) +
      text.slice(from, from + length).replace(/\n(?! *\t)/g, `\n${spaces}`) +
      text.slice(from + length);
    lastIndented = from;
  }
}

/** Yields the outermost values between brackets or quotes, up to the first without an end. */
function* flowValueRanges(text: string): Generator<FlowValueRange> {
  const { CST, Lexer } = yaml();
  let [offset, from, depth, previous] = [0, 0, 0, ''];
  for (const token of new Lexer().lex(text)) {
    const type = previous === CST.SCALAR ? 'scalar' : (CST.tokenType(token) ?? '');
    previous = token;
    if (token === CST.SCALAR || token === CST.DOCUMENT) continue;
    if (depth === 0) from = offset;
    offset += token.length;
    const quoted = type.endsWith('quoted-scalar');
    if (token === CST.FLOW_END || (quoted && !QUOTED.test(token))) {
      yield { from };
      return;
    }
    const closes = /^flow-(map|seq)-end$/.test(type);
    if (/^flow-(map|seq)-start$/.test(type)) depth++;
    if (closes) depth--;
    if (depth === 0 && (quoted || closes)) yield { from, to: offset };
  }
}
