import { writeFileSync } from 'fs';
import { parseArguments, USAGE } from './arguments';
import { github } from './github';
import { nameOfInput } from './input';
import { json } from './json';
import { markdown } from './markdown';
import { CostSection, htmlPage } from './page/page';
import { resultOf } from './result';
import { text } from './text';
import { whatIfs } from './what-if';
import { wrong } from '../../core/manifests/read/usage-error';
import { Answer } from '../command/answer';
import { isHelp } from '../command/help';

/** The text of `--help`. */
export const usage = USAGE;

/** Runs the command `survives` with its arguments. */
export function run(words: string[], cost?: CostSection): Answer {
  if (words.some(isHelp)) return { exitCode: 0, out: USAGE, err: '' };
  const asked = parseArguments(words, cost?.options);
  const result = resultOf(asked);
  const incidents = asked.incident && whatIfs(result.report, asked.incident);
  if (asked.html !== undefined) {
    write(
      asked.html,
      htmlPage(result.report, nameOfInput(asked.inputs), cost?.of(result.repository, asked.inputs, asked.ofCost)),
    );
  }
  const formats = {
    text: () => text(result, incidents, asked.accepted),
    json: () => json(result, incidents),
    markdown: () => markdown(result, nameOfInput(asked.inputs)),
    github: () => github(result),
  };
  return { exitCode: result.passed ? 0 : 1, out: formats[asked.format](), err: '' };
}

function write(file: string, page: string): void {
  if (/\.(ya?ml|json)$/i.test(file)) {
    wrong(file, '--html', 'the name of a manifest', 'the name of the page to write', 'write --html report.html');
  }
  try {
    writeFileSync(file, page);
  } catch (error) {
    wrong(file, '--html', (error as Error).message, 'a file that can be written', 'name a file in an existing folder');
  }
}
