import { AssignedByCluster, DEFAULTS_BY_KIND, DerivedDefault, COMMON_DEFAULTS, Ignored } from './api-defaults';
import { isFromCluster } from './cluster-objects';
import { Difference } from './difference';
import { indexBy } from './memoize';
import { isUnder, Path } from './path';
import { isStandardKind } from '../../../core/manifests/kinds';
import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, isMap, unionOfKeys, asMap, isDeepEqual } from '../../../core/manifests/value';
import { parseQuantity } from '../../../render/builtin/quantity';

interface FieldDefault {
  readonly path: Path;
  readonly value: unknown;
}

const defaultsCache = new Map<string, FieldDefault[]>();

function defaultsForKind(kind: string): FieldDefault[] {
  const found =
    defaultsCache.get(kind) ??
    [
      ...Object.entries(Object.hasOwn(DEFAULTS_BY_KIND, kind) ? DEFAULTS_BY_KIND[kind] : {}),
      ...Object.entries(COMMON_DEFAULTS),
    ].map(([text, value]) => ({
      path: [...text.matchAll(/\[([^\]]+)\]|([^.[\]]+)/g)].map(([, name, key]) => name ?? key),
      value,
    }));
  defaultsCache.set(kind, found);
  return found;
}

/** A field before or after the change. */
interface FieldState {
  readonly value: unknown;
  readonly parent: Fields;
  readonly object: KubeObject;
}

/**
 * Whether the API server stores the same value: a field was omitted and has its default, or a quantity is written
 * differently.
 */
export function isStoredAlike(before: KubeObject, after: KubeObject, { path, was, is }: Difference): boolean {
  const fieldState = (object: KubeObject, value: unknown): FieldState => ({
    value,
    parent: parentMap(object, path),
    object,
  });
  return areEquivalent(path, fieldState(before, was), fieldState(after, is));
}

function areEquivalent(path: Path, before: FieldState, after: FieldState): boolean {
  if (isDeepEqual(before.value, after.value)) return true;
  const kind = groupKindOf(after.object);
  const defaults = defaultsForKind(kind)
    .filter((row) => row.path.length === path.length && isUnder(path, row.path))
    .map(({ value }) => value);
  if (defaults.some((value) => value instanceof Ignored)) return true;
  const [present, absent] = before.value === undefined ? [after, before] : [before, after];
  if (absent.value !== undefined) return arePresentValuesEquivalent(path, before, after);
  const isAssigned = defaults.some(
    (value) =>
      value instanceof AssignedByCluster && isFromCluster(present.object) && value.exceptValue !== present.value,
  );
  if (isAssigned || (isStandardKind(kind) && isOmittedAsEmpty(present.value, path))) return true;
  return defaults.some((value) => {
    const defaultValue =
      typeof value === 'function'
        ? (value as DerivedDefault)(absent.parent, absent.object, path[path.length - 1])
        : value;
    if (defaultValue === undefined || defaultValue instanceof AssignedByCluster) return false;
    return (
      isDeepEqual(defaultValue, present.value) ||
      arePresentValuesEquivalent(path, { ...absent, value: defaultValue }, present)
    );
  });
}

function arePresentValuesEquivalent(path: Path, one: FieldState, other: FieldState): boolean {
  if (!isMap(one.value) || !isMap(other.value)) {
    return isQuantityPath(path) && areEqualQuantities(one.value, other.value);
  }
  const [a, b] = [one.value, other.value];
  const childField = (field: FieldState, map: Fields, key: string): FieldState => ({
    value: at(map, key),
    parent: map,
    object: field.object,
  });
  return unionOfKeys(a, b).every((key) =>
    areEquivalent([...path, key], childField(one, a, key), childField(other, b, key)),
  );
}

const itemsByName = indexBy((item: unknown) => [at(item, 'name') ?? at(item, 'metadata', 'name')]);

/** Returns the map that contains the field. */
function parentMap(object: KubeObject, path: Path): Fields {
  return asMap(
    path.slice(0, -1).reduce<unknown>((found, step) => {
      if (!Array.isArray(found)) return at(found, step);
      const name = step.slice(1, -1);
      return itemsByName(found, name)[0] ?? found[Number(name)];
    }, object),
  );
}

const STRING_MAP_KEYS = ['annotations', 'labels', 'limits', 'matchLabels', 'nodeSelector', 'requests'];

/**
 * Whether the API server omits the value because it is an empty list or an empty map of strings. Other empty objects,
 * such as `emptyDir: {}`, have a meaning.
 */
function isOmittedAsEmpty(value: unknown, path: Path): boolean {
  return Array.isArray(value)
    ? value.length === 0
    : isMap(value) && Object.keys(value).length === 0 && STRING_MAP_KEYS.includes(path[path.length - 1]);
}

const QUANTITY_KEYS = [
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

function isQuantityPath(path: Path): boolean {
  return path.slice(-2).some((step) => QUANTITY_KEYS.includes(step));
}

/** Compares quantities by value: `0.5` equals `500m`, and `1Gi` equals `1024Mi`. */
function areEqualQuantities(one: unknown, other: unknown): boolean {
  const [a, b] = [parseQuantity(one), parseQuantity(other)];
  return a !== undefined && b !== undefined && Math.abs(a - b) <= Math.abs(a) * 1e-9;
}
