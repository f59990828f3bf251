import { Wrapper, findWrapper } from './wrappers';
import { refuse } from '../../../core/guarantees/message';
import { formatValue } from '../../../core/props/values';
import { parseShellCommands, SHELL_PROGRAM } from '../../../workloads/training/command';

/**
 * Valid values for arguments of torchrun that are already set by variables, each with a hint how to change the value.
 */
export type AllowedTorchrunOptions = Record<string, { readonly validValues: string[]; readonly change: string }>;

/** How the processes of a node are started. */
export type Launcher =
  /** By torchrun, with its own arguments: https://docs.pytorch.org/docs/stable/elastic/run.html */
  | { readonly by: 'torchrun'; readonly options: Map<string, string> }
  /** By Python, which starts one process. */
  | { readonly by: 'python'; readonly program: string[] }
  /** By DeepSpeed's launcher, which reads the other nodes from a host file and connects to them with ssh. */
  | { readonly by: 'deepspeed'; readonly program: string[] }
  /** By `accelerate launch`, which reads the number of the node from an argument or a file. */
  | { readonly by: 'accelerate'; readonly wrapper?: Wrapper }
  /** By the command of a library that starts torchrun with its own number of nodes. */
  | { readonly by: 'own-torchrun'; readonly wrapper: Wrapper }
  /** By a launcher of MPI, which connects to the other nodes with ssh. */
  | { readonly by: 'mpi' }
  /** By an unknown program. */
  | { readonly by: 'other' };

const PYTHON = /(^|\/)python[0-9.]*$/;
const TORCHRUN = /(^|\/)torchrun$/;
const DEEPSPEED = /(^|\/)deepspeed$/;
const ACCELERATE = /(^|\/)accelerate(-launch)?$/;
const MPI = /(^|\/)(mpirun|mpiexec)$/;
/**
 * Words before the program of a command: assignments, keywords of the shell, and programs that start another one, as in
 * `uv run`.
 */
const COMMAND_PREFIX = /^(\w+=.*|exec|env|time|if|then|else|do|uv|poetry|run)$/;
/** The module names of torchrun. The second one is older and has the same arguments. */
const TORCHRUN_MODULES = ['torch.distributed.run', 'torch.distributed.launch'];
/** Options of Python that are followed by a value: https://docs.python.org/3/using/cmdline.html */
const PYTHON_OPTIONS_WITH_VALUE = ['-W', '-X', '--check-hash-based-pycs'];
/** Options of torchrun without a value: torch/distributed/run.py of https://github.com/pytorch/pytorch */
const TORCHRUN_FLAGS = ['standalone', 'm', 'module', 'no-python', 'run-path', 'use-env', 'h', 'help'];

/**
 * Options of DeepSpeed's launcher without a value: deepspeed/launcher/runner.py of
 * https://github.com/deepspeedai/DeepSpeed
 */
const DEEPSPEED_FLAGS = [
  '--module',
  '--no_python',
  '--no_local_rank',
  '--no_ssh',
  '--no_ssh_check',
  '--force_multi',
  '--save_pid',
  '--elastic_training',
  '--bind_cores_to_rank',
  '-q',
  '--quiet',
];

/** Returns how a command starts the processes. */
export function parseLauncher([program = '', ...args]: string[]): Launcher {
  if (TORCHRUN.test(program)) return { by: 'torchrun', options: parseTorchrunOptions(args) };
  if (DEEPSPEED.test(program)) return { by: 'deepspeed', program: parseDeepSpeedProgram(args) };
  if (ACCELERATE.test(program)) return { by: 'accelerate' };
  if (MPI.test(program)) return { by: 'mpi' };
  if (!PYTHON.test(program)) return { by: 'other' };
  for (let index = 0; index < args.length; index++) {
    if (args[index] === '-m' && TORCHRUN_MODULES.includes(args[index + 1])) {
      return { by: 'torchrun', options: parseTorchrunOptions(args.slice(index + 2)) };
    }
    if (args[index] === '-m' && args[index + 1] === 'accelerate.commands.launch') return { by: 'accelerate' };
    if (args[index] === '-m' || !args[index].startsWith('-')) return { by: 'python', program: args.slice(index) };
    if (args[index] === '-c') return { by: 'other' };
    if (PYTHON_OPTIONS_WITH_VALUE.includes(args[index])) index++;
  }
  return { by: 'other' };
}

/**
 * Returns the launcher that a command starts, directly or in the script of `sh -c`. The result is only certain enough
 * for warnings, because variables and conditions of the script are not evaluated.
 */
export function guessLauncher(command: string[]): Launcher | undefined {
  const words = command.slice(
    Math.max(
      0,
      command.findIndex((word) => !COMMAND_PREFIX.test(word)),
    ),
  );
  if (words.length === 0) return undefined;
  if (SHELL_PROGRAM.test(words[0])) {
    return parseShellCommands(words)
      .map(guessLauncher)
      .filter((found) => found !== undefined)
      .pop();
  }
  const wrapper = findWrapper(words);
  if (wrapper?.launcher === 'torchrun') return { by: 'torchrun', options: new Map() };
  if (wrapper) return { by: wrapper.launcher, wrapper };
  const launcher = parseLauncher(words);
  return launcher.by === 'python' || launcher.by === 'other' ? undefined : launcher;
}

/** Formats a command as it is written in a program. */
export function formatCommandCode(command: string[]): string {
  return `[${command.map(formatValue).join(', ')}]`;
}

/** Returns the trainer and its arguments in the form that torchrun accepts. */
function parseDeepSpeedProgram(args: string[]): string[] {
  let index = 0;
  while (index < args.length && args[index].startsWith('-')) {
    index += DEEPSPEED_FLAGS.includes(args[index]) || args[index].includes('=') ? 1 : 2;
  }
  return [...(args.slice(0, index).includes('--module') ? ['-m'] : []), ...args.slice(index)];
}

/**
 * Returns the options before the trainer, which has separate options. Hyphens and underscores in the names are
 * equivalent.
 */
function parseTorchrunOptions(args: string[]): Map<string, string> {
  const options = new Map<string, string>();
  for (let index = 0; index < args.length && args[index].startsWith('-') && args[index] !== '--'; index++) {
    const [, name, value] = /^--?([^=]*)(?:=(.*))?$/.exec(args[index])!;
    const normalizedName = name.replace(/_/g, '-');
    options.set(normalizedName, value ?? (TORCHRUN_FLAGS.includes(normalizedName) ? '' : (args[++index] ?? '')));
  }
  return options;
}

/**
 * Checks the arguments of torchrun. An argument overrides the variable with the same setting:
 * torch/distributed/argparse_util.py.
 * @throws if an argument contradicts a variable
 */
export function checkTorchrunOptions(
  path: string,
  options: Map<string, string>,
  allowed: AllowedTorchrunOptions,
): void {
  for (const [name, { validValues, change }] of Object.entries(allowed)) {
    const got = options.get(name);
    if (got === undefined || validValues.includes(got)) continue;
    refuse({
      path,
      what: 'command',
      problem:
        `the torchrun argument --${name}${got === '' ? '' : `=${got}`} overrides ` +
        (validValues.length > 0
          ? `the value that the library sets (${validValues.join(' or ')})`
          : 'a setting of the library'),
      change: `remove the argument${change === '' ? '' : `, or ${change}`}`,
    });
  }
}
