// Imports into CloudNativePG, with the commands of docs/postgresql/moving-in.md and with failures.
import { importNamespace, survivedImport } from '../../../existing/postgresql/import';
import { Provider } from '../../../existing/postgresql/provider';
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
  const watched = [world.namespace, importNamespace(true)];
  await world.api.applyAll(watched.map(namespaceOf));
  await operator.install(watched);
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

test('an import into CloudNativePG is killed, applied twice, met by a client, and not repeated after a loss', async () => {
  const provider = await Provider.start(world.api, 'existing-import-source');
  try {
    await record('import', () => survivedImport(world.cluster, provider, MOVED_TO_OPERATOR.operator));
  } finally {
    await provider.remove();
  }
});
