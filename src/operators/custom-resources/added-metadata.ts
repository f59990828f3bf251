import { Fields, isMap, keysOf, same } from '../../core/manifests/value';
import { OWN_LABELS } from '../../render/builtin/names';

/** The domains of keys that configure operators, besides the domain of the resource's API group. */
const READ_BY_OPERATORS = ['cassandra.datastax.com', 'cdk8s-data', 'kueue.x-k8s.io', 'volcano.sh'];

/** Fields that a patch may create to reach the labels and annotations in them. */
const METADATA_HOLDERS = /^(\w*[mM]etadata|\w*[tT]emplate|pods?|podSet|deployment|service(Account)?)$/;

/** Whether the spec of a resource is unchanged, apart from new labels and annotations that neither its operator nor a selector of the library reads. */
export function addsOnlyMetadata(apiGroup: string, before: unknown, after: unknown): boolean {
  const domains = [apiGroup.split('.').slice(-2).join('.'), ...READ_BY_OPERATORS];
  const isFree = (key: string) =>
    !OWN_LABELS.includes(key) && !domains.some((domain) => `.${key}`.includes(`.${domain}/`));

  function isHarmless(was: unknown, is: unknown, field: string): boolean {
    if (Array.isArray(was) && Array.isArray(is)) {
      return was.length === is.length && was.every((item, at) => isHarmless(item, is[at], ''));
    }
    if (!isMap(is) || !isMap(was ?? {})) return same(was, is);
    const rendered: Fields = was ?? {};
    const keys = keysOf(rendered, is);
    if (field === 'labels' || field === 'annotations') {
      return keys.every((key) => (Object.hasOwn(rendered, key) ? same(rendered[key], is[key]) : isFree(key)));
    }
    // other new maps can enable features, such as `kafkaExporter: {}` of Strimzi
    if (was === undefined && !METADATA_HOLDERS.test(field)) return false;
    return keys.every((key) => isHarmless(rendered[key], is[key], key));
  }

  return isHarmless(before, after, 'spec');
}
