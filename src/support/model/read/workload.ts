/*
 * Source of the defaults: https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/
 */

import { Inventory } from './inventory';
import { toLabels } from './selectors';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, asMap, asMaps, scalarText } from '../../../core/manifests/value';
import { SourcedValue, Pool, Readiness, PodSet } from '../system';
import { decidingField } from '../words';

export const REPLICATED_KINDS = ['apps/StatefulSet', 'apps/Deployment'];

export function podSpecOf(workload: KubeObject): Fields {
  return asMap(workload.kind === 'Pod' ? workload.spec : at(workload, 'spec', 'template', 'spec'));
}

export function claimTemplatesOf(workload: KubeObject | undefined): Fields[] {
  return asMaps(at(workload, 'spec', 'volumeClaimTemplates'));
}

/** Returns a number of pods: the fallback if the value is not set, and NaN if it is not a whole number. */
export function parseCount(value: unknown, fallback: number): number {
  if (value === undefined || value === null) return fallback;
  return /^\d+$/.test(scalarText(value) ?? '') ? Number(value) : NaN;
}

/** Returns the replicas of a workload, or the minimum of its autoscaler if it has one. */
export function readMinReplicas(workload: KubeObject, inventory: Inventory): SourcedValue<number> {
  const autoscaler = inventory
    .belongingTo(workload, 'autoscaling/HorizontalPodAutoscaler', (one) => at(one, 'spec', 'scaleTargetRef', 'name'))
    .find((one) => at(one, 'spec', 'scaleTargetRef', 'kind') === workload.kind);
  const [source, key] = autoscaler ? [autoscaler, 'minReplicas'] : [workload, 'replicas'];
  return {
    value: parseCount(at(source, 'spec', key), 1),
    field: decidingField(source, `spec.${key}`, at(source, 'spec', key)),
  };
}

export function readPodSet(workload: KubeObject, inventory: Inventory): PodSet {
  return {
    source: workload,
    replicas: readMinReplicas(workload, inventory).value,
    labels: toLabels(at(workload, 'spec', 'template', 'metadata', 'labels')),
  };
}

/**
 * Returns what it means that a container is Ready. A probe that runs a command or sends a request is assumed to pass
 * only for a full member.
 */
export function readReadiness(workload: KubeObject, container: Fields): SourcedValue<Readiness> {
  const kind = ['exec', 'httpGet', 'grpc', 'tcpSocket'].find(
    (key) => at(container, 'readinessProbe', key) !== undefined,
  );
  const gated = asMaps(podSpecOf(workload).readinessGates).length > 0;
  const value = gated ? 'member' : probeReadiness(kind);
  return {
    value,
    field: decidingField(workload, `spec.template.spec.containers[${scalarText(container.name)}].readinessProbe`, kind),
  };
}

function probeReadiness(handler: string | undefined): Readiness {
  if (handler === undefined) return 'started';
  return handler === 'tcpSocket' ? 'port' : 'member';
}

/**
 * Returns how many pods a rolling restart stops at once. With `OnDelete`, a person deletes one pod of the system at a
 * time, and waits until it is Ready.
 */
export function readRestartBatchSize(
  { source, replicas }: PodSet,
  hasData: boolean,
  readiness: Readiness,
): Pool['restartBatchSize'] {
  const key = source.kind === 'Deployment' ? 'strategy' : 'updateStrategy';
  const strategy = asMap(at(source, 'spec', key));
  const field = decidingField(source, `spec.${key}`, at(source, 'spec', key));
  if (strategy.type === 'Recreate') return { value: replicas, field };
  if (strategy.type === 'OnDelete' && (readiness === 'member' || (readiness === 'port' && !hasData))) {
    return { value: 'operator', field };
  }
  const maxUnavailable =
    scalarText(at(strategy, 'rollingUpdate', 'maxUnavailable')) ?? (source.kind === 'Deployment' ? '25%' : '1');
  const round = source.kind === 'Deployment' ? Math.floor : Math.ceil;
  const pods = maxUnavailable.endsWith('%')
    ? round((Number.parseInt(maxUnavailable) * replicas) / 100)
    : Number(maxUnavailable);
  // a Deployment starts a new pod first, but a server with data can't hand it over to that pod
  const surges =
    source.kind === 'Deployment' &&
    !hasData &&
    Number.parseInt(scalarText(at(strategy, 'rollingUpdate', 'maxSurge')) ?? '1') > 0;
  return { value: Math.max(pods || 0, surges ? 0 : 1), field };
}
