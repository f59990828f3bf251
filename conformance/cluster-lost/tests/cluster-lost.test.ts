// Deletes all objects of each system except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { DISKS } from '../../systems/cassandra/declaration';
import * as cassandra from '../../systems/cassandra/experiments/cluster-lost';
import { install as installCassandra } from '../../systems/cassandra/experiments/installation';
import { revertGrant } from '../../systems/cassandra/experiments/reverting';
import { CassandraWorld } from '../../systems/cassandra/world';
import * as flink from '../../systems/flink/cluster-lost';
import { install as installFlink } from '../../systems/flink/experiments';
import { FlinkWorld } from '../../systems/flink/world';
import { LOST, LOST_WITH_BUCKET } from '../../systems/flink/worlds';
import * as kafka from '../../systems/kafka/experiments/cluster-lost';
import { install as installKafka } from '../../systems/kafka/experiments/installation';
import { revertSetting } from '../../systems/kafka/experiments/topics';
import { KafkaWorld } from '../../systems/kafka/world';
import { THREE } from '../../systems/kafka/worlds';
import * as streams from '../../systems/kafka-streams/cluster-lost';
import { ROLLED } from '../../systems/kafka-streams/declaration';
import { install as installStreams } from '../../systems/kafka-streams/experiments';
import { StreamsWorld } from '../../systems/kafka-streams/world';
import * as postgres from '../../systems/postgresql/experiments/cluster-lost';
import { PostgresWorld } from '../../systems/postgresql/world';
import * as postgresWorlds from '../../systems/postgresql/worlds';
import { STREAM } from '../../systems/spark/declaration';
import * as spark from '../../systems/spark/experiments/cluster-lost';
import { StreamWorld } from '../../systems/spark/stream-world';
import * as training from '../../systems/training/cluster-lost';
import { TrainingWorld } from '../../systems/training/world';
import * as valkey from '../../systems/valkey/cluster-lost';
import { STORE } from '../../systems/valkey/declaration';
import { install as installValkey } from '../../systems/valkey/maintenance';
import { ValkeyWorld } from '../../systems/valkey/world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('Kafka', () => {
  const record = recorder('cluster-lost', true);
  let world: KafkaWorld;

  beforeAll(async () => {
    world = new KafkaWorld(cluster.api, THREE);
    await installKafka(world);
  });
  afterAll(() => world.remove());

  test('returns to an earlier declaration without pruning', () => record('kafka-revert', () => revertSetting(world)));

  test('has all messages after the loss', () => record('kafka', () => kafka.loseCluster(world)));

  test('bootstraps no second quorum when the first disk is replaced afterwards', () =>
    record('kafka-first-disk', () => kafka.replaceFirstDisk(world)));

  test('bootstraps no second quorum when the first disk is lost too', () =>
    record('kafka-no-first-disk', () => kafka.loseClusterAndFirstDisk(world)));
});

describe.each([
  ['volume', LOST],
  ['bucket', LOST_WITH_BUCKET],
] as const)('Flink with its state in a %s', (place, declaration) => {
  const record = recorder('cluster-lost', true);
  let world: FlinkWorld;

  beforeAll(async () => {
    world = new FlinkWorld(cluster, declaration);
    await installFlink(world, 1);
  });
  afterAll(() => world.remove());

  test('does not run without its state after the loss', () => record(`flink-${place}`, () => flink.loseCluster(world)));

  test('continues from its last checkpoint after the step that its log names', () =>
    record(`flink-${place}-continued`, () => flink.continueFromStore(world)));
});

describe('Kafka Streams', () => {
  const record = recorder('cluster-lost', true);
  let world: StreamsWorld;

  beforeAll(async () => {
    world = new StreamsWorld(cluster);
    await installStreams(world, ROLLED);
  });
  afterAll(() => world.remove());

  test('keeps its volumes while it is suspended', () =>
    record('kafka-streams-suspended', () => streams.suspendAndResume(world)));

  test('is not evicted as a whole while it waits for Kafka', () =>
    record('kafka-streams-unready', async () => {
      await streams.loseClusterAndOneVolume(world);
      return streams.evictUnready(world);
    }));

  test('counts each order once after the loss', () => record('kafka-streams', () => streams.continueFromKafka(world)));
});

