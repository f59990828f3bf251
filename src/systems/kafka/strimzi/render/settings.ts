import { refuse } from '../../../../core/guarantees/message';

/**
 * Prefixes of settings that Strimzi sets itself and silently removes from `config`, and the exceptions that users may
 * set.
 * https://github.com/strimzi/strimzi-kafka-operator/blob/1.2.0/api/src/main/java/io/strimzi/api/kafka/model/kafka/KafkaClusterSpec.java
 */
const FORBIDDEN_PREFIXES = [
  'listeners',
  'advertised.',
  'broker.',
  'listener.',
  'host.name',
  'port',
  'inter.broker.listener.name',
  'sasl.',
  'ssl.',
  'security.',
  'password.',
  'log.dir',
  'zookeeper.connect',
  'zookeeper.set.acl',
  'zookeeper.ssl',
  'zookeeper.clientCnxnSocket',
  'authorizer.',
  'super.user',
  'cruise.control.metrics.topic',
  'cruise.control.metrics.reporter.bootstrap.servers',
  'node.id',
  'process.roles',
  'controller.',
  'metadata.log.dir',
  'zookeeper.metadata.migration.enable',
  'client.quota.callback.static.kafka.admin.',
  'client.quota.callback.static.produce',
  'client.quota.callback.static.fetch',
  'client.quota.callback.static.storage.per.volume.limit.min.available.',
  'client.quota.callback.static.excluded.principal.name.list',
  'prometheus.metrics.reporter.',
  'cordoned.log.dirs',
];
const ALLOWED_EXCEPTIONS = [
  'zookeeper.connection.timeout.ms',
  'sasl.server.max.receive.size',
  'ssl.cipher.suites',
  'ssl.protocol',
  'ssl.enabled.protocols',
  'ssl.secure.random.implementation',
  'cruise.control.metrics.topic.num.partitions',
  'cruise.control.metrics.topic.replication.factor',
  'cruise.control.metrics.topic.retention.ms',
  'cruise.control.metrics.topic.auto.create.retries',
  'cruise.control.metrics.topic.auto.create.timeout.ms',
  'cruise.control.metrics.topic.min.insync.replicas',
  'broker.session.timeout.ms',
  'broker.heartbeat.interval.ms',
  'controller.socket.timeout.ms',
  'controller.quorum.election.backoff.max.ms',
  'controller.quorum.election.timeout.ms',
  'controller.quorum.fetch.timeout.ms',
];

/** Refuses the settings that Strimzi would ignore, and returns all settings sorted by name. */
export function resolveStrimziConfig(path: string, settings: Record<string, string>): Record<string, string> {
  for (const [key, value] of Object.entries(settings)) {
    const prefix = FORBIDDEN_PREFIXES.find((each) => key.startsWith(each));
    if (prefix === undefined || ALLOWED_EXCEPTIONS.includes(key)) continue;
    refuse({
      path,
      what: `config['${key}']`,
      got: `'${value}'`,
      expected: `no setting that starts with ${prefix}, because strimzi sets these itself and ignores other values`,
      change: 'remove it, or remove operator',
    });
  }
  return Object.fromEntries(
    Object.keys(settings)
      .sort()
      .map((key) => [key, settings[key]]),
  );
}
