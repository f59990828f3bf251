import { CompareSystems, DeclaredSystem } from '../core/changes/system-change';
import { cassandraChanges } from '../systems/cassandra/commands/changes/cassandra-changes';
import { readDeclaredRun } from '../systems/flink/commands/changes/declared-run';
import { flinkChanges } from '../systems/flink/commands/changes/flink-changes';
import { kafkaConnectChanges } from '../systems/kafka/commands/changes/connect';
import { kafkaChanges } from '../systems/kafka/commands/changes/kafka-changes';
import { kafkaStreamsChanges } from '../systems/kafka-streams/commands/changes';
import { readStreamsSources } from '../systems/kafka-streams/commands/changes/processor';
import { postgresChanges } from '../systems/postgresql/commands/changes/postgres-changes';
import { sparkChanges } from '../systems/spark/commands/changes';
import { readStream } from '../systems/spark/commands/changes/stream';
import { valkeyChanges } from '../systems/valkey/commands/changes';
import { Consumer } from '../workloads/stream/changes/shared-groups';
import { KafkaSource } from '../workloads/stream/changes/stream-state';

/** The comparison for each system, by the name in the labels of its objects. */
export const SYSTEM_CHANGES: Readonly<Record<string, CompareSystems>> = {
  'cassandra': cassandraChanges,
  'flink': flinkChanges,
  'kafka': kafkaChanges,
  'kafka-connect': kafkaConnectChanges,
  'kafka-streams': kafkaStreamsChanges,
  'postgresql': postgresChanges,
  'spark': sparkChanges,
  'valkey': valkeyChanges,
};

/** Returns the stream processors of all systems as consumers of Kafka. `systems` has the same keys as above. */
export function readConsumers(systems: Map<string, DeclaredSystem[]>): Consumer[] {
  const consumersOf = (system: string, readSources: (processor: DeclaredSystem) => KafkaSource[] | undefined) =>
    (systems.get(system) ?? []).flatMap((processor) =>
      (readSources(processor) ?? []).map((source) => ({ processor, source })),
    );
  return [
    ...consumersOf('flink', (processor) => readDeclaredRun(processor)?.sources),
    ...consumersOf('spark', (processor) => readStream(processor)?.sources),
    ...consumersOf('kafka-streams', readStreamsSources).map((one) => ({ ...one, createsInternalTopics: true })),
  ];
}
