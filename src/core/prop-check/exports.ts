import { CheckedCalls } from './checked-calls';
import { Library } from './library';
import { Shapes } from './shapes';
import { translateWith } from '../guarantees/python';

let loadLibrary: (() => Library) | undefined;

/** Returns the types and exports of the package. It is undefined for code that imports the sources directly. */
export function definedLibrary(): Library | undefined {
  return loadLibrary?.();
}

/**
 * Defines the exports of the package. Each is loaded when it is first read, and its classes check the
 * props that programs give them. The library's own files import each other directly, so that their calls are not
 * checked.
 */
export function defineExports(exports: object, loaders: Record<string, () => unknown>, shapes: () => Shapes): void {
  translateWith(shapes);
  let library: Library | undefined;
  let calls: CheckedCalls | undefined;
  const exported = (name: string) => (Object.hasOwn(loaders, name) ? loaders[name]() : undefined);
  loadLibrary = () => (library ??= { shapes: shapes(), exported, origins: new WeakMap() });
  for (const [name, load] of Object.entries(loaders)) {
    let value: unknown;
    const get = () => {
      if (value === undefined) {
        value = load();
        if (typeof value === 'function') {
          value = (calls ??= new CheckedCalls(loadLibrary!())).wrapClass(name, value);
        }
        if (Object.getOwnPropertyDescriptor(exports, name)?.get === get) {
          // reading a value is faster
          Object.defineProperty(exports, name, { configurable: true, enumerable: true, value });
        }
      }
      return value;
    };
    Object.defineProperty(exports, name, { configurable: true, enumerable: true, get });
  }
}
