// A major upgrade of PostgreSQL with data.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { PostgresWorld } from '../../systems/postgresql/world';
import { DUMPED_17, RESTORED_18 } from '../postgresql/declaration';
import * as postgres from '../postgresql/experiments';

let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('one instance of PostgreSQL 17', () => {
  const record = recorder('upgrades-postgresql', true);
  let world: PostgresWorld;

  beforeAll(() => record('postgresql-17', () => postgres.install17((world = new PostgresWorld(cluster, DUMPED_17)))));
  afterAll(() => world.remove());

  test('keeps its data if only the version is changed', () =>
    record('postgresql-refused', () => postgres.changeOnlyVersion(world)));
  test('is restored into version 18', () =>
    record('postgresql-18', () => postgres.restoreInto18(world, new PostgresWorld(cluster, RESTORED_18))));
});
