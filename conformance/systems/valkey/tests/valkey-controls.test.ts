// Negative controls: the same experiments fail with manifests that have an intentional defect, each with the expected
// error.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { recorder } from '../../../harness/record';
import {
  noBudget,
  noFilter,
  noPause,
  noReconnect,
  retries,
  slowSentinels,
  trustsSentinels,
  writesAlone,
} from '../broken';
import { rejectSentinel } from '../busy-loop';
import { CACHE, STORE, TUNED } from '../declaration';
import { emptyPrimary, killPrimary, loseZone, partition, stopAll } from '../failures';
import { writeOldKey } from '../judge';
import { drain, handOver, install, roll } from '../maintenance';
import { ValkeyWorld } from '../world';

const mustFail = mustFailWith(recorder('valkey-controls', false), Broken);
const WIPED = /the data is wiped/,
  HANG = /connections without a timeout hang/;
let cluster: LocalCluster;
let world: ValkeyWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterEach(() => world.remove());
afterAll(() => cluster?.api.close());

test('without the pause, min-replicas-to-write and the budget, a restart, a cut network and a drain break the guarantees', async () => {
  world = new ValkeyWorld(cluster, { ...CACHE, namespace: 'careless' }, [noPause, writesAlone, noBudget]);
  await install(world);
  await mustFail('no-pause', /acknowledged writes are lost/, () => roll(world));
  await mustFail('writes-alone', /the deposed primary accepted writes for/, () => partition(world));
  await world.settled();
  await mustFail('no-budget', /a second eviction got 201/, () => drain(world));
});

test('a cache whose primary restarts before the Sentinels act is wiped, and without them a lost zone stops writes', async () => {
  world = new ValkeyWorld(cluster, { ...CACHE, namespace: 'trusting' }, [trustsSentinels, slowSentinels]);
  await install(world);
  await mustFail('empty-restart', WIPED, () => killPrimary(world));
  await mustFail('no-failover', /writes did not continue/, () => loseZone(world, 10));
});

test('a primary that starts with an empty volume wipes the volumes of its replicas', async () => {
  world = new ValkeyWorld(cluster, { ...STORE, namespace: 'trusting-store' }, [trustsSentinels, slowSentinels]);
  await install(world);
  await mustFail('empty-disk', WIPED, () => emptyPrimary(world));
  await writeOldKey(world);
  await mustFail('all-stopped-empty-disk', WIPED, () => stopAll(world, true));
});

test('with the defaults of HAProxy, a handover leaves clients hanging', async () => {
  world = new ValkeyWorld(cluster, { ...TUNED, namespace: 'defaults', failoverSeconds: undefined }, [
    noFilter,
    retries,
  ]);
  await install(world);
  await mustFail('hanging-handover', HANG, () => handOver(world, 20));
});

test('without the filter, clients hang when the primary stops answering, even if HAProxy makes no retries', async () => {
  world = new ValkeyWorld(cluster, { ...CACHE, namespace: 'unfiltered' }, [noFilter]);
  await install(world);
  await mustFail('hanging-partition', HANG, () => partition(world, 20));
});

test('a Sentinel that does not reconnect stays in its busy loop', async () => {
  world = new ValkeyWorld(cluster, { ...CACHE, namespace: 'spinning' }, [noReconnect]);
  await install(world);
  await mustFail('busy-loop', /still in a busy loop/, () => rejectSentinel(world, 30));
});
