/*
 * The objects that decide whether and how the pods and volumes of a namespace or a cluster are created.
 */

import { Holder, holdersOf } from './holders';
import { TieFinder } from './tie';
import { containersOf, podOf } from './volumes';
import { ACTING_METADATA } from '../../../catalogue/data-risks';
import { stringifyJson } from '../../../core/manifests/json-text';
import { KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { asMap, asMaps, at, Fields } from '../../../core/manifests/value';
import { selectorMatches, toLabels } from '../../../support/model/read/selectors';
import { isDefaultStorageClass } from '../../../support/model/read/storage';
import { ManifestDiff } from '../diff/manifest-diff';
import { isHarmless } from '../harmless';
import { inventoryOf } from '../servers/servers';

const describeRefusal = (names: string) =>
  `it can refuse or change the pods and volumes of ${names}, which shows only when they are next created: check that they still start`;

/** Whether a LimitRange has only defaults, which no container of the holder gets. */
function hasOwnResources({ object, isOpaque }: Holder, range: KubeObject): boolean {
  const isOverridden = (limit: Fields, container: Fields) =>
    Object.entries({ default: 'limits', defaultRequest: 'requests' }).every(([key, field]) =>
      Object.keys(asMap(limit[key])).every((name) => at(container, 'resources', field, name) !== undefined),
    );
  return (
    !isOpaque &&
    asMaps(at(range, 'spec', 'limits')).every(
      (limit) =>
        !(limit.min || limit.max || limit.maxLimitRequestRatio) &&
        containersOf(object).every((container) => isOverridden(limit, container)),
    )
  );
}

const namespaceLimit: TieFinder = (object, { kind, after }, diff) => {
  if (object !== after || !['ResourceQuota', 'LimitRange'].includes(kind)) return undefined;
  const holders = holdersOf(diff).inNamespaceOf(object);
  return {
    holders: holders.filter((holder) => kind === 'ResourceQuota' || !hasOwnResources(holder, object)),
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

/** Returns the holders in the scope of a webhook, or of the `matchConstraints` or `matchResources` of a policy. */
function holdersInScope(scope: Fields, diff: ManifestDiff): Holder[] {
  const { rules, resourceRules, namespaceSelector = {}, objectSelector = {} } = scope;
  const groups = asMaps(rules ?? resourceRules ?? [{ apiGroups: ['*'], resources: ['*'] }]);
  const matchesParts = groups.some(
    ({ apiGroups, resources }) =>
      /"(\*|apps|coordination[^"]*|)"/.test(stringifyJson(apiGroups ?? [''])) &&
      PARTS.test(stringifyJson(resources ?? [])),
  );
  return holdersOf(diff).all.filter(({ object, place, pods }) => {
    const name = objectNameOf(place).namespace;
    const labels = at(inventoryOf(diff.next).findByName('Namespace', name, place), 'metadata', 'labels');
    return (
      (matchesParts || groups.some(({ apiGroups }) => [apiGroups].flat().includes(object.apiVersion.split('/')[0]))) &&
      selectorMatches(namespaceSelector, toLabels(labels, { 'kubernetes.io/metadata.name': name })) &&
      pods.some((set) => selectorMatches(objectSelector, set.labels))
    );
  });
}

const admission: TieFinder = (object, { kind, before, after }, diff) => {
  if (object !== after) return undefined;
  const spec = asMap(object.spec);
  const tie = (holders: readonly Holder[]) => ({ holders, describe: describeRefusal });
  if (kind.endsWith('WebhookConfiguration')) {
    const acting = asMaps(object.webhooks).filter((one) => kind.includes('Mutating') || one.failurePolicy !== 'Ignore');
    return before ? undefined : tie(acting.flatMap((webhook) => holdersInScope(webhook, diff)));
  }
  if (kind.endsWith('AdmissionPolicyBinding') && [spec.validationActions ?? 'Deny'].flat().includes('Deny')) {
    const policy = inventoryOf(diff.next).findByName(kind.replace(/Binding$/, ''), spec.policyName, object);
    return tie(holdersInScope({ ...at(policy, 'spec', 'matchConstraints'), ...spec.matchResources }, diff));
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
    holders: holders.all.filter((holder) => (classOf(holder.object)?.value ?? 0) < priority.value),
    describe: (names) =>
      `its pods may preempt those of ${names}: give these a higher priority, or write preemptionPolicy: Never`,
  };
};

export const ADMISSION: readonly TieFinder[] = [namespaceLimit, namespace, admission, clusterDefault, preemption];
