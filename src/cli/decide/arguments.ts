import { QUESTION_NAMES, QuestionName } from './questions';
import { DEFAULT_RECORDS_FOLDER } from './usage';
import { nearestWord } from '../../core/guarantees/nearest';
import { RECORD_NAME } from '../../core/manifests/decision-declaration';
import { suggestValidSpelling } from '../../core/props/hint-code';
import { parseCommandLine, refuse } from '../command/arguments';
import { resolveToday } from '../command/date';
import { EXCLUDE_OPTION } from '../command/inputs';
import { COST_OPTIONS } from '../cost/shared-options';

/** One argument of `--set`. Lists also take `+=` and `-=`. */
export interface Setting {
  readonly name: QuestionName;
  readonly operator: '=' | '+=' | '-=';
  readonly text: string;
}

export interface Arguments {
  /** A system, or a folder with manifests. */
  readonly subject?: string;
  readonly exclude: readonly string[];
  readonly settings: readonly Setting[];
  readonly mode: 'print' | 'write' | 'check';
  readonly recordsFolder: string;
  readonly recordName?: string;
  readonly today: string;
  readonly costOptions: Partial<Record<'on' | 'writes' | 'prices', string[]>>;
  readonly json: boolean;
}

const OPTIONS = {
  ...EXCLUDE_OPTION,
  set: { value: 'name=value', multiple: true },
  write: {},
  check: {},
  name: { value: 'name' },
  records: { value: 'folder' },
  on: COST_OPTIONS.on,
  writes: COST_OPTIONS.writes,
  prices: COST_OPTIONS.prices,
  today: { value: 'date' },
  json: {},
};

export function parseArguments(args: string[]): Arguments {
  const { options, positionals } = parseCommandLine('decide', OPTIONS, args);
  const stray = positionals.find((arg) => /^\w+[-+]?=/.test(arg));
  if (stray !== undefined) refuse(stray, '--set before each answer', `write --set ${stray}`);
  if (positionals.length > 1) {
    refuse(positionals.join(', '), 'one system or one folder', 'run the command once for each');
  }
  if (options.write && options.check) {
    refuse('--write with --check', 'one of them', 'use --write at your desk, and --check in CI');
  }
  const [name] = options.name ?? [];
  if (name !== undefined && !RECORD_NAME.test(name)) {
    const suggestion = suggestValidSpelling(name, RECORD_NAME, 'orders-db').slice(1, -1);
    refuse(`--name '${name}'`, 'at most 100 letters, digits, hyphens and dots', `write --name ${suggestion}`);
  }
  return {
    subject: positionals[0],
    exclude: options.exclude ?? [],
    settings: parseSettings(options.set ?? []),
    mode: selectMode(options),
    recordsFolder: options.records?.[0] ?? DEFAULT_RECORDS_FOLDER,
    recordName: name?.replace(/\.md$/i, ''),
    today: resolveToday(options.today?.[0]),
    costOptions: { on: options.on, writes: options.writes, prices: options.prices },
    json: options.json !== undefined,
  };
}

function selectMode(options: { readonly write?: unknown; readonly check?: unknown }): Arguments['mode'] {
  if (options.write) return 'write';
  return options.check ? 'check' : 'print';
}

/** Parses the arguments of `--set`. One argument may have several answers, separated by spaces or commas. */
function parseSettings(args: readonly string[]): Setting[] {
  const settings = args.flatMap((arg) => arg.trim().split(/[\s,]+(?=[\w-]+\+?=)/)).map(parseSetting);
  const assigned = settings.filter(({ operator }) => operator === '=');
  for (const { name, text } of assigned) {
    const other = assigned.find((one) => one.name === name && one.text.toLowerCase() !== text.toLowerCase());
    if (other) {
      refuse(
        `--set ${name}=${text} and --set ${name}=${other.text}`,
        'one answer to each question',
        'remove one of them',
      );
    }
  }
  return settings;
}

function parseSetting(arg: string): Setting {
  const [, typedName, operator, text] =
    /^([\w-]*?)\s*([-+]?=)\s*(.+)$/s.exec(arg) ??
    refuse(`--set ${arg}`, 'a name and a value', `write --set ${suggestSetting(arg)}`);
  const key = typedName.replace(/[-_]/g, '').toLowerCase();
  const keys = QUESTION_NAMES.map((name) => name.toLowerCase());
  const name = QUESTION_NAMES[keys.indexOf(nearestWord(key, keys).word)];
  if (!keys.includes(key)) refuse(`--set ${typedName}`, `one of ${QUESTION_NAMES.join(', ')}`, `did you mean ${name}?`);
  return { name, operator: operator as Setting['operator'], text };
}

/** Returns an answer that lacks its equals sign or its value in the right form. */
function suggestSetting(arg: string): string {
  const [, name, value] = /^([\w-]*)[\s:=]*(.*)$/s.exec(arg)!;
  return `${name || '<name>'}=${value || '<value>'}`;
}
