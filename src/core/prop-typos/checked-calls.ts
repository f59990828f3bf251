import { brief, codeFrom } from './code';
import { FIRST_GUESSES } from './first-guesses';
import { Library } from './library';
import { allMistakes, Call, inMethod } from './mistakes';
import { privateConstructorMessage } from './private-constructor';
import { Shapes } from './shapes';
import { UnknownName, unknownNames } from './unknown-names';
import { wrongValues } from './wrong-values';
import { Problem, warn } from '../guarantees/message';
import { written } from '../props/values';

type Callable = (this: unknown, ...args: any[]) => any;

/** Checks the names and types of the props that programs pass to the library's constructors, factories and methods. */
export class CheckedCalls {
  private readonly library: Library;
  private readonly warned = new Set<string>();
  private readonly checkedMethods = new WeakSet<Callable>();

  public constructor(
    private readonly shapes: Shapes,
    exported: Library['exported'],
  ) {
    this.library = { shapes, exported, origins: new WeakMap() };
  }

  /**
   * The class as programs see it. Objects that the library makes with the original class are instances of it too.
   */
  public ofClass(name: string, original: Function): Function {
    if (!Object.hasOwn(this.shapes.types, name)) return original;
    const { constructs, statics } = this.shapes.types[name];
    const factories = new Map(
      Object.entries(statics).map(([factory, shape]) => {
        const called: Callable = (original as any)[factory];
        const callee = `${name}.${factory}`;
        const callOf = (_: unknown, args: unknown[]): Call => {
          const isConstruct = Object.keys(shape.takes ?? {})[1] === 'id';
          return { path: (isConstruct && pathOf(args)) || callee, callee, type: name, shape, args };
        };
        return [called, this.checked(called, callOf, true)];
      }),
    );
    const visible: Function = new Proxy(original, {
      construct: (target, args, newTarget) => {
        const bySubclass = newTarget !== visible;
        const callee = `new ${name}`;
        const call = { path: pathOf(args) ?? callee, callee, type: name, shape: constructs ?? {}, args, bySubclass };
        const construct = () => Reflect.construct(target, args, bySubclass ? newTarget : target);
        return constructs === undefined ? this.runPrivate(call, construct) : this.run(call, construct);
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
    for (const [method, shape] of Object.entries(this.shapes.types[type].methods)) {
      let owner: any = prototype;
      while (!Object.hasOwn(owner, method)) owner = Object.getPrototypeOf(owner);
      if (this.checkedMethods.has(owner[method])) continue;
      owner[method] = this.checked(owner[method], (object: any, args) => {
        const path = object.node?.path;
        const call = { callee: method, type, shape, args };
        return path === undefined ? { ...call, path: `${type}.${method}` } : { ...call, path, method };
      });
      this.checkedMethods.add(owner[method]);
    }
  }

  private checked(called: Callable, callOf: (object: unknown, args: unknown[]) => Call, isFactory = false): Callable {
    const run = (object: unknown, args: unknown[]) => {
      const call = callOf(object, args);
      const result = this.run(call, () => called.apply(object, args));
      if (typeof result !== 'object' || result === null) return result;
      if (call.shape.gives !== undefined) this.checkMethods(call.shape.gives, Object.getPrototypeOf(result));
      if (isFactory) this.library.origins.set(result, call);
      return result;
    };
    const checked: Callable = function (...args) {
      return run(this, args);
    };
    return Object.defineProperty(checked, 'name', { value: called.name, configurable: true });
  }

  /** Runs a call. If it fails, the error lists all its mistakes. If it succeeds, ignored values cause a warning. */
  private run<T>(call: Call, run: () => T): T {
    const misnamed = this.checkNames(call);
    if (misnamed.length > 0) throw allMistakes(this.library, call, misnamed);
    let result: T;
    try {
      result = run();
    } catch (error) {
      throw allMistakes(this.library, call, [], error);
    }
    for (const { got, expected, change, ignored, ...wrong } of wrongValues(this.library, call)) {
      // the construct that gets an application refuses its version
      if (!ignored || (wrong.what === 'version' && FIRST_GUESSES[call.type])) continue;
      const what = inMethod(call, wrong.what);
      const problem = `${got} has no effect here, because the library reads ${expected}`;
      this.warn({ path: call.path, what, problem, change }, `${call.type}: ${what}: ${got}`);
    }
    return result;
  }

  /** Runs a private constructor. That is no error, because programs that call one have synthesized before. */
  private runPrivate<T>(call: Call, run: () => T): T {
    const text = privateConstructorMessage(this.library, call);
    let result: T;
    try {
      result = run();
    } catch (cause) {
      throw new Error(text, { cause });
    }
    this.warn(text, `${call.path}: ${call.callee}`);
    return result;
  }

  /** Warns of unknown names, and returns those that are errors. */
  private checkNames(call: Call): Problem[] {
    return Object.values(call.shape.takes ?? {}).flatMap((struct, position) => {
      if (!Object.hasOwn(this.shapes.structs, struct)) return [];
      const names = unknownNames(this.shapes, call.type, struct, call.args[position]);
      return names.flatMap((unknown) => this.report(unknown, call) ?? []);
    });
  }

  private report(unknown: UnknownName, call: Call): Problem | undefined {
    const { at, meant, struct } = unknown;
    const what = inMethod(call, at.join('.'));
    const ofSubclass = call.bySubclass && at.length === 1; // may be a prop of the subclass
    if (ofSubclass && meant?.length !== 1) return undefined;
    const fix = meant === undefined ? advice(this.library, unknown) : correction(this.library, unknown, meant);
    const problem = { path: call.path, what, ...fix };
    if (meant !== undefined && !ofSubclass) return problem;
    this.warn(problem, `${struct}: ${what}`);
    return undefined;
  }

  /** Prints a warning, unless there was one for the same mistake. */
  private warn(complaint: Problem | string, mistake: string): void {
    if (this.warned.has(mistake)) return;
    this.warned.add(mistake);
    warn(complaint);
  }
}

function correction(library: Library, { at, value, type }: UnknownName, meant: readonly string[]) {
  const [name] = meant.slice(-1);
  const code = typeof value === 'object' ? brief(value) : (codeFrom(library, type!, value) ?? brief(value));
  const misspelled = meant.length === at.length && at.slice(0, -1).every((level, i) => level === meant[i]);
  return misspelled
    ? { problem: 'there is no such prop', change: `write ${name}: ${code}` }
    : {
        problem: `this prop belongs ${meant.length === 1 ? `beside ${at[0]}` : `in ${meant.slice(0, -1).join('.')}`}`,
        change: `write ${written(meant.join('.'), code)}`,
      };
}

function advice(library: Library, { struct, perhaps }: UnknownName) {
  const [first, second] = perhaps(library);
  const instead = first === undefined ? '' : `, or write ${first}${second === undefined ? '' : ` or ${second}`}`;
  return { problem: `${struct} has no such prop, so it has no effect`, change: `remove it${instead}` };
}

/** The path of the construct that a constructor makes. */
function pathOf([scope, id]: any[]): string | undefined {
  const parent = scope?.node?.path;
  return parent === undefined ? undefined : [parent, id].filter((part) => part !== '').join('/');
}
