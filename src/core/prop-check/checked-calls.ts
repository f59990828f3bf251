import { Construct } from 'constructs';
import { Call, Library, staticCall } from './library';
import { checkCall, withOtherMistakes } from './mistakes';
import { refusePrivateConstructor } from './private-constructor';
import { raise } from '../guarantees/message';
import { runUserCall } from '../guarantees/user-calls';
import { trackWarnings } from '../guarantees/warning-log';
import { recordCall } from './record/recording';

type Callable = (this: unknown, ...args: any[]) => any;

/** Checks the names and types of the props that programs pass to the library's constructors, factories and methods. */
export class CheckedCalls {
  private readonly wrappedMethods = new WeakSet<Callable>();

  public constructor(private readonly library: Library) {}

  /**
   * Returns a proxy of the class that checks its calls. Programs import this proxy. Objects that the library makes with
   * the original class are instances of it too.
   */
  public wrapClass(name: string, original: Function): Function {
    if (!Object.hasOwn(this.library.shapes.types, name)) return original;
    const { constructs, statics } = this.library.shapes.types[name];
    const factories = new Map(
      Object.entries(statics).map(([factory, shape]) => {
        const called: Callable = (original as any)[factory];
        const toCall = (_: unknown, args: unknown[]) => staticCall(name, `${name}.${factory}`, shape, args);
        return [called, this.wrapFunction(called, toCall, true)];
      }),
    );
    const proxy: Function = new Proxy(original, {
      construct: (target, args, newTarget) => {
        const bySubclass = newTarget !== proxy;
        const call = { ...staticCall(name, `new ${name}`, constructs ?? {}, args), bySubclass };
        if (constructs === undefined) refusePrivateConstructor(this.library, call);
        return this.runChecked(call, undefined, (given) =>
          Reflect.construct(target, given, bySubclass ? newTarget : target),
        );
      },
      get: (target, key, receiver) => {
        const value = Reflect.get(target, key, receiver);
        return factories.get(value) ?? value;
      },
    });
    this.wrapMethods(name, original.prototype);
    original.prototype.constructor = proxy; // programs may compare it with the class that they import
    return proxy;
  }

  /**
   * Replaces the methods of a prototype, because methods can also return objects of classes that a program does not
   * import.
   */
  private wrapMethods(type: string, prototype: object): void {
    for (const [method, shape] of Object.entries(this.library.shapes.types[type].methods)) {
      let owner: any = prototype;
      while (!Object.hasOwn(owner, method)) owner = Object.getPrototypeOf(owner);
      if (this.wrappedMethods.has(owner[method])) continue;
      owner[method] = this.wrapFunction(owner[method], (object: any, args) => {
        const path = object.node?.path;
        const call = { callee: method, type, shape, args };
        return path === undefined ? { ...call, path: `${type}.${method}` } : { ...call, path, method };
      });
      this.wrappedMethods.add(owner[method]);
    }
  }

  private wrapFunction(
    called: Callable,
    toCall: (object: unknown, args: unknown[]) => Call,
    isFactory = false,
  ): Callable {
    const run = (object: unknown, args: unknown[]) => {
      if (Construct.isConstruct(object)) trackWarnings(object);
      const call = toCall(object, args);
      const result = this.runChecked(call, isFactory ? undefined : (object as object), (given) =>
        called.apply(object, [...given]),
      );
      if (typeof result !== 'object' || result === null) return result;
      if (call.shape.gives !== undefined) this.wrapMethods(call.shape.gives, result);
      if (isFactory) this.library.origins.set(result, call);
      return result;
    };
    const wrapper: Callable = function (...args) {
      return run(this, args);
    };
    return Object.defineProperty(wrapper, 'name', { value: called.name, configurable: true });
  }

  /** Runs a call only if all its arguments have the declared names and types. */
  private runChecked<T>(call: Call, receiver: object | undefined, run: (args: Call['args']) => T): T {
    const checkAndRun = () => {
      checkCall(this.library, call);
      const scope = call.args.find(Construct.isConstruct);
      if (scope) trackWarnings(scope);
      try {
        return recordCall(this.library, call, receiver, () => run(call.args));
      } catch (error) {
        // A method can't be repeated, because it changes its object.
        return raise(receiver ? error : withOtherMistakes(this.library, call, error, ({ args }) => run(args)));
      }
    };
    return runUserCall(checkAndRun, receiver, call.callee, call.args);
  }
}
