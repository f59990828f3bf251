import { Arguments, parseArguments, USAGE } from './arguments';
import { costsOf } from './cost';
import { json } from './json';
import { checkRecords, editedWarnings, RecordState, stateText, writeRecords } from './record/states';
import { Report, reportOf } from './report';
import { subjectsOf } from './subjects';
import { reportText, TERMS_TEXT } from './text';
import { Answer } from '../command/answer';
import { isHelp } from '../command/help';
import { joined } from '../command/lines';

/** The text of `--help`. */
export const usage = USAGE;

/** Runs the command `decide` with its arguments. */
export function run(words: string[]): Answer {
  if (words.some(isHelp)) return { exitCode: 0, out: USAGE, err: '' };
  const asked = parseArguments(words);
  const { subjects, warnings: orphans } = subjectsOf(asked);
  const costs = costsOf(subjects, asked);
  const reports = subjects.map((subject, i) => ({ ...reportOf(subject, asked.today), cost: costs[i] }));
  const states = writeOrCheckRecords(reports, asked);
  const warnings = [...orphans, ...(asked.mode === 'check' ? editedWarnings(reports) : [])];
  const fails = states?.some(({ state }) => state === 'differs' || state === 'missing');
  const out = asked.json
    ? json(reports, states, warnings)
    : joined([
        ...(asked.mode === 'check' ? [] : [...reports.map(reportText), TERMS_TEXT]),
        ...(states ? [states.flatMap(stateText)] : []),
        ...(warnings.length > 0 ? [warnings.map((warning) => `warning: ${warning}`)] : []),
      ]);
  return { exitCode: fails ? 1 : 0, out, err: '' };
}

function writeOrCheckRecords(reports: readonly Report[], asked: Arguments): RecordState[] | undefined {
  if (asked.mode === 'write') return writeRecords(reports, asked.today);
  return asked.mode === 'check' ? checkRecords(reports) : undefined;
}
