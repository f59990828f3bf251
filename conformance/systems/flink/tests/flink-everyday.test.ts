// The programs of examples/flink-sql and examples/pyflink write each order exactly once to topics, a bucket and a
// volume.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { removeAtOnce } from '../../../harness/kubernetes/namespace';
import { recorder } from '../../../harness/record';
import { NAMESPACE, PYTHON, SQL } from '../everyday/declaration';
import { changeSql, install } from '../everyday/experiments';
import { EverydayWorld } from '../everyday/world';
import { killWorker } from '../experiments';
import { PATIENCE_SECONDS } from '../processor';

let cluster: LocalCluster;
let world: EverydayWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(async () => {
  await removeAtOnce(cluster.api, NAMESPACE, [], PATIENCE_SECONDS);
  cluster.api.close();
});

describe('a program in SQL', () => {
  const record = recorder('flink-everyday', true);

  beforeAll(() => {
    world = new EverydayWorld(cluster, SQL);
  });
  afterAll(() => world.removeProcessor());

  test('writes each order once to a bucket and a topic', () => record('sql-install', () => install(world)));

  test('writes each order once after a worker is killed', () => record('sql-kill-worker', () => killWorker(world)));

  test('continues with a changed statement', () => record('sql-release', () => changeSql(world)));
});

describe('a program in Python', () => {
  const record = recorder('flink-everyday', true);

  beforeAll(() => {
    world = new EverydayWorld(cluster, PYTHON);
  });
  afterAll(() => world.removeProcessor());

  test('writes each order once to a topic and a volume', () => record('python-install', () => install(world)));

  test('keeps its totals after a worker is killed', () => record('python-kill-worker', () => killWorker(world)));
});
