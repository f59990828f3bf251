import { TrainingJobProps } from './training-props';
import { refuse, warn } from '../../core/guarantees/message';
import { commandCode } from '../../core/props/typed-values';
import { shown } from '../../core/props/values';

export const SHELL = /(^|\/)(ba|da|a|z)?sh$/;
/** The variables of the library that users pass to a trainer. */
const VARIABLE =
  '((?:AFTER_)?CHECKPOINT_\\w+|DATA_\\w+|OUTPUT_DIR|TRIAL_\\w+|PET_\\w+|RUN_ID|TRAINING_RUN|PROGRESS_FILE|METRICS_PORT|(?:NODE_)?RANK|WORLD_SIZE|MASTER_ADDR)\\b';
/** A reference to one of them, as Kubernetes or a shell writes it. */
const REFERENCE = new RegExp(`\\$[({]?${VARIABLE}[)}]?`);
/** Only the form of Kubernetes, which a shell takes for a command. */
const IN_PARENTHESES = new RegExp(`\\$\\(${VARIABLE}\\)`);

/** Returns the command of a job. @throws if it is not a list of a program and its arguments */
export function commandOf(path: string, { command, environment = {} }: TrainingJobProps): string[] {
  if (!Array.isArray(command) || command.length === 0 || command.some((each) => typeof each !== 'string')) {
    refuse({
      path,
      what: 'command',
      got: shown(command),
      expected: 'a list of strings with the program and its arguments',
      change: `write command: ${commandCode(command, "['python', 'train.py']")}`,
    });
  }
  checkProgram(path, command);
  warnAboutReference(path, 'command', command, command.some((word) => SHELL.test(word)) ? IN_PARENTHESES : REFERENCE);
  warnAboutReference(path, 'environment', Object.values(environment ?? {}), REFERENCE);
  return command;
}

/** The name of a program contains no spaces, but its path may. */
function checkProgram(path: string, [program, ...rest]: string[]): void {
  if (!/\S\s+\S/.test(program)) return;
  const words = /["'$&|;<>]/.test(program)
    ? ['sh', '-c', [program, ...rest].join(' ')]
    : [...program.trim().split(/\s+/), ...rest];
  const complaint = {
    path,
    what: 'command',
    problem: `${shown(program)} is taken as the name of the program`,
    change: `write command: [${words.map(shown).join(', ')}]`,
  };
  if (/^[^/\s]+\s/.test(program)) refuse(complaint);
  warn(complaint);
}

/** The library escapes references, so that each text arrives unchanged. */
function warnAboutReference(path: string, what: string, texts: string[], form: RegExp): void {
  const [reference, name] = form.exec(texts.join('\n')) ?? [];
  if (reference === undefined) return;
  warn({
    path,
    what,
    problem: `nothing replaces ${reference} with the value of that variable`,
    change: `read ${name} in the trainer, or let a shell insert it: command: ['sh', '-c', 'exec python train.py --output "$${name}"']`,
  });
}
