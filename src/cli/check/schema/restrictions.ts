import { tightenedKeywords } from './limits';
import { Fields, isMap, asMap } from '../../../core/manifests/value';
import { Path } from '../diff/path';

/** The reaction of the API server to stored values that do not fit a narrower schema. */
enum Loss {
  DROPPED = 'the API server drops stored values that the new schema does not have',
  INVALID = 'stored objects that do not fit the new schema are invalid, and the API server may refuse their next change',
}

/** A place where a schema has fewer fields than another one, or accepts fewer values. */
export interface SchemaRestriction {
  /** The keyword or the field in the schema. */
  readonly path: Path;
  /** The field of the custom resource, such as `spec.replicas`. */
  readonly field: string;
  readonly loss: Loss;
}

/**
 * Controllers write all fields of the status again. A status that is invalid still blocks changes of the whole object.
 */
const STATUS_FIELD = 'status';

/**
 * Compares two structural schemas, field by field. Text, defaults and everything that accepts more values are skipped.
 */
export function schemaRestrictions(
  previous: unknown,
  next: unknown,
  path: Path = [],
  field: Path = [],
): SchemaRestriction[] {
  if (!isMap(previous) || !isMap(next) || previous === next) return [];
  const restriction = (key: Path, loss: Loss, child: Path = field): SchemaRestriction => ({
    path: [...path, ...key],
    field: child.join('.'),
    loss,
  });
  const [from, to] = [previous, next].map(typeOf);
  if (!includesType(to, from)) {
    return [restriction([previous.type === next.type ? INT_OR_STRING : 'type'], Loss.INVALID)];
  }
  return [
    ...tightenedKeywords(previous, next).map((key) => restriction([key], Loss.INVALID)),
    ...(previous.nullable === true && next.nullable !== true ? [restriction(['nullable'], Loss.DROPPED)] : []),
    ...newlyRequired(previous, next).map((name) => restriction(['required'], Loss.INVALID, [...field, name])),
    ...propertyRestrictions(previous, next, path, field),
    ...schemaRestrictions(previous.items, next.items, [...path, 'items'], [...field, '*']),
  ];
}

const INT_OR_STRING = 'x-kubernetes-int-or-string';
const KEEPS_UNKNOWN = 'x-kubernetes-preserve-unknown-fields';

function typeOf(schema: Fields): string {
  return schema[INT_OR_STRING] === true ? INT_OR_STRING : String(schema.type ?? '');
}

/** Whether a type accepts all values of the other one. A schema without a type accepts any value. */
function includesType(type: string, other: string): boolean {
  return (
    type === other ||
    type === '' ||
    (type === 'number' && other === 'integer') ||
    (type === INT_OR_STRING && ['integer', 'string'].includes(other))
  );
}

/** Returns the fields that become required. Those with a default are omitted, because the API server fills them in. */
function newlyRequired(previous: Fields, next: Fields): string[] {
  const [before, after] = [previous, next].map(
    ({ required }) => new Set(Array.isArray(required) ? required.map(String) : []),
  );
  const properties = asMap(next.properties);
  return [...after].filter((name) => !before.has(name) && asMap(properties[name]).default === undefined);
}

/** Compares the fields of a map: its `properties`, its `additionalProperties`, and preserved unknown fields. */
function propertyRestrictions(previous: Fields, next: Fields, path: Path, field: Path): SchemaRestriction[] {
  const [before, after] = [previous, next].map(({ properties }) => asMap(properties));
  const additional = next.additionalProperties;
  const keepsOthers = next[KEEPS_UNKNOWN] === true || additional === true || isMap(additional);
  const dropped = (key: Path, child: Path): SchemaRestriction => ({
    path: [...path, ...key],
    field: child.join('.'),
    loss: Loss.DROPPED,
  });
  const named = Object.keys(before).flatMap((name) => {
    const child = [...field, name];
    if (after[name] !== undefined) {
      return schemaRestrictions(before[name], after[name], [...path, 'properties', name], child);
    }
    return keepsOthers || field[0] === STATUS_FIELD || child.join() === STATUS_FIELD
      ? []
      : [dropped(['properties', name], child)];
  });
  const previousOpenKeyword = [KEEPS_UNKNOWN, 'additionalProperties'].find(
    (key) => previous[key] === true || isMap(previous[key]),
  );
  const others =
    previousOpenKeyword !== undefined && !keepsOthers && field[0] !== STATUS_FIELD
      ? [dropped([previousOpenKeyword], [...field, '*'])]
      : [];
  return [
    ...named,
    ...others,
    ...schemaRestrictions(
      previous.additionalProperties,
      additional,
      [...path, 'additionalProperties'],
      [...field, '*'],
    ),
  ];
}
