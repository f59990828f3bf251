import { Chart } from 'cdk8s';
import { Construct } from 'constructs';
import { Code, isObjectLiteral, tryCoerceToCode } from './code';
import { existingClusterExtraProps, DECLARATION_EXAMPLES, FactoryResult } from './declaration-examples';
import { Invocation, Library, findPropsParameter } from './library';
import { correctPropNames, withValueAtPath } from './unknown-names';
import { chartNamespace, namespaceExample } from '../props/construct';
import { commandCode, stringLiteralCode, codeForType } from '../props/hint-code';

/** Longer texts are not repeated in a message. Nor are maps, whose values may be secret. */
const MAX_TEXT_LENGTH = 200;
/** The packages of the names that are not the library's. */
const PACKAGE_BY_IMPORT: Readonly<Record<string, string>> = {
  Chart: 'cdk8s',
  Duration: 'cdk8s',
  Size: 'cdk8s',
  Cpu: 'cdk8s-plus-27',
  Secret: 'cdk8s-plus-27',
};

/**
 * Returns a program that declares a construct, with the user's values and examples for the rest. For the factory of an
 * application or a framework, it declares the construct that takes the result. Returns undefined for other calls.
 */
export function suggestDeclaration(library: Library, call: Invocation): string | undefined {
  const example = DECLARATION_EXAMPLES[call.type];
  if (example === undefined || findPropsParameter(library.shapes, call.shape) === undefined) return undefined;
  if (example.passedTo !== undefined) return suggestDeclaration(library, enclosingConstructCall(library, call));
  const [scope, id] = call.args;
  const chart = findChartOfScope(scope);
  const lines = propCodeLines(library, call).map((line) => `  ${line}${line.startsWith('/*') ? '' : ','}`);
  const code = [`${call.callee}(chart, ${stringLiteralCode(typeof id === 'string' ? id : 'job')}, {`, ...lines, '});'];
  if (chart === undefined || chartNamespace(chart) === undefined) {
    const chartId = chart?.node.id ?? 'apps';
    code.unshift(
      `const chart = new Chart(app, ${stringLiteralCode(chartId)}, { namespace: '${namespaceExample(chartId)}' });`,
    );
  }
  const title = 'A whole declaration, with your values and examples for the rest:';
  return [title, '', ...importStatements(code.join('\n')), '', ...code, ''].join('\n');
}

/** Returns the call of the construct that takes the result of a factory. `args` are the construct's own arguments. */
export function enclosingConstructCall(
  library: Library,
  factory: Invocation,
  [scope, id, props]: unknown[] = [],
): Invocation {
  const { construct, prop } = DECLARATION_EXAMPLES[factory.type].passedTo!;
  const result = new (class Result {})();
  library.origins.set(result, factory);
  return {
    type: construct,
    callee: `new ${construct}`,
    shape: library.shapes.types[construct].constructs!,
    args: [scope, id, { ...(props as object), [prop]: result }],
  };
}

/** Returns the chart of a scope, if it is a construct in one. */
export function findChartOfScope(scope: unknown): Chart | undefined {
  return Construct.isConstruct(scope) ? [...scope.node.scopes].reverse().find(Chart.isChart) : undefined;
}

/** Returns the props that a constructor or `existing()` needs besides the user's or in their place, by their paths. */
export function neededProps(library: Library, call: Invocation): [string, string][] {
  const isExisting = call.callee.endsWith('Cluster.existing');
  if (!isExisting && !call.callee.startsWith('new ')) return [];
  const props = declaredProps(library, call);
  if (isExisting) return Object.entries(existingClusterExtraProps(props)).filter(([prop]) => props[prop] === undefined);
  const findFactory = (prop: string): FactoryResult | undefined => {
    const origin = library.origins.get(props[prop]);
    return (
      origin && DECLARATION_EXAMPLES[origin.type] && { type: origin.type, options: declaredProps(library, origin) }
    );
  };
  const needs = Object.entries(DECLARATION_EXAMPLES[call.type]?.extraProps?.(props, findFactory) ?? {});
  // A platform that is applied to the app has the user's zones and storage classes.
  const hasPlatform =
    Construct.isConstruct(call.args[0]) && library.exported('Platform')._appliedTo(call.args[0]) !== undefined;
  const isGiven = (path: string) =>
    (path === 'platform' && hasPlatform) || path.split('.').reduce((value, name) => value?.[name], props) !== undefined;
  return [
    ...needs.filter(([path]) => !isGiven(path)),
    ...Object.entries(DECLARATION_EXAMPLES[call.type]?.correctedProps?.(props) ?? {}),
  ];
}

