// Deletes all objects of Kafka except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as kafka from '../../systems/kafka/experiments/cluster-lost';
import { install as installKafka } from '../../systems/kafka/experiments/installation';
import { revertSetting } from '../../systems/kafka/experiments/topics';
import { KafkaWorld } from '../../systems/kafka/world';
import { THREE } from '../../systems/kafka/worlds';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('Kafka', () => {
  const record = recorder('cluster-lost-kafka', true);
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

  test('keeps all messages when the disk of a broker is lost too', () =>
    record('kafka-no-broker-disk', () => kafka.loseClusterAndBrokerDisk(cluster, world)));

  test('does not open empty when all brokers have lost their disks', () =>
    record('kafka-no-broker-disks', () => kafka.loseAllBrokerDisks(cluster, world)));
});
