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

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});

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

  test('bootstraps no second quorum when the first disk is replaced afterwards', () => record('kafka-first-disk', () => kafka.replaceFirstDisk(world)));
});

describe.each([['volume', LOST], ['bucket', LOST_WITH_BUCKET]] as const)('Flink with its state in a %s', (place, declaration) => {
  const record = recorder('cluster-lost', true);
  let world: FlinkWorld;

  beforeAll(async () => {
    world = new FlinkWorld(cluster, declaration);
    await installFlink(world, 1);
  });
  afterAll(() => world.remove());

  test('does not run without its state after the loss', () => record(`flink-${place}`, () => flink.loseCluster(world)));

  test('continues from its last checkpoint after the step that its log names', () => record(`flink-${place}-continued`, () => flink.continueFromStore(world)));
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

  test('founds no second ring, and has all rows after the loss', () => record('cassandra', () => cassandra.loseCluster(world)));
});
