import { Construct } from 'constructs';
import { callsReturning, isObjectLiteral } from './code';
import { enclosingConstructCall, suggestDeclaration } from './declaration';
import { DECLARATION_EXAMPLES } from './declaration-examples';
import { Call, Library, staticCall, findPropsParameter } from './library';
import { checkCall, withOtherMistakes } from './mistakes';
import { recordCall } from './record/recording';
import { raise, formatMessage, refuseAll } from '../guarantees/message';
import { runUserCall } from '../guarantees/user-calls';
import { trackWarnings } from '../guarantees/warning-log';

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
      while (owner && !Object.hasOwn(owner, method)) owner = Object.getPrototypeOf(owner);
      // An abstract method has no owner.
      if (!owner || this.wrappedMethods.has(owner[method])) continue;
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

/** Throws for a call of a private constructor, which only programs without type checks can make. */
function refusePrivateConstructor(library: Library, call: Call): void {
  const { path, type, args } = call;
  const usedBy = DECLARATION_EXAMPLES[type]?.passedTo;
  const problem = Construct.isConstruct(args[0])
    ? `${type} is not a construct and its constructor is private`
    : 'this constructor is private';
  const factories = Object.keys(library.shapes.types[type].statics).map((factory) => `${type}.${factory}(...)`);
  const alternatives = (factories.length > 0 ? factories : callsReturning(library, type)).join(' or ');
  const change = usedBy
    ? `write new ${usedBy.construct}() with ${usedBy.prop}: ${alternatives}`
    : `use ${alternatives || 'the method that returns it'}`;
  const text = formatMessage({ path, what: `new ${type}`, problem, change });
  refuseAll([text], usedBy && suggestFactoryDeclaration(library, call));
}

/** Divides the user's props between the factory that has most of them and the construct that takes its result. */
function suggestFactoryDeclaration(library: Library, { type, args }: Call): string | undefined {
  const { shapes } = library;
  const [scope, id, givenProps] = Construct.isConstruct(args[0]) ? args : [undefined, undefined, args[0]];
  const props = isObjectLiteral(givenProps) ? Object.entries(givenProps) : [];
  const choices = Object.entries(shapes.types[type].statics).map(([factory, shape]) => {
    const options = shapes.structs[findPropsParameter(shapes, shape)!.struct];
    return { factory, shape, own: props.filter(([prop]) => Object.hasOwn(options, prop)) };
  });
  const { factory, shape, own } = choices.reduce((best, each) => (each.own.length > best.own.length ? each : best));
  const others = Object.fromEntries(props.filter((entry) => !own.includes(entry)));
  const factoryCall = { type, callee: `${type}.${factory}`, shape, args: [Object.fromEntries(own)] };
  return suggestDeclaration(library, enclosingConstructCall(library, factoryCall, [scope, id, others]));
}
