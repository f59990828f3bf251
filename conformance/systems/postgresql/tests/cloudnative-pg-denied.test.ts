// CloudNativePG and its cluster in namespaces that deny all connections by default.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { denyByDefault } from '../../../harness/kubernetes/policies';
import { onlyGrantedPodsConnect } from '../../../harness/promises/stranger';
import { recorder, seconds } from '../../../harness/record';
import { CLUSTER, DENIED, OPERATOR_NAMESPACE } from '../cloudnative-pg/declaration';
import { firstBackup } from '../cloudnative-pg/experiments/backups';
import { InstalledCloudNativePg } from '../cloudnative-pg/operator';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-denied', true);
let cluster: LocalCluster;
let operator: InstalledCloudNativePg;
let world: CloudNativePgWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  operator = new InstalledCloudNativePg(cluster.api);
  world = new CloudNativePgWorld(cluster, DENIED);
  await cluster.api.applyAll(
    [OPERATOR_NAMESPACE, world.namespace].flatMap((name) => [namespaceOf(name), ...denyByDefault(name)]),
  );
});

afterAll(async () => {
  await world?.remove();
  await operator?.remove();
  cluster?.api.close();
});

test('the operator and its backup plugin start', () =>
  record('operator', async () => ({ ready: await seconds(() => operator.install([world.namespace], DENIED.egress)) })));

test('three instances start, a client writes through the pooler, and the first backup is completed', () =>
  record('install', async () => {
    const ready = await seconds(() => world.install());
    await firstBackup(world);
    return { ready };
  }));

test('a pod without a grant connects to neither an instance nor the pooler', () =>
  record('stranger', () =>
    onlyGrantedPodsConnect(cluster, world.namespace, [
      { servers: `${CLUSTER}-1`, granted: 'witness' },
      { servers: `${CLUSTER}-pooler`, granted: 'witness' },
    ]),
  ));
