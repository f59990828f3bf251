import { KnownKind } from '../core/changes/known-kind';
import { K8SSANDRA_KINDS } from '../systems/cassandra/commands/k8ssandra/kinds';
import { FLINK_KINDS } from '../systems/flink/commands/operator';
import { CONFLUENT_KINDS } from '../systems/kafka/commands/confluent/kinds';
import { STRIMZI_KINDS } from '../systems/kafka/commands/strimzi/kinds';
import { CLOUD_NATIVE_PG_KINDS } from '../systems/postgresql/commands/cloudnative-pg/kinds';
import { SPARK_KINDS } from '../systems/spark/commands/operator';

/**
 * The custom resources with known effects of changes, by group and kind. For others, the library only knows whether
 * they hold data.
 */
export const KNOWN_KINDS: Readonly<Record<string, KnownKind>> = {
  ...CLOUD_NATIVE_PG_KINDS,
  ...CONFLUENT_KINDS,
  ...FLINK_KINDS,
  ...K8SSANDRA_KINDS,
  ...SPARK_KINDS,
  ...STRIMZI_KINDS,
};
