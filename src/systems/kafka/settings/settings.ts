import { checkBrokerSetting, checkNewerSettings, checkUnitOfSetting, checkUnknownSettings } from './known-settings';
import { containsSecret } from './secret-settings';
import { refuse } from '../../../core/guarantees/message';
import { settingNameHint } from '../../../core/props/hint-code';
import { KafkaExternalAccess } from '../kafka-external-access';
import { KafkaVersion } from '../kafka-version';
import { brokerListeners, INTERNAL_LISTENER, Listener, QUORUM_LISTENER, quorumListener } from '../server/listeners';

/** Prefixes of settings that carry addresses, identity or security. */
const RESERVED_PREFIXES = [
  'node.id',
  'broker.id',
  'process.roles',
  'controller.quorum.',
  'controller.listener.',
  'listeners',
  'advertised.',
  'listener.',
  'inter.broker.',
  'early.start.',
  'log.dir',
  'metadata.log.dir',
  'ssl.',
  'sasl.',
  'security.',
  'authorizer.',
  'super.users',
  'allow.everyone',
  'principal.',
  'broker.rack',
  'zookeeper.',
  'config.providers',
];

/** Returns the prefix by which a setting is reserved for the library, if there is one. */
function findReservedPrefix(setting: string): string | undefined {
  return RESERVED_PREFIXES.find((prefix) => setting.startsWith(prefix));
}

export function isReservedSetting(setting: string): boolean {
  return findReservedPrefix(setting) !== undefined;
}

/**
 * The content of `server.properties`: settings that apply with every renderer, and settings for
 * addresses, identity and security with built-in objects.
 */

/**
 * Settings of all members for every renderer.
 * - `auto.create.topics.enable`: topics are declared, so a typing error in a client must not create a topic with
 *   default settings.
 * - `initial.broker.registration.timeout.ms`: by default a broker without a quorum exits after 60 s. After an
 *   installation or a cold start the controllers may need more time, and each exit doubles the back-off.
 * - `num.recovery.threads.per.data.dir`: log recovery after a crash runs before the ports open.
 * - `offsets.retention.minutes`: the maximum, so that the offsets of a stopped group outlive the records of any topic.
 *   By default they expire after 7 days, and the group then repeats or skips records.
 */
export function commonSettings(): Record<string, string> {
  return {
    'auto.create.topics.enable': 'false',
    'initial.broker.registration.timeout.ms': '300000',
    'num.recovery.threads.per.data.dir': '2',
    'offsets.retention.minutes': String(2 ** 31 - 1),
  };
}

/** Lets clients read from a copy in their own zone, if zones are known. */
export const RACK_SETTINGS = { 'replica.selector.class': 'org.apache.kafka.common.replica.RackAwareReplicaSelector' };

/** The file in which start.sh stores the key and certificates of the member. */
const KEYSTORE = '/run/member/keystore.pem';
/** The folder in which the trusted certificates are mounted. */
export const MEMBER_TLS_PATH = '/etc/kafka/tls/member';
export const ADMIN_TLS_PATH = '/etc/kafka/tls/admin';

/** Settings for addresses, identity and security. start.sh adds the settings that depend on the pod. */
export function addressSettings(
  roles: string[],
  bootstrapControllers: string[],
  plaintext: boolean,
  superUsers: string[],
  external?: KafkaExternalAccess,
): Record<string, string> {
  const isBroker = roles.includes('broker');
  const isController = roles.includes('controller');
  const brokerSideListeners = isBroker ? brokerListeners(plaintext, external) : [];
  const boundListeners: Listener[] = [...brokerSideListeners, ...(isController ? [quorumListener(plaintext)] : [])];
  const usedListeners: Listener[] = [...brokerSideListeners, quorumListener(plaintext)];
  return {
    'process.roles': roles.join(','),
    'controller.quorum.bootstrap.servers': bootstrapControllers.join(','),
    // a controller with an empty disk has a new directory ID, and Kafka replaces its old entry automatically (KIP-1186)
    ...(isController && { 'controller.quorum.auto.join.enable': 'true' }),
    'controller.listener.names': QUORUM_LISTENER.name,
    'listeners': boundListeners.map((l) => `${l.name}://:${l.portNumber}`).join(','),
    'listener.security.protocol.map': usedListeners.map((l) => `${l.name}:${l.protocol}`).join(','),
    ...(isBroker && { 'inter.broker.listener.name': INTERNAL_LISTENER.name }),
    ...(!plaintext && securitySettings(boundListeners, superUsers)),
  };
}

