/*
 * Hides passwords, tokens, keys and the logins of URLs, for all commands and formats, and for the record of a program.
 */

import { isInSecretCollection, isSecretName, SECRET_STEM } from './secret-names';
import { matchAt } from '../manifests/lookups';
import { at, isMap, scalarText } from '../manifests/value';

export const HIDDEN_VALUE = '(hidden)';

/**
 * Returns a text, a list or a map with `(hidden)` in place of its secrets.
 *
 * `path` has the names that lead to a value from the input, such as `['env', '[PASSWORD]', 'value']`. It begins with
 * `Secret` for a field of one. Without a path, the texts are sentences, in which `password: wrong type` is no setting.
 */
export function hideSecrets<Value>(value: Value, path?: readonly string[]): Value | string {
  if (value === undefined || value === null) return value;
  if (Array.isArray(value)) return hideInList(value, path) as Value;
  if (isMap(value)) {
    const parent = path && (at(value, 'kind') === 'Secret' ? ['Secret'] : path);
    const label = scalarText(at(value, 'name') ?? at(value, 'key') ?? at(value, 'path'));
    const pathOf = (key: string) => parent && [...parent, key === 'value' ? (label ?? key) : key];
    return Object.fromEntries(Object.entries(value).map(([key, one]) => [key, hideSecrets(one, pathOf(key))])) as Value;
  }
  if (path && isSecretField(path, String(value))) return HIDDEN_VALUE;
  return typeof value === 'string' ? hideInText(value, path !== undefined) : value;
}

function isSecretField(path: readonly string[], value: string): boolean {
  const steps = path.filter((step, i) => !/^\[\d+\]$/.test(step) && (step !== 'value' || i < path.length - 1));
  const isInData =
    steps.slice(0, -1).includes('stringData') || /(^|\0)Secret\0(string)?data(\0|$)/i.test(steps.join('\0'));
  if (isInData) return true;
  const [name = '', parent = ''] = steps.reverse();
  // the name of a container or a volume says nothing about its fields
  const isInCollection = !parent.startsWith('[') && parent !== 'Secret' && isInSecretCollection(parent, name);
  return (isInCollection || isSecretName(name, value)) && mayBeSecret(value);
}

