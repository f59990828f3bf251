import { isAbsolute, join, relative, sep } from 'path';
import { fileURLToPath } from 'url';
import { isPython } from './python';

/** The stack of a call. V8 formats it and reads source maps only when `stack` is read, so capturing is cheap. */
export interface CallStack {
  readonly stack?: string;
}

/** A frame in the user's program. */
export interface UserFrame {
  /** The line of the stack trace. */
  readonly text: string;
  /** The file, relative to the working directory, and the line: `main.ts:9`. */
  readonly place: string;
}

/** jsii's kernel has the frames of the calling language here. build/python-package/_hints.py lets Python send them. */
const HOST_FRAMES = Symbol.for('jsii.context.hostStackTrace');
/** During a synthesis, the ten frames of V8's default are all the library's. */
const MAX_FRAMES = 50;
const FRAME = /^ +at (?:.*? \((.+):(\d+):\d+\)|(?:async )?(.+):(\d+):\d+)$/gm;
const NOT_OF_USER = /[\\/](node_modules|site-packages|dist-packages|cdk8s_data)[\\/]/;
/** A linked library is not in `node_modules`. */
const LIBRARY_FOLDER = join(__dirname, '../..') + sep;

/** Returns the current stack. For Java and Go it is empty, because JavaScript sees only the frames of jsii. */
export function captureStack(): CallStack {
  if (isPython()) {
    const frames: [string, number][] = (globalThis as any)[HOST_FRAMES] ?? [];
    return { stack: frames.map(([file, line]) => `    at ${file}:${line}:0`).join('\n') };
  }
  const captured = {};
  if (process.env.JSII_AGENT) return captured;
  const { stackTraceLimit } = Error;
  Reflect.set(Error, 'stackTraceLimit', MAX_FRAMES);
  Error.captureStackTrace(captured, captureStack);
  Reflect.set(Error, 'stackTraceLimit', stackTraceLimit);
  return captured;
}

/** Returns the frames of a stack that are neither of this library, nor of another package, nor of Node.js. */
export function userFrames({ stack }: CallStack = {}): UserFrame[] {
  return [...String(stack).matchAll(FRAME)].flatMap(([text, ...groups]) => {
    const [name, line] = groups.filter(Boolean);
    const file = name.startsWith('file:') ? fileURLToPath(name) : name;
    if (NOT_OF_USER.test(file) || file.startsWith(LIBRARY_FOLDER) || !isAbsolute(file)) return [];
    return [{ text, place: `${relative(process.cwd(), file)}:${line}` }];
  });
}
