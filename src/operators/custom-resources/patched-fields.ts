import { at, Fields, isMap, keysOf, same } from '../../core/manifests/value';
import { OWN_LABELS } from '../../render/builtin/names';

/** The domains of keys that configure operators, besides the domain of the resource's API group. */
const READ_BY_OPERATORS = ['cassandra.datastax.com', 'cdk8s-data', 'kueue.x-k8s.io', 'volcano.sh'];

/**
 * The fields on which no guarantee depends, by the kind of an operator's resource: `{ Cluster: ['description'] }`. Their paths begin below `spec`.
 * A patch may add them, or add items to their lists.
 */
export type FreeFields = Readonly<Record<string, readonly string[]>>;

/** Such fields of all pod templates. */
const FREE_IN_PODS = [
  'dnsConfig',
  'hostAliases',
  'imagePullPolicy',
  'imagePullSecrets',
  'priorityClassName',
  'runtimeClassName',
  'supplementalGroups',
  'tolerations',
];

/** The lists of pod templates to which a patch may append items, with the field that identifies an item. A repeated one would replace the first. */
const KEYS_OF_LISTS: Readonly<Record<string, string>> = {
  containers: 'name',
  env: 'name',
  initContainers: 'name',
  volumeMounts: 'mountPath',
  volumes: 'name',
};

/** Fields that a patch may create to reach the free fields in them. */
const HOLDERS = /^(\w*[mM]etadata|\w*[tT]emplate|pods?|podSet|deployment|service(Account)?)$/;

/**
 * Returns the paths of the fields in which two specs of a resource differ, such as `spec.instances`. Additions to free fields are omitted. So are
 * new labels and annotations, unless the operator or a selector of the library reads them.
 */
export function patchedFields(
  apiGroup: string,
  before: unknown,
  after: unknown,
  freeFields: readonly string[] = [],
): string[] {
  const freePaths = freeFields.map((field) => `spec.${field}`);
  const domains = [apiGroup.split('.').slice(-2).join('.'), ...READ_BY_OPERATORS];
  const isFree = (key: string) =>
    !OWN_LABELS.includes(key) && !domains.some((domain) => `.${key}`.includes(`.${domain}/`));

  function compare(was: unknown, is: unknown, field: string, path: string): string[] {
    const takesAdditions = FREE_IN_PODS.includes(field) || freePaths.includes(path);
    if (was === undefined && (takesAdditions || isNewList(field, is))) return [];
    if (Array.isArray(was) && Array.isArray(is)) {
      const mayGrow = takesAdditions || hasUniqueKeys(field, is);
      if (is.length < was.length || (is.length > was.length && !mayGrow)) return [path];
      return was.flatMap((item, index) => compare(item, is[index], '', `${path}[${index}]`));
    }
    if (!isMap(is) || !isMap(was ?? {})) return same(was, is) ? [] : [path];
    const rendered: Fields = was ?? {};
    const keys = keysOf(rendered, is);
    if (field === 'labels' || field === 'annotations') {
      const isHarmless = (key: string) => (Object.hasOwn(rendered, key) ? same(rendered[key], is[key]) : isFree(key));
      return keys.filter((key) => !isHarmless(key)).map((key) => childPath(path, key));
    }
    // other new maps can enable features, such as `cruiseControl: {}` of Strimzi
    const holdsFreeFields = HOLDERS.test(field) || freePaths.some((free) => free.startsWith(`${path}.`));
    if (was === undefined && !holdsFreeFields) return [path];
    return keys.flatMap((key) => compare(rendered[key], is[key], key, childPath(path, key)));
  }

  return compare(before, after, 'spec', 'spec');
}

/** Operators merge a new list of containers into their own containers. */
function isNewList(field: string, list: unknown): boolean {
  return field !== 'containers' && Array.isArray(list) && hasUniqueKeys(field, list);
}

function hasUniqueKeys(field: string, list: unknown[]): boolean {
  if (!Object.hasOwn(KEYS_OF_LISTS, field)) return false;
  const keys = list.map((item) => at(item, KEYS_OF_LISTS[field]));
  return !keys.includes(undefined) && new Set(keys).size === keys.length;
}

function childPath(path: string, key: string): string {
  return /^\w+$/.test(key) ? `${path}.${key}` : `${path}['${key}']`;
}
