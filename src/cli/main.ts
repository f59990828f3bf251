import * as check from './check/cli';
import { Answer, failed } from './command/answer';
import { isHelp } from './command/help';
import { withProgress } from './command/progress';
import * as cost from './cost/cli';
import { COST_SECTION } from './cost/output/bars';
import * as decide from './decide/cli';
import * as images from './images/cli';
import * as survives from './survives/cli';
import * as types from './types/cli';
import * as vendor from './vendor/cli';
import { wrong } from '../core/manifests/read/usage-error';

const COMMANDS: Record<string, { readonly usage: string; run(words: string[]): Answer | Promise<Answer> }> = {
  survives: { ...survives, run: (words) => survives.run(words, COST_SECTION) },
  check,
  cost,
  decide,
  images,
  vendor,
  types,
};

/** Runs a command and returns its output. The first argument is the name of the command, which gets the other arguments. */
export async function run(words: string[]): Promise<Answer> {
  const [name, ...rest] = words;
  if (isHelp(name) && rest.length === 0) {
    return {
      exitCode: 0,
      out: Object.values(COMMANDS)
        .map(({ usage }) => usage)
        .join('\n'),
      err: '',
    };
  }
  try {
    if (name === undefined || !Object.hasOwn(COMMANDS, name)) {
      wrong(
        'cdk8s-data',
        'command',
        name === undefined ? 'nothing' : `'${name}'`,
        Object.keys(COMMANDS)
          .join(', ')
          .replace(/, (?=[^,]*$)/, ' or '),
        'see cdk8s-data --help',
      );
    }
    return await COMMANDS[name].run(rest);
  } catch (error) {
    return failed(error);
  }
}

/** Runs the command line of this process. */
export async function main(): Promise<void> {
  // a reader such as `head` may close the pipe early
  process.stdout.on('error', () => {});
  const { exitCode, out, err } = await withProgress(process.stderr, () => run(process.argv.slice(2)));
  process.exitCode = exitCode;
  process.stdout.write(out);
  process.stderr.write(err);
}
