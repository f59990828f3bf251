// The systems of the shop, and Cassandra, in a namespace with all restrictions at once.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { PROFILES } from '../declaration';
import {
  admissionRefuses,
  allPodsAreLimited,
  namesHaveOtherDomain,
  networkDenies,
  serversAreRestricted,
} from '../evidence';
import {
  backUpAndRestore,
  install,
  refuseVolumeOfRoot,
  restartServers,
  runNightlyJobs,
  sell,
  useCassandra,
} from '../experiments';
import { StrictWorld } from '../world';

const record = recorder('strict-cluster', false);
let cluster: LocalCluster, world: StrictWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = await StrictWorld.prepare(cluster);
});
afterAll(async () => {
  await world.remove();
  cluster.api.close();
});

test('the namespace refuses privileges, fixed ids, missing limits and cluster-scoped objects', () =>
  record('admission', () => admissionRefuses(world)));
test('its admin installs the shop, and an order passes PostgreSQL and Valkey', () =>
  record('install', () => install(world)));
test('the network denies by default', () => record('default-deny', () => networkDenies(world)));
test('names have the other domain', () => record('domain', () => namesHaveOtherDomain(world)));

describe('PostgreSQL and Valkey', () => {
  test('are restricted', () =>
    record('databases-restricted', () =>
      serversAreRestricted(
        world,
        { servers: 'db-server', granted: 'web' },
        { servers: 'queue-server', granted: 'worker' },
      ),
    ));
  test('a backup is restored', () => record('backup', () => backUpAndRestore(world)));
  test('start again with their volumes', () => record('restart', () => restartServers(world)));
});

describe('Kafka and Flink', () => {
  afterAll(() => world.end('events', 'sales'));
  test('carry an order into the database', () => record('stream', () => sell(world)));
  test('are restricted', () =>
    record('stream-restricted', () =>
      serversAreRestricted(
        world,
        { servers: 'events-broker', granted: 'web' },
        { servers: 'events-controller', granted: 'events-broker' },
        { servers: 'sales-leader', granted: 'sales-worker' },
        { servers: 'sales-worker', granted: 'sales-leader' },
      ),
    ));
});

describe('Cassandra', () => {
  afterAll(() => world.end('users'));
  test('stores the row of a client', () => record('cassandra', () => useCassandra(world)));
  test('is restricted', () =>
    record('cassandra-restricted', () => serversAreRestricted(world, { servers: 'users-node', granted: PROFILES })));
});

describe('jobs', () => {
  test('Spark and the training read the orders', () => record('night', () => runNightlyJobs(world)));
  test('a training on a volume that ignores fsGroup fails at its start, with the cause', () =>
    record('volume-of-root', () => refuseVolumeOfRoot(world)));
});

test('no pod was refused, and all containers have limits', () => record('limits', () => allPodsAreLimited(world)));
