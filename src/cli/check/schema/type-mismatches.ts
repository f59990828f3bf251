import { elementType, FieldType, typeOfField } from './field-types';
import { isMap } from '../../../core/manifests/value';
import { Path } from '../diff/path';

/** A value of a type that the API server cannot decode. It holds no value, because it may be in a Secret. */
export interface TypeMismatch {
  readonly path: Path;
  /** The change that fixes it, `Remove the quotes.` */
  readonly remedy: string;
}

/** Text that a later step replaces, such as `${REPLICAS}` of Flux or `<path:...>` of the Vault plugin of Argo CD. */
const PLACEHOLDER = /[$<{%]/;

const INTEGER_LIMITS: Record<string, number> = { int32: 2 ** 31, int64: 2 ** 63 };
const BASE64 = /^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$/;

/**
 * Returns all values that do not have the type of their field. Fields that the schema lacks are skipped, because a
 * newer Kubernetes version may have them.
 */
export function findTypeMismatches(type: FieldType, value: unknown, path: Path = []): TypeMismatch[] {
  if (
    value === null ||
    value === undefined ||
    type === 'any' ||
    (typeof value === 'string' && type !== 'base64' && PLACEHOLDER.test(value))
  ) {
    return [];
  }
  const remedy = suggestTypeFix(type, value);
  if (remedy !== undefined) return [{ path, remedy }];
  if (Array.isArray(value)) {
    return value.flatMap((item, i) => findTypeMismatches(elementType(type), item, [...path, `[${i}]`]));
  }
  if (!isMap(value)) return [];
  return Object.entries(value).flatMap(([key, item]) => {
    const field = typeOfField(type, key);
    return field === undefined ? [] : findTypeMismatches(field, item, [...path, key]);
  });
}

function suggestTypeFix(type: FieldType, value: unknown): string | undefined {
  if (type.startsWith('[')) return suggestListFix(value);
  return type.startsWith('{') || /^[A-Z]|\./.test(type) ? suggestMapFix(value) : SCALAR_FIXES[type]?.(value, type);
}

function suggestListFix(value: unknown): string | undefined {
  return Array.isArray(value) ? undefined : 'Write a list, each element after a dash, or [] for an empty one.';
}

function suggestMapFix(value: unknown): string | undefined {
  return isMap(value) ? undefined : 'Write a map, `key: value`, or {} for an empty one.';
}

/** Each returns the change that a value of the wrong type needs. */
const SCALAR_FIXES: Record<string, (value: unknown, type: string) => string | undefined> = {
  'string': (value) => {
    if (typeof value === 'string') return undefined;
    return typeof value === 'object' ? 'Write text.' : 'Put the value in quotes.';
  },
  'boolean': (value) => {
    if (typeof value === 'boolean') return undefined;
    return ['true', 'false'].includes(value as string) ? 'Remove the quotes.' : 'Write true or false.';
  },
  'int32': suggestIntegerFix,
  'int64': suggestIntegerFix,
  'number': (value) => (isNumber(value) ? undefined : 'Write a number without quotes.'),
  'quantity': (value) =>
    isNumber(value) || typeof value === 'string' ? undefined : 'Write a quantity such as 500m or 4Gi.',
  'int-or-string': (value) =>
    isNumber(value) || typeof value === 'string' ? undefined : 'Write a whole number, or text such as 25%.',
  'base64': (value) => {
    if (typeof value !== 'string') return 'Write the value in Base64, or under stringData in quotes.';
    return BASE64.test(value.replace(/[\r\n]/g, '')) || PLACEHOLDER.test(value)
      ? undefined
      : 'Write the value in Base64, or as plain text under stringData.';
  },
};

function isNumber(value: unknown): boolean {
  return typeof value === 'number' || typeof value === 'bigint';
}

function suggestIntegerFix(value: unknown, type: string): string | undefined {
  if (typeof value === 'string' && /^[+-]?\d+$/.test(value)) return 'Remove the quotes.';
  if (!isNumber(value) || (typeof value === 'number' && !Number.isInteger(value))) return 'Write a whole number.';
  return Math.abs(Number(value)) > INTEGER_LIMITS[type] ? `Write a number that fits into ${type}.` : undefined;
}
