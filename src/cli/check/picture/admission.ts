/*
 * The objects that decide whether and how the pods and volumes of a namespace or a cluster are created.
 */

import { filterOnce, Holder, holdersOf } from './holders';
import { TieFinder } from './tie';
import { containersOf, podOf } from './volumes';
import { ACTING_METADATA } from '../../../catalogue/data-risks';
import { stringifyJson } from '../../../core/manifests/json-text';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { asMap, asMaps, at, Fields } from '../../../core/manifests/value';
import { selectorIndex, selectorMatches, toLabels } from '../../../support/model/read/selectors';
import { isDefaultStorageClass } from '../../../support/model/read/storage';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { isHarmless } from '../harmless';
import { inventoryOf } from '../servers/servers';

const describeRefusal = (names: string) =>
  `it can refuse or change the pods and volumes of ${names}, which shows only when they are next created: check that they still start`;

/** Returns the holders that a LimitRange acts on. One with only defaults spares the containers that have their own. */
function holdersInRange(range: KubeObject, holders: readonly Holder[]): readonly Holder[] {
  const limits = asMaps(at(range, 'spec', 'limits'));
  if (limits.some(({ min, max, maxLimitRequestRatio }) => min || max || maxLimitRequestRatio)) return holders;
  const defaults = limits.flatMap((limit) =>
    Object.entries({ default: 'limits', defaultRequest: 'requests' }).flatMap(([key, field]) =>
      Object.keys(asMap(limit[key])).map((name) => [field, name]),
    ),
  );
  const lacksOne = (container: Fields) => defaults.some((path) => at(container, 'resources', ...path) === undefined);
  return filterOnce(holders, ['defaults', defaults], (one) => one.isOpaque || containersOf(one.object).some(lacksOne));
}

const namespaceLimit: TieFinder = (object, { kind, after }, diff) => {
  if (object !== after || !['ResourceQuota', 'LimitRange'].includes(kind)) return undefined;
  const holders = holdersOf(diff).inNamespaceOf(object);
  return {
    holders: kind === 'ResourceQuota' ? holders : holdersInRange(object, holders),
    describe: describeRefusal,
    isHarmless: (field) => isHarmless({ kind, after }, field),
  };
};

/** A namespace may have existed without a manifest. */
const namespace: TieFinder = (object, { kind, before }, diff) => {
  if (kind !== 'Namespace' || before) return undefined;
  const { name, labels, annotations } = object.metadata;
  if (!Object.keys(toLabels(labels, annotations)).some((key) => ACTING_METADATA.test(key))) return undefined;
  const inside = { apiVersion: 'v1', kind: 'Pod', metadata: { namespace: name } };
  return { holders: holdersOf(diff).inNamespaceOf(inside), describe: describeRefusal };
};

/** The resources of which holders consist, as the rules of webhooks and policies name them. */
const PARTS =
  /"(\*|pods?|statefulsets?|deployments?|persistentvolume(claim)?s?|secrets?|services?|endpoints|leases?|configmaps?)(\/[\w*]+)?"/i;

/** Returns a function that finds the holders in the namespaces that a selector matches. */
const selectorOfNamespaces = memoize((diff) => {
  const byNamespace = groupByKeys(holdersOf(diff).all, ({ place }) => [objectNameOf(place).namespace ?? '']);
  const holdersBySource = new Map([...byNamespace.values()].map((holders) => [holders[0].place, holders]));
  const select = selectorIndex(
    [...holdersBySource.keys()].map((source) => {
      const name = objectNameOf(source).namespace;
      const labels = at(inventoryOf(diff.next).findByName('Namespace', name, source), 'metadata', 'labels');
      return { source, replicas: 1, labels: toLabels(labels, { 'kubernetes.io/metadata.name': name }) };
    }),
  );
  return (selector: unknown) => select(undefined, selector).flatMap(({ source }) => holdersBySource.get(source)!);
});

