// Places dozens of brokers on dozens of fake nodes with the real scheduler, because three real nodes are too few to
// test the placement.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { addFakeNodes, removeFakeNodes } from '../../../harness/cluster/fake-nodes';
import { Broken } from '../../../harness/guarantees/broken';
import { recorder } from '../../../harness/record';
import { softPlacement } from '../broken';
import { placeAmongDozens } from '../experiments/placement';
import { KafkaWorld } from '../world';
import { THIRTY } from '../worlds';

const NODES = 48;
const record = recorder('placement', false);
let cluster: LocalCluster;
let openNodes: () => void;
let world: KafkaWorld | undefined;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  openNodes = await cluster.closeNodes();
  cluster.startKwok();
  await addFakeNodes(cluster.api, NODES);
});

afterEach(async () => {
  await world?.remove();
  world = undefined;
});

afterAll(async () => {
  await removeFakeNodes(cluster.api);
  await cluster.processes.stop('kwok');
  openNodes();
  cluster.api.close();
});

test('thirty brokers are spread evenly, leave space for a missing zone, and return to their zones', async () => {
  world = new KafkaWorld(cluster.api, THIRTY);
  await record('dozens-of-nodes', () => placeAmongDozens(cluster, world!, 'zone-c'));
});

test('negative control: with placement as a preference, the open zones get too many brokers', async () => {
  world = new KafkaWorld(cluster.api, { ...THIRTY, namespace: 'thirty-wish' }, softPlacement);
  await record('dozens-as-a-wish', async () => {
    const failed: unknown = await placeAmongDozens(cluster, world!, 'zone-c').then(
      () => undefined,
      (error) => error,
    );
    expect(failed).toBeInstanceOf(Broken);
    expect((failed as Broken).message).toMatch(/^placement: 1[1-9] brokers in one zone, no more than 10/);
    return { broken: 1 };
  });
});
