import { limits } from './limits';
import { Fields, isMap, mapOf } from '../../../core/manifests/value';
import { Path } from '../path';

/** The reaction of the API server to stored values that do not fit a narrower schema. */
enum Loss {
  DROPPED = 'the API server drops stored values that the new schema does not have',
  INVALID = 'stored objects that do not fit the new schema are invalid, and the API server may refuse their next change',
}

/** A place where a schema has fewer fields than another one, or accepts fewer values. */
export interface NarrowerSchema {
  /** The keyword or the field in the schema. */
  readonly path: Path;
  /** The field of the custom resource, such as `spec.replicas`. */
  readonly field: string;
  readonly loss: Loss;
}

/** Controllers write all fields of the status again. A status that is invalid still blocks changes of the whole object. */
const WRITTEN_AGAIN = 'status';

/** Compares two structural schemas, field by field. Text, defaults and everything that accepts more values are skipped. */
export function narrower(was: unknown, is: unknown, path: Path = [], field: Path = []): NarrowerSchema[] {
  if (!isMap(was) || !isMap(is) || was === is) return [];
  const found = (key: Path, loss: Loss, child: Path = field): NarrowerSchema => ({
    path: [...path, ...key],
    field: child.join('.'),
    loss,
  });
  const [from, to] = [was, is].map(typeOf);
  if (!accepts(to, from)) return [found([was.type === is.type ? INT_OR_STRING : 'type'], Loss.INVALID)];
  return [
    ...limits(was, is).map((key) => found([key], Loss.INVALID)),
    ...(was.nullable === true && is.nullable !== true ? [found(['nullable'], Loss.DROPPED)] : []),
    ...newlyRequired(was, is).map((name) => found(['required'], Loss.INVALID, [...field, name])),
    ...inFields(was, is, path, field),
    ...narrower(was.items, is.items, [...path, 'items'], [...field, '*']),
  ];
}

const INT_OR_STRING = 'x-kubernetes-int-or-string';
const KEEPS_UNKNOWN = 'x-kubernetes-preserve-unknown-fields';

function typeOf(schema: Fields): string {
  return schema[INT_OR_STRING] === true ? INT_OR_STRING : String(schema.type ?? '');
}

/** Whether a type accepts all values of the other one. A schema without a type accepts any value. */
function accepts(type: string, other: string): boolean {
  return (
    type === other ||
    type === '' ||
    (type === 'number' && other === 'integer') ||
    (type === INT_OR_STRING && ['integer', 'string'].includes(other))
  );
}

/** Fields that were optional. The API server fills in those with a default. */
function newlyRequired(was: Fields, is: Fields): string[] {
  const [before, after] = [was, is].map(({ required }) => new Set(Array.isArray(required) ? required.map(String) : []));
  const properties = mapOf(is.properties);
  return [...after].filter((name) => !before.has(name) && mapOf(properties[name]).default === undefined);
}

/** The named fields of a map, those with free names, and those that no schema describes. */
function inFields(was: Fields, is: Fields, path: Path, field: Path): NarrowerSchema[] {
  const [before, after] = [was, is].map(({ properties }) => mapOf(properties));
  const free = is.additionalProperties;
  const keepsOthers = is[KEEPS_UNKNOWN] === true || free === true || isMap(free);
  const dropped = (key: Path, child: Path): NarrowerSchema => ({
    path: [...path, ...key],
    field: child.join('.'),
    loss: Loss.DROPPED,
  });
  const named = Object.keys(before).flatMap((name) => {
    const child = [...field, name];
    if (after[name] !== undefined) return narrower(before[name], after[name], [...path, 'properties', name], child);
    return keepsOthers || field[0] === WRITTEN_AGAIN || child.join() === WRITTEN_AGAIN
      ? []
      : [dropped(['properties', name], child)];
  });
  const keptOthers = [KEEPS_UNKNOWN, 'additionalProperties'].find((key) => was[key] === true || isMap(was[key]));
  const others =
    keptOthers !== undefined && !keepsOthers && field[0] !== WRITTEN_AGAIN
      ? [dropped([keptOthers], [...field, '*'])]
      : [];
  return [
    ...named,
    ...others,
    ...narrower(was.additionalProperties, free, [...path, 'additionalProperties'], [...field, '*']),
  ];
}
