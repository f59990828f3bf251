// Deletes all objects of Kafka Streams except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as streams from '../../systems/kafka-streams/cluster-lost';
import { ROLLED } from '../../systems/kafka-streams/declaration';
import { install as installStreams } from '../../systems/kafka-streams/experiments';
import { StreamsWorld } from '../../systems/kafka-streams/world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('Kafka Streams', () => {
  const record = recorder('cluster-lost-kafka-streams', true);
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
      await streams.restartWithoutKafka(world);
      return streams.evictUnready(world);
    }));

  test('counts each order once after the loss', () =>
    record('kafka-streams', async () => {
      await streams.loseClusterAndOneVolume(world);
      return streams.continueFromKafka(world);
    }));
});
