/*
 * Splits command lines and shell scripts into settings.
 */

import { posix } from 'path';

/** A setting as it is written. */
export interface Assignment {
  readonly name: string;
  readonly value: string;
}

/** The name for the words of a command that are no options, such as the path of a configuration file. */
export const ARGUMENT = 'argument';
/** The name for the text that is no setting, such as the statements of a script. */
export const OTHER_TEXT = 'other text';

/** Whether an assignment stands for an argument or for other text, which has no name of its own. */
export function isText({ name }: Assignment): boolean {
  return name === ARGUMENT || name === OTHER_TEXT;
}

/** The options whose value is a setting: `-c name=value`. */
const SETTING_OPTION = /^(-[cDEo]|--(override|set|setParameter))$/;
const SHELL = /^(ba|a|da)?sh$/;
/** The words that only start the next one. */
const LAUNCHER = /^(exec|(docker-)?entrypoint(\.sh)?|tini|dumb-init)$/;

/**
 * Parses the words of a command, which may run a script.
 * @param program matches the names of the programs that start the server, and of their subcommands
 */
export function parseCommand(words: readonly string[], program: RegExp): Assignment[] {
  const scriptAt = words.findIndex((word) => /^-[a-z]*c[a-z]*$/.test(word)) + 1;
  const runsScript = scriptAt > 0 && SHELL.test(posix.basename(words[0]));
  if (!runsScript) return parseOptions(words, program);
  return [...parseScript(words[scriptAt] ?? '', program), ...parseOptions(words.slice(scriptAt + 1), program)];
}

/** Returns the options of the statements that start the server, and all other statements as text. */
export function parseScript(script: string, program: RegExp): Assignment[] {
  const statements = script.replace(/\\\r?\n/g, ' ').match(/(?:"[^"]*"|'[^']*'|#.*|[^\n;&]|(?<!&)&(?!&))+/g) ?? [];
  return statements
    .map((statement) => statement.trim())
    .filter((statement) => statement !== '' && !statement.startsWith('#'))
    .flatMap((statement) => {
      const words = splitWords(statement);
      const started = words.map((word) => posix.basename(word)).find((word) => !LAUNCHER.test(word));
      return program.test(started ?? '') ? parseOptions(words, program) : [{ name: OTHER_TEXT, value: statement }];
    });
}

/** Splits a text at white space outside of quotes, and removes the quotes. */
export function splitWords(text: string): string[] {
  const words = text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? [];
  return words.map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

/** Parses `--name=value`, `--name value`, `--flag`, `-c name=value`, `-Dname=value` and the options of the JVM. */
export function parseOptions(allWords: readonly string[], program: RegExp): Assignment[] {
  // an option and its value are sometimes one word
  const words = allWords.flatMap((word) => (/^--?[\w.-]+\s/.test(word) ? splitWords(word) : [word]));
  const assignments: Assignment[] = [];
  for (let i = 0; i < words.length; i++) {
    const word = words[i];
    if (!isOption(word)) {
      const name = posix.basename(word);
      if (!LAUNCHER.test(name) && !program.test(name) && word !== '--') {
        assignments.push({ name: ARGUMENT, value: word });
      }
    } else if (SETTING_OPTION.test(word) && words[i + 1]?.includes('=')) {
      assignments.push(splitAssignment(words[++i]));
    } else if (word.includes('=') || word.startsWith('-X')) {
      assignments.push(parseJoinedOption(word));
    } else {
      const values = valuesOfOption(words.slice(i + 1));
      i += values.length;
      assignments.push({ name: word.replace(/^--?/, ''), value: values.length > 0 ? values.join(' ') : 'true' });
    }
  }
  return assignments;
}

function isOption(word: string): boolean {
  return /^--?[A-Za-z]/.test(word);
}

/** Returns the words up to the next option. A path or a computed word after the first one is an argument. */
function valuesOfOption(words: readonly string[]): readonly string[] {
  const end = words.findIndex((word, i) => isOption(word) || (i > 0 && /[/$]/.test(word)));
  return end < 0 ? words : words.slice(0, end);
}

function parseJoinedOption(word: string): Assignment {
  const [, sizeOption, size] = /^-(Xm[nsx]|Xss)(.*)/.exec(word) ?? [];
  if (sizeOption) return { name: sizeOption, value: size };
  const [, sign, flag] = /^-XX:([+-])(\w+)$/.exec(word) ?? [];
  if (flag) return { name: `XX:${flag}`, value: String(sign === '+') };
  return splitAssignment(word.replace(/^(-[DE]|--?)/, ''));
}

function splitAssignment(text: string): Assignment {
  const [name, ...value] = text.split('=');
  return { name: name.trim(), value: value.length > 0 ? withoutQuotes(value.join('=').trim()) : 'true' };
}

export function withoutQuotes(value: string): string {
  return value.replace(/^"([^"]*)"$|^'([^']*)'$/, '$1$2');
}
