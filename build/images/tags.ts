// The images of the table with the versions that the library names.
import { imageName, IMAGES, KnownImage } from '../../src/core/props/known-images';
import { CassandraVersion } from '../../src/systems/cassandra/cassandra-version';
import { FlinkVersion } from '../../src/systems/flink/flink-version';
import { CONFLUENT, CONFLUENT_PLATFORM_RELEASES } from '../../src/systems/kafka/confluent/release';
import { KafkaVersion } from '../../src/systems/kafka/kafka-version';
import { PostgresVersion } from '../../src/systems/postgresql/postgres-version';
import { SparkVersion } from '../../src/systems/spark/spark-version';
import { ValkeyVersion } from '../../src/systems/valkey/valkey-version';

/** Returns the versions of the constants of a class, such as `KafkaVersion.V4_3_1`. */
function constantsOf(versions: object): string[] {
  return Object.entries(versions)
    .filter(([name]) => /^V\d/.test(name))
    .map(([, { version }]) => version);
}

const VERSIONS = new Map<KnownImage, readonly string[]>([
  [IMAGES.kafka, constantsOf(KafkaVersion)],
  [IMAGES.postgres, constantsOf(PostgresVersion)],
  [IMAGES.operatedPostgres, constantsOf(PostgresVersion)],
  [IMAGES.pgvector, constantsOf(PostgresVersion).map((version) => version.split('.')[0])],
  [IMAGES.valkey, constantsOf(ValkeyVersion)],
  [IMAGES.cassandra, constantsOf(CassandraVersion)],
  [IMAGES.operatedCassandra, constantsOf(CassandraVersion)],
  [IMAGES.confluentServer, Object.values(CONFLUENT_PLATFORM_RELEASES)],
  [IMAGES.confluentInit, CONFLUENT.checkedVersions],
  [IMAGES.flink, constantsOf(FlinkVersion)],
  [IMAGES.spark, constantsOf(SparkVersion)],
]);

/** Returns the full names of an image. */
export function namesOf(image: KnownImage): string[] {
  if (!image.tag.includes('<version>')) return [imageName(image)];
  const versions = VERSIONS.get(image);
  if (!versions) throw new Error(`${imageName(image)} has no versions. Add them to VERSIONS in build/images/tags.ts.`);
  return versions.map((version) => imageName(image, undefined, version));
}
