// The probes restart frozen processes, and leave busy ones alone.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { PROBED } from '../declaration';
import { install } from '../maintenance';
import {
  frozenProxy,
  frozenSentinel,
  frozenServer,
  fullProxies,
  fullServer,
  longLoad,
  longScripts,
  longSync,
  lostQuorum,
  restartBesideFullProxy,
  slowServer,
  withoutDns,
} from '../probes';
import { ValkeyWorld } from '../world';

const record = recorder('valkey-probes', true);
let cluster: LocalCluster;
let world: ValkeyWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  world = new ValkeyWorld(cluster, PROBED);
  await install(world);
});
afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

test('a frozen proxy leaves the Service, and is restarted', () => record('frozen-proxy', () => frozenProxy(world)));
test('a frozen Sentinel is restarted', () => record('frozen-sentinel', () => frozenSentinel(world)));
test('a frozen primary is replaced, and restarted', () => record('frozen-server', () => frozenServer(world)));
test('a restarted server becomes Ready beside a full proxy', () =>
  record('restart-full', () => restartBesideFullProxy(world)));

describe('no container restarts, and serving pods stay Ready', () => {
  test('with a slow server and proxy', () => record('slow', () => slowServer(world)));
  test('during permitted long scripts', () => record('long-scripts', () => longScripts(world)));
  test('during a long full synchronization', () => record('long-sync', () => longSync(world)));
  test('during a long load', () => record('long-load', () => longLoad(world)));
  test('with too many clients at the Service', () => record('full-proxies', () => fullProxies(world)));
  test('with a primary at maxclients', () => record('full-server', () => fullServer(world)));
  test('without a quorum', () => record('lost-quorum', () => lostQuorum(world)));
  test('without DNS', () => record('no-dns', () => withoutDns(world)));
});
