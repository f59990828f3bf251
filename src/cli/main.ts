/*
 * The entry of the command line. It loads a command only when it runs, and for `--help` only its usage.
 */

/* eslint-disable @typescript-eslint/no-require-imports -- `import()` would start the slower loader of ES modules */

import { refuse } from './command/arguments';
import { colorVerdicts, hasColors, VerdictPatterns } from './command/color';
import { misspellingHint } from './command/misspelling';
import { withProgress } from './command/progress';
import { CommandResult, errorResult } from './command/result';
import { readLibraryVersion } from '../core/props/library-version';

/** The exports of `cli.ts` in the folder of a command. `usage.ts` beside it exports `USAGE`. */
interface Command {
  readonly VERDICTS?: VerdictPatterns;
  run(args: string[]): CommandResult | Promise<CommandResult>;
}

/** The line of each command in the help, by the name of its folder. */
const SUMMARIES: Record<string, string> = {
  survives: 'report what the data systems in any manifests withstand',
  check: 'report the effect of a change before it is applied',
  cost: 'estimate the monthly cost, beside the nearest managed service',
  decide: 'answer whether a system should run on Kubernetes',
  preflight: 'check whether manifests will work on a cluster',
  status: 'report whether the systems in a cluster are healthy, and why not',
  access: 'list who may access which databases, topics and buckets',
  images: 'list the images that manifests pull',
  vendor: "store an operator's release in the repository",
  types: 'generate Go or TypeScript types for custom resources',
};

export const COMMAND_NAMES = Object.keys(SUMMARIES);

const USAGE = `cdk8s-data <command> [<argument>...]

${COMMAND_NAMES.map((name) => `  ${name.padEnd(10)} ${SUMMARIES[name]}`).join('\n')}

  --version  print the version
  --help     print this text; after a command, print its options

Examples:
  cdk8s-data survives
  cdk8s-data check --base origin/main
  cdk8s-data status -n shop
`;

const HELP_OPTIONS = ['--help', '-h'];

/** The options for formats that programs read. */
const FORMAT_OPTIONS = ['--json', '--markdown', '--github'];

/**
 * Runs a command and returns its output. The first argument is the name of the command, which gets the other arguments.
 */
export async function run(args: string[], { inColor = false } = {}): Promise<CommandResult> {
  const [name, ...rest] = args;
  if (name === undefined) return { exitCode: 2, out: '', err: USAGE };
  if ([...HELP_OPTIONS, 'help'].includes(name)) {
    return COMMAND_NAMES.includes(rest[0]) ? run([rest[0], '--help']) : printed(USAGE);
  }
  if (['--version', '-v', '-V', 'version'].includes(name)) return printed(`${readLibraryVersion()}\n`);
  try {
    if (!COMMAND_NAMES.includes(name)) refuseCommand(name);
    if (rest.some((arg) => HELP_OPTIONS.includes(arg))) return printed(require(`./${name}/usage`).USAGE);
    const command = loadCommand(name);
    const result = await command.run(rest);
    const isText = !rest.some((arg) => FORMAT_OPTIONS.includes(arg));
    return inColor && isText ? { ...result, out: colorVerdicts(result.out, command.VERDICTS ?? {}) } : result;
  } catch (error) {
    return errorResult(error);
  }
}

function loadCommand(name: string): Command {
  if (name !== 'survives') return require(`./${name}/cli`);
  const survives: typeof import('./survives/cli') = require('./survives/cli');
  const { COST_SECTION }: typeof import('./cost/section') = require('./cost/section');
  return { ...survives, run: (args) => survives.run(args, COST_SECTION) };
}

function refuseCommand(name: string): never {
  return refuse(
    `'${name}'`,
    `${COMMAND_NAMES.slice(0, -1).join(', ')} or ${COMMAND_NAMES.at(-1)}`,
    misspellingHint(name, [...COMMAND_NAMES, '--help', '--version']) ?? 'see cdk8s-data --help',
  );
}

function printed(out: string): CommandResult {
  return { exitCode: 0, out, err: '' };
}

/** Runs the command line of this process. */
export async function main(): Promise<void> {
  // a reader such as `head` may close the pipe early
  process.stdout.on('error', () => {});
  const { exitCode, out, err } = await withProgress(process.stderr, () =>
    run(process.argv.slice(2), { inColor: hasColors(process.stdout) }),
  );
  process.exitCode = exitCode;
  process.stdout.write(out);
  process.stderr.write(err);
}
