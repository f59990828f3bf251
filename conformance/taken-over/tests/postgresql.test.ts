// Updates PostgreSQL of the release 622ad5b with the current manifests, by one apply.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { takeOver as takeOverPostgres } from '../../systems/postgresql/experiments/taking-over';
import { PostgresWorld } from '../../systems/postgresql/world';
import { TAKEN_OVER as POSTGRESQL } from '../../systems/postgresql/worlds';

const record = recorder('taken-over-postgresql', false);
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('an installation of 622ad5b keeps its data and passwords:', () => {
  test('PostgreSQL', () => {
    const world = new PostgresWorld(cluster, POSTGRESQL);
    return record('postgresql', () => takeOverPostgres(world)).finally(() => world.remove());
  });
});
