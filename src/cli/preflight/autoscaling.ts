/*
 * Recognizes the clusters that add nodes when pods need them. They may have no node at all.
 */

import type { ClusterFacts } from './finding';
import { KubeObject, labelOf, objectNameOf } from '../../core/manifests/kube-object';
import { at, asMaps } from '../../core/manifests/value';
import { isNotFound, KubectlResult } from '../cluster/kubectl';
import { valueOrUndefined } from '../cluster/lists';

/** The operator of OpenShift has such a name too, and also runs in clusters without an autoscaler. */
const CLUSTER_AUTOSCALER = /cluster-autoscaler(?!-operator)/;

/**
 * Whether the cluster is in GKE's Autopilot mode. Standard clusters serve the group auto.gke.io too, but not this kind.
 * They can also have some nodes of Autopilot, so the names of nodes count only if the kinds can't be read.
 * Source: https://github.com/gke-labs/kube-agents/pull/1274
 */
export function isAutopilot({ gkeResources, nodes }: ClusterFacts): boolean {
  if (gkeResources) return gkeResources.some(({ plural }) => plural === 'allowlistedworkloads');
  const names = (valueOrUndefined(nodes) ?? []).map((node) => objectNameOf(node).name);
  return names.length > 0 && names.every((name) => name.startsWith('gk3-'));
}

/**
 * Returns how many nodes EKS Auto Mode runs. Without nodes, it is recognized by the groups of its NodePools and
 * NodeClasses.
 */
export function autoModeShare({ nodes, versionsByGroup }: ClusterFacts): 'all' | 'some' | 'none' {
  const isAuto = (valueOrUndefined(nodes) ?? []).map(
    (node) => labelOf(node, 'eks.amazonaws.com/compute-type') === 'auto',
  );
  if (isAuto.includes(true)) return isAuto.includes(false) ? 'some' : 'all';
  if (isAuto.length > 0 || !versionsByGroup.has('karpenter.sh') || !versionsByGroup.has('eks.amazonaws.com')) {
    return 'none';
  }
  return 'failure' in nodes ? 'some' : 'all';
}

/** Whether an autoscaler may add nodes. Objects that can't be read leave that unknown. */
export function detectAutoscaler(cluster: ClusterFacts): KubectlResult<boolean> {
  const { autoscalerStatus: status, deployments } = cluster;
  if (
    cluster.versionsByGroup.has('karpenter.sh') ||
    isAutopilot(cluster) ||
    'value' in status ||
    valueOrUndefined(deployments)?.some(runsClusterAutoscaler)
  ) {
    return { value: true };
  }
  if (!isNotFound(status)) return status;
  return 'failure' in deployments ? deployments : { value: false };
}

function runsClusterAutoscaler(deployment: KubeObject): boolean {
  const images = asMaps(at(deployment, 'spec', 'template', 'spec', 'containers')).map(({ image }) => String(image));
  return (
    at(deployment, 'spec', 'replicas') !== 0 &&
    [objectNameOf(deployment).name, ...images].some((name) => CLUSTER_AUTOSCALER.test(name))
  );
}
