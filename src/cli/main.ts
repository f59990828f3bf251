import { readFileSync } from 'fs';
import { join } from 'path';
import * as check from './check/cli';
import { isHelp } from './command/help';
import { withProgress } from './command/progress';
import { CommandResult, errorResult } from './command/result';
import * as cost from './cost/cli';
import { COST_SECTION } from './cost/output/bars';
import * as decide from './decide/cli';
import * as images from './images/cli';
import * as preflight from './preflight/cli';
import * as status from './status/cli';
import * as survives from './survives/cli';
import * as types from './types/cli';
import * as vendor from './vendor/cli';
import { throwUsageError } from '../core/manifests/read/usage-error';

interface Command {
  /** Its line in the list of commands. */
  readonly summary: string;
  run(args: string[]): CommandResult | Promise<CommandResult>;
}

const COMMANDS: Record<string, Command> = {
  survives: {
    summary: 'report what the data systems in any manifests withstand',
    run: (args) => survives.run(args, COST_SECTION),
  },
  check: { summary: 'report the effect of a change before it is applied', run: check.run },
  cost: { summary: 'estimate the monthly cost, beside the nearest managed service', run: cost.run },
  decide: { summary: 'answer whether a system should run on Kubernetes', run: decide.run },
  preflight: { summary: 'check whether manifests will work on a cluster', run: preflight.run },
  status: { summary: 'report whether the systems in a cluster are healthy, and why not', run: status.run },
  images: { summary: 'list the images that manifests pull', run: images.run },
  vendor: { summary: "store an operator's release in the repository", run: vendor.run },
  types: { summary: 'generate Go or TypeScript types for custom resources', run: types.run },
};

const USAGE = `cdk8s-data <command> [<argument>...]

${Object.entries(COMMANDS)
  .map(([name, { summary }]) => `  ${name.padEnd(10)} ${summary}`)
  .join('\n')}

  --version  print the version
  --help     print this text; after a command, print its options
`;

function packageVersion(): string {
  return JSON.parse(readFileSync(join(__dirname, '../../package.json'), 'utf8')).version;
}

/**
 * Runs a command and returns its output. The first argument is the name of the command, which gets the other arguments.
 */
export async function run(args: string[]): Promise<CommandResult> {
  const [name, ...rest] = args;
  if (isHelp(name) || name === 'help') {
    return Object.hasOwn(COMMANDS, rest[0]) ? run([rest[0], '--help']) : { exitCode: 0, out: USAGE, err: '' };
  }
  if (['--version', '-v', '-V', 'version'].includes(name)) {
    return { exitCode: 0, out: `${packageVersion()}\n`, err: '' };
  }
  try {
    if (name === undefined || !Object.hasOwn(COMMANDS, name)) {
      throwUsageError(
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
    return errorResult(error);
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
