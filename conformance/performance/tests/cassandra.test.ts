// The start and the idle use of Cassandra.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { writesContinue } from '../../systems/cassandra/judge';
import { CassandraWorld } from '../../systems/cassandra/world';
import { CASSANDRA } from '../declarations/cassandra';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-cassandra', true);
let world: CassandraWorld;
let subject: Subject;

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new CassandraWorld(cluster, CASSANDRA);
  subject = {
    cluster,
    namespace: world.namespace,
    apply: () => world.apply(),
    firstWrite: () =>
      world
        .setUp()
        .then(() => writesContinue(world))
        .then(() => world.ledger.acknowledged[0].at),
    settled: () => world.setUp().then(() => world.settled()),
  };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the cluster is installed, and a client writes', () => record('install', () => install(subject)));

test('the cluster is idle', () => record('idle', () => idle(subject)));
