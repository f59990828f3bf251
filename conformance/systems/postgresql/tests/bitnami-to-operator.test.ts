// Runs the commands of docs/postgresql/from-bitnami.md with CloudNativePG as the target.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { namespaceOf } from '../../../harness/kubernetes/namespace';
import { recorder } from '../../../harness/record';
import { moveFromBitnami } from '../bitnami/move';
import { InstalledCloudNativePg } from '../cloudnative-pg/operator';
import { PostgresWorld } from '../world';
import { MOVED_TO_OPERATOR, READER } from '../worlds';

const record = recorder('bitnami-to-operator', false);
let operator: InstalledCloudNativePg;
let world: PostgresWorld;

beforeAll(async () => {
  world = new PostgresWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!), MOVED_TO_OPERATOR);
  operator = new InstalledCloudNativePg(world.api);
  await world.api.apply(namespaceOf(world.namespace));
  await operator.install([world.namespace]);
});

afterAll(async () => {
  await world.remove();
  await operator.remove();
  world.api.close();
});

test('a cluster on CloudNativePG gets the data of a Bitnami release', () =>
  record('from-bitnami', () =>
    moveFromBitnami(world.cluster, {
      namespace: world.namespace,
      install: () => world.settle(),
      reader: world.client(READER),
    }),
  ));
