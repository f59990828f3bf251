// The quantities of the command `cost` for CloudNativePG.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { recorder } from '../../../harness/record';
import { PRICED } from '../cloudnative-pg/declaration';
import { declaredAsCreated, exportCountsOnce, withLogVolume } from '../cloudnative-pg/experiments/cost';
import { InstalledCloudNativePg } from '../cloudnative-pg/operator';
import { CloudNativePgWorld } from '../cloudnative-pg/world';

const record = recorder('cloudnative-pg-cost', true);
let cluster: LocalCluster;
let operator: InstalledCloudNativePg;
let world: CloudNativePgWorld;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
  operator = new InstalledCloudNativePg(cluster.api);
  world = new CloudNativePgWorld(cluster, PRICED);
});

afterAll(async () => {
  await world?.remove();
  await operator?.remove();
  cluster?.api.close();
});

test('the manifests give the requests of the pods and claims that the operator creates', () =>
  record('declared', async () => {
    await cluster.api.apply(namespaceOf(world.namespace));
    await operator.install([world.namespace]);
    await world.install(withLogVolume);
    return declaredAsCreated(world);
  }));

test('an export of the running cluster counts each pod and claim once', () =>
  record('exported', () => exportCountsOnce(world)));
