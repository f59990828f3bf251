// Kafka keeps its guarantees on Strimzi too.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { GATES } from '../../../harness/cluster/control-plane';
import { recorder } from '../../../harness/record';
import { killOne, loseDisks, loseLastLeader, loseZone } from '../experiments/crashes';
import { install, spread } from '../experiments/installation';
import { drain, roll } from '../experiments/maintenance';
import { pruneTopic, reportMissingBroker, revokeGrant, scale } from '../strimzi/replicated';
import { ReplicatedWorld } from '../strimzi/replicated-world';
import { StrimziWorld } from '../strimzi/world';

const record = recorder('strimzi', true);
let cluster: LocalCluster;
let world: ReplicatedWorld;

/** Strimzi's brokers are Ready before their copies are in sync, so each experiment waits for that. */
const whenInSync =
  <T>(experiment: () => Promise<T>) =>
  async () => {
    await world.allInSync();
    return experiment();
  };

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  // A drain and a fourth broker each need a second node in a zone.
  await cluster.growTo(6, GATES);
  world = new ReplicatedWorld(new StrimziWorld(cluster));
  await world.installOperator();
});

afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

test('three brokers and three controllers are installed in three zones', () =>
  record('install', async () => {
    const figures = await install(world);
    await spread(world);
    return figures;
  }));

test('all members restart, one at a time', () =>
  record(
    'roll',
    whenInSync(() => roll(world, ['broker', 'controller'])),
  ));

test('a broker is killed', () =>
  record(
    'kill',
    whenInSync(() => killOne(cluster, world, 'broker', 1)),
  ));

test('a node is drained', () =>
  record(
    'drain',
    whenInSync(async () => drain(world, (await world.member('broker', 1)).spec.nodeName)),
  ));

test('a zone is lost', () =>
  record(
    'zone',
    whenInSync(async () => (await loseZone(cluster, [world], 'zone-c'))[0]),
  ));

test('a broker and a controller lose their volumes', () =>
  record(
    'lose-disks',
    whenInSync(() => loseDisks(cluster, world, 1)),
  ));

test('the last leader and a controller lose their volumes', () =>
  record(
    'lose-last-leader',
    whenInSync(() => loseLastLeader(cluster, world, 0)),
  ));

test('a broker is added', () =>
  record(
    'scale-out',
    whenInSync(() => scale(world, 4)),
  ));

test('a broker is removed', () => record('scale-in', () => scale(world, 3)));

test('a topic is pruned', () => record('pruned-topic', () => pruneTopic(world)));

test('status reports a missing broker', () => record('status', () => reportMissingBroker(world)));

test('a grant is revoked', () => record('revoked-grant', () => revokeGrant(world)));
