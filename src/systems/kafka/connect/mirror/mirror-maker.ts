import { ReservedSettings, prefixedConnectionSettings } from '../settings';

/*
 * The connectors of MirrorMaker: https://kafka.apache.org/43/operations/geo-replication-cross-cluster-data-mirroring/
 */

export const MIRROR_SOURCE_CLASS = 'org.apache.kafka.connect.mirror.MirrorSourceConnector';
const MIRROR_CHECKPOINT_CLASS = 'org.apache.kafka.connect.mirror.MirrorCheckpointConnector';
const FACTOR_KEYS = [
  'replication.factor',
  'offset-syncs.topic.replication.factor',
  'checkpoints.topic.replication.factor',
];
const BYTE_ARRAY_CONVERTER = 'org.apache.kafka.connect.converters.ByteArrayConverter';

export const RESERVED_BY_MIRROR: ReservedSettings = [
  [/^(topics|groups)(\.exclude)?$/, 'it follows from topics and groups, which also grant the permissions'],
  [
    /^(replication\.(policy|factor)|offset-syncs\.|checkpoints\.|(source|target)\.cluster\.alias$|sync\.topic\.|heartbeats\.)/,
    'the library declares the topics and permissions of the target',
  ],
  [
    /^(target\.cluster\.|source\.cluster\.bootstrap\.servers$)/,
    'it follows from source and from the cluster of the workers',
  ],
  [/(^|\.)isolation\.level$/, 'the records of aborted transactions would be copied as valid ones'],
  [
    /^(errors\.tolerance|transforms|(key|value|header)\.converter)$/,
    'the copy must have the same records as the source',
  ],
  [
    /^(exactly\.once\.support|transaction\.boundary|producer\.override\.(acks|enable\.idempotence))$/,
    'it follows from guarantees.delivery',
  ],
];

interface MirrorRequest {
  /** The name of the source in MirrorMaker's topics and positions. */
  readonly alias: string;
  readonly topics: string[];
  readonly groups: string[];
  /** The properties of a client of each cluster. */
  readonly source: Record<string, string>;
  readonly target: Record<string, string>;
  /** The replication factor of the topics at the target, if the mirror may create these itself. */
  readonly createdCopies?: number;
}

/** The topic that relates the offsets of both clusters. */
export function offsetSyncsTopic(alias: string): string {
  return `mm2-offset-syncs.${alias}.internal`;
}

/** The topic with the translated positions of groups. */
export function checkpointsTopic(alias: string): string {
  return `${alias}.checkpoints.internal`;
}

function formatLiteralPatterns(names: string[]): string {
  return names.map((name) => name.replace(/[^\w-]/g, '\\$&')).join(',');
}

/** Returns the settings that must be the same in the source connector and the checkpoint connector. */
function commonSettings({ alias, topics, source, target, createdCopies }: MirrorRequest): Record<string, string> {
  const factors = createdCopies === undefined ? [] : FACTOR_KEYS.map((name) => [name, String(createdCopies)]);
  return {
    ...Object.fromEntries(factors),
    ...prefixedConnectionSettings('source.cluster.', source),
    ...prefixedConnectionSettings('target.cluster.', target),
    'source.cluster.alias': alias,
    'target.cluster.alias': `${alias}-target`,
    'key.converter': BYTE_ARRAY_CONVERTER,
    'value.converter': BYTE_ARRAY_CONVERTER,
    // The default converter of headers would parse their values, and write them differently.
    'header.converter': BYTE_ARRAY_CONVERTER,
    'topics': formatLiteralPatterns(topics),
    // By default some names are excluded even if they are listed.
    'topics.exclude': '__.*',
    // Topics keep their names, so that clients only change the address.
    'replication.policy.class': 'org.apache.kafka.connect.mirror.IdentityReplicationPolicy',
    // The mirror then writes nothing to the source.
    'offset-syncs.topic.location': 'target',
  };
}

/** Returns the settings of the connector that copies records. */
export function sourceConnectorSettings(
  request: MirrorRequest,
  tasks: number,
  exactlyOnce: boolean,
): Record<string, string> {
  return {
    ...commonSettings(request),
    'connector.class': MIRROR_SOURCE_CLASS,
    'tasks.max': String(tasks),
    'source.consumer.isolation.level': 'read_committed',
    // By default new partitions wait ten minutes.
    'refresh.topics.interval.seconds': '30',
    // The program declares them, and a second writer would undo its changes.
    'sync.topic.acls.enabled': 'false',
    'sync.topic.configs.enabled': 'false',
    'heartbeats.replication.enabled': 'false',
    ...(exactlyOnce && { 'exactly.once.support': 'required' }),
  };
}

/**
 * Returns the settings that compress the copy, unless the workers have a codec. MirrorMaker unpacks all records. Only
 * gzip can be read by every client without a further library.
 */
export function compressionSettings(workers: Record<string, string>): Record<string, string> {
  return 'producer.compression.type' in workers ? {} : { 'producer.override.compression.type': 'gzip' };
}

/**
 * Returns the settings of the connector that copies the positions of groups. By default it finds a group after ten
 * minutes, and never writes its position.
 */
export function checkpointConnectorSettings(request: MirrorRequest): Record<string, string> {
  return {
    ...commonSettings(request),
    'connector.class': MIRROR_CHECKPOINT_CLASS,
    'tasks.max': '1',
    'groups': formatLiteralPatterns(request.groups),
    'groups.exclude': '__.*',
    'sync.group.offsets.enabled': 'true',
    'sync.group.offsets.interval.seconds': '10',
    'emit.checkpoints.interval.seconds': '10',
    'refresh.groups.interval.seconds': '30',
  };
}
