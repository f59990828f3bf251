import { JSON_CONVERTERS } from './formats';
import { INTERNAL_TOPICS, internalTopicName } from './identity';
import { refuse } from '../../../core/guarantees/message';
import { Delivery } from '../../../core/plan';
import { checkDefinedValue, indexValueTypes } from '../../../core/props/config-def';
import { formatValue } from '../../../core/props/values';
import { containsSecret } from '../settings/secret-settings';
import { WORKER_SETTINGS } from '../settings/setting-definitions';

/** Settings that can't be set, each with the reason. */
export type ReservedSettings = readonly (readonly [RegExp, string])[];

/**
 * Connectors refer to mounted Secrets and to variables through these providers, so that Kafka stores only the
 * references.
 */
const CONFIG_PROVIDERS = {
  'config.providers': 'directory,env',
  'config.providers.directory.class': 'org.apache.kafka.common.config.provider.DirectoryConfigProvider',
  'config.providers.env.class': 'org.apache.kafka.common.config.provider.EnvVarConfigProvider',
};

const RESERVED_WORKER_SETTINGS: ReservedSettings = [
  [/^(group\.id|(config|offset|status)\.storage\.)/, 'it follows from connectName and the Kafka cluster'],
  [/^((producer|consumer|admin)\.)?(bootstrap\.servers$|ssl\.|sasl\.|security\.)/, 'it follows from the Kafka cluster'],
  [
    /^(listeners|admin\.listeners|rest\.|plugin\.path$|config\.providers$|connector\.client\.config\.override\.policy$)/,
    'the manifests and the connectors depend on it',
  ],
  [/^(exactly\.once\.source\.support|producer\.(acks|enable\.idempotence))$/, 'it follows from guarantees.delivery'],
];

const WORKER_TYPES = indexValueTypes(WORKER_SETTINGS);

/** Returns the settings of the workers that apply with every renderer. */
export function workerSettings(
  path: string,
  group: string,
  delivery: Delivery,
  config: Record<string, string> = {},
): Record<string, string> {
  checkConnectSettings(path, 'config', config, RESERVED_WORKER_SETTINGS);
  for (const [key, value] of Object.entries(config)) checkDefinedValue(path, key, value, WORKER_TYPES.get(key)?.());
  return {
    ...CONFIG_PROVIDERS,
    ...JSON_CONVERTERS,
    'group.id': group,
    ...Object.fromEntries(
      Object.keys(INTERNAL_TOPICS).map((kind) => [`${kind}.storage.topic`, internalTopicName(group, kind)]),
    ),
    // From `disabled`, workers would need two rolling restarts to reach `enabled`:
    // https://kafka.apache.org/43/kafka-connect/user-guide/
    'exactly.once.source.support': delivery === Delivery.EXACTLY_ONCE ? 'enabled' : 'preparing',
    // Sink connectors must not see the records of aborted transactions.
    'consumer.isolation.level': 'read_committed',
    // By default the tasks of a lost worker wait five minutes for its return, but a new pod is another worker.
    'scheduled.rebalance.max.delay.ms': '0',
    ...config,
  };
}

/**
 * Returns the settings with which the workers create their topics as they are declared. Without `copies` they create
 * none.
 */
export function topicCreationSettings(copies?: number): Record<string, string> {
  const settings: Record<string, string> = {};
  if (copies === undefined) return settings;
  for (const [kind, partitions] of Object.entries(INTERNAL_TOPICS)) {
    settings[`${kind}.storage.replication.factor`] = String(copies);
    if (kind !== 'config') settings[`${kind}.storage.partitions`] = String(partitions);
  }
  return settings;
}

/**
 * Returns the settings with which a worker and the clients of its connectors connect. `client`: the properties of a
 * client of the cluster.
 */
export function connectionSettings(client: Record<string, string>): Record<string, string> {
  return Object.assign(
    {},
    ...['', 'producer.', 'consumer.', 'admin.'].map((prefix) => prefixedConnectionSettings(prefix, client)),
  );
}

/** Returns the address and the credentials in the properties of a client, with a prefix before each name. */
export function prefixedConnectionSettings(prefix: string, client: Record<string, string>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(client)
      .filter(([key]) => /^(bootstrap|ssl|sasl|security)\./.test(key))
      .map(([key, value]) => [prefix + key, value]),
  );
}

/**
 * Checks the user's settings for the workers or for a connector.
 * @throws for settings that the library owns, or that contain a secret
 */
export function checkConnectSettings(
  path: string,
  prop: string,
  config: Record<string, string>,
  reserved: ReservedSettings,
): void {
  for (const [key, value] of Object.entries(config)) {
    const what = `${prop}['${key}']`;
    if (!/^[^\s=:#!]+$/.test(key)) {
      refuse({
        path,
        what: prop,
        got: `the name ${formatValue(key)}`,
        expected: 'a name without spaces and separators',
        change: 'correct it',
      });
    }
    const reason = reserved.find(([pattern]) => pattern.test(key))?.[1];
    if (reason !== undefined) {
      refuse({ path, what, problem: `it can't be set, because ${reason}`, change: 'remove it' });
    }
    if (prop === 'config' && /[^ -~]/.test(value)) {
      refuse({
        path,
        what,
        got: formatValue(value),
        expected: 'one line of ASCII text',
        change: `write '${key}': '...'`,
      });
    }
    if (containsSecret(key, value)) {
      const change =
        prop === 'config'
          ? 'write the value as ${env:NAME}, and declare the variable in pods.secretVariables'
          : `remove it, and write secrets: [{ setting: '${key}', secretName: '...', key: '...' }]`;
      refuse({ path, what, problem: 'a secret would be readable in the manifests and in the stored settings', change });
    }
  }
}
