// A Flink job between two Kafka topics counts each record exactly once.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import { killLeader, killWorker } from '../experiments';
import { AT_LEAST_ONCE, EXACTLY_ONCE } from '../pipeline/declaration';
import { install, killBroker } from '../pipeline/experiments';
import { PipelineWorld } from '../pipeline/world';

let cluster: LocalCluster;
let world: PipelineWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('a pipeline with exactly-once delivery', () => {
  const record = recorder('pipeline', true);

  beforeAll(() => {
    world = new PipelineWorld(cluster, EXACTLY_ONCE);
  });
  afterAll(() => world.remove());

  test('counts each order once when Kafka and Flink are installed at the same time', () =>
    record('install', () => install(world)));

  test('counts each order once after a worker is killed', () => record('kill-worker', () => killWorker(world)));

  test('counts each order once after the leader is killed', () => record('kill-leader', () => killLeader(world)));

  test('counts each order once after a broker is killed', () => record('kill-broker', () => killBroker(world)));
});

describe('a pipeline with at-least-once delivery', () => {
  const record = recorder('pipeline', false);
  const mustFail = mustFailWith(record, Broken);

  beforeAll(() => {
    world = new PipelineWorld(cluster, AT_LEAST_ONCE);
  });
  afterAll(() => world.remove());

  test('counts orders twice after a worker is killed', async () => {
    await install(world);
    await mustFail('at-least-once', /got [1-9]\d* orders twice, 0 lost/, () => killWorker(world));
  });
});
