import { Library } from './library';
import { CallShape, Shapes } from './shapes';
import { stringLiteralCode, codeForType, findSimilarMember, parseBoolean } from '../props/hint-code';
import { formatValue } from '../props/values';

/** The maximum depth of an example, because structs may contain themselves. */
const MAX_EXAMPLE_DEPTH = 3;
const MAX_ALTERNATIVES = 4;

/** Examples of the types that are not the library's, and of those with a usual choice. */
const EXAMPLES: Readonly<Record<string, string>> = {
  boolean: 'true or false',
  string: "'...'",
  Chart: 'chart',
  Construct: 'chart',
  Cpu: 'Cpu.millis(500)',
  Duration: 'Duration.minutes(10)',
  EnvValue: "EnvValue.fromValue('...')",
  Handler: "Handler.fromCommand(['...'])",
  ISecret: "Secret.fromSecretName(chart, '...', '...')",
  Metrics: 'Metrics.ofSystem()',
  Probe: "Probe.fromCommand(['...'])",
  Size: 'Size.gibibytes(4)',
};

/** A value that is already written as code. */
export class Code {
  public constructor(public readonly text: string) {}
}

/** Formats a value for messages. Objects are abbreviated. */
export function formatAbbreviated(value: unknown): string {
  if (Array.isArray(value)) return '[...]';
  if (typeof value === 'function') return value.name === '' ? 'a function' : `the function ${value.name}`;
  if (typeof value !== 'object' || value === null) return formatValue(value);
  return isObjectLiteral(value) ? '{ ... }' : '...';
}

/** Formats a value with its type: `an instance of Size`, `[1, 2, 3]`. */
export function formatWithType(value: unknown): string {
  if (Array.isArray(value) && value.every((item) => typeof item !== 'object')) {
    return `[${value.map(formatAbbreviated).join(', ')}]`;
  }
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return formatAbbreviated(value);
  const { name } = value.constructor ?? Object;
  return isObjectLiteral(value) ? formatAbbreviated(value) : `an instance of ${name}`;
}

