import { writeFileSync } from 'fs';
import { acceptedFindings, withAccepted } from './accepted';
import { parseArguments, USAGE } from './arguments';
import { nameOfInput, readInputs, refuseTemplates, refuseWithoutSystem } from './input';
import { json } from './json';
import { htmlPage } from './page/page';
import { failuresOf } from './required';
import { survey } from './survey';
import { failuresText, remarksText, reportText, whatIfText } from './text';
import { whatIfs } from './what-if';
import { wrong } from '../../core/manifests/read/usage-error';
import { Answer } from '../command/answer';
import { isHelp } from '../command/help';
import { joined } from '../command/lines';

/** The text of `--help`. */
export const usage = USAGE;

/** Runs the command `survives` with its arguments. */
export function run(words: string[]): Answer {
  if (words.some(isHelp)) return { exitCode: 0, out: USAGE, err: '' };
  const asked = parseArguments(words);
  const manifests = readInputs(asked.inputs);
  const { report, warnings } = withAccepted(survey(manifests), acceptedFindings(asked.accepted));
  if (report.systems.length === 0) refuseWithoutSystem(asked.inputs, manifests, report);
  if (asked.required.size > 0) refuseTemplates(asked.inputs, manifests);
  const failures = failuresOf(report, asked.required);
  const results = asked.incident && whatIfs(report, asked.incident);
  if (asked.html !== undefined) write(asked.html, htmlPage(report, nameOfInput(asked.inputs)));
  const out = asked.json ? json(report, failures, warnings, results) : joined([
    ...results ? whatIfText(results) : reportText(report),
    ...remarksText(report, warnings),
    ...asked.required.size > 0 ? [failuresText(failures, asked.accepted)] : [],
  ]);
  return { exitCode: failures.length > 0 ? 1 : 0, out, err: '' };
}

function write(file: string, page: string): void {
  if (/\.(ya?ml|json)$/i.test(file)) wrong(file, '--html', 'the name of a manifest', 'the name of the page to write', 'write --html report.html');
  try {
    writeFileSync(file, page);
  } catch (error) {
    wrong(file, '--html', (error as Error).message, 'a file that can be written', 'name a file in an existing folder');
  }
}
