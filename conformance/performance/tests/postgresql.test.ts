// The start and the idle use of one instance of PostgreSQL.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { PostgresWorld } from '../../systems/postgresql/world';
import { POSTGRESQL } from '../declarations/postgresql';
import { idle, install, Subject } from '../experiments';

const record = recorder('performance-postgresql', true);
let world: PostgresWorld;
let subject: Subject;

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new PostgresWorld(cluster, POSTGRESQL);
  subject = {
    cluster,
    namespace: world.namespace,
    apply: () => world.apply(),
    firstWrite: () => world.writer.goesOn().then(() => world.writer.acknowledged[0].at),
    settled: async () => {
      await world.completed(world.setupJob.metadata.name);
      return [(await world.api.get('v1', 'Pod', world.podName, world.namespace))!];
    },
  };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the cluster is installed, and a client writes', () => record('install', () => install(subject)));

test('the cluster is idle', () => record('idle', () => idle(subject)));
