/*
 * Reads the status of objects that were exported from a cluster.
 */

import { groupKindOf, KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps } from '../../../core/manifests/value';
import { KNOWN_HEALTH } from '../../../gitops/known-health';

const HEALTH_CHECKS = new Map(KNOWN_HEALTH.map((health) => [`${health.group}/${health.kind}`, health]));

/** Whether the object was read from a cluster. Manifests may have a status too, but no uid. */
export function isExported(object: KubeObject): boolean {
  return at(object, 'metadata', 'uid') !== undefined;
}

export function findCondition(object: KubeObject | undefined, type: string): Fields | undefined {
  return asMaps(at(object, 'status', 'conditions')).find((condition) => condition.type === type);
}

export function isConditionTrue(object: KubeObject | undefined, type: string): boolean {
  return findCondition(object, type)?.status === 'True';
}

export function isBeingDeleted(object: KubeObject): boolean {
  return at(object, 'metadata', 'deletionTimestamp') !== undefined;
}

export function hasEnded(pod: KubeObject): boolean {
  return ['Succeeded', 'Failed'].includes(at(pod, 'status', 'phase'));
}

/** Whether a Node is not Ready. One that the input lacks, or that has no status, is assumed to work. */
export function isNodeLost(node: KubeObject | undefined): boolean {
  return findCondition(node, 'Ready') !== undefined && !isConditionTrue(node, 'Ready');
}

/** Whether the controller has not seen the last change of the object yet. */
export function isStatusOutdated(object: KubeObject): boolean {
  return Number(at(object, 'status', 'observedGeneration')) < Number(at(object, 'metadata', 'generation'));
}

/** Returns the health of a custom resource, or undefined if its kind has no known check. */
export function resourceHealth(resource: KubeObject): 'ready' | 'pending' | 'failed' | undefined {
  const checks = HEALTH_CHECKS.get(groupKindOf(resource));
  if (!checks) return undefined;
  if (isStatusOutdated(resource)) return 'pending';
  const status = asMap(resource.status);
  if (checks.failed?.some(({ _holds }) => _holds(status))) return 'failed';
  return checks.ready.every(({ _holds }) => _holds(status)) ? 'ready' : 'pending';
}
