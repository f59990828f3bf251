import { Assigned, DEFAULTS, Derived, EVERYWHERE, Ignored } from './api-defaults';
import { Difference } from './difference';
import { isExported } from './exported';
import { isUnder, Path } from './path';
import { isKnown } from '../../core/manifests/kinds';
import { kindOf, KubeObject } from '../../core/manifests/kube-object';
import { at, Fields, isMap, keysOf, mapOf, same } from '../../core/manifests/value';
import { parseQuantity } from '../../render/builtin/quantity';

interface Row {
  readonly path: Path;
  readonly value: unknown;
}

const rows = new Map<string, Row[]>();

function rowsOf(kind: string): Row[] {
  const found =
    rows.get(kind) ??
    [...Object.entries(Object.hasOwn(DEFAULTS, kind) ? DEFAULTS[kind] : {}), ...Object.entries(EVERYWHERE)].map(
      ([text, value]) => ({
        path: [...text.matchAll(/\[([^\]]+)\]|([^.[\]]+)/g)].map(([, name, key]) => name ?? key),
        value,
      }),
    );
  rows.set(kind, found);
  return found;
}

/** A field before or after the change. */
interface Side {
  readonly value: unknown;
  readonly beside: Fields;
  readonly object: KubeObject;
}

/** Whether the API server stores the same value: a field was omitted and has its default, or a quantity is written differently. */
export function isStoredAlike(before: KubeObject, after: KubeObject, { path, was, is }: Difference): boolean {
  const side = (object: KubeObject, value: unknown): Side => ({ value, beside: besideOf(object, path), object });
  return areAlike(path, side(before, was), side(after, is));
}

function areAlike(path: Path, was: Side, is: Side): boolean {
  if (same(was.value, is.value)) return true;
  const kind = kindOf(is.object);
  const matching = rowsOf(kind)
    .filter((row) => row.path.length === path.length && isUnder(path, row.path))
    .map(({ value }) => value);
  if (matching.some((value) => value instanceof Ignored)) return true;
  const [present, absent] = was.value === undefined ? [is, was] : [was, is];
  if (absent.value !== undefined) return areBothAlike(path, was, is);
  const isAssigned = matching.some(
    (value) => value instanceof Assigned && isExported(present.object) && value.but !== present.value,
  );
  if (isAssigned || (isKnown(kind) && isEmpty(present.value, path))) return true;
  return matching.some((value) => {
    const filled =
      typeof value === 'function' ? (value as Derived)(absent.beside, absent.object, path[path.length - 1]) : value;
    if (filled === undefined || filled instanceof Assigned) return false;
    return same(filled, present.value) || areBothAlike(path, { ...absent, value: filled }, present);
  });
}

function areBothAlike(path: Path, one: Side, other: Side): boolean {
  if (!isMap(one.value) || !isMap(other.value)) return isQuantity(path) && areEqualQuantities(one.value, other.value);
  const [a, b] = [one.value, other.value];
  const inside = (side: Side, map: Fields, key: string): Side => ({
    value: at(map, key),
    beside: map,
    object: side.object,
  });
  return keysOf(a, b).every((key) => areAlike([...path, key], inside(one, a, key), inside(other, b, key)));
}

/** Returns the map that contains the field. */
function besideOf(object: KubeObject, path: Path): Fields {
  return mapOf(
    path.slice(0, -1).reduce<unknown>((found, step) => {
      if (!Array.isArray(found)) return at(found, step);
      const name = step.slice(1, -1);
      return found.find((item) => (at(item, 'name') ?? at(item, 'metadata', 'name')) === name) ?? found[Number(name)];
    }, object),
  );
}

const MAPS_OF_TEXTS = ['annotations', 'labels', 'limits', 'matchLabels', 'nodeSelector', 'requests'];

/** The API server omits empty lists, and empty maps of texts. Other empty objects, such as `emptyDir: {}`, have a meaning. */
function isEmpty(value: unknown, path: Path): boolean {
  return Array.isArray(value)
    ? value.length === 0
    : isMap(value) && Object.keys(value).length === 0 && MAPS_OF_TEXTS.includes(path[path.length - 1]);
}

const QUANTITIES = [
  'capacity',
  'default',
  'defaultRequest',
  'divisor',
  'hard',
  'limits',
  'max',
  'min',
  'overhead',
  'requests',
  'sizeLimit',
];

function isQuantity(path: Path): boolean {
  return path.slice(-2).some((step) => QUANTITIES.includes(step));
}

/** Compares quantities by value: `0.5` equals `500m`, and `1Gi` equals `1024Mi`. */
function areEqualQuantities(one: unknown, other: unknown): boolean {
  const [a, b] = [parseQuantity(one), parseQuantity(other)];
  return a !== undefined && b !== undefined && Math.abs(a - b) <= Math.abs(a) * 1e-9;
}
