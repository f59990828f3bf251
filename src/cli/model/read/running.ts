/*
 * Matches the Pods of an export with the members of a system.
 */

import { readDeclaredGuarantees } from './declared-guarantees';
import { zoneOfNode } from './zones';
import { KubeObject, labelOf, objectNameOf } from '../../../core/manifests/kube-object';
import { groupByKeys, memoize } from '../../../core/manifests/lookups';
import { at, asMaps, scalarText } from '../../../core/manifests/value';
import { ZONE_LABEL } from '../../../core/platform/site';
import { RunningPod } from '../../../support/model/live';
import {
  hasEnded,
  isBeingDeleted,
  isExported,
  isNodeLost,
  isConditionTrue,
  resourceHealth,
} from '../../../support/model/read/health';
import { Inventory } from '../../../support/model/read/inventory';
import {
  namespacedIndexKeys,
  toLabels,
  lookUpInNamespaceOf,
  selectorIndex,
} from '../../../support/model/read/selectors';
import { MemberPod, Pool, System } from '../../../support/model/system';
import { PodPositions } from '../judge/placement';

/** The zone of a node without a zone label. */
const NO_ZONE = 'unknown';

const NAME_COLLATOR = new Intl.Collator('en', { numeric: true });

/**
 * Returns the StatefulSet or Deployment that a pod belongs to, as `StatefulSet db`. An operator's own pods count as a
 * StatefulSet.
 */
function workloadKeys(pod: KubeObject): string[] {
  const { name } = objectNameOf(pod);
  const [owner] = asMaps(at(pod, 'metadata', 'ownerReferences'));
  if (owner?.kind === 'ReplicaSet') return [`Deployment ${String(owner.name).replace(/-\w+$/, '')}`];
  const numbered = /-\d+$/.test(name) ? [`StatefulSet ${name.replace(/-\d+$/, '')}`] : [];
  return owner ? numbered : [...numbered, `Deployment ${name.replace(/-\w+-\w+$/, '')}`];
}

/** The Pods that no Job owns. The pods of an operator's Jobs have the labels of members, but are no members. */
const nonJobPods = memoize((inventory: Inventory) =>
  inventory.ofKind('Pod').filter((pod) => asMaps(at(pod, 'metadata', 'ownerReferences'))[0]?.kind !== 'Job'),
);

const podsByWorkload = memoize((inventory: Inventory) =>
  groupByKeys(nonJobPods(inventory), (pod) => workloadKeys(pod).flatMap((key) => namespacedIndexKeys(pod, key))),
);

const podsByLabels = memoize((inventory: Inventory) =>
  selectorIndex(
    nonJobPods(inventory).map((source) => ({ source, replicas: 1, labels: toLabels(source.metadata.labels) })),
  ),
);

/**
 * Returns the pods of a StatefulSet or Deployment. Evicted pods of a Deployment stay in the API server after they are
 * replaced.
 */
export function podsOfWorkload(
  workload: KubeObject,
  inventory: Inventory,
  kind: string = workload.kind,
  name: string = objectNameOf(workload).name,
): KubeObject[] {
  const pods = lookUpInNamespaceOf(podsByWorkload(inventory), `${kind} ${name}`, workload).flat();
  return kind === 'Deployment' ? pods.filter((pod) => !hasEnded(pod)) : pods;
}

/** Returns the Pods of a pool. Most operators name them after the pool; otherwise they are found by their labels. */
function podsOfPool({ source, name, labels, demand }: Pool, inventory: Inventory): KubeObject[] {
  if (!demand) return podsOfWorkload(source, inventory);
  const named = ['StatefulSet', 'Deployment']
    .map((kind) => podsOfWorkload(source, inventory, kind, name))
    .find((pods) => pods.length > 0);
  if (named || Object.keys(labels).length === 0) return named ?? [];
  return podsByLabels(inventory)(objectNameOf(source).namespace, { matchLabels: labels }).map((pod) => pod.source);
}

/**
 * Whether a Pod is Ready, is not being deleted, and has a working node. A Pod without a status counts as Ready: it was
 * written by hand, to describe a placement.
 */
export function isPodReady(pod: KubeObject, inventory: Inventory): boolean {
  if (pod.status === undefined) return true;
  return isConditionTrue(pod, 'Ready') && !isBeingDeleted(pod) && !isNodeLost(findNodeOfPod(pod, inventory));
}

export function findNodeOfPod(pod: KubeObject, inventory: Inventory): KubeObject | undefined {
  return inventory.findByName('Node', at(pod, 'spec', 'nodeName'), pod);
}

/**
 * Returns an object or undefined for each member of a pool. During a rollout or a scale-in, a pool has more pods than
 * members.
 */
