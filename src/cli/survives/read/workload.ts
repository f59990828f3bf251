/*
 * Source of the defaults: https://kubernetes.io/docs/reference/kubernetes-api/workload-resources/
 */

import { Inventory } from './inventory';
import { labelsOf, textOf } from './selectors';
import { KubeObject } from '../../../core/manifests/kube-object';
import { at, Fields, mapOf, mapsOf } from '../../../core/manifests/value';
import { Fact, Pool, Readiness, Template } from '../model';
import { fieldOf } from '../words';

export const WORKLOAD_KINDS = ['apps/StatefulSet', 'apps/Deployment'];

export function podSpecOf(workload: KubeObject): Fields {
  return mapOf(workload.kind === 'Pod' ? workload.spec : at(workload, 'spec', 'template', 'spec'));
}

export function claimTemplatesOf(workload: KubeObject): Fields[] {
  return mapsOf(at(workload, 'spec', 'volumeClaimTemplates'));
}

/** Returns a number of pods, or NaN if the value is none. */
export function countOf(value: unknown, fallback: number): number {
  if (value === undefined || value === null) return fallback;
  return /^\d+$/.test(textOf(value) ?? '') ? Number(value) : NaN;
}

/** An autoscaler may scale a workload down to its minimum. */
export function replicasOf(workload: KubeObject, inventory: Inventory): Fact<number> {
  const autoscaler = inventory
    .belongingTo(workload, 'autoscaling/HorizontalPodAutoscaler', (one) => at(one, 'spec', 'scaleTargetRef', 'name'))
    .find((one) => at(one, 'spec', 'scaleTargetRef', 'kind') === workload.kind);
  const [source, key] = autoscaler ? [autoscaler, 'minReplicas'] : [workload, 'replicas'];
  return { value: countOf(at(source, 'spec', key), 1), field: fieldOf(source, `spec.${key}`, at(source, 'spec', key)) };
}

export function templateOf(workload: KubeObject, inventory: Inventory): Template {
  return {
    source: workload,
    replicas: replicasOf(workload, inventory).value,
    labels: labelsOf(at(workload, 'spec', 'template', 'metadata', 'labels')),
  };
}

/** A probe that runs a command or sends a request is assumed to pass only for a full member. */
export function readinessOf(workload: KubeObject, container: Fields): Fact<Readiness> {
  const kind = ['exec', 'httpGet', 'grpc', 'tcpSocket'].find(
    (key) => at(container, 'readinessProbe', key) !== undefined,
  );
  const gated = mapsOf(podSpecOf(workload).readinessGates).length > 0;
  const value = gated ? 'member' : probeReadiness(kind);
  return {
    value,
    field: fieldOf(workload, `spec.template.spec.containers[${textOf(container.name)}].readinessProbe`, kind),
  };
}

function probeReadiness(handler: string | undefined): Readiness {
  if (handler === undefined) return 'started';
  return handler === 'tcpSocket' ? 'port' : 'member';
}

/** Returns how many pods a rolling restart stops at once. With `OnDelete`, a person deletes one pod of the system at a time, and waits until it is Ready. */
export function restartOf({ source, replicas }: Template, hasData: boolean, readiness: Readiness): Pool['restart'] {
  const key = source.kind === 'Deployment' ? 'strategy' : 'updateStrategy';
  const strategy = mapOf(at(source, 'spec', key));
  const field = fieldOf(source, `spec.${key}`, at(source, 'spec', key));
  if (strategy.type === 'Recreate') return { value: replicas, field };
  if (strategy.type === 'OnDelete' && (readiness === 'member' || (readiness === 'port' && !hasData))) {
    return { value: 'operator', field };
  }
  const most = textOf(at(strategy, 'rollingUpdate', 'maxUnavailable')) ?? (source.kind === 'Deployment' ? '25%' : '1');
  const round = source.kind === 'Deployment' ? Math.floor : Math.ceil;
  const pods = most.endsWith('%') ? round((Number.parseInt(most) * replicas) / 100) : Number(most);
  // a Deployment starts a new pod first, but a server with data can't hand it over to that pod
  const surges =
    source.kind === 'Deployment' &&
    !hasData &&
    Number.parseInt(textOf(at(strategy, 'rollingUpdate', 'maxSurge')) ?? '1') > 0;
  return { value: Math.max(pods || 0, surges ? 0 : 1), field };
}
