import { KafkaUser } from './kafka-user';

/**
 * Options of a client's properties.
 */
export interface KafkaClientOptions {
  /**
   * The folder in which `user/` is mounted, and with password authentication also `trust/`.
   * @default - /etc/kafka/<cluster>, which grants use
   */
  readonly mountPath?: string;
  /**
   * Whether the client is outside of the Kubernetes cluster. It then connects to the external address of the brokers.
   * @default false
   */
  readonly external?: boolean;
}

/**
 * Returns the properties of a Java client. Secrets stay in files, which a config provider of Kafka reads
 * (org.apache.kafka.common.config.provider.DirectoryConfigProvider).
 */
export function clientProperties(
  bootstrapServers: string,
  user: Pick<KafkaUser, 'authentication' | '_credentials'> | undefined,
  path: string,
): Record<string, string> {
  const common = { 'bootstrap.servers': bootstrapServers, 'acks': 'all' };
  if (user === undefined) return { ...common, 'security.protocol': 'PLAINTEXT' };
  const { systemName, certificate, key, password, trustSecretName } = user._credentials;
  const provider = {
    'config.providers': 'directory',
    'config.providers.directory.class': 'org.apache.kafka.common.config.provider.DirectoryConfigProvider',
    'ssl.truststore.type': 'PEM',
    'ssl.truststore.certificates': `\${directory:${path}/${trustSecretName === undefined ? 'user' : 'trust'}:ca.crt}`,
  };
  if (user.authentication.password) {
    return {
      ...common,
      ...provider,
      'security.protocol': 'SASL_SSL',
      'sasl.mechanism': 'SCRAM-SHA-512',
      'sasl.jaas.config': `org.apache.kafka.common.security.scram.ScramLoginModule required username="${systemName}" password="\${directory:${path}/user:${password}}";`,
    };
  }
  return {
    ...common,
    ...provider,
    'security.protocol': 'SSL',
    'ssl.keystore.type': 'PEM',
    'ssl.keystore.certificate.chain': `\${directory:${path}/user:${certificate}}`,
    'ssl.keystore.key': `\${directory:${path}/user:${key}}`,
  };
}
