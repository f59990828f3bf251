/*
 * The last step of each format: no secret and no control character of the input leaves a command.
 */

import { stringifyJson } from '../../core/manifests/json-text';
import { hideSecrets } from '../../core/secrets/hide-secrets';

/** The characters that move the cursor, colour text, end a line or reverse its direction, but not the line feed. */
const CONTROL_CHARACTER = /[^\P{Cc}\n]|[\p{Bidi_Control}\p{Zl}\p{Zp}]/gu;

/** Writes control characters as in JSON, such as `\u001b`. */
export function escapeControlCharacters(text: string): string {
  return text.replace(CONTROL_CHARACTER, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`);
}

/** Returns a text without secrets and control characters. It keeps its line breaks. */
export function printableText(text: string): string {
  return escapeControlCharacters(hideSecrets(text).replace(/\r\n/g, '\n').replaceAll('\t', ' '));
}

/** Returns a text as one line, so that it can't pose as another line of a report. */
export function printableLine(text: string): string {
  return printableText(text).replace(/\n+/g, ' ');
}

/** Formats the output of `--json`. Its control characters are escaped, so a program reads them unchanged. */
export function printableJson(value: object): string {
  return `${escapeControlCharacters(stringifyJson(hideSecrets(value), 2))}\n`;
}
