import type * as k8s from '../../../core/manifests/k8s';
import { ComponentPlan, WorkloadPlan } from '../../../core/plan';
import { contentHash } from '../content-hash';

/*
 * Gives the pods of a workload a whole group of nodes, such as a node pool. With the affinity alone, the first pods of
 * two workloads could choose the same group, and then neither would get all of its nodes. JobSet's exclusive placement
 * began with the same two terms:
 * https://github.com/kubernetes-sigs/jobset/pull/36
 */

const EXCLUSIVE_LABEL = 'cdk8s-data/exclusive';
const HASH_LENGTH = 16;

/**
 * Returns a hash of the workload's namespace and name. Workloads of all namespaces compete for the nodes, and both
 * names together can be too long for a label.
 */
function exclusiveLabelValue({ namespaceName, name }: WorkloadPlan): string {
  return contentHash([namespaceName, name], HASH_LENGTH);
}

/** Returns the label of the pods that the terms select. */
export function exclusiveLabels(plan: WorkloadPlan, { exclusiveTopologyKey }: ComponentPlan): Record<string, string> {
  return exclusiveTopologyKey === undefined ? {} : { [EXCLUSIVE_LABEL]: exclusiveLabelValue(plan) };
}

/**
 * Renders the affinity that keeps the workload's pods in one group of nodes, and those of other exclusive workloads out
 * of it. `topologyKey`: the node label that names the group.
 */
export function exclusiveAffinity(plan: WorkloadPlan, topologyKey: string): k8s.Affinity {
  const thisWorkload: k8s.LabelSelector = { matchLabels: { [EXCLUSIVE_LABEL]: exclusiveLabelValue(plan) } };
  const otherWorkloads: k8s.LabelSelector = {
    matchExpressions: [
      { key: EXCLUSIVE_LABEL, operator: 'Exists' },
      { key: EXCLUSIVE_LABEL, operator: 'NotIn', values: [exclusiveLabelValue(plan)] },
    ],
  };
  return {
    podAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [{ labelSelector: thisWorkload, topologyKey }] },
    // an empty selector selects all namespaces
    podAntiAffinity: {
      requiredDuringSchedulingIgnoredDuringExecution: [
        { labelSelector: otherWorkloads, namespaceSelector: {}, topologyKey },
      ],
    },
  };
}
