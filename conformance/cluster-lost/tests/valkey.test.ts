// Deletes all objects of Valkey except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as valkey from '../../systems/valkey/cluster-lost';
import { STORE } from '../../systems/valkey/declaration';
import { install as installValkey } from '../../systems/valkey/maintenance';
import { ValkeyWorld } from '../../systems/valkey/world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('Valkey', () => {
  const record = recorder('cluster-lost-valkey', true);
  let world: ValkeyWorld;

  beforeAll(async () => {
    world = new ValkeyWorld(cluster, STORE);
    await installValkey(world);
  });
  afterAll(() => world.remove());

  test('has its keys after the loss', () => record('valkey', () => valkey.loseCluster(world, 'all')));

  test('has its keys if one volume remains', () =>
    record('valkey-one-volume', () => valkey.loseCluster(world, 'of one replica')));

  test('logs its empty start if no volume remains', () =>
    record('valkey-no-volume', () => valkey.loseClusterAndVolumes(world)));

  test('does not open empty if only its volumes are lost', () =>
    record('valkey-only-volumes', () => valkey.loseVolumes(world)));
});
