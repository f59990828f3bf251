import {
  isOneOf,
  isWithin,
  isLonger,
  isRaised,
  OFF_IS_SAFER,
  ON_IS_SAFER,
} from '../../../support/settings/comparisons';
import {
  Comparison,
  deletesEarlier,
  lowersDurability,
  needsReview,
  refusesToStart,
  SettingsTable,
} from '../../../support/settings/table';
import { BROKER_RETENTION_KEYS, recordLosses } from '../settings/retention';

/** Whether a topic without its own settings keeps its records as long as before. */
const keepsRecords: Comparison = ({ valuesOf, next }) => {
  const settingsOf = (side: number) => ({
    topic: {},
    brokers: Object.fromEntries(BROKER_RETENTION_KEYS.map((key) => [key, valuesOf(key)[side]])),
  });
  const isValid = /^(-?\d+|(delete|compact|[, ])*)$/.test(next ?? '');
  return isValid ? recordLosses(settingsOf(0), settingsOf(1)).length === 0 : undefined;
};

export const KAFKA_SETTINGS: SettingsTable = {
  manual: 'https://kafka.apache.org/43/configuration/broker-configs/',
  program: /^kafka-server-start(\.sh)?$/,
  prefix: /^kafka\.(cfg\.)?/,
  folders: 'log.dirs metadata.log.dir',
  rules: [
    {
      // the limits in milliseconds and minutes have no default; without them, the one in hours applies
      names: `
        log.retention.hours=168 log.retention.minutes= log.retention.ms= log.retention.bytes=-1 log.cleanup.policy=delete`,
      isHarmless: keepsRecords,
      harm: deletesEarlier('the brokers delete records earlier, in each topic without its own setting for that'),
    },
    {
      names: 'offsets.retention.minutes=10080',
      isHarmless: isLonger(),
      harm: deletesEarlier('the brokers delete the offsets of stopped consumer groups earlier'),
    },
    {
      names: 'unclean.leader.election.enable=false',
      isHarmless: OFF_IS_SAFER,
      harm: lowersDurability(
        'a broker that lacks acknowledged records can become the leader, and the others delete them',
      ),
    },
    {
      names: 'min.insync.replicas=1',
      to: '1',
      harm: lowersDurability('a record is acknowledged when only its leader has it'),
    },
    {
      names: 'min.insync.replicas=1',
      harm: needsReview(
        'writes fail while fewer replicas are in sync',
        'compare it with the replication factor of each topic',
      ),
    },
    {
      names: 'node.id broker.id cluster.id',
      harm: refusesToStart('the server refuses a folder that was formatted with another ID'),
    },
    {
      names: `
        default.replication.factor=1 offsets.topic.replication.factor=3 transaction.state.log.replication.factor=3
        num.partitions=1 message.max.bytes=1048588 replica.fetch.max.bytes=1048576 socket.request.max.bytes=104857600
        log.cleaner.delete.retention.ms=86400000 transactional.id.expiration.ms=604800000
        transaction.max.timeout.ms=900000 replica.lag.time.max.ms=30000`,
      isHarmless: isRaised(),
    },
    { names: 'controlled.shutdown.enable=true log.cleaner.enable=true', isHarmless: ON_IS_SAFER },
    { names: 'delete.topic.enable=true', isHarmless: isOneOf('false') },
    { names: 'log.segment.bytes', isHarmless: isWithin(2 ** 24, 2 ** 31 - 1) },
    { names: 'num.*.threads num.replica.fetchers background.threads log.cleaner.threads', isHarmless: isWithin(1) },
    { names: 'max.connections max.connections.per.ip', isHarmless: isWithin(10) },
  ],
  harmless: `
    num.recovery.threads.per.data.dir log.cleaner.*.buffer.size log.cleaner.backoff.ms log.cleaner.io.max.bytes.per.second
    log.retention.check.interval.ms log.roll.* socket.*.buffer.bytes replica.socket.* replica.fetch.wait.max.ms replica.fetch.min.bytes
    queued.max.* connections.max.idle.ms max.connection.creation.rate request.timeout.ms socket.connection.setup.*
    *.session.timeout.ms zookeeper.connection.timeout.ms group.initial.rebalance.delay.ms auto.leader.rebalance.enable
    leader.imbalance.* fetch.max.bytes metrics.* jmx.port jmx.hostname`,
  library: {
    sources: /^(server|controller)\.properties$/,
    taskVariable: 'SETTINGS',
    derived: `
      log.retention.* log.cleanup.policy message.max.bytes replica.fetch.max.bytes *.replication.factor *.min.isr
      min.insync.replicas *listener* controller.quorum.* process.roles node.id broker.* log.dirs metadata.log.dir ssl.*
      sasl.* security.* super.users authorizer.* allow.everyone.* config.providers* replica.selector.class
      controlled.shutdown.enable confluent.*`,
  },
};
