import { createHash } from 'crypto';
import { refuse } from '../../core/guarantees/message';

/**
 * The identity of a Kafka cluster: its names, node IDs and cluster ID. They must never change, because the existing
 * disks would then belong to another cluster. docs/reference/identity.md lists them, and a test checks them.
 *
 * Stored names:
 * - The cluster ID is `clusterId`, or the first 16 bytes of the SHA-256 of `cdk8s-data/kafka/<ns>/<id>` in URL-safe
 *   base64. With Confluent's operator, a leading `-` becomes `_`.
 * - Broker N has the node ID N, and controller N has 1000 + N. Strimzi's controllers have 900 to 999.
 * - The volume is mounted at `/var/lib/kafka/data`, with the folders `log` and, on the first member, `founding`.
 * - The listeners are `INTERNAL` (9091), `CLIENTS` (9092), `CONTROLLER` (9093), `SCRAM` (9094) and `EXTERNAL` (9095).
 *   With `firstNodePort` F, all brokers share F, and broker N has F + 1 + N.
 * - Certificates have the subject `CN=<id>-<component>,O=<ns>`, and those of users `CN=<user>,OU=<id>,O=<ns>`.
 * - A declared user has an ACL that denies Delete on the group `cdk8s-data.declared-user`.
 * - The key `initialized` of the ConfigMap `<id>-initialized` records that a cluster with retained volumes has served.
 *   Without that key, `start-empty` permits brokers to start on empty volumes.
 * - On an existing cluster, the ConfigMap `<id>-kafka-created` lists the topics and ACLs that the Job has created.
 * - Strimzi's pods are `<id>-<id>-<component>-<node ID>`, with the PVCs `data-0-<pod>`. Confluent's are
 *   `<id>-<component>-<N>`, with `data0-<pod>`.
 * - A KafkaTopic is `<id>-<topic>`. If Kubernetes refuses that name, it is written in lower case with hyphens, and ends
 *   with 8 characters of the topic's SHA-256.
 */

/** Broker N has the node ID N. */
export const BROKER_ID_OFFSET = 0;
/** Controller N has the node ID 1000 + N, so a cluster has at most 1,000 brokers. */
export const CONTROLLER_ID_OFFSET = 1000;

export const BROKER = 'broker';
export const CONTROLLER = 'controller';
/** The exporter of the offsets of consumer groups, and its user. */
export const GROUP_OFFSETS = 'group-offsets';

/**
 * The mount path of the volume. Kafka's log directory is the subfolder `log`, because the root of a volume may contain
 * other folders, with which Kafka does not start.
 */
export const DATA_PATH = '/var/lib/kafka/data';

/**
 * The consumer group on which each declared user has a DENY ACL. By that mark the sync Job finds the users that have
 * left the program.
 */
export const MARK_GROUP = 'cdk8s-data.declared-user';

/** Returns the name of the ConfigMap which records that the cluster had data. */
export function initializedConfigMap(clusterName: string): string {
  return `${clusterName}-initialized`;
}

/** The user ID of the official image. */
export const KAFKA_USER = 1000;

/**
 * Returns a Kafka UUID (16 bytes) from namespace and name, so that the same declaration always gives the same cluster
 * ID.
 */
export function deriveClusterId(namespaceName: string, name: string): string {
  const bytes = createHash('sha256').update(`cdk8s-data/kafka/${namespaceName}/${name}`).digest().subarray(0, 16);
  return bytes.toString('base64url');
}

/** Checks a cluster ID that the user set. */
export function checkClusterId(path: string, id: string): string {
  if (!/^[A-Za-z0-9_-]{22}$/.test(id)) {
    refuse({
      path,
      what: 'clusterId',
      got: `'${id}'`,
      expected: '22 characters of URL-safe base64',
      change: 'copy it from meta.properties on a disk of that cluster, or remove it',
    });
  }
  return id;
}

/** The setting without which Kafka deletes no topic. */
export const TOPIC_DELETION = 'delete.topic.enable';

/** The scripts in a member of an operator. Strimzi mounts files only below /mnt. */
export const START_CHECKS_FOLDER = '/mnt/cdk8s-data/start-checks';
