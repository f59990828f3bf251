import type { IConstruct } from 'constructs';
import { inProgramLanguage } from './python';
import { CallStack, captureStack, userFrames } from './user-frames';

/* Remembers where a program has called the library, so that a message can name that line. No manifest contains it. */

/** The stacks of an app's calls, by the path of a construct or by a call as messages write it: `grant(shop/web)`. */
const stacksByApp = new WeakMap<IConstruct, Map<string, CallStack>>();
/** The construct that has returned an object, such as the cluster of a topic. */
const owners = new WeakMap<object, IConstruct>();
const GRANTED = ' is granted';
let runningStack: CallStack | undefined;

/** Runs a call of the program, and remembers its stack. Only a method has a `receiver`. */
export function runUserCall<Result>(run: () => Result, receiver: any, method: string, [first]: readonly any[]): Result {
  if (runningStack) return run();
  const stack = (runningStack = captureStack());
  try {
    const result = run();
    const owner = isConstruct(receiver) ? receiver : owners.get(receiver);
    if (owner && Object(result) === result) owners.set(result as object, owner);
    if (isConstruct(result) && !stacksOf(result).has(result.node.path)) {
      stacksOf(result).set(result.node.path, stack);
    }
    if (method.startsWith('grant') && isConstruct(first)) {
      stacksOf(first)
        .set(`${owner?.node.path} grant(${first.node.path})`, stack)
        .set(first.node.path + GRANTED, stack);
    } else if (owner && typeof first === 'string') {
      stacksOf(owner).set(`${owner.node.path} ${method}('${first}')`, stack);
    }
    return result;
  } finally {
    runningStack = undefined;
  }
}

/** Like `Construct.isConstruct()`. The commands load this file, and must not load `constructs`. */
function isConstruct(value: any): value is IConstruct {
  return Object(value)[Symbol.for('constructs.Construct')] && value.node !== undefined;
}

function stacksOf({ node: { root } }: IConstruct): Map<string, CallStack> {
  if (!stacksByApp.has(root)) stacksByApp.set(root, new Map());
  return stacksByApp.get(root)!;
}

/** Returns the stack of the program's call that is running, if any. */
export function findRunningCall(): CallStack | undefined {
  return runningStack;
}

/**
 * Returns the stack of the declaration that a message is about: a call that it names, or else the construct with its
 * path or one around that. A workload of the user has the stack of its last grant.
 */
export function findDeclaringCall(app: IConstruct | undefined, message: string): CallStack | undefined {
  const [path] = message.split(': ');
  const calls = message.split('\n')[0].match(/\w+\([^()]+\)/g) ?? [];
  const scopes = path.split('/').map((_, index, ids) => ids.slice(0, ids.length - index).join('/'));
  const grantees = [...calls.map((call) => call.slice('grant('.length, -1)), ...scopes];
  const stacks = app && stacksOf(app);
  return [...calls.map((call) => `${path} ${call}`), ...scopes, ...grantees.map((each) => each + GRANTED)]
    .map((key) => stacks?.get(key))
    .find(Boolean);
}

/** Returns a message in the program's language, with the line of a call after its path: `shop/db (main.ts:9): `. */
export function presentMessage(message: string, call?: CallStack): string {
  const [frame] = userFrames(call);
  return inProgramLanguage(message).replace(': ', (colon) => (frame ? ` (${frame.place})${colon}` : colon));
}
