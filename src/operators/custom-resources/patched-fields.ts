import { Fields, isMap, keysOf, same } from '../../core/manifests/value';
import { OWN_LABELS } from '../../render/builtin/names';

/** The domains of keys that configure operators, besides the domain of the resource's API group. */
const READ_BY_OPERATORS = ['cassandra.datastax.com', 'cdk8s-data', 'kueue.x-k8s.io', 'volcano.sh'];

/** Fields that a patch may create to reach the labels and annotations in them. */
const METADATA_HOLDERS = /^(\w*[mM]etadata|\w*[tT]emplate|pods?|podSet|deployment|service(Account)?)$/;

/**
 * Returns the paths of the fields in which two specs of a resource differ, such as `spec.description`. New labels and
 * annotations are omitted, unless the operator or a selector of the library reads them.
 */
export function patchedFields(apiGroup: string, before: unknown, after: unknown): string[] {
  const domains = [apiGroup.split('.').slice(-2).join('.'), ...READ_BY_OPERATORS];
  const isFree = (key: string) =>
    !OWN_LABELS.includes(key) && !domains.some((domain) => `.${key}`.includes(`.${domain}/`));

  function compare(was: unknown, is: unknown, field: string, path: string): string[] {
    if (Array.isArray(was) && Array.isArray(is)) {
      if (was.length !== is.length) return [path];
      return was.flatMap((item, at) => compare(item, is[at], '', `${path}[${at}]`));
    }
    if (!isMap(is) || !isMap(was ?? {})) return same(was, is) ? [] : [path];
    const rendered: Fields = was ?? {};
    const keys = keysOf(rendered, is);
    if (field === 'labels' || field === 'annotations') {
      const isHarmless = (key: string) => (Object.hasOwn(rendered, key) ? same(rendered[key], is[key]) : isFree(key));
      return keys.filter((key) => !isHarmless(key)).map((key) => childPath(path, key));
    }
    // other new maps can enable features, such as `kafkaExporter: {}` of Strimzi
    if (was === undefined && !METADATA_HOLDERS.test(field)) return [path];
    return keys.flatMap((key) => compare(rendered[key], is[key], key, childPath(path, key)));
  }

  return compare(before, after, 'spec', 'spec');
}

function childPath(path: string, key: string): string {
  return /^\w+$/.test(key) ? `${path}.${key}` : `${path}['${key}']`;
}
