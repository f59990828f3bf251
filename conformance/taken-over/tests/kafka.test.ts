// Updates clusters of the library's first release with the current manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import {
  installReleased,
  interrupt,
  takeOver,
  takeOverAndPrune,
  topicsAsDeclared,
} from '../../systems/kafka/experiments/taking-over';
import { TAKEN_OVER } from '../../systems/kafka/released';
import { KafkaWorld } from '../../systems/kafka/world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});

afterAll(() => {
  cluster?.api.close();
});

describe('a cluster of the first release, updated without pruning,', () => {
  const record = recorder('taken-over-kafka', true);
  let world: KafkaWorld;
  beforeAll(() => {
    world = new KafkaWorld(cluster.api, TAKEN_OVER);
  });
  afterAll(() => world?.remove());

  test('is installed', async () => {
    await record('install', () => installReleased(world));
  });
  test('ends the rebalance Job of an unfinished change, and starts a broker from its previous template', async () => {
    await record('interrupted', () => interrupt(world));
  });
  test('replaces each pod once, and loses no message', async () => {
    await record('unpruned', () => takeOver(world));
  });
  test('has the topic settings of the current declaration, although a Job of the release tries to set others', async () => {
    await record('topics', () => topicsAsDeclared(world));
  });
});

describe('a cluster of the first release, updated with pruning,', () => {
  const record = recorder('taken-over-kafka', true);
  let world: KafkaWorld;
  beforeAll(() => {
    world = new KafkaWorld(cluster.api, TAKEN_OVER);
  });
  afterAll(() => world?.remove());

  test('is installed', async () => {
    await record('install-again', () => installReleased(world));
  });
  test('replaces each pod once, and loses no message, although a broker and a controller crash meanwhile', async () => {
    await record('pruned', () => takeOverAndPrune(cluster, world));
  });
});
