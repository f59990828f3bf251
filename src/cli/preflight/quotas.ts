/*
 * Checks the ResourceQuotas and LimitRanges of the namespaces.
 * Source: https://kubernetes.io/docs/concepts/policy/resource-quotas/
 *
 * Quotas with scopes are not judged, and the pods of CronJobs don't count.
 */

import { findApiResource } from './access';
import {
  findingsOrPassed,
  formatDistinctNames,
  objectReferences,
  PreflightCheck,
  PreflightFacts,
  PreflightFinding,
  unreadableFinding,
} from './finding';
import { initAndMainContainers, existingPods, RequiredPodSet, ManifestRequirements } from './requirements';
import { chooseFix } from './volumes';
import { formatMiBOrGiB } from '../../core/guarantees/words';
import { KubeObject, namespaceOf, objectNameOf } from '../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../core/manifests/value';
import { parseQuantity } from '../../render/builtin/quantity';
import { effectivePodRequest } from '../../support/cost/pods';
import { toLabels } from '../../support/model/read/selectors';
import { findDefaultStorageClass } from '../../support/model/read/storage';
import { qualifiedResourceName, valueOrUndefined } from '../cluster/lists';

/** A quota on one of these refuses each container that does not declare it. */
const MANDATORY_QUOTA_KEY = /^(?:(requests|limits)\.)?(cpu|memory)$/;
const STORAGE_QUOTA_KEY = /^(?:(.+)\.storageclass\.storage\.k8s\.io\/)?(requests\.storage|persistentvolumeclaims)$/;
const COMPUTE_QUOTA_KEY = /^(?:(requests|limits)\.(.+)|(cpu|memory|ephemeral-storage))$/;

/** The new pods and claims of a namespace. Those of an earlier apply are in the quota's usage already. */
interface Additions {
  readonly pods: readonly { readonly spec: Fields; readonly newPodCount: number }[];
  readonly claims: readonly Fields[];
}

export const checkQuotas: PreflightCheck = (requirements, facts) => {
  const names: string[] = [];
  const findings = [...facts.namespaces].flatMap(([namespace, { quotas, limitRanges }]): PreflightFinding[] => {
    if ('failure' in quotas) return [unreadableFinding(`the ResourceQuotas of ${namespace}`, quotas)];
    if ('failure' in limitRanges) return [unreadableFinding(`the LimitRanges of ${namespace}`, limitRanges)];
    const afterApply = (kind: string, existing: readonly KubeObject[]) =>
      withDeclared(existing, requirements.inventory.ofKind(kind), namespace);
    const [allQuotas, ranges] = [
      afterApply('ResourceQuota', quotas.value),
      afterApply('LimitRange', limitRanges.value),
    ];
    const limits = ranges.flatMap(({ spec }) => asMaps(spec?.limits)).filter(({ type }) => type === 'Container');
    const sets = requirements.podSets
      .filter((pods) => pods.namespace === namespace)
      .map((pods) => ({ ...pods, spec: withLimitRangeDefaults(pods.spec, limits) }));
    names.push(...[...allQuotas, ...ranges].map((one) => objectNameOf(one).name));
    return [
      ...allQuotas.flatMap((quota) => quotaFindings(quota, sets, requirements, facts)),
      ...limitRangeFindings(limits, sets),
    ];
  });
  return findingsOrPassed(findings, names.length > 0 ? `within ${formatDistinctNames(names)}` : 'none');
};

/**
 * Returns the existing objects as they are after the apply, because the manifests may change or add a quota or a
 * LimitRange.
 */
function withDeclared(
  existing: readonly KubeObject[],
  declared: readonly KubeObject[],
  namespace: string,
): KubeObject[] {
  const byName = new Map(existing.map((one) => [objectNameOf(one).name, one]));
  for (const one of declared.filter((object) => namespaceOf(object) === namespace)) {
    byName.set(objectNameOf(one).name, { ...one, status: byName.get(objectNameOf(one).name)?.status });
  }
  return [...byName.values()];
}

