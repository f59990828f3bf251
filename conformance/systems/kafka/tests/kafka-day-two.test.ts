// Scales a Kafka cluster out and in.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { GATES } from '../../../harness/cluster/control-plane';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { withoutLifting } from '../broken';
import { install } from '../experiments/installation';
import { ballast, cut, grow, killRebalance, shrink } from '../experiments/scaling';
import { KafkaWorld } from '../world';
import { GROWING } from '../worlds';

const record = recorder('kafka-day-two', true);
let cluster: LocalCluster;
let world: KafkaWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  await cluster.growTo(6, GATES);
});

afterAll(() => {
  world?.writer.close();
  cluster?.api.close();
});

describe('three brokers', () => {
  test('are installed, and no partition is moved', async () => {
    world = new KafkaWorld(cluster.api, GROWING);
    await record('install', async () => {
      const { ready } = await install(world);
      await world.jobDone();
      await world.jobDone();
      return { ready };
    });
    await ballast(world, 20);
  });
  test('become four, and the new one gets its share of the partitions', async () => {
    await record('grow-to-four', () => grow(world, 4));
  });
  test('become six, although the rebalance is killed while partitions move', async () => {
    await record('grow-to-six', () => grow(world, 6, () => killRebalance(world)));
  });
  test('become three again after the others are drained', async () => {
    await record('shrink-to-three', () => shrink(world, 3));
    await world.remove();
  });
});

describe('negative control:', () => {
  const mustFail = mustFailWith(record, Broken);
  test('a rebalance that does not check its throttles leaves them, and brokers that are removed without draining take copies with them', async () => {
    world = new KafkaWorld(cluster.api, { ...GROWING, namespace: 'careless' }, withoutLifting);
    await install(world);
    await world.jobDone();
    await mustFail('no-lifting', /^throttled: /, () => grow(world, 4));
    await mustFail('no-draining', /^(behind|refused for copies): /, () => cut(world, 3));
    await world.remove();
  });
});