function declaredProps({ shapes }: Library, { type, shape, args }: Invocation): Record<string, any> {
  const { position, struct } = findPropsParameter(shapes, shape)!;
  return isObjectLiteral(args[position]) ? correctPropNames(shapes, type, struct, args[position]) : {};
}

function propCodeLines(library: Library, call: Invocation): string[] {
  const { struct } = findPropsParameter(library.shapes, call.shape)!;
  const props = neededProps(library, call).reduce(
    (declared, [path, code]) => withValueAtPath(declared, path.split('.'), new Code(code)),
    declaredProps(library, call),
  );
  return structEntriesCode(library, struct, props, DECLARATION_EXAMPLES[call.type]?.examples);
}

/** Returns the code of each prop that is required or given, or a comment if it can't be written. */
function structEntriesCode(
  library: Library,
  struct: string,
  props: Record<string, any>,
  examples: Readonly<Record<string, string>> = {},
): string[] {
  const types = library.shapes.structs[struct];
  const required = library.shapes.required[struct];
  const given = Object.keys(props).filter((prop) => Object.hasOwn(types, prop) && props[prop] !== undefined);
  return [...new Set([...given, ...required])].map((prop) => {
    const value = props[prop];
    const command = prop === 'command' ? commandCode(value, '') : '';
    const code = command || valueCode(library, types[prop], value);
    if (code !== undefined) return `${prop}: ${code}`;
    const example = examples[prop] ?? library.exported(types[prop])?._code?.();
    // Another construct, a map or a long text is valid although it can't be written as code, so no example may replace
    // it.
    const isValid = typeof value === 'object' ? value !== null : typeof value === types[prop];
    if (isValid) return `/* ${prop}: yours */`;
    return example === undefined ? `/* ${prop}: ... */` : `${prop}: ${example}`;
  });
}

function valueCode(library: Library, type: string, value: any): string | undefined {
  const { shapes, origins } = library;
  if (value instanceof Code) return value.text;
  if (type.endsWith('{}') || (typeof value === 'string' && value.length > MAX_TEXT_LENGTH)) return undefined;
  if (type.endsWith('[]') && Array.isArray(value)) {
    const items = value.map((item) => valueCode(library, type.slice(0, -2), item));
    return items.includes(undefined) ? undefined : `[${items.join(', ')}]`;
  }
  if (Object.hasOwn(shapes.structs, type) && isObjectLiteral(value)) {
    return objectCode(structEntriesCode(library, type, value));
  }
  if (origins.has(value)) return callCode(library, origins.get(value)!);
  const code = constantCode(library, type, value) ?? codeForType(type, value) ?? tryCoerceToCode(library, type, value);
  return code?.includes('...') && type !== 'string' ? undefined : code;
}

function constantCode(library: Library, type: string, value: unknown): string | undefined {
  if (typeof value !== 'object') return undefined;
  const [name] = Object.entries(library.exported(type) ?? {}).find(([, constant]) => constant === value) ?? [];
  return name && `${type}.${name}`;
}

function callCode(library: Library, call: Invocation): string | undefined {
  const types = Object.values(call.shape.takes ?? {});
  const props = findPropsParameter(library.shapes, call.shape);
  const count = Math.min(types.length, Math.max(call.args.length, call.shape.needs ?? 0));
  const args = types
    .slice(0, count)
    .map((type, index) =>
      index === props?.position ? objectCode(propCodeLines(library, call)) : valueCode(library, type, call.args[index]),
    );
  return args.includes(undefined) ? undefined : `${call.callee}(${args.join(', ')})`;
}

function objectCode(entries: string[]): string {
  const props = entries.filter((entry) => !entry.startsWith('/*'));
  const comments = entries.filter((entry) => entry.startsWith('/*'));
  return entries.length === 0 ? '{}' : `{ ${[props.join(', '), ...comments].join(' ').trim()} }`;
}

function importStatements(code: string): string[] {
  const withoutTextsAndComments = code.replace(/'(\\.|[^'\\])*'|\/\*.*?\*\//g, '');
  const names = [...new Set(withoutTextsAndComments.match(/(?<![.\w])[A-Z]\w+/g))].sort();
  return ['cdk8s', 'cdk8s-data', 'cdk8s-plus-27'].flatMap((from) => {
    const imported = names.filter((name) => (PACKAGE_BY_IMPORT[name] ?? 'cdk8s-data') === from);
    return imported.length === 0 ? [] : [`import { ${imported.join(', ')} } from '${from}';`];
  });
}
