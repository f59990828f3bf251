// The suites that measure what users wait and pay for. Each system has its own, so that nothing else runs in the
// cluster.
import { CASSANDRA as MEASURED_CASSANDRA } from './declarations/cassandra';
import { CLOUDNATIVE_PG as MEASURED_CLOUDNATIVE_PG } from './declarations/cloudnative-pg';
import { FLINK as MEASURED_FLINK } from './declarations/flink';
import { KAFKA as MEASURED_KAFKA } from './declarations/kafka';
import { POSTGRESQL as MEASURED_POSTGRESQL } from './declarations/postgresql';
import { VALKEY as MEASURED_VALKEY } from './declarations/valkey';
import { Suite } from '../harness/suite';
import { BASH } from '../images/bash/recipe';
import { CASSANDRA } from '../images/cassandra/recipe';
import { BACKUP_PLUGIN, CLOUDNATIVE_PG } from '../images/cloudnative-pg/recipe';
import { COUNTS } from '../images/kafka-streams/recipe';
import { POSTGRESQL } from '../images/postgresql/recipe';
import { SPARK_JARS } from '../images/spark-jars/recipe';
import { HAPROXY, VALKEY, VALKEY_9 } from '../images/valkey/recipe';
import { declare as declareCassandra } from '../systems/cassandra/declaration';
import { declare as declareFlink } from '../systems/flink/declaration';
import { declare as declareStreams, INSTALLED } from '../systems/kafka-streams/declaration';
import { declare as declareOperated } from '../systems/postgresql/cloudnative-pg/declaration';
import { declare as declarePostgres } from '../systems/postgresql/declaration';
import { declareDistinct } from '../systems/spark/jars/declaration';
import { declare as declareValkey } from '../systems/valkey/declaration';

function suite(system: string, subject: string, needs: Partial<Suite>): Suite {
  return {
    name: `performance-${system}`,
    file: `performance/tests/${system}.test.ts`,
    about: `the time until the first write, and the CPU and memory of ${subject}`,
    worlds: [],
    powerOverNodes: true,
    nodes: true,
    long: true,
    ...needs,
  };
}

export const PERFORMANCE_SUITES: readonly Suite[] = [
  suite('kafka', 'three brokers and three controllers', { worlds: [MEASURED_KAFKA] }),
  suite('postgresql', 'one instance of PostgreSQL', {
    declared: () => declarePostgres(MEASURED_POSTGRESQL),
    images: [POSTGRESQL],
  }),
  suite('cloudnative-pg', 'three instances on CloudNativePG without backups; the pause of a handover', {
    declared: () => declareOperated(MEASURED_CLOUDNATIVE_PG),
    images: [POSTGRESQL, ...CLOUDNATIVE_PG, ...BACKUP_PLUGIN],
  }),
  suite('valkey', 'three pods of Valkey; the pause of a handover, and the cost of the proxy', {
    declared: () => declareValkey(MEASURED_VALKEY),
    images: [VALKEY_9, VALKEY, HAPROXY, BASH],
  }),
  suite('cassandra', 'three members of Cassandra', {
    declared: () => declareCassandra(MEASURED_CASSANDRA),
    images: [CASSANDRA, BASH],
  }),
  suite('flink', 'two leaders and two workers of Flink', {
    declared: () => declareFlink(MEASURED_FLINK),
    jobs: ['counting:1'],
  }),
  suite('kafka-streams', 'two pods of Kafka Streams', {
    declared: () => declareStreams(INSTALLED),
    images: [COUNTS, BASH],
    kafka: true,
  }),
  suite('spark', 'the driver and the executor of a streaming query', {
    declared: () => declareDistinct(),
    images: [SPARK_JARS],
    objectStore: true,
  }),
];