function securitySettings(listeners: Listener[], superUsers: string[]): Record<string, string> {
  const settings: Record<string, string> = {
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.location': KEYSTORE,
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.location': `${MEMBER_TLS_PATH}/ca.crt`,
    'authorizer.class.name': 'org.apache.kafka.metadata.authorizer.StandardAuthorizer',
    'allow.everyone.if.no.acl.found': 'false',
    'super.users': superUsers.join(';'),
  };
  for (const listener of listeners) {
    const prefix = `listener.name.${listener.name.toLowerCase()}`;
    const usesPassword = listener.protocol === 'SASL_SSL';
    settings[`${prefix}.ssl.client.auth`] = usesPassword ? 'none' : 'required';
    if (usesPassword) {
      settings['sasl.enabled.mechanisms'] = 'SCRAM-SHA-512';
      settings[`${prefix}.scram-sha-512.sasl.jaas.config`] =
        'org.apache.kafka.common.security.scram.ScramLoginModule required;';
    }
  }
  return settings;
}

/** Rejects settings that are reserved for the library, and invalid values. */
export function checkBrokerConfig(
  path: string,
  version: KafkaVersion,
  config: Record<string, string> = {},
  operatorName?: string,
): Record<string, string> {
  for (const [key, value] of Object.entries(config)) {
    const reservedPrefix = findReservedPrefix(key);
    if (reservedPrefix) {
      refuse({
        path,
        what: `config['${key}']`,
        problem: `settings that start with '${reservedPrefix}' can't be set, because the library derives them from names, certificates and the platform`,
        change: 'remove it',
      });
    }
    // characters that Java's Properties would interpret: separators and comments in names, spaces before a value, and
    // everything beyond Latin-1
    if (!/^[A-Za-z][\w.-]*$/.test(key)) {
      refuse({
        path,
        what: 'config',
        got: `the name ${JSON.stringify(key)}`,
        expected: 'letters, digits, dots, underscores and hyphens',
        change: settingNameHint(key, 'log.retention.ms'),
      });
    }
    if (!/^([!-~][ -~]*)?$/.test(value)) {
      refuse({
        path,
        what: `config['${key}']`,
        got: JSON.stringify(value),
        expected: 'one line of ASCII text without leading spaces',
        change: `write '${key}': '...'`,
      });
    }
    if (containsSecret(key, value)) {
      refuse({
        path,
        what: `config['${key}']`,
        problem: 'a secret would be readable in the manifests',
        change:
          operatorName === 'confluent'
            ? 'add its Secret to mountedSecrets with a patch, and write the value as ${file:/mnt/secrets/<Secret>/<file>:<key>}'
            : 'write the value as ${env:NAME}, and declare the variable in pods.secretVariables',
      });
    }
    // newer versions may have other settings
    if (version.proven) checkBrokerSetting(path, key, value);
    else checkUnitOfSetting(path, key, value);
  }
  checkNewerSettings(path, 'config', version.version, config);
  if (version.proven) checkUnknownSettings(path, config, operatorName);
  return config;
}

/** Returns the settings with which members resolve `${env:NAME}`, if a value has such a reference. */
export function providerSettings(config: Record<string, string>): Record<string, string> {
  if (!Object.values(config).some((value) => value.includes('${env:'))) return {};
  return {
    'config.providers': 'env',
    'config.providers.env.class': 'org.apache.kafka.common.config.provider.EnvVarConfigProvider',
  };
}