describe('a Spark stream', () => {
  const record = recorder('cluster-lost', true);
  let world: StreamWorld;

  beforeAll(async () => {
    world = new StreamWorld(cluster, STREAM.namespace);
    await world.install(STREAM);
  });
  afterAll(() => world.remove());

  test('continues from its checkpoint after it was suspended', () =>
    record('spark-suspended', () => spark.suspendAndResume(world)));

  test('continues from its checkpoint after the loss', () => record('spark', () => spark.loseCluster(world)));
});

describe('PostgreSQL', () => {
  const record = recorder('cluster-lost', true);
  let world: PostgresWorld;
  let upgraded: PostgresWorld;

  beforeAll(() => {
    world = new PostgresWorld(cluster, postgresWorlds.LOST);
    upgraded = new PostgresWorld(cluster, postgresWorlds.UPGRADED);
  });
  afterAll(() => world.remove());

  test('starts with an empty store', () => record('postgresql-empty-store', () => postgres.installWithBackup(world)));
  test('continues with its volume', () => record('postgresql', () => postgres.loseClusterButVolume(world)));
  test('refuses to start empty without its volume', () =>
    record('postgresql-no-volume', () => postgres.loseClusterAndVolume(world)));
  test('is restored from the backup of a read-only database', () =>
    record('postgresql-read-only', () => postgres.restoreFrozen(world, upgraded)));
  test('refuses the older backup of a forgotten restore', () =>
    record('postgresql-forgotten-restore', () => postgres.loseClusterWithForgottenRestore(upgraded)));
});

describe('A training job', () => {
  const record = recorder('cluster-lost', true);
  let onClaim: TrainingWorld;
  let inBucket: TrainingWorld;

  beforeAll(() => {
    onClaim = new TrainingWorld(cluster.api, cluster, training.ON_CLAIM);
    inBucket = new TrainingWorld(cluster.api, cluster, training.IN_BUCKET);
  });
  afterAll(() => Promise.all([onClaim.remove(), inBucket.remove()]));

  test('continues from its checkpoint, in a bucket or on a claim', async () => {
    await Promise.all([
      recorder('cluster-lost', false)('training-bucket', () => training.loseWhileTraining(inBucket)),
      record('training-claim', () => training.loseWhileTraining(onClaim)),
    ]);
  });
  test('repeats no step if it had ended', () => record('training-finished', () => training.loseAfterEnd(onClaim)));
  test('starts from step 0 without its claim', () =>
    record('training-no-volume', () => training.loseWithClaim(onClaim)));
});

describe('Valkey', () => {
  const record = recorder('cluster-lost', true);
  let world: ValkeyWorld;

  beforeAll(async () => {
    world = new ValkeyWorld(cluster, STORE);
    await installValkey(world);
  });
  afterAll(() => world.remove());

  test('has its keys after the loss', () => record('valkey', () => valkey.loseCluster(world, 'all')));

  test('has its keys if one volume remains', () =>
    record('valkey-one-volume', () => valkey.loseCluster(world, 'of one replica')));

  test('logs its empty start if no volume remains', () =>
    record('valkey-no-volume', () => valkey.loseClusterAndVolumes(world)));
});

describe('Cassandra', () => {
  const record = recorder('cluster-lost', true);
  let world: CassandraWorld;

  beforeAll(async () => {
    world = new CassandraWorld(cluster, DISKS);
    await installCassandra(world);
  });
  afterAll(() => world.remove());

  test('returns to an earlier declaration without pruning', () => record('cassandra-revert', () => revertGrant(world)));

  test('founds no second ring, and has all rows after the loss', () =>
    record('cassandra', () => cassandra.loseCluster(world)));
});