function assignPodsToMembers(
  pool: Pool,
  pods: readonly KubeObject[],
  inventory: Inventory,
): (KubeObject | undefined)[] {
  if (pool.source.kind === 'StatefulSet') {
    const byName = new Map(pods.map((pod) => [objectNameOf(pod).name, pod]));
    return Array.from({ length: pool.replicas }, (_, i) => byName.get(`${pool.name}-${firstOrdinal(pool) + i}`));
  }
  const byName = (a: KubeObject, b: KubeObject) => NAME_COLLATOR.compare(objectNameOf(a).name, objectNameOf(b).name);
  const readyFirst = (a: KubeObject, b: KubeObject) =>
    Number(isPodReady(b, inventory)) - Number(isPodReady(a, inventory));
  const members = [...pods].sort(readyFirst).slice(0, pool.replicas).sort(byName);
  return Array.from({ length: pool.replicas }, (_, i) => members[i]);
}

function firstOrdinal({ source }: Pool): number {
  return Number(at(source, 'spec', 'ordinals', 'start') ?? 0);
}

/** `pods`: those that the pool has. In a pool that is no StatefulSet, they are its first members. */
function missingPodName(pool: Pool, ordinal: number, pods: readonly KubeObject[]): string {
  if (pool.source.kind === 'StatefulSet') return `${pool.name}-${firstOrdinal(pool) + ordinal}`;
  const absent = pool.memberNames?.filter((name) => !pods.some((pod) => objectNameOf(pod).name === name));
  return absent?.[ordinal - pods.length] ?? `${pool.role} ${ordinal + 1} of ${pool.name}`;
}

/**
 * Returns the zone label of a pod's node, or that of the pod if the input lacks the node. Kubernetes copies the usual
 * zone label to pods since version 1.35.
 */
function zoneOf(pod: KubeObject, label: string, inventory: Inventory): string | undefined {
  const node = findNodeOfPod(pod, inventory);
  return node ? (zoneOfNode(node, label) ?? NO_ZONE) : labelOf(pod, label);
}

/** Whether the status of a pool's object shows that some of its pods are not Ready. */
export function reportsUnreadyPods({ source, replicas, demand }: Pool): boolean {
  if (!isExported(source)) return false;
  if (demand) return (resourceHealth(source) ?? 'ready') !== 'ready';
  return source.status !== undefined && Number(source.status.readyReplicas ?? 0) < replicas;
}

/**
 * Returns the members with their Pods, or undefined if the input lacks the Pods of a pool.
 * @param hasAllPods whether the input is known to have all Pods of its namespaces
 */
export function runningPods(
  { pools, objects }: System,
  inventory: Inventory,
  hasAllPods: boolean = false,
): RunningPod[] | undefined {
  if (!hasAllPods && inventory.ofKind('Pod').length === 0) return undefined;
  const podsByPool = new Map(pools.map((pool) => [pool, podsOfPool(pool, inventory)]));
  const isComplete = hasAllPods || [...podsByPool.values()].some((pods) => pods.length > 0);
  // the pods of an operator may have other names and labels than expected
  const canBeEmpty = (pool: Pool) => isComplete && (!pool.demand || pool.replicas === 0 || reportsUnreadyPods(pool));
  if ([...podsByPool].some(([pool, pods]) => pods.length === 0 && !canBeEmpty(pool))) return undefined;
  const zoneLabel = readDeclaredGuarantees(objects).zoneLabel ?? ZONE_LABEL;
  return [...podsByPool].flatMap(([pool, pods]) =>
    assignPodsToMembers(pool, pods, inventory).map((object, ordinal): RunningPod => {
      if (!object) return { name: missingPodName(pool, ordinal, pods), pool, ordinal, isReady: false };
      const node = scalarText(at(object, 'spec', 'nodeName'));
      const zone = node === undefined ? undefined : zoneOf(object, zoneLabel, inventory);
      const ready = node !== undefined && isPodReady(object, inventory);
      return { name: objectNameOf(object).name, pool, ordinal, object, node, zone, isReady: ready };
    }),
  );
}

/** Whether the input shows the zone of each member that has a node. */
export function hasKnownZones(pods: readonly RunningPod[]): boolean {
  return pods.every(({ node, zone }) => node === undefined || zone !== undefined);
}

/** Returns the positions of the members that have a node. */
export function runningPositions(pods: readonly RunningPod[]): PodPositions {
  const [nodes, zones] = [new Map<MemberPod, string>(), new Map<MemberPod, string>()];
  for (const pod of pods) {
    if (pod.node === undefined) continue;
    nodes.set(pod, pod.node);
    zones.set(pod, pod.zone ?? NO_ZONE);
  }
  return { nodes, zones };
}