/** Returns the holders in the scope of webhooks, or of the `matchConstraints` and `matchResources` of a policy. */
function holdersInScopes(scopes: readonly Fields[], diff: ManifestDiff): readonly Holder[] {
  const matchers = scopes.map(({ rules, resourceRules, namespaceSelector = {}, objectSelector = {} }) => {
    const groups = asMaps(rules ?? resourceRules ?? [{ apiGroups: ['*'], resources: ['*'] }]);
    const matchesParts = groups.some(
      ({ apiGroups, resources }) =>
        /"(\*|apps|coordination[^"]*|)"/.test(stringifyJson(apiGroups ?? [''])) &&
        PARTS.test(stringifyJson(resources ?? [])),
    );
    // undefined stands for all
    const apiGroups = matchesParts ? undefined : groups.flatMap((group) => group.apiGroups);
    return { apiGroups, namespaceSelector, objectSelector };
  });
  return holdersOf(diff).once(['scopes', matchers], () =>
    matchers.flatMap(({ apiGroups, namespaceSelector, objectSelector }) =>
      selectorOfNamespaces(diff)(namespaceSelector).filter(
        ({ object, pods }) =>
          (apiGroups?.includes(object.apiVersion.split('/')[0]) ?? true) &&
          pods.some((set) => selectorMatches(objectSelector, set.labels)),
      ),
    ),
  );
}

const admission: TieFinder = (object, { kind, before, after }, diff) => {
  if (object !== after) return undefined;
  const spec = asMap(object.spec);
  const tie = (holders: readonly Holder[]) => ({ holders, describe: describeRefusal });
  if (kind.endsWith('WebhookConfiguration')) {
    const acting = asMaps(object.webhooks).filter((one) => kind.includes('Mutating') || one.failurePolicy !== 'Ignore');
    return before ? undefined : tie(holdersInScopes(acting, diff));
  }
  if (kind.endsWith('AdmissionPolicyBinding') && [spec.validationActions ?? 'Deny'].flat().includes('Deny')) {
    const policy = inventoryOf(diff.next).findByName(kind.replace(/Binding$/, ''), spec.policyName, object);
    return tie(holdersInScopes([{ ...at(policy, 'spec', 'matchConstraints'), ...spec.matchResources }], diff));
  }
  if (!/kyverno\.io\/\w*Policy$|^(constraints|mutations)\.gatekeeper\.sh\//.test(kind)) return undefined;
  const text = stringifyJson(spec);
  const enforces = kind.includes('gatekeeper') ? !/"(dryrun|warn)"/.test(text) : /"(enforce|deny)"/i.test(text);
  if (!enforces || (/"(kinds|resources)":\[/.test(text) && !PARTS.test(text))) return undefined;
  return tie(object.kind === 'Policy' ? holdersOf(diff).inNamespaceOf(object) : holdersOf(diff).all);
};

const clusterDefault: TieFinder = (object, { before }, diff) => {
  if (before || !(isDefaultStorageClass(object) || object.globalDefault === true)) return undefined;
  return {
    holders: holdersOf(diff).all,
    describe: (names) =>
      `it becomes the default, also for new pods and volumes of ${names}: check that they name their own class`,
  };
};

/** Pods without a class have the priority 0. */
const preemption: TieFinder = (object, { before, after }, diff) => {
  const classOf = (workload: KubeObject) =>
    inventoryOf(diff.next).findByName('scheduling.k8s.io/PriorityClass', podOf(workload).priorityClassName, workload);
  const priority = object === after ? classOf(object) : undefined;
  if (!priority || priority.preemptionPolicy === 'Never' || (before && classOf(before) === priority)) return undefined;
  const holders = holdersOf(diff);
  if (holders.find(before)) return undefined;
  return {
    holders: filterOnce(
      holders.all,
      ['below', priority.value],
      (one) => (classOf(one.object)?.value ?? 0) < priority.value,
    ),
    describe: (names) =>
      `its pods may preempt those of ${names}: give these a higher priority, or write preemptionPolicy: Never`,
  };
};

export const ADMISSION: readonly TieFinder[] = [namespaceLimit, namespace, admission, clusterDefault, preemption];