/** Placeholders that a shell, Kubernetes, a template or the reader replaces. A default, as in `${A:-b}`, is a value. */
const REFERENCE =
  /\$\{(?![^}]{0,200}:[-=])[^}]{1,200}\}|\$\([^)]{1,200}\)|\$[A-Z_][A-Z\d_]*|\{\{.{1,200}?\}\}|<[\w :/#-]+>/g;
const SWITCH = /^(true|false|yes|no|on|off|none|null|enabled|disabled|required|optional)$/i;
const FILE_PATH = /^\/(etc|run|var|opt|mnt|tmp|secrets?|vault)\/[\w./-]+$/;

function mayBeSecret(value: string): boolean {
  if (SWITCH.test(value) || FILE_PATH.test(value) || value.startsWith(HIDDEN_VALUE)) return false;
  return /[^\s"'`;,./]/.test(value.replace(REFERENCE, ''));
}

/** The programs that take a password after a short option. */
const PASSWORD_OPTIONS: readonly [program: RegExp, option: string][] = [
  [/\b(redis|valkey|keydb)-cli\b/, '-a'],
  [/\b(mongo(sh|dump|restore|export|import)?|cqlsh|nodetool|sshpass|cypher-shell|rabbitmqadmin)\b/, '-pw?'],
  [/\bsqlcmd\b/, '-P'],
  [/\b(curl|etcdctl)\b/, '-u|--user'],
];

/** MySQL's clients take it directly after `-p`. */
const JOINED_PASSWORD_PROGRAM = /\b(mysql|mariadb)(admin|dump|-admin|-dump)?(\s|$)/;

/** Hides the items of a list, which may be the words of a command. */
function hideInList(items: readonly unknown[], path?: readonly string[]): unknown[] {
  const command = path ? items.filter((item) => typeof item === 'string').join(' ') : '';
  const options = PASSWORD_OPTIONS.filter(([program]) => program.test(command)).map(([, one]) => RegExp(`^(${one})$`));
  const isAccessRule = items.includes('on');
  const joinsPassword = JOINED_PASSWORD_PROGRAM.test(command);
  return items.map((item, i) => {
    const [previous = '', word] = [items[i - 1], item].map(scalarText);
    if (!path || word === undefined || word.startsWith('--')) return hideSecrets(item, path);
    if (joinsPassword && /^-p./.test(word) && mayBeSecret(word.slice(2))) return `-p${HIDDEN_VALUE}`;
    const isNamed = /^(-[\w.-]+|requirepass|masterauth)$/.test(previous) && isSecretName(previous, word);
    const isSecret =
      isNamed || options.some((option) => option.test(previous)) || (/^>[^\s>&=]\S*$/.test(word) && isAccessRule);
    return isSecret && mayBeSecret(word) ? HIDDEN_VALUE : hideSecrets(item, path);
  });
}

/** Secrets that their form gives away. The whole match is hidden. */
const SECRET_FORMS: readonly RegExp[] = [
  // the login of a URL, with any characters in its password. Azure's storage has a container in its place
  /(?<=\w:\/\/)(?<!(?:abfs|wasb)s?:\/\/)(?!git@)(?:[^\s/?#"]+|[^\s/:@"]*:(?!\d+[/?#,;])[^\s@"]{1,500})(?=@)/g,
  /(?<![^\s"'=])[^\s:"'=]+:\S{1,500}(?=@(?:tcp|unix)\()|(?<=jdbc:oracle:\w{1,9}:)[^\s@]{1,500}(?=@)/g,
  /-----BEGIN [A-Z ]{0,20}PRIVATE KEY-----[^]*?(?:-----END [A-Z ]{0,20}PRIVATE KEY-----|$)/g,
  /(?<=\b(?:Bearer|Basic) )(?![A-Z]?[a-z]+\b(?![\w.~+/=-]))[\w.~+/=-]{8,}/g,
  /(?<![\w-])(?:gh[opsur]_|github_pat_|glpat-|xox[abeps]-|hf_|hvs\.|AGE-SECRET-KEY-|eyJ[\w-]{10,}\.)[\w.-]{20,}/g,
  /(?<=hooks\.slack\.com\/services\/|discord(?:app)?\.com\/api\/webhooks\/)[\w/-]+/g,
  /(?<=\bIDENTIFIED (?:WITH \w{1,40} )?BY ')(?:[^'\n]|'')+/gi,
];

/** Secrets in a line that has the first pattern. Sentences have no such lines. */
const SECRETS_IN_LINES: readonly [line: RegExp, secret: RegExp][] = [
  ...PASSWORD_OPTIONS.map(([program, option]): [RegExp, RegExp] => [
    program,
    RegExp(`(?<=\\s(?:${option})[ =])(?:"[^"]*"|'[^']*'|\\S+)`, 'g'),
  ]),
  [JOINED_PASSWORD_PROGRAM, /(?<=\s-p)(?:"[^"]*"|'[^']*'|\S+)/g],
  [/requirepass|masterauth|auth-pass/, /(?<=\b(?:requirepass|masterauth|auth-pass \S{1,99}) )(?:"[^"]*"|'[^']*'|\S+)/g],
  // the access control lists of Redis, and the users of Kafka's PLAIN logins
  [
    /(^|\s)(on|off|resetpass)(\s|$)|\bSETUSER\b/i,
    /(?<=\s["']?>)(?![>&=]|\/(?:dev|tmp)\/)[^\s"']+|(?<=\s#)[\da-f]{64}/g,
  ],
  [/\buser_/, /(?<=\buser_[\w.-]{1,99}=")[^"]+/g],
];

/** Most values are such a word, which has no assignment and is shorter than each of the `SECRET_FORMS`. */
const SHORT_WORD = /^[\w./-]{0,19}$/;

function hideInText(text: string, isValue: boolean): string {
  if (SHORT_WORD.test(text)) return text;
  const hideMatches = (whole: string, pattern: RegExp) =>
    whole.replace(pattern, (found) => (mayBeSecret(found.replace(/^[^:]*:(?=\$|\{\{)/, '')) ? HIDDEN_VALUE : found));
  const hidden = SECRET_FORMS.reduce(hideMatches, text);
  if (!isValue) return hideAssignments(hidden, false);
  return hideAssignments(hideYamlBlocks(hidden), true)
    .split('\n')
    .map((line) => SECRETS_IN_LINES.flatMap(([sign, one]) => (sign.test(line) ? one : [])).reduce(hideMatches, line))
    .join('\n');
}

/** Hides the indented lines below a key such as `password: |` or `stringData:`, in a text with YAML. */
function hideYamlBlocks(text: string): string {
  const hasSecret = /^[ \t-]*kind: Secret\s*$/m.test(text);
  let blockIndent = Infinity;
  return text.replace(/^( *)(\S.*)/gm, (line, indent: string, content: string) => {
    if (indent.length > blockIndent || (indent.length === blockIndent && content.startsWith('- '))) {
      return `${indent}${HIDDEN_VALUE}`;
    }
    const [, dash = '', key = '', indicator] = /^(- )?["']?([\w.-]+)["']?: *([|>][-+\d]*)?$/.exec(content) ?? [];
    const isCollection = /^(stringData|passwords|tokens)$/.test(key) || (key === 'data' && hasSecret);
    blockIndent = isCollection || (indicator && isSecretName(key)) ? indent.length + dash.length : Infinity;
    return line;
  });
}

const QUOTE = String.raw`(?:\\?["'])?`;
/** What may follow a name: `=`, a colon, spaces, the end of an XML tag, or the key `value` of the same entry. */
const SEPARATOR = RegExp(
  String.raw`(?<pair>${QUOTE}(?:[\s,]|\\n){1,99}${QUOTE}value${QUOTE}: *|</name>\s{0,99}<value>)|(?<tag>>)` +
    String.raw`|${QUOTE}[ \t]*(?:(?<equals>=>?(?!=))|(?<colon>:(?!//)))[ \t]*|[ \t]+`,
  'y',
);
const QUOTED_VALUE =
  /(?<=\\")(?:[^\\\n]|\\[^"\n])*(?=\\")|(?<=[^\\]")(?:[^"\\\n]|\\.)*(?=")|(?<=')(?:[^'\n]|'')*(?=')/y;
/** It ends before the quote or the escaped line break of a surrounding text. */
const PLAIN_VALUE =
  /(?:\["[^\]\n]{1,500}\]|\$\([^)\n]{1,200}\)|\{\{[^}\n]{1,200}\}\}|(?!["'`,](?:[\s,;:)\]}]|$)|\\[n"]|<\/)\S)+/y;
/** A block of YAML or a map, in which each secret has a name of its own. */
const STARTS_NO_SCALAR = /^([|>][-+]?$|\[?\{(\\?"|\}|$))/;
const QUERY_VALUE = /[^\s&"']+/y;
/** The further words of a line, up to an option. */
const REST_OF_LINE = /(?:[ \t]+[^\s-]\S*)*/y;
const AT_LINE_START = /(?<=^[ \t]{0,99}(?:- |export |# ?)?["']?)/my;
const AT_VALUE_END = /[ \t]*(?:$|[,}"']|\\n)/my;
/** The rest of a name that begins with a placeholder, as in `<cluster>-secrets`. An XML element is no placeholder. */
const NAME_SUFFIX =
  /(?<=\$\{\w{1,99}\}|\$\(\w{1,99}\)|\{\{ ?\.[\w.]{1,99} ?\}\}|-\*|<[\w-]{1,99}>(?![^<]{0,999}<\/))-(?!-)/y;

/** Hides the values after the names of secrets, in the syntax of options, shells, YAML, JSON, XML and SQL. */
function hideAssignments(text: string, isValue: boolean): string {
  if (!SECRET_STEM.test(text) && !text.includes('sig=')) return text;
  const hasGoMap = text.includes('map[');
  let [result, end] = ['', 0];
  for (const { 0: name, index } of text.matchAll(/(?:(?<=\\)n(?=[\w.-]))|[\w.-]+/g)) {
    if (index < end || !isSecretName(name)) continue;
    const startsLine = isValue && matchAt(AT_LINE_START, text, index) !== null;
    const [from, to] = findAssignedValue(text, name, index, { isValue, startsLine, hasGoMap }) ?? [];
    if (to === undefined) continue;
    [result, end] = [`${result}${text.slice(end, from)}${HIDDEN_VALUE}`, to];
  }
  return result + text.slice(end);
}

/** Returns the start and the end of the secret after a name. Only a setting has one, and no word of a sentence. */
function findAssignedValue(
  text: string,
  name: string,
  index: number,
  { isValue, startsLine, hasGoMap }: Record<'isValue' | 'startsLine' | 'hasGoMap', boolean>,
): [number, number] | undefined {
  const separator = matchAt(SEPARATOR, text, index + name.length);
  if (!separator) return undefined;
  const { pair, tag, equals, colon } = separator.groups!;
  const start = separator.index + separator[0].length;
  const quote = /^\\?["']/.exec(text.slice(start, start + 2))?.[0] ?? '';
  const quoted = quote === '' ? null : matchAt(QUOTED_VALUE, text, start + quote.length);
  const value = quoted ?? matchAt(/[?&]/.test(text[index - 1] ?? '') ? QUERY_VALUE : PLAIN_VALUE, text, start);
  if (!value || STARTS_NO_SCALAR.test(value[0])) return undefined;
  if (!mayBeSecret(value[0]) || !isSecretName(name, value[0])) return undefined;
  const end = value.index + value[0].length;
  const isLastWord = matchAt(AT_VALUE_END, text, end) !== null;
  const isPassword = /^password$/i.test(name);
  const isAssigned = () => {
    if (pair ?? equals) return true;
    if (tag) return text[index - 1] === '<' && text.startsWith('</', end);
    if (colon && (quoted || /["']/.test(separator[0]))) return true;
    // without a space it may be a port or the tag of an image
    if (colon && !/\s$/.test(separator[0])) return hasGoMap;
    if (colon) return startsLine || (isLastWord && (isValue || isPassword));
    if (name.startsWith('-') && !matchAt(NAME_SUFFIX, text, index)) return !value[0].startsWith('--');
    return quoted ? startsLine || isPassword : startsLine && isLastWord;
  };
  if (!isAssigned()) return undefined;
  return [value.index, startsLine && !quoted ? end + matchAt(REST_OF_LINE, text, end)![0].length : end];
}
