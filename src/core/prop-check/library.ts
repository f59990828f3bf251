import { CallShape, Shapes } from './shapes';

/** A call of a constructor or of a static method with its arguments. */
export interface Invocation {
  /** The class that is called. */
  readonly type: string;
  /** How the call is written: `new KafkaCluster`, `DataStorage.persistent`. */
  readonly callee: string;
  readonly shape: CallShape;
  readonly args: readonly unknown[];
}

/** A call with which a program declares something. */
export interface Call extends Invocation {
  /** The path of the construct. Without a construct it is the name of the call: `DataStorage.persistent`. */
  readonly path: string;
  /** The method of a construct that is called. */
  readonly method?: string;
  /** Whether a subclass calls the constructor of its base class. It may pass additional props. */
  readonly bySubclass?: boolean;
}

/** The types and exports of the package, against which calls are checked. */
export interface Library {
  readonly shapes: Shapes;
  /** The call of a factory that made an object, with which a message can write the object as code. */
  readonly origins: WeakMap<object, Invocation>;
  /** Loads an export. Returns undefined for other names. */
  exported(name: string): any;
}

/** Returns the call of a constructor or a static method. If it makes a construct, it has that construct's path. */
export function staticCall(type: string, callee: string, shape: CallShape, args: readonly any[]): Call {
  const [scope, id] = args;
  const parent = scope?.node?.path;
  const isConstruct = parent !== undefined && typeof id === 'string';
  const path = isConstruct ? [parent, id].filter((part) => part !== '').join('/') : callee;
  return { path, callee, type, shape, args };
}

/** Returns the parameter with the props or options of a call, which is its last one. */
export function findPropsParameter(
  shapes: Shapes,
  { takes = {} }: CallShape,
): { readonly position: number; readonly struct: string } | undefined {
  const types = Object.values(takes);
  const position = types.length - 1;
  return Object.hasOwn(shapes.structs, types[position]) ? { position, struct: types[position] } : undefined;
}

/** Returns a copy of a call with another argument. */
export function withArgument(call: Call, position: number, value: unknown): Call {
  const args = [...call.args];
  args[position] = value;
  return { ...call, args };
}
