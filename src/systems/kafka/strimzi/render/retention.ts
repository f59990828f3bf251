/*
 * What keeps a cluster's data when kubectl deletes its resources, which ignores their annotations. Strimzi keeps the
 * PVCs, Kafka the topics, and operator-hook.sh the cluster ID.
 */
import { WorkloadPlan } from '../../../../core/plan';
import { retainsData } from '../../../../operators/custom-resources/prune-protection';
import { deletesTopics } from '../../server/kept-topics';

/** Returns the Topic Operator's variables. With its finalizer, a KafkaTopic would wait for a refused deletion. */
export function topicOperatorVariables(plan: WorkloadPlan): Record<string, string> {
  return deletesTopics(plan) ? {} : { STRIMZI_USE_FINALIZERS: 'false' };
}

/** Returns the field of a CA. Its Secrets outlive the Kafka resource, so that the clients' certificates stay valid. */
export function certificateAuthority(plan: WorkloadPlan): object | undefined {
  return retainsData(plan) ? { generateSecretOwnerReference: false } : undefined;
}
