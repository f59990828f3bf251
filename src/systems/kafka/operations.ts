import { Automation, OperationPlan } from '../../core/plan';

const { AUTOMATIC, HELPER, MANUAL, NONE } = Automation;
const PROOF = 'docs/reference/proof.md#kafka';
const SCALING_PROOF = 'docs/reference/proof.md#kafka-day-two';
const UPKEEP_PROOF = 'docs/reference/proof.md#kafka-upkeep';
const PAGE = 'docs/kafka/changes.md';

/** The operations on Kafka with built-in objects. docs/kafka/changes.md describes them. */
export const OPERATIONS: OperationPlan[] = [
  {
    name: 'safe restart',
    automation: HELPER,
    how: 'a readiness probe and a preStop hook, one member at a time: each waits until the others can take over',
    source: PROOF,
  },
  {
    name: 'safe drain',
    automation: HELPER,
    how: 'a PodDisruptionBudget for each type of member, and the preStop hook',
    source: PROOF,
  },
  {
    name: 'failover',
    automation: AUTOMATIC,
    how: 'Kafka elects other leaders, and the same pod comes back',
    source: PROOF,
  },
  {
    name: 'zone awareness',
    automation: HELPER,
    how: 'hard placement limits; the zone comes from an init container or from a pod label',
    source: PROOF,
  },
  {
    name: 'data to new brokers',
    automation: HELPER,
    how: 'a Job moves partitions with a throttle, and considers racks and sizes',
    source: SCALING_PROOF,
  },
  {
    name: 'brokers emptied before they go',
    automation: HELPER,
    how: 'two commits: draining, then fewer replicas',
    source: SCALING_PROOF,
  },
  {
    name: 'upgrade',
    automation: HELPER,
    how: 'members restart with the new binaries, one at a time; then a Job raises the metadata version',
    source: UPKEEP_PROOF,
  },
  {
    name: 'settings',
    automation: HELPER,
    how: 'a Job applies settings that Kafka can change at run time; others restart the members',
    source: UPKEEP_PROOF,
  },
  {
    name: 'certificates',
    automation: HELPER,
    how: 'cert-manager renews them, and the members restart themselves, one at a time',
    source: UPKEEP_PROOF,
  },
  {
    name: 'topics',
    automation: HELPER,
    how: 'a Job creates and updates them; removed topics stay in Kafka',
    source: PROOF,
  },
  {
    name: 'users and rights',
    automation: HELPER,
    how: 'a Job; a removed user loses its login and its ACLs',
    source: PAGE,
  },
  {
    name: 'larger volumes',
    automation: MANUAL,
    how: 'a script enlarges the PVCs, and the StatefulSet is created again while its pods run',
    source: PAGE,
  },
  {
    name: 'lost disk',
    automation: MANUAL,
    how: 'delete the PVC and the pod; the empty member formats its disk and joins again by itself',
    source: `${PAGE}#restore-a-lost-disk`,
  },
  {
    name: 'balance of load',
    automation: NONE,
    how: 'partitions only move when brokers are added or removed, by size and not by load',
    source: PAGE,
  },
  { name: 'backup', automation: NONE, how: 'Kafka has none: mirror the data to another cluster', source: PAGE },
];
