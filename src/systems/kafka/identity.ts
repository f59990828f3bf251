import { createHash } from 'crypto';
import { refuse } from '../../core/guarantees/message';

/**
 * The identity of a Kafka cluster: its names, node IDs and cluster ID. They must never change, because the existing
 * disks would then belong to another cluster. docs/reference/identity.md lists them, and a test checks them.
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
