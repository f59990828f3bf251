/*
 * Both operators delete the topic of each deleted KafkaTopic as a super user, and kubectl obeys no annotation. So only
 * Kafka can keep the topic.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/documentation/modules/operators/con-disabling-topic-deletion.adoc
 */
import { refuse } from '../../../core/guarantees/message';
import { ContentPlan, WorkloadPlan } from '../../../core/plan';
import { retainsData } from '../../../operators/custom-resources/prune-protection';
import { TOPIC_DELETION } from '../identity';

/** Returns the settings of a member. The controllers need them too, because they delete the topics. */
export function withKeptTopics(plan: WorkloadPlan, settings: Record<string, string> = {}): Record<string, string> {
  return { ...(retainsData(plan) && { [TOPIC_DELETION]: 'false' }), ...settings };
}

export function deletesTopics(plan: WorkloadPlan): boolean {
  return plan.components.some(
    ({ settings }) => withKeptTopics(plan, settings)[TOPIC_DELETION]?.toLowerCase() !== 'false',
  );
}

/** Refuses `RemovalPolicy.DESTROY` if Kafka would not delete the topic. */
export function checkRemovalPolicy(path: string, plan: WorkloadPlan, topic: ContentPlan): void {
  if (topic.retain !== false || deletesTopics(plan)) return;
  refuse({
    path,
    what: `removalPolicy of the topic ${topic.name}`,
    problem: 'the cluster deletes no topic, because otherwise kubectl delete -f would delete all of them',
    change: `write config: { '${TOPIC_DELETION}': 'true' } in the cluster until the topic is deleted, or remove removalPolicy`,
  });
}
