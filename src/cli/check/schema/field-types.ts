import { readFileSync } from 'fs';
import { join } from 'path';
import { KubeObject } from '../../../core/manifests/kube-object';
import { Path } from '../diff/path';

/**
 * A type as the table writes it: `string`, `int32`, `[string]` for a list, `{string}` for a map with free keys, or the
 * name of a type with fields, `PodSpec`.
 */
export type FieldType = string;

/** The file that build/kubernetes-fields.ts writes. */
interface Table {
  /** By version and kind, `apps/v1/Deployment`. */
  readonly kinds: Record<string, FieldType>;
  /** The fields of each type, `replicas:int32 template:PodTemplateSpec`. */
  readonly types: Record<FieldType, string>;
}

let table: Table | undefined;

/** Reads the table on the first call, because only `check` needs it. */
function loadTable(): Table {
  return (table ??= JSON.parse(readFileSync(join(__dirname, 'kubernetes-fields.json'), 'utf8')) as Table);
}

/** The type of the whole object, or undefined for a kind that is not part of Kubernetes. */
export function typeOfObject({ apiVersion, kind }: KubeObject): FieldType | undefined {
  const { kinds } = loadTable();
  const key = `${apiVersion}/${kind}`;
  return Object.hasOwn(kinds, key) ? kinds[key] : undefined;
}

/** The type of the elements of a list or of the values of a map, `string` for `[string]`. */
export function elementType(type: FieldType): FieldType {
  return type.slice(1, -1);
}

const fieldsOfTypes = new Map<FieldType, Map<string, FieldType>>();

/** The fields of a type with their types; none for a type without fields. */
function fieldsOf(type: FieldType): Map<string, FieldType> {
  const { types } = loadTable();
  const cached = fieldsOfTypes.get(type);
  if (cached) return cached;
  const fields = Object.hasOwn(types, type)
    ? types[type].split(' ').map((field) => field.split(':') as [string, FieldType])
    : [];
  const found = new Map(fields);
  fieldsOfTypes.set(type, found);
  return found;
}

/** The type of a field, or undefined if the type has no such field. */
export function typeOfField(type: FieldType, field: string): FieldType | undefined {
  return type.startsWith('{') ? elementType(type) : fieldsOf(type).get(field);
}

/** Returns the type at a path, or undefined if the schema has no such path. */
export function typeAt(type: FieldType, path: Path): FieldType | undefined {
  return path.reduce<FieldType | undefined>((found, step) => {
    if (found === undefined) return undefined;
    if (!step.startsWith('[')) return typeOfField(found, step);
    return found.startsWith('[') ? elementType(found) : undefined;
  }, type);
}
