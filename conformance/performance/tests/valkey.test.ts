// The start, the idle use, a handover and the proxy of Valkey.
import { LocalCluster } from '../../harness/cluster/cluster';
import { Figures, recorder } from '../../harness/record';
import { CLIENT } from '../../systems/valkey/declaration';
import { writeOldKey } from '../../systems/valkey/judge';
import { handOver } from '../../systems/valkey/maintenance';
import { ValkeyWorld } from '../../systems/valkey/world';
import { VALKEY } from '../declarations/valkey';
import { idle, install, Subject } from '../experiments';
import { benchmark } from '../valkey-benchmark';

const record = recorder('performance-valkey', true);
let world: ValkeyWorld;
let subject: Subject;

beforeAll(async () => {
  const cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new ValkeyWorld(cluster, VALKEY);
  subject = {
    cluster,
    namespace: world.namespace,
    apply: () => world.apply(),
    firstWrite: () =>
      world
        .eventually('a first write', () => world.send(CLIENT, 'SET', 'session:first', 'written'))
        .then(() => Date.now()),
    settled: () => world.settled(),
  };
});

afterAll(async () => {
  await world?.remove();
  world?.api.close();
});

test('the cluster is installed, and a client writes', () => record('install', () => install(subject)));

test('the cluster is idle', () => record('idle', () => idle(subject)));

test('a replica takes over', () => record('handover', () => writeOldKey(world).then(() => handOver(world))));

test('the proxy is compared with a direct connection', async () => {
  let proxy: Figures = {};
  await record('direct', async () => {
    const measured = await benchmark(world);
    proxy = measured.proxy;
    return measured.direct;
  });
  await record('proxy', async () => proxy);
});
