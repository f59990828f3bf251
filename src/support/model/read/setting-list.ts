/*
 * Lists all settings of a server, in the same form for arguments, variables, files and fields.
 */

import { Assignment, OTHER_TEXT, parseCommand, parseOptions, parseScript, splitWords } from './command-syntax';
import { parseFile } from './file-syntax';
import { SettingSource, UNRELATED_NAMES } from './setting-sources';
import { FieldPath } from '../../../core/changes/known-kind';

/** One occurrence of a setting. */
export interface WrittenSetting extends Assignment {
  readonly source: SettingSource;
  /** The field of its source, followed by its name if the source has several settings. */
  readonly field: FieldPath;
}

/** Files that don't configure the server: probes, hooks, certificates, and those of loggers and proxies. */
const UNRELATED_FILES =
  /liveness|readiness|probe|health|(^|[-_])(ping|ready|live)[-_.]|pre-?stop|logback|haproxy|\.(crt|pem)$/i;
/** Variables whose value is a part of a command line. */
const OPTION_VARIABLES = /(?<!INITDB_)(ARGS|FLAGS|OPTS|OPTIONS)$/;
/** Variables and fields whose value is a whole file. */
const FILE_VALUE = /\n.*\S|^\s*\{/;

/**
 * Returns the settings in the order of their precedence: the last one with a name wins.
 * @param program matches the names of the programs that start the server, and of their subcommands
 */
export function listSettings(sources: readonly SettingSource[], program: RegExp): WrittenSetting[] {
  const used = sources.filter(configuresServer);
  const ofKind = (kind: SettingSource['kind']) => used.filter((source) => source.kind === kind);
  const ordered = [...ofKind('file'), ...ofKind('variable').reverse(), ...ofKind('script'), ...ofKind('command')];
  return ordered.flatMap((source): WrittenSetting[] => {
    const assignments = parseSource(source, program);
    if (!assignments) return [{ name: source.name, value: source.text, source, field: source.field }];
    return assignments.map((assignment) => ({
      ...assignment,
      source,
      field: assignment.name === OTHER_TEXT ? source.field : [...source.field, `[${assignment.name}]`],
    }));
  });
}

function configuresServer({ kind, name, reader, words }: SettingSource): boolean {
  if (reader === 'other') return false;
  const isFile = kind !== 'variable' && words === undefined;
  return !isFile || !isUnrelatedFile(name);
}

/** Whether the name of a file, or of a folder with files, shows that it does not configure the server. */
export function isUnrelatedFile(name: string): boolean {
  return UNRELATED_NAMES.test(name) || UNRELATED_FILES.test(name);
}

/** Returns the settings in a source, or undefined for a variable or field that is a single setting. */
function parseSource({ kind, name, text, words, isOpaque }: SettingSource, program: RegExp): Assignment[] | undefined {
  if (words) return parseCommand(words, program);
  if (kind === 'script') return parseScript(text, program);
  if (kind === 'file') return parseFile(name, text);
  if (OPTION_VARIABLES.test(name) && /^\s*(-|$)/.test(text)) return parseOptions(splitWords(text), program);
  if (isOpaque || !FILE_VALUE.test(text)) return undefined;
  return parseFile(name, text);
}
