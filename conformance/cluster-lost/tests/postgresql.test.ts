// Deletes all objects of PostgreSQL except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as postgres from '../../systems/postgresql/experiments/cluster-lost';
import { PostgresWorld } from '../../systems/postgresql/world';
import * as postgresWorlds from '../../systems/postgresql/worlds';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('PostgreSQL', () => {
  const record = recorder('cluster-lost-postgresql', true);
  let world: PostgresWorld;
  let upgraded: PostgresWorld;

  beforeAll(() => {
    world = new PostgresWorld(cluster, postgresWorlds.LOST);
    upgraded = new PostgresWorld(cluster, postgresWorlds.UPGRADED);
  });
  afterAll(() => world.remove());

  test('starts with an empty store', () => record('postgresql-empty-store', () => postgres.installWithBackup(world)));
  test('continues with its volume', () => record('postgresql', () => postgres.loseClusterButVolume(world)));
  test('refuses to start empty without its volume', () =>
    record('postgresql-no-volume', () => postgres.loseClusterAndVolume(world)));
  test('is restored from the backup of a read-only database', () =>
    record('postgresql-read-only', () => postgres.restoreFrozen(world, upgraded)));
  test('refuses the older backup of a forgotten restore', () =>
    record('postgresql-forgotten-restore', () => postgres.loseClusterWithForgottenRestore(upgraded)));
});
