// Programs in a jar run with volumes, event logs, metrics, and the committer and the checkpoint file manager for S3.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { BatchWorld } from '../batch-world';
import { alertsFire } from '../jars/alerts';
import { NAMESPACE } from '../jars/declaration';
import * as distinct from '../jars/distinct';
import * as totals from '../jars/totals';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

test('each alert fires only when it should', () => recorder('spark-jars', false)('alerts', alertsFire));

describe('a batch job', () => {
  const record = recorder('spark-jars', true);
  let world: BatchWorld;

  beforeAll(() => (world = new BatchWorld(cluster, NAMESPACE)).create());
  afterAll(() => world.remove());

  test('keeps its shuffle files on the volume of the executor', () =>
    record('local-disk', () => totals.localDisk(world)));

  test('serves the metrics of its alerts', () => record('batch-metrics', () => totals.metrics(world)));

  test('writes its result with the magic committer, and ends', () => record('commit', () => totals.commit(world)));

  test('is shown by the history server', () => record('event-logs', () => totals.eventLogs(world)));
});

describe('a stream', () => {
  const record = recorder('spark-jars', true);
  let world: distinct.DistinctWorld;

  beforeAll(() => (world = new distinct.DistinctWorld(cluster, NAMESPACE)).create());
  afterAll(() => world.remove());

  test('writes each record once although its driver is killed', () =>
    record('kill-driver', () => distinct.killDriver(world)));

  test('serves the metrics of its alerts', () => record('stream-metrics', () => distinct.metrics(world)));
});
