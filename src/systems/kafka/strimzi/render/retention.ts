/*
 * What keeps a cluster's data when kubectl deletes its resources, which ignores their annotations. Strimzi keeps the
 * PVCs, and operator-hook.sh the cluster ID.
 */
import { refuse } from '../../../../core/guarantees/message';
import { ComponentPlan, ContentPlan, WorkloadPlan } from '../../../../core/plan';
import { retainsData } from '../../../../operators/custom-resources/prune-protection';
import { TOPIC_DELETION } from '../../identity';

/**
 * Returns the brokers' settings. The Topic Operator deletes the topic of each deleted KafkaTopic, and is a super user,
 * so only Kafka can refuse that.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/operators/con-disabling-topic-deletion.adoc
 */
export function withKeptTopics(plan: WorkloadPlan, { settings }: ComponentPlan): Record<string, string> {
  return { ...(retainsData(plan) && { [TOPIC_DELETION]: 'false' }), ...settings };
}

function deletesTopics(plan: WorkloadPlan, brokers: ComponentPlan): boolean {
  return withKeptTopics(plan, brokers)[TOPIC_DELETION]?.toLowerCase() !== 'false';
}

/** Returns the Topic Operator's variables. With its finalizer, a KafkaTopic would wait for a refused deletion. */
export function topicOperatorVariables(plan: WorkloadPlan, brokers: ComponentPlan): Record<string, string> {
  return deletesTopics(plan, brokers) ? {} : { STRIMZI_USE_FINALIZERS: 'false' };
}

/** Returns the field of a CA. Its Secrets outlive the Kafka resource, so that the clients' certificates stay valid. */
export function certificateAuthority(plan: WorkloadPlan): object | undefined {
  return retainsData(plan) ? { generateSecretOwnerReference: false } : undefined;
}

/** Refuses `RemovalPolicy.DESTROY` if Kafka would not delete the topic. */
export function checkRemovalPolicy(path: string, plan: WorkloadPlan, brokers: ComponentPlan, topic: ContentPlan): void {
  if (topic.retain !== false || deletesTopics(plan, brokers)) return;
  refuse({
    path,
    what: `removalPolicy of the topic ${topic.name}`,
    problem: 'the cluster deletes no topic, because otherwise kubectl delete -f would delete all of them',
    change: `write config: { '${TOPIC_DELETION}': 'true' } in the cluster until the topic is deleted, or remove removalPolicy`,
  });
}
