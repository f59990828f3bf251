import { brief, codeFrom } from './code';
import { CallShape, Shapes } from './shapes';
import { UnknownName, unknownNames } from './unknown-names';
import { wrongValues } from './wrong-values';
import { message, Problem, refuse, warn } from '../guarantees/message';
import { written } from '../props/values';

type Callable = (this: unknown, ...args: any[]) => any;

/** A call with which a program declares something. */
interface Call {
  /** The path of the construct. Without a construct it is the name of the call: `DataStorage.persistent`. */
  readonly path: string;
  /** How the call is written: `new KafkaCluster`, `addTopic`. */
  readonly callee: string;
  /** The class or interface that is called. */
  readonly type: string;
  /** The method of a construct that is called. */
  readonly method?: string;
  /** Whether a subclass calls the constructor of its base class. It may pass additional props. */
  readonly bySubclass?: boolean;
}

/** Checks the names and types of the props that programs pass to the library's constructors, factories and methods. */
export class CheckedCalls {
  private readonly warned = new Set<string>();
  private readonly checkedMethods = new WeakSet<Callable>();

  public constructor(private readonly shapes: Shapes) {}

  /**
   * The class as programs see it. Objects that the library makes with the original class are instances of it too.
   */
  public ofClass(name: string, original: Function): Function {
    if (!Object.hasOwn(this.shapes.types, name)) return original;
    const { constructs = {}, statics } = this.shapes.types[name];
    const factories = new Map(
      Object.entries(statics).map(([factory, call]) => {
        const called: Callable = (original as any)[factory];
        return [
          called,
          this.checked(called, call, () => ({ path: `${name}.${factory}`, callee: `${name}.${factory}`, type: name })),
        ];
      }),
    );
    const visible: Function = new Proxy(original, {
      construct: (target, args, newTarget) => {
        const bySubclass = newTarget !== visible;
        const call = { path: pathOf(args) ?? `new ${name}`, callee: `new ${name}`, type: name, bySubclass };
        return this.run(constructs, args, call, () => Reflect.construct(target, args, bySubclass ? newTarget : target));
      },
      get: (target, key, receiver) => {
        const value = Reflect.get(target, key, receiver);
        return factories.get(value) ?? value;
      },
    });
    this.checkMethods(name, original.prototype);
    original.prototype.constructor = visible; // programs may compare it with the class that they import
    return visible;
  }

  /** Replaces the methods of a prototype, because methods can also return objects of classes that a program does not import. */
  private checkMethods(type: string, prototype: object): void {
    for (const [method, call] of Object.entries(this.shapes.types[type].methods)) {
      let owner: any = prototype;
      while (!Object.hasOwn(owner, method)) owner = Object.getPrototypeOf(owner);
      if (this.checkedMethods.has(owner[method])) continue;
      owner[method] = this.checked(owner[method], call, (object: any) => {
        const path = object.node?.path;
        return path === undefined
          ? { path: `${type}.${method}`, callee: method, type }
          : { path, callee: method, type, method };
      });
      this.checkedMethods.add(owner[method]);
    }
  }

  private checked(called: Callable, shape: CallShape, callOf: (object: unknown) => Call): Callable {
    const run = (object: unknown, args: unknown[]) =>
      this.run(shape, args, callOf(object), () => called.apply(object, args));
    const checkResult = (result: unknown) => {
      if (shape.gives !== undefined && typeof result === 'object' && result !== null) {
        this.checkMethods(shape.gives, Object.getPrototypeOf(result));
      }
    };
    const checked: Callable = function (...args) {
      const result = run(this, args);
      checkResult(result);
      return result;
    };
    return Object.defineProperty(checked, 'name', { value: called.name, configurable: true });
  }

  /** Runs a call. If it throws a TypeError, values with a wrong type are reported instead. If it succeeds, ignored values cause a warning. */
  private run<T>(shape: CallShape, args: unknown[], call: Call, run: () => T): T {
    this.checkNames(shape, args, call);
    const complaints = () =>
      wrongValues(this.shapes, shape, args, call.callee).map(({ what, ...wrong }) => ({
        ...wrong,
        path: call.path,
        what: call.method === undefined ? what : `${call.method}: ${what}`,
      }));
    let result: T;
    try {
      result = run();
    } catch (error) {
      const wrong = error instanceof TypeError ? complaints() : [];
      throw wrong.length === 0 ? error : new Error(wrong.map(message).join('\n'));
    }
    for (const { got, expected, ignored, ...wrong } of complaints()) {
      if (ignored) {
        this.warn(
          { ...wrong, problem: `${got} has no effect here, because the library reads ${expected}` },
          `${call.type}: ${wrong.what}: ${got}`,
        );
      }
    }
    return result;
  }

  private checkNames({ takes = {} }: CallShape, args: unknown[], call: Call): void {
    for (const [position, struct] of Object.values(takes).entries()) {
      if (!Object.hasOwn(this.shapes.structs, struct)) continue;
      for (const unknown of unknownNames(this.shapes, call.type, struct, args[position])) this.report(unknown, call);
    }
  }

  private report(unknown: UnknownName, { path, method, bySubclass }: Call): void {
    const { at, meant, struct } = unknown;
    const what = `${method === undefined ? '' : `${method}: `}${at.join('.')}`;
    const ofSubclass = bySubclass && at.length === 1; // may be a prop of the subclass
    if (meant !== undefined && !ofSubclass) refuse({ path, what, ...correction(this.shapes, unknown, meant) });
    if (ofSubclass && meant?.length !== 1) return;
    this.warn(
      { path, what, ...(meant === undefined ? advice(unknown) : correction(this.shapes, unknown, meant)) },
      `${struct}: ${what}`,
    );
  }

  /** Prints a warning, unless there was one for the same mistake. */
  private warn(complaint: Problem, mistake: string): void {
    if (this.warned.has(mistake)) return;
    this.warned.add(mistake);
    warn(complaint);
  }
}

function correction(shapes: Shapes, { at, value, type }: UnknownName, meant: readonly string[]) {
  const [name] = meant.slice(-1);
  const code = typeof value === 'object' ? brief(value) : (codeFrom(shapes, type!, value) ?? brief(value));
  const misspelled = meant.length === at.length && at.slice(0, -1).every((level, i) => level === meant[i]);
  return misspelled
    ? { problem: 'there is no such prop', change: `write ${name}: ${code}` }
    : {
        problem: `this prop belongs ${meant.length === 1 ? `beside ${at[0]}` : `in ${meant.slice(0, -1).join('.')}`}`,
        change: `write ${written(meant.join('.'), code)}`,
      };
}

function advice({ struct, perhaps }: UnknownName) {
  const [first, second] = perhaps();
  const instead = first === undefined ? '' : `, or write ${first}${second === undefined ? '' : ` or ${second}`}`;
  return { problem: `${struct} has no such prop, so it has no effect`, change: `remove it${instead}` };
}

/** The path of the construct that a constructor makes. */
function pathOf([scope, id]: any[]): string | undefined {
  const parent = scope?.node?.path;
  return parent === undefined ? undefined : [parent, id].filter((part) => part !== '').join('/');
}
