import { posix } from 'path';
import { GuessedLauncher, guessLaunchers, listStartedCommands } from './command';
import { Wrapper } from './wrappers';
import { Problem, warn } from '../../../core/guarantees/message';
import { refuseUnlessAccepted } from '../../../core/guarantees/named-violations';
import { Rule } from '../../../core/guarantees/rule';
import { formatCommandCode } from '../../../workloads/training/command';
import { TrainingRequest } from '../../../workloads/training/framework';
import { parseLauncher } from '../../../workloads/training/launcher';
import { SCRIPT_OPTION, SHELL_PROGRAM } from '../../../workloads/training/shell';

/** The processes that a job declares. */
interface Topology {
  readonly nodes: number;
  /** The number of processes in each node. */
  readonly processesPerNode: number;
  readonly isElastic: boolean;
}

type Finding = Pick<Problem, 'problem' | 'change'>;

/** The variables from which a script can read the number of its node. */
const NODE_NUMBER = /(?<!LORA_|LOCAL_)RANK|JOB_COMPLETION_INDEX|HOSTNAME/;
/** Words and programs that follow the trainer in a script, and start no training. */
const FOLLOWS_TRAINER = /^(tee|echo|exit|wait|fi|done|cp|mv|rm|touch|sync|sleep)$/;
const LOOPBACK = /^(localhost|127\.0\.0\.1)(:|$)/;
/** The options with which `accelerate launch` may start torchrun with other numbers than those of the job. */
const ACCELERATE_OPTION = /--(num[-_]machines|num[-_]processes|machine[-_]rank|config[-_]file|accelerate[-_]config)\b/;
const THROUGH_SHELL = 'pass $PET_NODE_RANK through a shell as in docs/training/README.md#train-on-several-nodes';

/**
 * Reports a command that starts no distributed training: it has no launcher, a torchrun whose options separate the
 * nodes, or a launcher that doesn't read the variables of torchrun, and gets the number of the node in no other way.
 */
export function checkLauncher({ path, command, args }: TrainingRequest, topology: Topology): void {
  const what = args ? 'args' : 'command';
  const words = args ? withGuessedEntryPoint(args) : command;
  const launchers = guessLaunchers(words);
  const launcher = launchers.at(-1);
  const wrapper = launcher?.by === 'accelerate' ? launcher.wrapper : undefined;
  if (wrapper?.joinsTrainingItself && inheritsPodRank(topology)) {
    const problem = `${wrapper.name} reads the RANK of the pod and opens the port of the first node itself, so the trainer that it starts fails with EADDRINUSE`;
    warn('training/launcher', {
      path,
      what,
      problem,
      change: suggestReplacement(wrapper, hasAccelerateOptions(words)),
    });
    return;
  }
  // A shell or Kubernetes inserts the value.
  const insertsVariables = args !== undefined || parseLauncher(command).by === 'other';
  const passesNodeNumber = insertsVariables && words.some((word) => NODE_NUMBER.test(word));
  let finding: Finding | undefined;
  if (launcher?.by === 'torchrun') {
    // PyTorchFramework refuses such options in a command that begins with torchrun.
    if (insertsVariables) finding = findTorchrunProblem(launchers, topology);
  } else if (!passesNodeNumber) {
    finding = launcher
      ? findSeparateNodesProblem(what, launcher, words, topology)
      : findSingleProcessProblem(what, words, topology);
  }
  const isCertain = args === undefined && ['torchrun', 'deepspeed', 'mpi'].includes(launcher?.by ?? '');
  if (finding) report({ path, what, ...finding }, isCertain);
}

/** `isCertain`: whether the command shows the launcher, so that it is no guess about an entry point or a library. */
function report(problem: Problem, isCertain: boolean): void {
  if (isCertain) refuseUnlessAccepted(Rule.DATA_INTEGRITY, 'command: launcher', problem);
  else warn('training/launcher', problem);
}

/** Reports torchrun in the job of another framework, which sets none of its variables. */
export function checkNoTorchrun({ path, command, args }: TrainingRequest, nodes: number): void {
  const launcher = guessLaunchers(args ?? command).at(-1);
  if (nodes === 1 || launcher?.by !== 'torchrun' || (launcher.options.get('nnodes') ?? '1') !== '1') return;
  report(
    {
      path,
      what: args ? 'args' : 'command',
      problem: `this framework sets no variables for torchrun, so the ${nodes} nodes train separately`,
      change: `write framework: PyTorch.distributed({ nodes: ${nodes} })`,
    },
    args === undefined,
  );
}

/** Returns `args` with the entry point that their first option suggests: a shell or torchrun. */
function withGuessedEntryPoint(args: string[]): string[] {
  const [first = ''] = args;
  if (SCRIPT_OPTION.test(first)) return ['sh', ...args];
  return /^--(standalone|nnodes|nproc[-_]per[-_]node)\b/.test(first) ? ['torchrun', ...args] : args;
}

/** Returns a problem if each torchrun has an option that separates the nodes. One that joins them is the training. */
function findTorchrunProblem(launchers: GuessedLauncher[], topology: Topology): Finding | undefined {
  const found = launchers.map((each) => (each.by === 'torchrun' ? findSeparatingOptions(each.options, topology) : []));
  if (topology.nodes === 1 || found.some((options) => options.length === 0)) return undefined;
  const options = found.at(-1)!.join(' ');
  return {
    problem: `torchrun ${options} overrides the variables that connect the nodes, so the ${topology.nodes} nodes don't train together`,
    change: `remove ${options}`,
  };
}

