/*
 * Writes the arguments of a call as code. The result is the same in all languages and on all machines, and has no
 * secret.
 */

import { hash } from 'crypto';
import { Chart } from 'cdk8s';
import { Construct, IConstruct } from 'constructs';
import { memoize } from '../../manifests/lookups';
import { formatPropValue, Props, PropValue, UNKNOWN_CODE } from '../../manifests/program-record';
import { codeForType, stringLiteralCode } from '../../props/hint-code';
import { hasToken } from '../../props/tokens';
import { hideSecrets } from '../../secrets/hide-secrets';
import { isObjectLiteral } from '../code';
import { findPropsParameter, Invocation, Library } from '../library';

/** Longer code, such as a script, is replaced by its hash. */
const MAX_CODE_LENGTH = 200;

/** The props and parameters with a path on the machine that synthesizes. */
const LOCAL_PATHS = ['folder', 'localDir'];

/** The result of an earlier call, and the constructs that it refers to. */
export interface KnownValue {
  readonly value: PropValue;
  readonly uses: readonly IConstruct[];
}

/** The arguments of a call. */
export interface Arguments {
  /** The code of each one before the options. */
  readonly positional: readonly string[];
  readonly options: Props;
  readonly uses: readonly IConstruct[];
}

/** The names of a class's constants, by their values. */
const constantsOf = memoize((type: object) => new Map(Object.entries(type).map(([name, value]) => [value, name])));

/** Returns the arguments of a call as code. `known`: the results of earlier calls. */
export function writeArguments(
  library: Library,
  known: WeakMap<object, KnownValue>,
  { shape, args }: Pick<Invocation, 'shape' | 'args'>,
): Arguments {
  const writer = new ValueWriter(library, known);
  const parameters = Object.entries(shape.takes ?? {});
  const props = findPropsParameter(library.shapes, shape);
  const positional = args.slice(0, props?.position).flatMap((value, i) => {
    const [name, type] = parameters[Math.min(i, parameters.length - 1)] ?? [];
    return (value ?? undefined) === undefined || type === undefined ? [] : shorten(writer.write(type, value, [name]));
  });
  const options = props ? writer.writeStruct(props.struct, args[props.position] ?? {}, []) : {};
  return { positional, options, uses: writer.uses };
}

/** Returns the path of a construct below its chart. */
export function constructCode({ node }: IConstruct): string {
  const chart = node.scope?.node.scopes.filter(Chart.isChart).at(-1);
  return (chart ? node.path.slice(chart.node.path.length + 1) : node.path) || 'app';
}

function shorten(value: PropValue): string {
  const code = formatPropValue(value);
  return code.length > MAX_CODE_LENGTH ? `<hash ${hash('sha256', code).slice(0, 8)}>` : code;
}

class ValueWriter {
  public readonly uses: IConstruct[] = [];

  constructor(
    private readonly library: Library,
    private readonly known: WeakMap<object, KnownValue>,
  ) {}

  /** `path`: the names that lead to the value, which tell whether it is a secret. */
  public write(type: string, value: any, path: readonly string[]): PropValue {
    const { structs, enums } = this.library.shapes;
    if (LOCAL_PATHS.includes(path.at(-1)!)) return UNKNOWN_CODE;
    if (/^(any|string)\b/.test(type)) return dataCode(hideSecrets(plainData(value), path));
    const itemType = type.slice(0, -2);
    if (type.endsWith('[]')) return [...value].map((item) => shorten(this.write(itemType, item, path)));
    if (type.endsWith('{}')) return mapProps(value, (item, key) => this.write(itemType, item, [...path, key]));
    if (Object.hasOwn(structs, type)) return this.writeStruct(type, value, path);
    if (Object.hasOwn(enums, type)) {
      return `${type}.${Object.keys(enums[type]).find((member) => enums[type][member] === value)}`;
    }
    return typeof value === 'object' && value !== null ? this.writeInstance(type, value) : dataCode(value);
  }

  /** Reads only the declared props, because a subclass may pass further ones. */
  public writeStruct(struct: string, value: any, path: readonly string[]): Props {
    const props: Record<string, PropValue> = {};
    for (const [prop, type] of Object.entries(this.library.shapes.structs[struct])) {
      if ((value?.[prop] ?? undefined) === undefined) continue;
      const name = prop === 'value' && typeof value.name === 'string' ? value.name : prop;
      props[prop] = this.write(type, value[prop], [...path, name]);
    }
    return props;
  }

  private writeInstance(type: string, value: any): PropValue {
    if (Construct.isConstruct(value)) {
      this.uses.push(value);
      if (type !== 'ISecret') return constructCode(value);
      const names = [value.node.id, Reflect.get(value, 'name')].map(dataCode);
      return `Secret.fromSecretName(chart, ${names.map(formatPropValue).join(', ')})`;
    }
    const exported = this.library.exported(type);
    const constant = exported && constantsOf(exported).get(value);
    if (constant !== undefined) return `${type}.${constant}`;
    const known = this.known.get(value);
    this.uses.push(...(known?.uses ?? []));
    const quantity = ['Cpu', 'Duration', 'Size'].includes(type) ? codeForType(type, value) : undefined;
    return known?.value ?? quantity ?? UNKNOWN_CODE;
  }
}

function mapProps(map: Record<string, unknown>, write: (item: unknown, key: string) => PropValue): Props {
  const keys = Object.keys(map).filter((key) => (map[key] ?? undefined) !== undefined && !hasToken(key));
  return Object.fromEntries(keys.sort().map((key) => [key, write(map[key], key)]));
}

/** Returns a copy without instances of classes, and without the values that contain themselves. */
function plainData(value: unknown, parents: readonly unknown[] = []): unknown {
  if (typeof value !== 'object' || value === null) return typeof value === 'function' ? UNKNOWN_CODE : value;
  if (parents.includes(value)) return UNKNOWN_CODE;
  const copy = (item: unknown) => plainData(item, [...parents, value]);
  if (Array.isArray(value)) return value.map(copy);
  if (!isObjectLiteral(value)) return UNKNOWN_CODE;
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copy(item)]));
}

function dataCode(value: unknown): PropValue {
  if (value === UNKNOWN_CODE || hasToken(value)) return UNKNOWN_CODE;
  if (typeof value === 'string') return shorten(stringLiteralCode(value));
  if (Array.isArray(value)) return value.map((item) => shorten(dataCode(item)));
  return isObjectLiteral(value) ? mapProps(value as Record<string, unknown>, dataCode) : String(value);
}
