/*
 * Names, paths and ports of Kafka Connect. The workers find their connectors and positions by these names, so they must
 * never change; docs/reference/identity.md lists them.
 *
 * Stored names:
 * - The user and the group in Kafka are `<id>`, with the topics `<id>-config`, `<id>-offset` and `<id>-status`. A sink
 *   connector has the group `<id>-<connector>`. On an existing cluster, groups and topics have `<ns>.<id>` for `<id>`.
 * - A capture has the connector `<capture>` or `<capture>-<snapshotAgain>`, and the topics `<capture>.<schema>.<table>`
 *   and `heartbeat.<capture>`.
 * - In PostgreSQL, where hyphens become underscores, it has the role `<id>_<capture>`, the slot and publication
 *   `cdk8s_data_<id>_<connector>`, and the event trigger `cdk8s_data_replica_identity`.
 * - A mirror has the connectors `<mirror>` and `<mirror>-positions`, and the topics
 *   `mm2-offset-syncs.<id>-<mirror>.internal` and `<id>-<mirror>.checkpoints.internal`.
 */

export const SYSTEM = 'kafka-connect';
/** The component with the workers. */
export const WORKER = 'worker';
export const REST_PORT = { name: 'rest', containerPort: 8083 };
/** The folder below which the Secrets of connectors are mounted. */
export const SECRETS_PATH = '/etc/kafka-connect/secrets';
/** The end of the name of a file with the settings of a connector. */
export const CONNECTOR_FILE_SUFFIX = '.connector.json';

/**
 * The topics in which the workers store their state, with their partitions. Kafka Connect needs exactly one for the
 * settings.
 */
export const INTERNAL_TOPICS = { config: 1, offset: 5, status: 5 };

/** Returns the name of one of these topics. */
export function internalTopicName(group: string, kind: string): string {
  return `${group}-${kind}`;
}

/**
 * Returns the consumer group of a sink connector. Kafka's default would be the same for equal names in two groups of
 * workers.
 */
export function sinkConsumerGroup(group: string, connectorName: string): string {
  return `${group}-${connectorName}`;
}
