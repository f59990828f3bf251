import { at, Fields, isMap, unionOfKeys, isDeepEqual } from '../../core/manifests/value';
import { RESERVED_LABELS } from '../../render/builtin/names';

/** The domains of keys that configure operators, besides the domain of the resource's API group. */
const OPERATOR_KEY_DOMAINS = ['cassandra.datastax.com', 'cdk8s-data', 'kueue.x-k8s.io', 'volcano.sh'];

/**
 * The fields on which no guarantee depends, by the kind of an operator's resource: `{ Cluster: ['description'] }`.
 * Their paths begin below `spec`. A patch may add them, or add items to their lists.
 */
export type FreeFields = Readonly<Record<string, readonly string[]>>;

/** The fields of all pod templates on which no guarantee depends. */
const FREE_POD_FIELDS = [
  'dnsConfig',
  'hostAliases',
  'imagePullPolicy',
  'imagePullSecrets',
  'priorityClassName',
  'runtimeClassName',
  'supplementalGroups',
  'tolerations',
];

/**
 * The lists of pod templates to which a patch may append items, with the field that identifies an item. A repeated one
 * would replace the first.
 */
const ITEM_KEY_BY_LIST: Readonly<Record<string, string>> = {
  containers: 'name',
  env: 'name',
  initContainers: 'name',
  volumeMounts: 'mountPath',
  volumes: 'name',
};

/** Fields that a patch may create to reach the free fields in them. */
const PARENT_OF_FREE_FIELDS = /^(\w*[mM]etadata|\w*[tT]emplate|pods?|podSet|deployment|service(Account)?)$/;

/**
 * Returns the paths of the fields in which two specs of a resource differ, such as `spec.instances`. Additions to free
 * fields are omitted. So are new labels and annotations, unless the operator or a selector of the library reads them.
 */
export function patchedFields(
  apiGroup: string,
  before: unknown,
  after: unknown,
  freeFields: readonly string[] = [],
): string[] {
  const freePaths = freeFields.map((field) => `spec.${field}`);
  const domains = [apiGroup.split('.').slice(-2).join('.'), ...OPERATOR_KEY_DOMAINS];
  const isFreeMetadataKey = (key: string) =>
    !RESERVED_LABELS.includes(key) && !domains.some((domain) => `.${key}`.includes(`.${domain}/`));

  function compare(previous: unknown, next: unknown, field: string, path: string): string[] {
    const takesAdditions = FREE_POD_FIELDS.includes(field) || freePaths.includes(path);
    if (previous === undefined && (takesAdditions || canCreateList(field, next))) return [];
    if (Array.isArray(previous) && Array.isArray(next)) {
      const mayGrow = takesAdditions || hasUniqueKeys(field, next);
      if (next.length < previous.length || (next.length > previous.length && !mayGrow)) return [path];
      return previous.flatMap((item, index) => compare(item, next[index], '', `${path}[${index}]`));
    }
    if (!isMap(next) || !isMap(previous ?? {})) return isDeepEqual(previous, next) ? [] : [path];
    const rendered: Fields = previous ?? {};
    const keys = unionOfKeys(rendered, next);
    if (field === 'labels' || field === 'annotations') {
      const isHarmless = (key: string) =>
        Object.hasOwn(rendered, key) ? isDeepEqual(rendered[key], next[key]) : isFreeMetadataKey(key);
      return keys.filter((key) => !isHarmless(key)).map((key) => childPath(path, key));
    }
    // other new maps can enable features, such as `cruiseControl: {}` of Strimzi
    const holdsFreeFields = PARENT_OF_FREE_FIELDS.test(field) || freePaths.some((free) => free.startsWith(`${path}.`));
    if (previous === undefined && !holdsFreeFields) return [path];
    return keys.flatMap((key) => compare(rendered[key], next[key], key, childPath(path, key)));
  }

  return compare(before, after, 'spec', 'spec');
}

/**
 * Whether a patch may create this list. It may not create `containers`, because operators merge that list into their
 * own containers.
 */
function canCreateList(field: string, list: unknown): boolean {
  return field !== 'containers' && Array.isArray(list) && hasUniqueKeys(field, list);
}

function hasUniqueKeys(field: string, list: unknown[]): boolean {
  if (!Object.hasOwn(ITEM_KEY_BY_LIST, field)) return false;
  const keys = list.map((item) => at(item, ITEM_KEY_BY_LIST[field]));
  return !keys.includes(undefined) && new Set(keys).size === keys.length;
}

function childPath(path: string, key: string): string {
  return /^\w+$/.test(key) ? `${path}.${key}` : `${path}['${key}']`;
}
