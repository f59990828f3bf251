import { Automation, OperationPlan } from '../../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const SOURCE = 'https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0';
const DOCS = `${SOURCE}/documentation`;

/**
 * The operations on Kafka with Strimzi, with the same names as for built-in objects. `drainCleaner`: whether it turns
 * evictions into rolling restarts.
 */
export function operations(drainCleaner: boolean): OperationPlan[] {
  return [
    {
      name: 'safe restart',
      automation: AUTOMATIC,
      how: 'one pod at a time, and a broker only if all of its partitions keep min.insync.replicas; a stuck pod is restarted without this check, and kubectl delete skips it too',
      source: `${SOURCE}/cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/resource/KafkaRoller.java`,
    },
    drainCleaner
      ? {
          name: 'safe drain',
          automation: AUTOMATIC,
          how: 'the Drain Cleaner denies the eviction, and the operator restarts the pod like any other',
          source: `${DOCS}/assemblies/deploying/assembly-drain-cleaner.adoc`,
        }
      : {
          name: 'safe drain',
          automation: HELPER,
          how: 'one PodDisruptionBudget for all pods, which allows one eviction at a time, even if copies are not in sync',
          source: `${DOCS}/assemblies/deploying/assembly-drain-cleaner.adoc`,
        },
    {
      name: 'failover',
      automation: AUTOMATIC,
      how: 'Kafka elects other leaders; only the operator can create the pod again',
      source: `${SOURCE}/cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/resource/KafkaRoller.java`,
    },
    {
      name: 'zone awareness',
      automation: HELPER,
      how: 'rack for copies, and required placement rules in the pools, because the operator does not place pods by itself',
      source: 'https://github.com/strimzi/strimzi-kafka-operator/pull/12073',
    },
    {
      name: 'data to new brokers',
      automation: AUTOMATIC,
      how: 'Cruise Control moves partitions when a pool gets more replicas',
      source: `${DOCS}/modules/cruise-control/proc-automating-rebalances.adoc`,
    },
    {
      name: 'brokers emptied before they go',
      automation: AUTOMATIC,
      how: 'Cruise Control drains them, in the commit that reduces replicas',
      source: `${DOCS}/modules/cruise-control/proc-automating-rebalances.adoc`,
    },
    {
      name: 'upgrade',
      automation: AUTOMATIC,
      how: 'a rolling restart with the new binaries; the metadata version follows, or is raised in a later commit',
      source: `${DOCS}/modules/upgrading/proc-upgrade-kafka-kraft.adoc`,
    },
    {
      name: 'settings',
      automation: AUTOMATIC,
      how: 'applied live where Kafka can, otherwise with a rolling restart',
      source: `${SOURCE}/cluster-operator/src/main/java/io/strimzi/operator/cluster/operator/resource/KafkaRoller.java`,
    },
    {
      name: 'certificates',
      automation: AUTOMATIC,
      how: 'the operator has its own CAs, and renews certificates 30 days before they expire, with a rolling restart',
      source: `${DOCS}/modules/security/con-certificate-renewal.adoc`,
    },
    {
      name: 'topics',
      automation: AUTOMATIC,
      how: 'a KafkaTopic for each; a removed topic stays, unless its removalPolicy is DESTROY',
      source: `${DOCS}/modules/operators/ref-operator-topic.adoc`,
    },
    {
      name: 'users and rights',
      automation: AUTOMATIC,
      how: 'a KafkaUser for each; when it is deleted, the user loses its credentials and ACLs',
      source: `${DOCS}/assemblies/operators/assembly-using-the-user-operator.adoc`,
    },
    {
      name: 'larger volumes',
      automation: AUTOMATIC,
      how: 'PVCs are enlarged if their StorageClass allows it',
      source: `${DOCS}/modules/configuring/con-config-storage-kraft.adoc`,
    },
    {
      name: 'lost disk',
      automation: MANUAL,
      how: 'annotate the pod with strimzi.io/delete-pod-and-pvc',
      source: `${DOCS}/modules/configuring/proc-manual-delete-pod-pvc-kafka.adoc`,
    },
    {
      name: 'balance of load',
      automation: HELPER,
      how: 'create a KafkaRebalance and approve it',
      source: `${DOCS}/modules/cruise-control/proc-automating-rebalances.adoc`,
    },
    {
      name: 'backup',
      automation: NONE,
      how: 'Kafka has no backup; mirror the topics to another cluster',
      source: `${DOCS}/modules/configuring/con-mm2-recovery.adoc`,
    },
  ];
}
