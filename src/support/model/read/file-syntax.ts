/*
 * Splits configuration files into settings. The name of a nested setting has those of its sections before it.
 */

import { Assignment, OTHER_TEXT, parseOptions, splitWords, withoutQuotes } from './command-syntax';
import { fieldText } from './setting-sources';
import { yaml } from '../../../core/manifests/read/yaml-package';
import { isMap } from '../../../core/manifests/value';

/** The files that may have settings, by their endings. Others have code or data. */
const SETTINGS_FILES = /^[^.]*$|\.(cfg|cnf|conf|config|env|hcl|ini|json|options|properties|toml|xml|ya?ml)$/;
/** Files with rules or lists, whose lines are no settings. */
const RULE_FILES = /hba|ident|plugins/;
const YAML_START = /^\s*(\{|[\w.-]+:[ \t]*\n[ \t]+\S)/;
const NO_PROGRAM = /(?!)/;

/** Parses a file in YAML, JSON or XML, or with a setting on each line. Its name may be empty. */
export function parseFile(name: string, text: string): Assignment[] {
  if (!SETTINGS_FILES.test(name) || RULE_FILES.test(name)) {
    return linesOf(text).map((value) => ({ name: OTHER_TEXT, value }));
  }
  if (text.trimStart().startsWith('<')) return parseXml(text);
  const map = /\.(ya?ml|json)$/.test(name) || YAML_START.test(text) ? tryParseYaml(text) : undefined;
  return isMap(map) ? flatten(map, []) : parseLines(text);
}

function tryParseYaml(text: string): unknown {
  try {
    return yaml().parse(text, { logLevel: 'error', schema: 'failsafe', uniqueKeys: false });
  } catch {
    return undefined;
  }
}

/** An alias of YAML can refer to the map that contains it. */
const MAX_DEPTH = 20;

function flatten(value: unknown, keys: readonly string[]): Assignment[] {
  if (keys.length > MAX_DEPTH) return [];
  const isNested = isMap(value) || (Array.isArray(value) && value.some((item) => typeof item === 'object'));
  if (!isNested) return [{ name: keys.join('.'), value: fieldText(value, ',') }];
  return Object.entries(value).flatMap(([key, inner]) => flatten(inner, [...keys, key]));
}

/** Parses the elements below the root. An attribute counts as an element. */
function parseXml(text: string): Assignment[] {
  const assignments: Assignment[] = [];
  const open: string[] = [];
  const parts = text.replace(/<!--[^]*?-->|<\?[^]*?\?>/g, '').matchAll(/<(\/?)([^\s<>/]+)([^<>]*)>|([^<]+)/g);
  for (const [, closing, element, attributes, content] of parts) {
    if (content !== undefined) {
      if (content.trim() !== '') assignments.push({ name: open.slice(1).join('.'), value: content.trim() });
    } else if (closing) {
      open.pop();
    } else {
      open.push(element);
      // the slash of an empty element counts too, because such an element can be a switch
      const [name, value] = [open.slice(1).join('.'), attributes.trim()];
      if (name !== '' && value !== '') assignments.push({ name, value });
      if (attributes.endsWith('/')) open.pop();
    }
  }
  return assignments;
}

function linesOf(text: string): string[] {
  return text
    .split(/\r\n?|\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '' && !/^(#|;|\/\/)/.test(line));
}

/** Parses `name value`, `name = value`, `name: value` and options, within `[sections]` and `blocks {`. */
function parseLines(text: string): Assignment[] {
  const assignments: Assignment[] = [];
  let sections: string[] = [];
  for (const line of linesOf(text).map(withoutTrailingComment)) {
    const [, section] = /^\[([\w.-]+)\]$/.exec(line) ?? [];
    const [, name, value] = /^"?([A-Za-z_][\w.-]*)"?(?:\s*[=:]\s*(.*)|\s+(.*))?$/.exec(line)?.filter(isDefined) ?? [];
    if (section !== undefined) {
      sections = [section];
    } else if (line.endsWith('{')) {
      sections.push(splitWords(line.replace(/[\s=:]*\{$/, '')).join('.'));
    } else if (/^\},?$/.test(line)) {
      sections.pop();
    } else if (line.startsWith('-')) {
      assignments.push(...parseOptions(splitWords(line), NO_PROGRAM));
    } else if (name === undefined) {
      assignments.push({ name: OTHER_TEXT, value: line });
    } else {
      assignments.push({ name: [...sections, name].join('.'), value: withoutQuotes(value ?? 'true') });
    }
  }
  return assignments;
}

function isDefined(group: string | undefined): boolean {
  return group !== undefined;
}

function withoutTrailingComment(line: string): string {
  const comment = [...line.matchAll(/"[^"]*"|'[^']*'|\s#/g)].find(([match]) => match.endsWith('#'));
  return line.slice(0, comment?.index).trimEnd();
}
