// An installed cluster gets full DNS names and egress rules.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { Broken } from '../../../harness/guarantees/broken';
import { mustFailWith } from '../../../harness/guarantees/must-fail';
import { onlyGrantedPodsConnect } from '../../../harness/guarantees/stranger';
import { KubeObject } from '../../../harness/kubernetes/api';
import { recorder } from '../../../harness/record';
import { CLUSTER } from '../declaration';
import { install } from '../experiments/installation';
import { resolveWithMusl, restrictNetwork } from '../experiments/names';
import { KafkaWorld } from '../world';
import { RESTRICTED_NETWORK, THREE } from '../worlds';

const record = recorder('kafka-names', true),
  mustFail = mustFailWith(record, Broken);
let cluster: LocalCluster;
let world: KafkaWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  // The witness keeps its first pod, so that it sees the whole change.
  let witness: KubeObject | undefined;
  world = new KafkaWorld(cluster.api, THREE, (object) =>
    object.kind === 'Deployment' ? (witness ??= object) : object,
  );
});

afterAll(async () => {
  await world?.remove();
  cluster?.api.close();
});

test('a cluster is installed without options for the network', () => record('install', () => install(world)));

test('musl with ndots 1 resolves none of its names', () =>
  mustFail('short-names', /unresolved: (\d+) of \1 names/, () => resolveWithMusl(world)));

test('it gets full names and egress rules while a client writes', () =>
  record('restrict', () => restrictNetwork(world, RESTRICTED_NETWORK)));

test('musl with ndots 1 then resolves all names', () => record('full-names', () => resolveWithMusl(world)));

test('a pod without a grant connects to no member', () =>
  record('stranger', () =>
    onlyGrantedPodsConnect(cluster, world.namespace, [
      { servers: `${CLUSTER}-broker`, granted: 'witness' },
      { servers: `${CLUSTER}-controller`, granted: `${CLUSTER}-broker` },
    ]),
  ));
