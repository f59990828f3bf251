// A Flink job counts each number exactly once while its processes or its store hang.
import { LocalCluster } from '../../../harness/cluster/cluster';
import { recorder } from '../../../harness/record';
import { install } from '../experiments';
import { freezeLeader, freezeWorker, hangStore, slowWorker } from '../hangs';
import { FlinkWorld } from '../world';
import { HANGING } from '../worlds';

const record = recorder('flink-hangs', true);
let world: FlinkWorld;

beforeAll(async () => {
  world = new FlinkWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!), HANGING);
  await install(world);
});

afterAll(async () => {
  await world.remove();
  world.api.close();
});

test('a frozen worker is restarted, and the job continues', () => record('frozen-worker', () => freezeWorker(world)));

test('no process is restarted while the store hangs', () => record('hung-store', () => hangStore(world)));

test('a slow worker is not restarted', () => record('slow-worker', () => slowWorker(world)));

test('the standby takes over from a frozen leader', () => record('frozen-leader', () => freezeLeader(world)));
