import { LocalCluster } from '../../harness/cluster/cluster';
import { Broken } from '../../harness/promises/broken';
import { mustFailWith } from '../../harness/promises/must-fail';
import { recorder } from '../../harness/record';
import { install } from '../../systems/valkey/maintenance';
import { ValkeyWorld } from '../../systems/valkey/world';
import { connectWhileFull, loadedValkey, UNRESERVED } from '../systems/valkey';
import { testSizes } from '../test-sizes';

testSizes('valkey', loadedValkey);

test('control: without maxConnections, idle connections get a full server killed', async () => {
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
