// Deletes all objects of Cassandra except its volumes and its store, and applies the same manifests.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { DISKS } from '../../systems/cassandra/declaration';
import * as cassandra from '../../systems/cassandra/experiments/cluster-lost';
import { install as installCassandra } from '../../systems/cassandra/experiments/installation';
import { revertGrant } from '../../systems/cassandra/experiments/reverting';
import { CassandraWorld } from '../../systems/cassandra/world';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('Cassandra', () => {
  const record = recorder('cluster-lost-cassandra', true);
  let world: CassandraWorld;

  beforeAll(async () => {
    world = new CassandraWorld(cluster, DISKS);
    await installCassandra(world);
  });
  afterAll(() => world.remove());

  test('returns to an earlier declaration without pruning', () => record('cassandra-revert', () => revertGrant(world)));

  test('founds no second ring, and has all rows after the loss', () =>
    record('cassandra', () => cassandra.loseCluster(world)));
});
