/*
 * The objects that select or scale the pods of holders: policies, Services, budgets and autoscalers.
 */

import { filterOnce, Holder, holdersOf, podSetOf } from './holders';
import { hasOnlySharedVolumes } from './own-fields';
import { onlyGrows, TieFinder } from './tie';
import { stringifyJson } from '../../../core/manifests/json-text';
import { formatObjectName, KubeObject, objectNameOf } from '../../../core/manifests/kube-object';
import { asMap, asMaps, at, isMap } from '../../../core/manifests/value';
import { selectorIndex, selectorMatches } from '../../../support/model/read/selectors';
import { totalReplicas } from '../../../support/model/system';
import { findCounterpart, objectsOfKind } from '../diff/lookup';
import { ManifestDiff } from '../diff/manifest-diff';
import { groupByKeys, memoize } from '../diff/memoize';
import { isHarmless } from '../harmless';
import { referencedObjectNames } from '../risk/touched-data';
import { inventoryOf, serversOf } from '../servers/servers';
import { BUDGET_KIND, budgetsSelecting } from '../workloads/budget';
import { findPodTemplate } from '../workloads/workload';

const NETWORK_POLICY = 'networking.k8s.io/NetworkPolicy';
const OTHER_POLICIES =
  /NetworkPolicy$|^security\.istio\.io\/(PeerAuthentication|AuthorizationPolicy)$|^networking\.istio\.io\/Sidecar$|^policy\.linkerd\.io\/Server$/;

/** A policy with a selector that can't be read counts for its whole namespace. */
function holdersUnderPolicy(policy: KubeObject, diff: ManifestDiff): readonly Holder[] {
  const holders = holdersOf(diff);
  if (/^(CiliumClusterwide|Global|(Baseline)?Admin|Cluster)/.test(policy.kind)) return holders.all;
  if (policy.apiVersion.includes('istio.io') && objectNameOf(policy).namespace === 'istio-system') return holders.all;
  const { podSelector, endpointSelector, selector, workloadSelector } = asMap(policy.spec);
  const found = podSelector ?? endpointSelector ?? selector ?? { matchLabels: at(workloadSelector, 'labels') };
  const isReadable = isMap(found) && !/"(k8s|any):|io\.kubernetes\.pod/.test(stringifyJson(found));
  return holders.selectedBy(isReadable ? found : {}, policy);
}

/** Returns the directions in which a NetworkPolicy refuses some connections. */
function restrictedDirections({ spec }: KubeObject): string[] {
  const types = at(spec, 'policyTypes') ?? ['Ingress', ...(asMaps(at(spec, 'egress')).length > 0 ? ['Egress'] : [])];
  return [types]
    .flat()
    .map((type) => String(type).toLowerCase())
    .filter((direction) => !asMaps(at(spec, direction)).some((rule) => Object.keys(rule).length === 0));
}

const isolatedDirections = memoize(
  (diff) =>
    new Map(
      [...groupByKeys(objectsOfKind(NETWORK_POLICY, diff.previous), restrictedDirections)].map(
        ([direction, policies]) => [
          direction,
          new Set([...new Set(policies.map((policy) => holdersUnderPolicy(policy, diff)))].flat()),
        ],
      ),
    ),
);

/** NetworkPolicies add up, so for pods that are already isolated a new one only admits more. */
const networkPolicy: TieFinder = (policy, { kind, before }, diff) => {
  if (!OTHER_POLICIES.test(kind)) return undefined;
  const admitsAnyAddress = /\/0"/.test(stringifyJson(at(policy, 'spec', 'ingress') ?? []));
  const onlyAdmits = kind.endsWith('NetworkPolicy') && !admitsAnyAddress;
  const directions = restrictedDirections(policy);
  const isOpen = (holder: Holder) => directions.some((one) => !isolatedDirections(diff).get(one)?.has(holder));
  const holders = holdersUnderPolicy(policy, diff);
  return {
    holders:
      !before && onlyAdmits && kind === NETWORK_POLICY ? filterOnce(holders, ['open', directions], isOpen) : holders,
    describe: (names) =>
      `it decides which connections the pods of ${names} have: check those to clients, other members, the operator, the API server, DNS and the backup store`,
    isHarmless: (field) => onlyAdmits && ['ingress', 'egress'].includes(field.path[1]) && onlyGrows(field),
  };
};

function holdersBehind(service: KubeObject, diff: ManifestDiff): readonly Holder[] {
  const selector = asMap(at(service, 'spec', 'selector'));
  return Object.keys(selector).length > 0 ? holdersOf(diff).selectedBy({ matchLabels: selector }, service) : [];
}

const countPods = memoize((holders: readonly Holder[]) => totalReplicas(holders.flatMap(({ pods }) => pods)));

