// Updates installations of the release 622ad5b with the current manifests, by one apply.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as cassandra from '../../systems/cassandra/experiments/taking-over';
import { withWorld } from '../../systems/cassandra/world';
import { takeOver as takeOverFlink } from '../../systems/flink/experiments';
import { releasedProcessor } from '../../systems/flink/released';
import { FlinkWorld } from '../../systems/flink/world';
import { TAKEN_OVER as FLINK } from '../../systems/flink/worlds';
import { takeOver as takeOverPostgres } from '../../systems/postgresql/experiments/taking-over';
import { PostgresWorld } from '../../systems/postgresql/world';
import { TAKEN_OVER as POSTGRESQL } from '../../systems/postgresql/worlds';
import * as valkey from '../../systems/valkey/taking-over';

const record = recorder('taken-over', false);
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

  test('a running Flink job', () => {
    const world = new FlinkWorld(cluster, FLINK);
    return record('flink', () => takeOverFlink(world, releasedProcessor('622ad5b'))).finally(() => world.remove());
  });

  test('Valkey as a cache', () => record('valkey', () => valkey.takeOver(cluster, valkey.RELEASED_CACHE)));

  test('Valkey with volumes', () => record('valkey-volumes', () => valkey.takeOver(cluster, valkey.RELEASED_STORE)));

  test('Cassandra', () =>
    withWorld(cluster, cassandra.TAKEN_OVER, [], (world) => record('cassandra', () => cassandra.takeOver(world))));
});
