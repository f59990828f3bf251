import { posix } from 'path';

/** The command of a library for fine-tuning, which starts a launcher. */
export interface Wrapper {
  /** The words that name it: `trl sft`. */
  readonly name: string;
  /** Its launcher. With `own-torchrun`, it passes a number of nodes that overrides the variables of torchrun. */
  readonly launcher: 'accelerate' | 'torchrun' | 'own-torchrun';
  /**
   * The words that replace `name`, so that torchrun starts the same trainer.
   * @default - there are none
   */
  readonly replacement?: string;
  /**
   * Whether it starts a launcher even for one process in a node, which then doesn't keep its RANK.
   * @default false
   */
  readonly alwaysLaunches?: boolean;
  /**
   * Whether its own process joins the training if the pod has a RANK, and so takes the port of the trainer that it
   * starts.
   * @default false
   */
  readonly joinsTrainingItself?: boolean;
}

const TRL_TRAINERS = ['distillation', 'dpo', 'grpo', 'kto', 'reward', 'rloo', 'sft'];

/** Returns the wrapper that a command starts, if it is a known one. */
export function findWrapper([file, subcommand, ...rest]: string[]): Wrapper | undefined {
  const program = posix.basename(file);
  const name = `${program} ${subcommand}`;
  // trl/cli/commands/training.py. Since TRL 1.20, it starts torchrun unless it gets an option of Accelerate.
  // It first parses the trainer's arguments, and TrainingArguments initializes the process group.
  if (program === 'trl' && TRL_TRAINERS.includes(subcommand)) {
    return {
      name,
      launcher: 'accelerate',
      replacement: `torchrun -m trl.scripts.${subcommand}`,
      joinsTrainingItself: true,
    };
  }
  // axolotl/cli/utils/train.py of Axolotl 0.21
  if (program === 'axolotl' && ['train', 'evaluate'].includes(subcommand)) {
    const launcher = /--launcher[ =]torchrun/.test(rest.join(' ')) ? 'torchrun' : 'accelerate';
    return { name, launcher, replacement: `torchrun -m axolotl.cli.${subcommand}` };
  }
  // autotrain/commands.py of AutoTrain Advanced 0.8
  if (program === 'autotrain' && /^(--config\b|llm$)/.test(subcommand)) {
    return { name: program, launcher: 'accelerate' };
  }
  // llamafactory/launcher.py of LLaMA-Factory 0.9
  if (['llamafactory-cli', 'lmf'].includes(program) && subcommand === 'train') {
    return { name, launcher: 'own-torchrun', replacement: 'torchrun -m llamafactory.launcher' };
  }
  // oumi/cli/distributed_run.py of Oumi 0.9, which reads the nodes only from SkyPilot, Slurm and PBS
  if (name === 'oumi distributed' && rest[0] === 'torchrun') {
    return { name: `${name} torchrun`, launcher: 'own-torchrun', replacement: 'torchrun', alwaysLaunches: true };
  }
  if (name === 'oumi distributed' && rest[0] === 'accelerate') {
    return { name: `${name} accelerate`, launcher: 'accelerate', alwaysLaunches: true };
  }
  return undefined;
}