/** A further Service is harmless if it stays inside the cluster, and can't lead a client to the wrong member. */
const service: TieFinder = (object, { kind, before, after }, diff) => {
  if (kind !== 'Service') return undefined;
  const holders = holdersBehind(object, diff);
  const { type = 'ClusterIP', externalIPs, clusterIP, ports, selector } = asMap(object.spec);
  const reachesRightPods =
    clusterIP === 'None' ||
    countPods(holders) === 1 ||
    asMaps(ports).every(({ name }) => /metrics|exporter|prom/.test(`${name} ${objectNameOf(object).name}`)) ||
    (holders.length === 1 && Object.keys(asMap(selector)).some((key) => /role|pod-name/i.test(key)));
  if (!before && type === 'ClusterIP' && !externalIPs && reachesRightPods) return undefined;
  return {
    holders,
    describe: (names) =>
      after
        ? `it leads to ${names}: check that clients reach the right member, and that no others can connect`
        : `clients can no longer reach ${names} under this name: check that none uses it`,
    isHarmless: (field) => isHarmless({ kind, after }, field),
  };
};

const route: TieFinder = (object, { before }, diff) => {
  if (before || !/^Ingress|Route$/.test(object.kind)) return undefined;
  const services = referencedObjectNames(object.spec).flatMap(
    (name) => inventoryOf(diff.next).findByName('Service', name, object) ?? [],
  );
  return {
    holders: services
      .flatMap((one) => holdersBehind(one, diff))
      .filter((one) => serversOf(one.object, diff.previous).length > 0),
    describe: (names) => `it opens ${names} to clients outside of the cluster: check that they must log in`,
  };
};

/** The Services of holders that begin to select the pods of another workload, by that workload. */
const joinedServices = memoize((diff) => {
  const select = selectorIndex(diff.changes.flatMap(({ after }) => (findPodTemplate(after) ? [podSetOf(after!)] : [])));
  const joined = objectsOfKind('Service', diff.previous).flatMap((previous) => {
    const holders = holdersBehind(previous, diff);
    const matchLabels = at(findCounterpart(previous, diff.next), 'spec', 'selector');
    if (holders.length === 0 || !matchLabels) return [];
    return select(objectNameOf(previous).namespace, { matchLabels }).flatMap(({ source }) => {
      const former = findCounterpart(source, diff.previous);
      const wasSelected = former && selectorMatches({ matchLabels: previous.spec.selector }, podSetOf(former).labels);
      return wasSelected ? [] : [{ source, service: previous, holders }];
    });
  });
  return groupByKeys(joined, ({ source }) => [formatObjectName(objectNameOf(source))]);
});

const joiningPods: TieFinder = (object, { after }, diff) => {
  if (object !== after || !findPodTemplate(object)) return undefined;
  const [joined] = joinedServices(diff).get(formatObjectName(objectNameOf(object))) ?? [];
  return (
    joined && {
      holders: joined.holders,
      describe: (names) =>
        `${formatObjectName(objectNameOf(joined.service))} sends the clients of ${names} to its pods too: give them other labels, unless they serve the same data`,
    }
  );
};

/** Other rules count the evictions of workloads. Kubernetes refuses to evict a pod that has two budgets. */
const budget: TieFinder = (object, { kind, before, after }, diff) => {
  if (kind !== BUDGET_KIND) return undefined;
  const allowsOne = Number(at(object, 'spec', 'maxUnavailable')) === 1;
  const isOnlyOne = ({ object: workload, isOpaque, pods }: Holder) =>
    !isOpaque &&
    budgetsSelecting(workload, diff.next).length === 1 &&
    (allowsOne || totalReplicas(pods) - Number(at(object, 'spec', 'minAvailable')) === 1);
  const holders = holdersOf(diff).selectedBy(at(object, 'spec', 'selector'), object);
  return {
    holders: holders.filter((one) => holdersOf(diff).find(one.object) && (before || !isOnlyOne(one))),
    describe: (names) =>
      after
        ? `it limits the evictions of ${names}: check that a drain can evict one pod, and that no other budget selects it`
        : `drains may then evict all pods of ${names} at once: keep it, unless another budget selects them`,
  };
};

const autoscaler: TieFinder = (object, { after }, diff) => {
  const target = at(object, 'spec', 'scaleTargetRef') ?? at(object, 'spec', 'targetRef');
  const isIdle = at(after, 'spec', 'updatePolicy', 'updateMode') === 'Off';
  if (object !== after || !/Autoscaler$|^ScaledObject$/.test(object.kind) || isIdle) return undefined;
  const { kind = 'Deployment', name } = asMap(target);
  const holders = holdersOf(diff);
  const named = holders.named(name, object).filter((one) => one.object.kind === kind && holders.find(one.object));
  return {
    holders: [...named, ...(kind === 'Deployment' ? [] : holders.prefixing(name, object))].filter(
      (one) => !hasOnlySharedVolumes(one.object, diff.previous),
    ),
    describe: (names) =>
      `it adds, removes or restarts pods of ${names} at any time: check that the data and its copies allow that`,
  };
};

export const SELECTORS: readonly TieFinder[] = [networkPolicy, service, route, joiningPods, budget, autoscaler];