/** Returns the options with which torchrun doesn't join all nodes, apart from those with a variable as their value. */
function findSeparatingOptions(options: Map<string, string>, { nodes, isElastic }: Topology): string[] {
  // The other backends assign the ranks themselves.
  const isStatic = (options.get('rdzv-backend') ?? (isElastic ? 'c10d' : 'static')) === 'static';
  const separates: Record<string, (value: string) => boolean> = {
    'standalone': () => true,
    'nnodes': (value) => {
      const [fewest, most = fewest] = value.split(':').map(Number);
      return fewest > nodes || most < nodes;
    },
    'node-rank': (value) => isStatic && /^\d+$/.test(value),
    'master-addr': (value) => isStatic && LOOPBACK.test(value),
    'rdzv-endpoint': (value) => LOOPBACK.test(value),
  };
  return [...options]
    .filter(([name, value]) => Object.hasOwn(separates, name) && separates[name](value))
    .map(([name, value]) => (value === '' ? `--${name}` : `--${name}=${value}`));
}

function hasAccelerateOptions(words: string[]): boolean {
  return words.some((word) => ACCELERATE_OPTION.test(word));
}

/** Returns a problem if the launcher would start a separate training on each node instead of connecting the nodes. */
function findSeparateNodesProblem(
  what: string,
  launcher: GuessedLauncher,
  words: string[],
  topology: Topology,
): Finding | undefined {
  const { nodes } = topology;
  if (nodes === 1) return undefined;
  switch (launcher.by) {
    case 'deepspeed':
      return {
        problem: `the deepspeed launcher starts a separate training on each of the ${nodes} nodes, because it needs ssh to connect them`,
        change: `${suggestTorchrun(what, words, 'deepspeed', launcher.program)}, which DeepSpeed supports too`,
      };
    case 'mpi':
      return {
        problem: `the MPI launcher runs on each of the ${nodes} nodes, and the library creates no ssh keys or host file with which it could connect them`,
        change: 'start the trainer with torchrun',
      };
    case 'accelerate': {
      const hasOptions = hasAccelerateOptions(words);
      if (!hasOptions && inheritsPodRank(topology, launcher.wrapper)) return undefined;
      return accelerateFinding(nodes, hasOptions, launcher.wrapper);
    }
    case 'own-torchrun':
      if (inheritsPodRank(topology, launcher.wrapper)) return undefined;
      return {
        problem: `${launcher.wrapper.name} starts torchrun for a single node, so each of the ${nodes} nodes trains separately`,
        change: suggestReplacement(launcher.wrapper),
      };
    default:
      return undefined;
  }
}

/**
 * Whether the trainer inherits RANK and WORLD_SIZE from its pod. That needs a single process in each node, and a job
 * that is not elastic, because an elastic job does not set them.
 */
function inheritsPodRank({ processesPerNode, isElastic }: Topology, wrapper?: Wrapper): boolean {
  return processesPerNode === 1 && !isElastic && !wrapper?.alwaysLaunches;
}

function accelerateFinding(nodes: number, hasOptions: boolean, wrapper?: Wrapper): Finding {
  const launch = wrapper ? `${wrapper.name} can start accelerate launch, which` : 'accelerate launch';
  const problem = `${launch} gets the same --machine_rank on all ${nodes} nodes, so they may not train together`;
  if (wrapper === undefined) return { problem, change: `start the trainer with torchrun, or ${THROUGH_SHELL}` };
  if (wrapper.replacement === undefined) {
    return { problem, change: 'write nodes: 1, or start the trainer with torchrun' };
  }
  return {
    problem,
    change: hasOptions ? `${suggestReplacement(wrapper, true)}, or ${THROUGH_SHELL}` : suggestReplacement(wrapper),
  };
}

function suggestReplacement({ name, replacement }: Wrapper, hasOptions = false): string {
  return `replace "${name}" with "${replacement}"${hasOptions ? ' and remove the options of Accelerate' : ''}`;
}

/**
 * Reports a command that ends with Python although the job needs torchrun. A script or an entry point may start more
 * than it shows, so this is a warning, and not an error as for a command that begins with Python.
 */
function findSingleProcessProblem(what: string, words: string[], topology: Topology): Finding | undefined {
  const commands = listStartedCommands(words);
  const mayHideLauncher = commands.some(([program]) => SHELL_PROGRAM.test(program) || program.endsWith('.sh'));
  const last = commands.filter(([program]) => !FOLLOWS_TRAINER.test(program)).at(-1);
  if (inheritsPodRank(topology) || mayHideLauncher || last === undefined) return undefined;
  const launcher = parseLauncher(last[0].endsWith('.py') ? ['python', ...last] : last);
  if (launcher.by !== 'python') return undefined;
  const effect = topology.nodes > 1 ? `, so the ${topology.nodes} nodes train separately` : '';
  const unless = what === 'args' ? 'the entry point of the image starts torchrun' : 'it starts the others itself';
  return {
    problem: `${formatCommandCode(last)} starts a single process on each node${effect}, unless ${unless}`,
    change: suggestTorchrun(what, words, last[0], launcher.program),
  };
}

/** Returns the fix that starts a program with torchrun instead of `starter`. It keeps a shell and other prefixes. */
function suggestTorchrun(what: string, words: string[], starter: string, program: string[]): string {
  if (posix.basename(words[0]) === posix.basename(starter)) {
    return `write ${what}: ${formatCommandCode(['torchrun', ...program])}`;
  }
  const [first, second] = program;
  if (starter === first) return `put torchrun before ${first}`;
  return `replace ${starter} and its own options with torchrun, as in "torchrun ${first === '-m' ? `-m ${second}` : first} ..."`;
}
