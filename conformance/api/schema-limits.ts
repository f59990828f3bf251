// Finds the limits that a CRD has on the fields of an object, and creates an object that violates each of them.
import { KubeObject } from '../harness/kubernetes/api';

export interface Limit {
  readonly kind: string;
  /** `spec.storage.volumes[].id`. */
  readonly path: string;
  /** The limit in the schema: `minimum`, `pattern`, or the text of a CEL rule. */
  readonly keyword: string;
  readonly bound: unknown;
  /** The object that violates the limit. Undefined for CEL rules, from which no violation can be derived. */
  readonly broken?: KubeObject;
}

type Schema = Record<string, any>;
type Place = readonly (number | string)[];

/**
 * Returns values that violate a keyword, or undefined if none can. There are several if each of several fields is
 * required.
 */
const BEYOND: Record<string, (bound: any, value: any) => any[]> = {
  enum: () => ['none-of-these'],
  minimum: (bound) => [bound - 1],
  maximum: (bound) => [bound + 1],
  pattern: () => ['?'],
  minLength: (bound) => ['a'.repeat(bound - 1)],
  maxLength: (bound) => ['a'.repeat(bound + 1)],
  minItems: (bound, value) => [value.slice(0, bound - 1)],
  maxItems: (bound, value) => [Array(bound + 1).fill(value[0])],
  required: (bound: string[], value) =>
    bound
      .filter((key) => key in value)
      .map((key) => {
        const { [key]: _, ...rest } = value;
        return rest;
      }),
};
/** Keywords that valid JSON of the library can't violate, such as the type of a list. */
const PASSED_OVER = [
  'type',
  'format',
  'description',
  'properties',
  'items',
  'additionalProperties',
  'default',
  'nullable',
  'title',
  'oneOf',
  'anyOf',
  'allOf',
  'not',
  'example',
];

/** Returns all limits in the CRD's storage version on fields below `spec` that the object has. */
export function limitsOf(definition: KubeObject, object: KubeObject): Limit[] {
  const version = definition.spec.versions.find(({ name }: any) => object.apiVersion.endsWith(`/${name}`));
  return within(object, version.schema.openAPIV3Schema.properties.spec, object.spec, ['spec']);
}

function within(object: KubeObject, schema: Schema, value: any, place: Place): Limit[] {
  return [...own(object, schema, value, place), ...nestedLimits(object, schema, value, place)];
}

function nestedLimits(object: KubeObject, schema: Schema, value: unknown, place: Place): Limit[] {
  if (Array.isArray(value)) {
    return value.flatMap((item, i) => (schema.items ? within(object, schema.items, item, [...place, i]) : []));
  }
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([key, of]) => {
    const field =
      schema.properties?.[key] ??
      (typeof schema.additionalProperties === 'object' ? schema.additionalProperties : undefined);
    return field && of !== undefined ? within(object, field, of, [...place, key]) : [];
  });
}

function own(object: KubeObject, schema: Schema, value: any, place: Place): Limit[] {
  const limit = { kind: object.kind, path: pathOf(place) };
  const rules = (schema['x-kubernetes-validations'] ?? []).map(({ rule }: any): Limit => ({
    ...limit,
    keyword: rule.trim(),
    bound: rule,
  }));
  const quantity = schema['x-kubernetes-int-or-string'] === true && typeof value === 'number';
  return [
    ...rules,
    ...Object.keys(schema)
      .filter((keyword) => keyword in BEYOND && !quantity)
      .flatMap((keyword) => {
        const bound = schema[keyword];
        return BEYOND[keyword](bound, value).map((beyond): Limit => ({
          ...limit,
          keyword,
          bound,
          broken: changed(object, place, beyond),
        }));
      }),
  ];
}

/** Returns keywords that this file does not handle, so that none is missed. */
export function unknownKeywords(definition: KubeObject): string[] {
  const found = new Set<string>();
  const look = (schema: Schema) => {
    for (const key of Object.keys(schema)) {
      if (!(key in BEYOND) && !PASSED_OVER.includes(key) && !key.startsWith('x-kubernetes-')) {
        found.add(key);
      }
    }
    for (const each of [...Object.values(schema.properties ?? {}), schema.items, schema.additionalProperties]) {
      if (typeof each === 'object') {
        look(each as Schema);
      }
    }
  };
  for (const { schema } of definition.spec.versions) {
    look(schema.openAPIV3Schema.properties.spec);
  }
  return [...found].sort();
}

function pathOf(place: Place): string {
  return place.map(pathSegment).join('');
}

function pathSegment(step: string | number, i: number): string {
  if (typeof step === 'number') return '[]';
  return i === 0 ? step : `.${step}`;
}

function changed(object: KubeObject, place: Place, value: unknown): KubeObject {
  const copy = structuredClone(object) as any;
  const last = place.length - 1;
  const parent = place.slice(0, last).reduce<any>((at, step) => at[step], copy);
  parent[place[last]] = value;
  return copy;
}
