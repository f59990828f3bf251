import { DOCS, LATEST_DOCS } from './release';
import { Automation, OperationPlan } from '../../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const PAGE = 'docs/kafka/operators.md';
const SCALING = `${LATEST_DOCS}/co-scale-cluster.html`;

/**
 * The operations on Kafka with Confluent for Kubernetes, according to its documentation and examples. None of them was
 * run.
 */
export const OPERATIONS: OperationPlan[] = [
  {
    name: 'safe restart',
    automation: AUTOMATIC,
    how: 'one broker at a time, and only while no partition is under-replicated; kubectl delete skips this check',
    source: `${DOCS}/co-roll-cluster.html`,
  },
  {
    name: 'safe drain',
    automation: HELPER,
    how: 'a PodDisruptionBudget for each type of member, which allows one eviction at a time, even if copies are not in sync',
    source: `${PAGE}#confluent-for-kubernetes`,
  },
  {
    name: 'failover',
    automation: AUTOMATIC,
    how: 'Kafka elects other leaders, and the StatefulSet creates the pod again',
    source: `${DOCS}/co-configure-kraft.html`,
  },
  {
    name: 'zone awareness',
    automation: HELPER,
    how: 'an init container reads the rack from the node; the hard placement limits are those of built-in objects',
    source:
      'https://github.com/confluentinc/confluent-kubernetes-examples/blob/887857b/kraft/dynamic-quorum/pod-and-replica-placement.md',
  },
  {
    name: 'data to new brokers',
    automation: AUTOMATIC,
    how: 'Self-Balancing moves partitions to empty brokers',
    source: SCALING,
  },
  {
    name: 'brokers emptied before they go',
    automation: MANUAL,
    how: 'empty the brokers before you reduce replicas; the operator is reported not to do it with several racks',
    source: `${PAGE}#remove-brokers-on-confluent`,
  },
  {
    name: 'upgrade',
    automation: HELPER,
    how: 'a rolling restart with the new image; a person holds the brokers back until the controllers are done, and raises the metadata version',
    source: `${PAGE}#restart-or-upgrade-on-confluent`,
  },
  {
    name: 'settings',
    automation: AUTOMATIC,
    how: 'a rolling restart for every change; a Job also applies those that Kafka can change at run time',
    source: `${DOCS}/co-roll-cluster.html`,
  },
  {
    name: 'certificates',
    automation: AUTOMATIC,
    how: 'cert-manager renews them, and the operator restarts the members when their Secret changes',
    source: `${LATEST_DOCS}/co-manage-certificates.md`,
  },
  {
    name: 'topics',
    automation: HELPER,
    how: 'a KafkaTopic for each; changes by other tools are not corrected; a removed topic stays, unless its removalPolicy is DESTROY',
    source: `${DOCS}/co-manage-topics.html`,
  },
  {
    name: 'users and rights',
    automation: HELPER,
    how: 'certificates only; a Job sets ACLs, and removes those of a removed user',
    source: `${DOCS}/co-simple-acls.html`,
  },
  {
    name: 'larger volumes',
    automation: AUTOMATIC,
    how: 'PVCs are enlarged if their StorageClass allows it',
    source: `${LATEST_DOCS}/co-scale-storage.html`,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'delete the StatefulSet without its pods, then the PVC and the pod; a controller with an empty disk has lost its votes, because the quorum is static',
    source: `${PAGE}#replace-a-lost-disk-on-confluent`,
  },
  {
    name: 'balance of load',
    automation: AUTOMATIC,
    how: "Self-Balancing, if config['confluent.balancer.heal.uneven.load.trigger'] is ANY_UNEVEN_LOAD",
    source: 'https://docs.confluent.io/platform/current/clusters/sbc/configuration-options.html',
  },
  {
    name: 'backup',
    automation: NONE,
    how: 'Kafka has no backup; mirror the topics to another cluster',
    source: `${PAGE}#confluent-for-kubernetes`,
  },
];
