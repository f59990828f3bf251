// The claims of the experiments about the loss of the Kubernetes cluster.
import { Claim, claim, DERIVED, KEEPS, ONCE, POINT } from '../harness/claim';
import { Rule } from 'cdk8s-data';

const kafka = claim('cluster-lost-kafka');
const flink = claim('cluster-lost-flink');
const kafkaStreams = claim('cluster-lost-kafka-streams');
const spark = claim('cluster-lost-spark');
const postgresql = claim('cluster-lost-postgresql');
const valkey = claim('cluster-lost-valkey');
const cassandra = claim('cluster-lost-cassandra');
const training = claim('cluster-lost-training');

export const CLUSTER_LOST_CLAIMS: readonly Claim[] = [
  kafka(
    'kafka-revert',
    DERIVED,
    [],
    'a setting of a topic is declared and reverted, and nothing prunes: the setting is gone',
  ),
  kafka('kafka', KEEPS, [], 'Kafka starts on its volumes, with a new certificate authority'),
  kafka('kafka-first-disk', KEEPS, [], 'the disk of the first controller is replaced afterwards: it joins the others'),
  kafka(
    'kafka-no-first-disk',
    KEEPS,
    [],
    'that disk is lost with the Kubernetes cluster, and its controller starts first: it waits for the others, and joins them',
  ),
  kafka(
    'kafka-no-broker-disk',
    KEEPS,
    [],
    'the disk of a broker is lost with the Kubernetes cluster, and it starts first: it waits for the others',
  ),
  kafka(
    'kafka-no-broker-disks',
    KEEPS,
    [],
    'the PVCs of all brokers are deleted: they wait, and `status` says why; after the commands of the manual, they take writes again',
  ),
  ...[
    ['volume', 'a volume'],
    ['bucket', 'a bucket, and no volume remains'],
  ].map(([place, described]) =>
    flink(
      `flink-${place}`,
      ONCE,
      [],
      `the state of Flink is in ${described}: the job continues from its last checkpoint`,
    ),
  ),
  kafkaStreams(
    'kafka-streams-suspended',
    ONCE,
    [],
    'Kafka Streams is suspended while orders arrive, and resumed: it keeps its claims, and uses their stores again',
  ),
  kafkaStreams(
    'kafka-streams-unready',
    DERIVED,
    [],
    'its containers restart while Kafka is down, so all are unready: no drain may evict one, but with `AlwaysAllow` drains evict all',
  ),
  kafkaStreams(
    'kafka-streams',
    ONCE,
    [],
    'Kafka starts on its volumes, and one pod of the program without its volume: each order from before and after the loss is counted once',
  ),
  spark(
    'spark-suspended',
    ONCE,
    [],
    'a Spark stream is suspended while records arrive: no pod remains, and it continues from its checkpoint when it is resumed',
  ),
  spark(
    'spark',
    ONCE,
    [],
    'Kafka starts on its volumes, and the Spark stream continues from the checkpoint in its bucket',
  ),
  postgresql(
    'postgresql-empty-store',
    DERIVED,
    [],
    'a new cluster with `backup` starts when a Job has found no backup in the store',
  ),
  postgresql(
    'postgresql',
    KEEPS,
    [],
    'all objects but the claim and the store are deleted, and the same manifests applied: a client reads all rows with its new password',
  ),
  postgresql(
    'postgresql-no-volume',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'the claim is deleted too: the server refuses to start, and then starts with the `restore` that it names',
  ),
  postgresql(
    'postgresql-read-only',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'a database is made read-only before its last backup: a new cluster restores it, and its log says how to allow writes',
  ),
  postgresql(
    'postgresql-forgotten-restore',
    POINT,
    [Rule.RECOVERY_PROVIDED],
    'that cluster makes a backup and loses everything: it refuses the older backup that its `restore` still names',
  ),
  valkey('valkey', DERIVED, [], "Valkey's pods find their keys on the former volumes, with new passwords"),
  valkey('valkey-one-volume', DERIVED, [], 'the same with only the volume of one replica'),
  valkey('valkey-no-volume', DERIVED, [], 'the same without any volume; the cluster starts empty, and logs that'),
  valkey(
    'valkey-only-volumes',
    DERIVED,
    [],
    'only the PVCs are deleted, without `backup`: the primary waits, and `status` says why; `initializeAgain` permits one start',
  ),
  cassandra(
    'cassandra-revert',
    DERIVED,
    [],
    'a right to write is granted and reverted, and nothing prunes: the right is gone',
  ),
  cassandra(
    'cassandra',
    KEEPS,
    [],
    'a pod with an empty volume starts first, and founds no ring; with all volumes and the Secret of the superuser, the ring has all rows',
  ),
  ...[
    ['claim', 'on a claim'],
    ['bucket', "in a bucket, and refuse it until the owner's record is deleted"],
  ].map(([place, described]) =>
    training(
      `training-${place}`,
      'training continues from the last checkpoint',
      [Rule.CHECKPOINT_DURABLE],
      `two JAX processes have their checkpoints ${described}: they continue; the same final loss`,
    ),
  ),
  training(
    'training-finished',
    DERIVED,
    [],
    'the same after the run has ended: its pods start again, and repeat no step',
  ),
  training(
    'training-no-volume',
    DERIVED,
    [],
    'the claim of `Checkpoints.create` is deleted too: the run starts from step 0',
  ),
];