/** Whether an object was written as `{ ... }`. Instances of classes may have other members than props. */
export function isObjectLiteral(value: unknown): value is Record<string, any> {
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return false;
  const prototype = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/**
 * Returns the code for a value of a type, made from a value that may have another type: `Size.gibibytes(16)` from
 * `'16Gi'`, `[3]` from `3`. Returns undefined if the given value is not enough.
 * @throws for a version that is too old
 */
export function coerceToCode(library: Library, type: string, value: unknown, depth = 0): string | undefined {
  const { shapes } = library;
  if (value === undefined || value === null) return undefined;
  if (type.endsWith('[]')) {
    const items = (Array.isArray(value) ? value : [value]).map((item) =>
      coerceToCode(library, type.slice(0, -2), item, depth),
    );
    return items.includes(undefined) ? undefined : `[${items.join(', ')}]`;
  }
  if (Object.hasOwn(shapes.structs, type)) {
    return depth < MAX_EXAMPLE_DEPTH && !isObjectLiteral(value)
      ? coerceToStructCode(library, type, value, depth)
      : undefined;
  }
  if (Object.hasOwn(shapes.enums, type)) {
    const exact = Object.entries(shapes.enums[type]).find((spellings) =>
      spellings.some((spelling) => normalizeName(spelling) === normalizeName(String(value))),
    );
    // Inside of a struct, the types choose the prop, so only an exact name counts.
    const member = exact?.[0] ?? (depth === 0 ? findSimilarMember(shapes.enums[type], value) : undefined);
    return member && `${type}.${member}`;
  }
  const text = ['string', 'number', 'boolean'].includes(typeof value) ? String(value) : undefined;
  switch (type) {
    case 'string':
      return text === undefined ? undefined : stringLiteralCode(text);
    case 'number':
      return text?.trim() && Number.isFinite(Number(text)) ? text.trim() : undefined;
    case 'boolean':
      // Inside of a struct, the types choose the prop, and 1 is a number.
      return depth === 0 || /^(true|false)$/.test(text ?? '') ? parseBoolean(text)?.toString() : undefined;
  }
  // Inside of a struct, the types choose the prop, so a quantity must be one of its own type.
  const converted =
    depth === 0 || text !== undefined || placeholderIfInstance(value, type) ? codeForType(type, value) : undefined;
  const version = depth === 0 && text !== undefined ? library.exported(type)?._code?.(value) : undefined;
  return converted ?? version ?? findFactoryCallCode(shapes, type, value);
}

/** Like `coerceToCode`, but returns undefined for a version that is too old. */
export function tryCoerceToCode(library: Library, type: string, value: unknown): string | undefined {
  try {
    return coerceToCode(library, type, value);
  } catch {
    return undefined;
  }
}

/** Returns an example of a type, with `...` for the parts that only the user knows. */
export function exampleCode(library: Library, type: string): string {
  const { shapes, exported } = library;
  if (type.endsWith('[]')) return `[${exampleCode(library, type.slice(0, -2))}]`;
  if (type.endsWith('{}')) return '{ ... }';
  if (Object.hasOwn(EXAMPLES, type)) return EXAMPLES[type];
  if (Object.hasOwn(shapes.enums, type)) return '...'; // any member could be the opposite of the user's intent
  if (!Object.hasOwn(shapes.structs, type)) {
    return (
      exported(type)?._code?.() ?? (callsReturning(library, type).slice(0, MAX_ALTERNATIVES).join(' or ') || '...')
    );
  }
  const props = shapes.required[type].map((prop) => `${prop}: ${EXAMPLES[shapes.structs[type][prop]] ?? '...'}`);
  return `{ ${props.join(', ') || '...'} }`;
}

/** Returns the code of the calls or the constant that give a value of a class or an interface. */
export function callsReturning({ shapes, exported }: Library, type: string): string[] {
  const isWanted = (name = '') => name === type || (shapes.types[name]?.is.includes(type) ?? false);
  const classes = Object.entries(shapes.types).filter(([name]) => !Object.hasOwn(shapes.members, name));
  const callsOf = (calls: Record<string, CallShape>) =>
    Object.entries(calls)
      .filter(([, { gives }]) => isWanted(gives))
      .map(([name, { needs }]) => `${name}(${needs ? '...' : ''})`);
  const factories = classes.flatMap(([owner, { statics }]) => callsOf(statics).map((call) => `${owner}.${call}`));
  const constructors = classes.filter(([name, { constructs }]) => constructs && isWanted(name));
  const direct = [...constructors.map(([name]) => `new ${name}(...)`), ...factories];
  if (direct.length > 0) return direct;
  const methods = classes.flatMap(([owner, shape]) =>
    callsOf(shape.methods).map((call) => `${owner[0].toLowerCase()}${owner.slice(1)}.${call}`),
  );
  const adding = methods.filter((method) => method.includes('.add'));
  if (methods.length > 0) return adding.length > 0 ? adding : methods;
  const constants = Object.entries(exported(type) ?? {}).filter(([name]) => /^[A-Z]/.test(name));
  return constants.slice(0, 1).map(([name]) => `${type}.${name}`);
}

/**
 * Returns a struct with the only prop that accepts the value, and its required props. Resources have a request and a
 * limit; of these, it is the request.
 */
function coerceToStructCode(library: Library, struct: string, value: unknown, depth: number): string | undefined {
  const { shapes } = library;
  const props = Object.entries(shapes.structs[struct]).flatMap(([prop, type]) => {
    const code = type.endsWith('[]') ? undefined : coerceToCode(library, type, value, depth + 1);
    return code === undefined ? [] : [{ prop, code }];
  });
  const chosen = props.find(({ prop }) => prop === 'request') ?? (props.length === 1 ? props[0] : undefined);
  if (chosen === undefined) return undefined;
  const missing = (shapes.required[struct] ?? [])
    .filter((prop) => prop !== chosen.prop)
    .map((prop) => `, ${prop}: ...`);
  return `{ ${chosen.prop}: ${chosen.code}${missing.join('')} }`;
}

/**
 * Returns the call of a factory: `KafkaAuthentication.scram()` from the factory itself or from its name,
 * `Risk.accept(...)` from a Risk.
 */
function findFactoryCallCode(shapes: Shapes, type: string, value: unknown): string | undefined {
  const factories = Object.entries(shapes.types[type]?.statics ?? {}).filter(([, { gives }]) => gives === type);
  const name = typeof value === 'function' ? value.name : value;
  const [factory, { needs = 0 }] =
    factories.find(([each]) => each === name) ??
    (factories.length === 1 && placeholderIfInstance(value, type) ? factories[0] : [undefined, {}]);
  return factory && `${type}.${factory}(${needs > 0 ? '...' : ''})`;
}

function placeholderIfInstance(value: unknown, type: string): string | undefined {
  return typeof value === 'object' && value !== null && value.constructor?.name === type ? '...' : undefined;
}

/** Removes the differences between the naming styles of languages: `node_selector`, `nodeselector`. */
export function normalizeName(name: string): string {
  return name.replace(/[_-]/g, '').toLowerCase();
}
