/**
 * The names that users write: props, constructors and methods. `build/shapes.mjs` writes `shapes.json` from the
 * jsii assembly.
 *
 * A type is `string`, `number`, `boolean`, `any`, or the name of a struct, enum, class or interface; `[]` after it is a
 * list and `{}` a map.
 */
export interface Shapes {
  /** The type of each prop, by struct. */
  readonly structs: Record<string, Record<string, string>>;
  /** The props that must be given, by struct. */
  readonly required: Record<string, readonly string[]>;
  /** The value of each member, by enum. */
  readonly enums: Record<string, Record<string, string>>;
  /** The members that an implementation must have, by interface. They include the internal ones. */
  readonly members: Record<string, readonly string[]>;
  /** Classes and interfaces with behaviour. */
  readonly types: Record<string, TypeShape>;
}

interface TypeShape {
  /** The signature of the constructor. Undefined if programs can't call one. */
  readonly constructs?: CallShape;
  readonly statics: Record<string, CallShape>;
  readonly methods: Record<string, CallShape>;
  /** The classes that it extends, and the interfaces that it implements. */
  readonly is: readonly string[];
}

export interface CallShape {
  /** The type of each parameter by its name, in their order. */
  readonly takes?: Record<string, string>;
  /** The number of parameters that must be given. */
  readonly needs?: number;
  /** Whether the last parameter takes all further arguments. */
  readonly isVariadic?: boolean;
  /** The class or interface that it returns. */
  readonly gives?: string;
}
