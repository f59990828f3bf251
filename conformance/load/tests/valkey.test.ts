import { LocalCluster } from '../../harness/cluster/cluster';
import { Broken } from '../../harness/guarantees/broken';
import { mustFailWith } from '../../harness/guarantees/must-fail';
import { recorder } from '../../harness/record';
import { install } from '../../systems/valkey/maintenance';
import { ValkeyWorld } from '../../systems/valkey/world';
import { connectWhileFull, loadedValkey, UNRESERVED } from '../systems/valkey';
import {
  prepareSteadyWrites,
  SteadyWrites,
  SYNCHRONIZED,
  synchronizeUnderWrites,
  withCompression,
} from '../systems/valkey-synchronization';
import { testSizes } from '../test-sizes';

testSizes('valkey', loadedValkey);

test("control: with Valkey's default of maxclients, idle connections get a full server killed", async () => {
  const mustFail = mustFailWith(recorder('load-valkey', false), Broken);
  const world = new ValkeyWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!), UNRESERVED);
  try {
    await install(world);
    await mustFail('unreserved', /^killed: .*(OOMKilled|memory limit)/, () => connectWhileFull(world));
  } finally {
    await world.remove();
    world.api.close();
  }
});

describe('under steady writes,', () => {
  const record = recorder('load-valkey', false);
  let world: ValkeyWorld;
  let writes: SteadyWrites;

  beforeAll(async () => {
    world = new ValkeyWorld(await LocalCluster.join(process.env.CONFORMANCE_RUN!), SYNCHRONIZED);
    writes = await prepareSteadyWrites(world);
  });
  afterAll(async () => {
    await world?.remove();
    world?.api.close();
  });

  test('a new replica copies a full primary at the first try', () =>
    record('copy', () => synchronizeUnderWrites(world, writes)));

  test("control: a compressed copy overflows the replica's buffer", () =>
    mustFailWith(record, Broken)('compressed-copy', /overflowed the replica's buffer/, () =>
      withCompression(world, () => synchronizeUnderWrites(world, writes)),
    ));
});
