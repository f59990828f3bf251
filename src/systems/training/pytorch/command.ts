import { Wrapper, wrapperOf } from './wrappers';
import { refuse } from '../../../core/guarantees/message';
import { shown } from '../../../core/props/values';
import { scriptCommands, SHELL } from '../../../workloads/training/command';

/** Valid values for arguments of torchrun that are already set by variables, each with a hint how to change the value. */
export type Derived = Record<string, { readonly right: string[]; readonly change: string }>;

/** How the processes of a node are started. */
export type Start =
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
/** Words before the program of a command: assignments, keywords of the shell, and programs that start another one, as in `uv run`. */
const PREFIX = /^(\w+=.*|exec|env|time|if|then|else|do|uv|poetry|run)$/;
/** The module names of torchrun. The second one is older and has the same arguments. */
const MODULES = ['torch.distributed.run', 'torch.distributed.launch'];
/** Options of Python that are followed by a value: https://docs.python.org/3/using/cmdline.html */
const PYTHON_VALUES = ['-W', '-X', '--check-hash-based-pycs'];
/** Options of torchrun without a value: torch/distributed/run.py of https://github.com/pytorch/pytorch */
const FLAGS = ['standalone', 'm', 'module', 'no-python', 'run-path', 'use-env', 'h', 'help'];

/** Options of DeepSpeed's launcher without a value: deepspeed/launcher/runner.py of https://github.com/deepspeedai/DeepSpeed */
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
export function startOf([program = '', ...args]: string[]): Start {
  if (TORCHRUN.test(program)) return { by: 'torchrun', options: optionsOf(args) };
  if (DEEPSPEED.test(program)) return { by: 'deepspeed', program: programOfDeepSpeed(args) };
  if (ACCELERATE.test(program)) return { by: 'accelerate' };
  if (MPI.test(program)) return { by: 'mpi' };
  if (!PYTHON.test(program)) return { by: 'other' };
  for (let at = 0; at < args.length; at++) {
    if (args[at] === '-m' && MODULES.includes(args[at + 1])) {
      return { by: 'torchrun', options: optionsOf(args.slice(at + 2)) };
    }
    if (args[at] === '-m' && args[at + 1] === 'accelerate.commands.launch') return { by: 'accelerate' };
    if (args[at] === '-m' || !args[at].startsWith('-')) return { by: 'python', program: args.slice(at) };
    if (args[at] === '-c') return { by: 'other' };
    if (PYTHON_VALUES.includes(args[at])) at++;
  }
  return { by: 'other' };
}

/**
 * Returns the launcher that a command starts, directly or in the script of `sh -c`. The result is only certain enough for warnings, because
 * variables and conditions of the script are not evaluated.
 */
export function launcherOf(command: string[]): Start | undefined {
  const words = command.slice(
    Math.max(
      0,
      command.findIndex((word) => !PREFIX.test(word)),
    ),
  );
  if (words.length === 0) return undefined;
  if (SHELL.test(words[0])) {
    return scriptCommands(words)
      .map(launcherOf)
      .filter((found) => found !== undefined)
      .pop();
  }
  const wrapper = wrapperOf(words);
  if (wrapper?.starts === 'torchrun') return { by: 'torchrun', options: new Map() };
  if (wrapper) return { by: wrapper.starts, wrapper };
  const start = startOf(words);
  return start.by === 'python' || start.by === 'other' ? undefined : start;
}

/** Formats a command as it is written in a program. */
export function written(command: string[]): string {
  return `[${command.map(shown).join(', ')}]`;
}

/** Returns the trainer and its arguments in the form that torchrun accepts. */
function programOfDeepSpeed(args: string[]): string[] {
  let at = 0;
  while (at < args.length && args[at].startsWith('-')) {
    at += DEEPSPEED_FLAGS.includes(args[at]) || args[at].includes('=') ? 1 : 2;
  }
  return [...(args.slice(0, at).includes('--module') ? ['-m'] : []), ...args.slice(at)];
}

/** Returns the options before the trainer, which has separate options. Hyphens and underscores in the names are equivalent. */
function optionsOf(args: string[]): Map<string, string> {
  const options = new Map<string, string>();
  for (let at = 0; at < args.length && args[at].startsWith('-') && args[at] !== '--'; at++) {
    const [, name, value] = /^--?([^=]*)(?:=(.*))?$/.exec(args[at])!;
    const plain = name.replace(/_/g, '-');
    options.set(plain, value ?? (FLAGS.includes(plain) ? '' : (args[++at] ?? '')));
  }
  return options;
}

/**
 * Checks the arguments of torchrun. An argument overrides the variable with the same setting: torch/distributed/argparse_util.py.
 * @throws if an argument contradicts a variable
 */
export function checkOptions(path: string, options: Map<string, string>, derived: Derived): void {
  for (const [name, { right, change }] of Object.entries(derived)) {
    const got = options.get(name);
    if (got === undefined || right.includes(got)) continue;
    refuse({
      path,
      what: 'command',
      problem:
        `the torchrun argument --${name}${got === '' ? '' : `=${got}`} overrides ` +
        (right.length > 0 ? `the value that the library sets (${right.join(' or ')})` : 'a setting of the library'),
      change: `remove the argument${change === '' ? '' : `, or ${change}`}`,
    });
  }
}