function mapContainerResources(spec: Fields, change: (resources: Fields) => Fields): Fields {
  const changed = (containers: unknown) =>
    asMaps(containers).map((one) => ({ ...one, resources: change(asMap(one.resources)) }));
  return { ...spec, initContainers: changed(spec.initContainers), containers: changed(spec.containers) };
}

/**
 * Returns the pod spec with the default requests and limits of the LimitRanges. A container's own limit is the default
 * of its request, before that of a LimitRange.
 */
function withLimitRangeDefaults(spec: Fields, limits: readonly Fields[]): Fields {
  const [defaults, defaultRequests] = ['default', 'defaultRequest'].map((key) =>
    toLabels(...limits.map((limit) => limit[key])),
  );
  return mapContainerResources(spec, (resources) => ({
    limits: { ...defaults, ...asMap(resources.limits) },
    requests: { ...defaults, ...defaultRequests, ...asMap(resources.limits), ...asMap(resources.requests) },
  }));
}

function quotaFindings(
  quota: KubeObject,
  sets: readonly RequiredPodSet[],
  requirements: ManifestRequirements,
  facts: PreflightFacts,
): PreflightFinding[] {
  const name = `the ResourceQuota ${objectNameOf(quota).name}`;
  if (quota.spec?.scopes || quota.spec?.scopeSelector) {
    return [{ outcome: 'unknown', text: `${name} has scopes, which are not judged` }];
  }
  const additions = newPodsAndClaims(namespaceOf(quota), sets, requirements, facts);
  const hard = Object.entries(asMap(quota.spec?.hard));
  const undeclared = hard.flatMap(([key]): PreflightFinding[] => {
    const [, bound = 'requests', resource] = MANDATORY_QUOTA_KEY.exec(key) ?? [];
    const lacks = ({ spec }: RequiredPodSet) =>
      initAndMainContainers(spec).some(({ resources }) => resources[bound][resource] === undefined);
    const lacking =
      resource === undefined ? [] : sets.filter((pods) => (pods.hasCompleteSpec || pods.startsOnApply) && lacks(pods));
    if (lacking.length === 0) return [];
    const objects = objectReferences(...lacking.map(({ source }) => source));
    const fix = 'write containerLimits: {} in the platform, and resources in your own containers';
    return [{ outcome: 'failed', text: `${name} refuses containers without ${bound}.${resource}`, objects, fix }];
  });
  const exceeded = hard.flatMap(([key, limit]) => {
    const added = addedQuotaUsage(key, additions, facts);
    // it is not known which other objects exist already, so only their whole number is compared
    const used = added === undefined ? 0 : (parseQuantity(at(quota, 'status', 'used', key)) ?? 0);
    const needed = added ?? countObjectsForQuota(key, namespaceOf(quota), requirements, facts);
    const free = (parseQuantity(limit) ?? Infinity) - used;
    const formatAmount = (amount: number) =>
      /memory|storage$/.test(key) ? formatMiBOrGiB(amount) : Number(amount.toFixed(3));
    return needed > 0 && needed - free > 1e-6
      ? [`${formatAmount(Math.max(0, free))} of ${key} left, but the manifests need ${formatAmount(needed)}`]
      : [];
  });
  const fix = chooseFix(
    sets.map(({ source }) => source),
    facts,
    {
      withData: 'raise the quota, or lower resources; keep the members and volumes that exist',
      firstInstall: 'raise the quota, or lower replicas, resources or storage',
    },
  );
  return [
    ...undeclared,
    ...exceeded.map((lack): PreflightFinding => ({ outcome: 'failed', text: `${name} has ${lack}`, fix })),
  ];
}

