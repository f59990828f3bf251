// Updates Cassandra of the release 622ad5b with the current manifests, by one apply.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import * as cassandra from '../../systems/cassandra/experiments/taking-over';
import { withWorld } from '../../systems/cassandra/world';

const record = recorder('taken-over-cassandra', false);
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('an installation of 622ad5b keeps its data and passwords:', () => {
  test('Cassandra', () =>
    withWorld(cluster, cassandra.TAKEN_OVER, [], (world) => record('cassandra', () => cassandra.takeOver(world))));
});
