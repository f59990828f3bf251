/*
 * Names, paths and ports of Kafka Connect. The workers find their connectors and positions by these names, so they must
 * never change; docs/reference/identity.md lists them.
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
