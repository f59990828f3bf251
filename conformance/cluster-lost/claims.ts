// The claims of the experiments about the loss of the Kubernetes cluster.
import { Claim, claim, DERIVED, KEEPS, ONCE } from '../harness/claim';

const proves = claim('cluster-lost');

export const CLUSTER_LOST_CLAIMS: readonly Claim[] = [
  proves('kafka-revert', DERIVED, [], 'a setting of a topic is declared and reverted, and nothing prunes: the setting is gone'),
  proves('kafka', KEEPS, [], 'Kafka starts on its volumes, with a new certificate authority'),
  proves('kafka-first-disk', KEEPS, [], 'the disk of the first controller is replaced afterwards: it joins the others'),
  ...[['volume', 'a volume'], ['bucket', 'a bucket, and no volume remains']].flatMap(([place, described]) => [
    proves(`flink-${place}`, ONCE, [], `the state of Flink is in ${described}: no worker starts, and each names the next step`),
    proves(`flink-${place}-continued`, ONCE, [], 'that step is taken: the job continues from its last checkpoint'),
  ]),
  proves('cassandra-revert', DERIVED, [], 'a right to write is granted and reverted, and nothing prunes: the right is gone'),
  proves('cassandra', KEEPS, [], 'a pod with an empty volume starts first, and founds no ring; with all volumes and the Secret of the superuser, the ring has all rows'),
];