function newPodsAndClaims(
  namespace: string,
  sets: readonly RequiredPodSet[],
  { inventory }: ManifestRequirements,
  facts: PreflightFacts,
): Additions {
  const namespaceFacts = facts.namespaces.get(namespace);
  const claimNames = (valueOrUndefined(namespaceFacts?.claims) ?? []).map((claim) => objectNameOf(claim).name);
  const starting = sets
    .filter(({ startsOnApply }) => startsOnApply)
    .map((pods) => ({
      ...pods,
      newPodCount: Math.max(0, pods.replicas - existingPods(pods, valueOrUndefined(namespaceFacts?.pods) ?? []).length),
    }));
  // claims outlive their pods, and are created before them
  const podClaims = starting.flatMap(({ source, claims, replicas, newPodCount }) => {
    const existingCount = claimNames.filter((name) =>
      name.replace(/-\d+$/, '').endsWith(objectNameOf(source).name),
    ).length;
    const missing = Math.min(newPodCount, Math.max(0, replicas - Math.floor(existingCount / claims.length)));
    return claims.flatMap((claim) => Array.from({ length: missing }, () => claim));
  });
  const standaloneClaims = inventory
    .ofKind('PersistentVolumeClaim')
    .filter((claim) => namespaceOf(claim) === namespace && !claimNames.includes(objectNameOf(claim).name));
  return { pods: starting, claims: [...podClaims, ...standaloneClaims.map(({ spec }) => asMap(spec))] };
}

function total(amounts: readonly (number | undefined)[]): number {
  return amounts.reduce<number>((sum, amount) => sum + (amount ?? 0), 0);
}

/** Returns how much the new pods and PVCs add to a key of a quota, or undefined if the key counts other objects. */
function addedQuotaUsage(
  key: string,
  { pods, claims }: Additions,
  { storageClasses }: PreflightFacts,
): number | undefined {
  if (key === 'pods' || key === 'count/pods') return total(pods.map(({ newPodCount }) => newPodCount));
  const [, storageClass, measure] = STORAGE_QUOTA_KEY.exec(key) ?? [];
  if (measure !== undefined) {
    const defaultClass = findDefaultStorageClass(valueOrUndefined(storageClasses) ?? [])?.metadata.name;
    const counted = claims.filter(
      ({ storageClassName = defaultClass }) => (storageClass ?? storageClassName) === storageClassName,
    );
    return measure === 'requests.storage'
      ? total(counted.map((claim) => parseQuantity(at(claim, 'resources', 'requests', 'storage'))))
      : counted.length;
  }
  const [, bound, prefixed, plain] = COMPUTE_QUOTA_KEY.exec(key) ?? [];
  if ((prefixed ?? plain) === undefined) return undefined;
  const measured = (spec: Fields) =>
    bound === 'limits' ? mapContainerResources(spec, ({ limits }) => ({ limits })) : spec;
  return total(
    pods.map(({ spec, newPodCount }) => newPodCount * (effectivePodRequest(measured(spec), prefixed ?? plain) ?? 0)),
  );
}

function countObjectsForQuota(
  key: string,
  namespace: string,
  { inventory }: ManifestRequirements,
  { resources }: PreflightFacts,
): number {
  return inventory.objects.filter((object) => {
    const resource = findApiResource(object, resources);
    return (
      resource && namespaceOf(object) === namespace && qualifiedResourceName(resource) === key.replace(/^count\//, '')
    );
  }).length;
}

function limitRangeFindings(limits: readonly Fields[], sets: readonly RequiredPodSet[]): PreflightFinding[] {
  const bounds = limits.flatMap(({ max, min }) => [
    ...Object.entries(asMap(max)).map(([resource, value]) => ({ resource, value, sign: 1, words: 'at most' })),
    ...Object.entries(asMap(min)).map(([resource, value]) => ({ resource, value, sign: -1, words: 'at least' })),
  ]);
  return bounds.flatMap(({ resource, value, sign, words }): PreflightFinding[] => {
    const isBeyond = (amount: unknown) => sign * (parseQuantity(amount) ?? NaN) > sign * (parseQuantity(value) ?? NaN);
    const refused = sets.filter(({ spec }) =>
      initAndMainContainers(spec).some(
        ({ resources }) => isBeyond(resources.requests[resource]) || isBeyond(resources.limits[resource]),
      ),
    );
    if (refused.length === 0) return [];
    const objects = objectReferences(...refused.map(({ source }) => source));
    return [
      {
        outcome: 'failed',
        text: `a LimitRange allows ${words} ${value} of ${resource} for a container`,
        objects,
        fix: 'change resources, or the LimitRange',
      },
    ];
  });
}
