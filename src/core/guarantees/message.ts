import { findRunningCall, presentMessage } from './user-calls';
import { CallStack, captureStack, userFrames } from './user-frames';
import { WarningId } from './warning-ids';
import { logWarning } from './warning-log';

/**
 * The parts of an error message about an invalid value.
 */
export interface InvalidValue {
  /** The construct's path in the tree, or the plan's name. */
  readonly path: string;
  /** The prop or setting that is wrong. */
  readonly what: string;
  /** The value that was found. */
  readonly got: string;
  /** The values that are valid. */
  readonly expected: string;
  /** The smallest change that fixes the error: a clause that begins with a verb. Alternatives follow ", or". */
  readonly change: string;
}

/** The parts of an error message that has no valid values to list, such as for two props that exclude each other. */
export interface Problem extends Omit<InvalidValue, 'got' | 'expected'> {
  /** The problem as one sentence, without the full stop. */
  readonly problem: string;
}

/** Finds the start of an alternative. It also matches quotes and brackets, because none starts in these. */
const ALTERNATIVE = /(?<!\w)'[^']*'|"[^"]*"|\([^()]*\)|(?<start>[,;] or )/g;
/** Code needs no verb. */
const VERB_OF_CODE = /(?<=\n {2}(?:fix:|or: ) )write (?=[\w.]+(?:: |\()|new |\{ |[A-Z]\w+\.\w)/g;

/**
 * Formats an error or a warning. `presentMessage()` adds the user's line later.
 *
 *     orders/events: replicas: got 2.5, expected a whole number of 1 or more
 *       fix: replicas: 3
 *       or:  remove it
 */
export function formatMessage(parts: InvalidValue | Problem | Omit<Problem, 'what'>): string {
  const what = 'what' in parts ? `${parts.what}: ` : '';
  const fixes = escapeLineBreaks(parts.change).replace(ALTERNATIVE, (text, start) => (start ? '\n  or:  ' : text));
  const problem = escapeLineBreaks(`${parts.path}: ${what}${describeProblem(parts)}`);
  return problem + `\n  fix: ${fixes}`.replace(VERB_OF_CODE, '');
}

/** Formats an error of a command as one line. */
export function formatOneLine(parts: InvalidValue | Problem): string {
  return escapeLineBreaks(`${parts.path}: ${parts.what}: ${formatProblemAndFix(parts)}`);
}

/** Returns the problem without its place and its fix. */
export function describeProblem(parts: Pick<InvalidValue, 'got' | 'expected'> | Pick<Problem, 'problem'>): string {
  return 'problem' in parts ? parts.problem : `got ${parts.got}, expected ${parts.expected}`;
}

/** Returns one sentence with the problem and one with the fix. */
export function formatProblemAndFix(
  parts: Omit<InvalidValue, 'path' | 'what'> | Omit<Problem, 'path' | 'what'>,
): string {
  return `${describeProblem(parts)}. ${parts.change.charAt(0).toUpperCase()}${parts.change.slice(1)}`;
}

/** Escapes line breaks, which values from the user may contain. */
function escapeLineBreaks(text: string): string {
  return text.replace(/\r?\n|\r/g, '\\n');
}

/** The content of an error that the user's program causes. */
export interface Mistake {
  /** The results of `formatMessage()`. */
  readonly messages: string[];
  /** A text after them, such as a declaration to paste. */
  readonly appendix?: string;
  /** The parts of its only message, if `refuse()` has thrown it. */
  readonly parts?: InvalidValue | Problem;
}

const mistakesByError = new WeakMap<object, Mistake>();

/**
 * Returns an error whose stack has only the user's frames.
 * @param findCall returns the call that a message is about. By default it is the running one.
 */
export function createMistake(mistake: Mistake, findCall?: (message: string) => CallStack | undefined): Error {
  const stack = isSilent ? {} : (findRunningCall() ?? captureStack());
  const messages = [...new Set(mistake.messages)].map((each) => presentMessage(each, findCall?.(each) ?? stack));
  const appendix = mistake.appendix === undefined ? '' : `\n\n${presentMessage(mistake.appendix)}`;
  const text = messages.join('\n') + appendix;
  const error = unquoted(new Error(text), 'node-do-not-add-exception-line');
  const frames = userFrames(stack).map((frame) => frame.text);
  if (frames.length > 0) {
    // An assignment would make V8 forget the line above, and Node.js would print one of its module loader instead.
    delete error.stack;
    Object.defineProperty(error, 'stack', {
      value: [String(error), ...frames].join('\n'),
      configurable: true,
      writable: true,
    });
  }
  mistakesByError.set(error, mistake);
  return error;
}

/** Returns the content of an error, unless it is a fault of the library or an error of the user's own code. */
export function findMistake(error: unknown): Mistake | undefined {
  return mistakesByError.get(error as object);
}

/** Node.js quotes the line that has created or thrown an uncaught error, unless the line contains this marker. */
function unquoted<Value>(error: Value, _marker: 'node-do-not-add-exception-line'): Value {
  return error;
}

/** Throws an error, without a quote of the library's code above it. */
export function raise(error: unknown): never {
  throw unquoted(error, 'node-do-not-add-exception-line');
}

/** Throws an error for invalid input. */
export function refuse(parts: InvalidValue | Problem): never {
  raise(createMistake({ messages: [formatMessage(parts)], parts }));
}

/** Throws one error for several results of `formatMessage()`, if there are any. */
export function refuseAll(messages: string[], appendix?: string): void {
  if (messages.length > 0) raise(createMistake({ messages, appendix }));
}

let isSilent = false;

/** Runs a function, and discards its warnings. It is for plans that the user has not declared. */
export function withoutWarnings<Result>(run: () => Result): Result {
  const wasSilent = isSilent;
  isSilent = true;
  try {
    return run();
  } finally {
    isSilent = wasSilent;
  }
}

/** Whether `withoutWarnings` is running. */
export function isTrialRun(): boolean {
  return isSilent;
}

/**
 * Reports a declaration that works, but badly. A text is a result of `formatMessage()`. Of equal warnings, and of
 * those with the same `printKey`, only the first is printed.
 */
export function warn(id: WarningId, parts: InvalidValue | Problem | string, printKey?: string): void {
  if (!isSilent) logWarning({ id, message: typeof parts === 'string' ? parts : formatMessage(parts) }, printKey);
}

/** Reports a declaration that is certain to fail only in some cases. */
export function refuseOrWarn(isError: boolean, id: WarningId, parts: InvalidValue | Problem): void {
  if (isError) refuse(parts);
  warn(id, parts);
}
