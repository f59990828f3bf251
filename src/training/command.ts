import { TrainingJobProps } from './training-props';
import { refuse, warn } from '../guarantees/message';
import { shown } from '../props/values';

/** A reference to a variable of the library, as Kubernetes or a shell writes it. */
const REFERENCE = /\$[({]?((?:AFTER_)?CHECKPOINT_DIR|DATA_\w+|TRIAL_\w+|RUN_ID|TRAINING_RUN)\b[)}]?/;
const SHELL = /(^|\/)(ba|da|z)?sh$/;

/** Returns the command of a job. @throws if it is not a list of a program and its arguments */
export function commandOf(path: string, { command, environment = {} }: TrainingJobProps): string[] {
  if (!Array.isArray(command) || command.length === 0 || command.some((each) => typeof each !== 'string')) {
    refuse({ path, what: 'command', got: shown(command), expected: 'a list of strings with the program and its arguments', change: "write command: ['python', 'train.py']" });
  }
  const [program, ...rest] = command;
  if (/^[^/\s]+\s+\S/.test(program)) {
    const words = [...program.trim().split(/\s+/), ...rest].map(shown).join(', ');
    refuse({ path, what: 'command', got: `${shown(program)} as the program`, expected: 'a string for each argument', change: `write command: [${words}]` });
  }
  if (!command.some((word) => SHELL.test(word))) warnAboutReference(path, 'command', command);
  warnAboutReference(path, 'environment', Object.values(environment ?? {}));
  return command;
}

/** The library escapes references, so that each text arrives unchanged. */
function warnAboutReference(path: string, what: string, texts: string[]): void {
  const [reference, name] = REFERENCE.exec(texts.join('\n')) ?? [];
  if (reference === undefined) return;
  warn({
    path,
    what,
    problem: `the trainer gets the text ${reference}, and not the value of that variable`,
    change: `read ${name} in the trainer, or let a shell insert it: command: ['sh', '-c', 'exec python train.py --output "$${name}"']`,
  });
}
