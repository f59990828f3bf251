import { cassandraChanges, cassandraScaleIn } from '../cluster/cassandra/changes';
import { kafkaChanges } from '../cluster/kafka/changes/kafka-changes';
import { valkeyChanges } from '../cluster/valkey/changes';
import { CompareSystems } from '../effects/system-change';
import { sparkChanges } from '../spark/changes';
import { flinkChanges } from '../stream/flink/changes';
import { kafkaStreamsChanges } from '../stream/kafka-streams/changes';

/** The comparison for each system, by the name in the labels of its objects. */
export const SYSTEM_CHANGES: Readonly<Record<string, CompareSystems>> = {
  'cassandra': cassandraChanges,
  'flink': flinkChanges,
  'kafka': kafkaChanges,
  'kafka-streams': kafkaStreamsChanges,
  'spark': sparkChanges,
  'valkey': valkeyChanges,
};

/** The steps before members are removed, for systems in which `draining` does not empty them. */
export const BEFORE_SCALE_IN: ReadonlyMap<string | undefined, (ordinals: string) => string> = new Map([['cassandra', cassandraScaleIn]]);
