import { ComponentPlan, Domain, WorkloadPlan } from '../../../../core/plan';

const goals = (...names: string[]) => names.map((name) => `com.linkedin.kafka.cruisecontrol.analyzer.goals.${name}Goal`).join(',');

const RACKS = 'RackAwareDistribution';
const CAPACITY = ['ReplicaCapacity', 'DiskCapacity'];

/**
 * The goals of Cruise Control if a partition may have more copies than there are zones with brokers. Strimzi's default hard goal `RackAwareGoal`
 * requires a zone for each copy. With it every rebalance would fail, new brokers would stay empty, and removed brokers would keep their data.
 * Otherwise that goal stays, because it refuses to remove the last broker of a zone that the copies need.
 * `RackAwareDistributionGoal` distributes copies evenly. The other goals are Strimzi's defaults.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/cluster-operator/src/main/java/io/strimzi/operator/cluster/model/cruisecontrol/CruiseControlConfiguration.java
 */
export function goalsOfFewZones(plan: WorkloadPlan, brokers: ComponentPlan, topicCopies: number): Record<string, string> | undefined {
  const copies = Math.max(...plan.groups.filter(({ votes, components }) => !votes && components.includes(brokers.name)).map((group) => group.copies));
  const zones = plan.site.zones.length;
  const spreadIsRequired = brokers.placement?.some(({ over, hard }) => over === Domain.ZONE && hard);
  if (zones < 2 || spreadIsRequired && zones >= Math.max(copies, topicCopies)) return undefined;
  return {
    'anomaly.detection.goals': goals(RACKS, 'MinTopicLeadersPerBroker', ...CAPACITY),
    'default.goals': goals(RACKS, 'MinTopicLeadersPerBroker', ...CAPACITY, 'CpuCapacity', 'ReplicaDistribution', 'DiskUsageDistribution', 'CpuUsageDistribution',
      'TopicReplicaDistribution', 'LeaderReplicaDistribution'),
    'hard.goals': goals(RACKS, ...CAPACITY, 'CpuCapacity'),
  };
}
