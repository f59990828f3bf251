// Updates Flink of the release 622ad5b with the current manifests, by one apply.
import { LocalCluster } from '../../harness/cluster/cluster';
import { recorder } from '../../harness/record';
import { takeOver as takeOverFlink } from '../../systems/flink/experiments';
import { releasedProcessor } from '../../systems/flink/released';
import { FlinkWorld } from '../../systems/flink/world';
import { TAKEN_OVER as FLINK } from '../../systems/flink/worlds';

const record = recorder('taken-over-flink', false);
let cluster: LocalCluster;

beforeAll(async () => {
  cluster = await LocalCluster.join(process.env.CONFORMANCE_RUN!);
});
afterAll(() => cluster?.api.close());

describe('an installation of 622ad5b keeps its data and passwords:', () => {
  test('a running Flink job', () => {
    const world = new FlinkWorld(cluster, FLINK);
    return record('flink', () => takeOverFlink(world, releasedProcessor('622ad5b'))).finally(() => world.remove());
  });
});
