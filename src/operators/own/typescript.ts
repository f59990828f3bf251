import { isRequired, Schema } from './schema';
import { reserveTypeName, toPascalCase, itemTypeName } from './type-names';
import { TypedKind } from './typed-kind';

/*
 * The types describe objects that a controller reads from the API server, so fields with a default are never missing.
 */

interface GeneratedTypes {
  readonly declarations: string[];
  /** The type names that are already used. */
  readonly names: Set<string>;
}

/** The fields of `metadata` that controllers read. Source: k8s.io/apimachinery, pkg/apis/meta/v1, ObjectMeta. */
const METADATA_INTERFACE = `/** The metadata of an object, as the API server gives it. */
export interface ObjectMetadata {
  name?: string;
  namespace?: string;
  uid?: string;
  resourceVersion?: string;
  generation?: number;
  creationTimestamp?: string;
  deletionTimestamp?: string;
  labels?: { [key: string]: string };
  annotations?: { [key: string]: string };
  finalizers?: string[];
  ownerReferences?: { apiVersion: string; kind: string; name: string; uid: string; controller?: boolean; blockOwnerDeletion?: boolean }[];
}
`;

/** Returns the text of a module without imports. */
export function typescriptModule(kinds: TypedKind[]): string {
  const reservedNames = kinds.flatMap(({ resource: { kind, listKind } }) => [kind, listKind]);
  const types: GeneratedTypes = { declarations: [], names: new Set([...reservedNames, 'ObjectMetadata']) };
  const roots = kinds.flatMap((kind) => kindDeclarations(kind, types));
  return [METADATA_INTERFACE, ...roots, ...types.declarations].join('\n');
}

function kindDeclarations(
  { resource: { group, kind, listKind, plural }, version: { name, spec, status } }: TypedKind,
  types: GeneratedTypes,
): string[] {
  const specType = typeExpression(spec, `${kind}Spec`, types);
  const statusType = typeExpression(status, `${kind}Status`, types);
  const objectInterface = `/** ${formatCommentText(spec._shape.options.description ?? `A ${kind}.`)} */
export interface ${kind} {
  apiVersion: '${group}/${name}';
  kind: '${kind}';
  metadata: ObjectMetadata;
  spec${isRequired(spec) || spec._shape.options.default !== undefined ? '' : '?'}: ${specType};
  status?: ${statusType};
}
`;
  const listInterface = `/** Several of them. */
export interface ${listKind} {
  apiVersion: '${group}/${name}';
  kind: '${listKind}';
  metadata: { resourceVersion?: string; continue?: string };
  items: ${kind}[];
}
`;
  const apiConstant = `/** Where they are found. */
export const ${toConstantCase(kind)} = { group: '${group}', version: '${name}', plural: '${plural}', kind: '${kind}' } as const;
`;
  return [objectInterface, listInterface, apiConstant];
}

function typeExpression(schema: Schema, name: string, types: GeneratedTypes): string {
  const type = nonNullTypeExpression(schema, name, types);
  return schema._shape.options.nullable ? `${type} | null` : type;
}

function nonNullTypeExpression(
  { _shape: { kind, properties, items, limits, options } }: Schema,
  name: string,
  types: GeneratedTypes,
): string {
  switch (kind) {
    case 'object':
      return declareInterface(properties!, name, options.description, types);
    case 'map':
      return `{ [key: string]: ${typeExpression(items!, `${name}Value`, types)} }`;
    case 'list':
    case 'set':
    case 'mapList':
      return arrayType(typeExpression(items!, itemTypeName(name), types));
    case 'string':
      return limits.enum ? limits.enum.map((value: string) => stringLiteral(value)).join(' | ') : 'string';
    case 'integer':
    case 'number':
      return 'number';
    case 'boolean':
      return 'boolean';
    case 'quantity':
    case 'intOrString':
      return 'number | string';
    case 'anything':
      return 'unknown';
  }
}

/** Adds an interface for an object to `types`, and returns its name. */
function declareInterface(
  properties: Record<string, Schema>,
  preferredName: string,
  description: string | undefined,
  types: GeneratedTypes,
): string {
  const name = reserveTypeName(preferredName, types.names);
  // reserves the place before the interfaces of its fields
  const index = types.declarations.push('') - 1;
  const fields = Object.entries(properties).map(([field, schema]) => {
    const { description: text, default: defaultValue } = schema._shape.options;
    const isAlwaysSet = isRequired(schema) || defaultValue !== undefined;
    const type = typeExpression(schema, `${name}${toPascalCase(field)}`, types);
    return `${text === undefined ? '' : `  /** ${formatCommentText(text)} */\n`}  ${propertyKey(field)}${isAlwaysSet ? '' : '?'}: ${type};\n`;
  });
  types.declarations[index] =
    `${description === undefined ? '' : `/** ${formatCommentText(description)} */\n`}export interface ${name} {\n${fields.join('')}}\n`;
  return name;
}

function arrayType(type: string): string {
  return /^[A-Za-z0-9_]+$/.test(type) ? `${type}[]` : `(${type})[]`;
}

function toConstantCase(kind: string): string {
  return kind.replace(/([a-z0-9])([A-Z])/g, '$1_$2').toUpperCase();
}

function propertyKey(name: string): string {
  return /^[A-Za-z_$][A-Za-z0-9_$]*$/.test(name) ? name : stringLiteral(name);
}

function stringLiteral(text: string): string {
  return `'${text.replace(/[\\']/g, '\\$&').replace(/\n/g, '\\n').replace(/\r/g, '\\r')}'`;
}

/** Formats a description as one line that can't end the comment around it. */
function formatCommentText(text: string): string {
  return text.replace(/\s+/g, ' ').trim().replace(/\*\//g, '* /');
}
