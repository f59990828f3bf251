// The start of a streaming query of Spark, and its use with little input.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { declareDistinct, NAMESPACE } from '../../systems/spark/jars/declaration';
import { DistinctWorld } from '../../systems/spark/jars/distinct';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-spark', true);
let world: DistinctWorld;
let subject: Subject;

async function settled() {
  const driver = await world.driver();
  return [driver, await world.until('an executor runs', async () => (await world.running('executor'))[0])];
}

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new DistinctWorld(cluster, NAMESPACE);
  await world.create();
  subject = {
    cluster,
    namespace: NAMESPACE,
    apply: () => world.apply(declareDistinct()),
    firstWrite: () => world.firstCommit(),
    settled,
  };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the query is installed, and commits its output', () => record('install', () => install(subject)));

test('the query has little input', () => record('idle', () => idle(subject)));
