// `status` on systems that look healthy, but are not. Each experiment has its own namespace.
import { Figures, recorder } from '../../harness/record';
import { OperatorFixture } from '../../systems/postgresql/cloudnative-pg/fixture';
import * as objects from '../evidence/objects';
import * as servers from '../evidence/servers';
import { EvidenceWorld } from '../evidence/world';

const fixture = new OperatorFixture(['status-lock-operator']);
const record = recorder('status-evidence', false);

test.concurrent.each<[string, string, (world: EvidenceWorld) => Promise<Figures>]>([
  ['a synchronization that starts again and again', 'synchronization', servers.repeatSynchronization],
  ['a deleted StatefulSet, and other deleted objects', 'deleted', objects.deleteObjects],
  ['leftovers, and the finished Job that a new pod waits for', 'finished-job', objects.reinstallBesideFinishedJob],
  ['the holder of a lock on CloudNativePG', 'lock-operator', servers.waitForLockOnOperator],
  ['the holder of a lock on built-in objects', 'lock', servers.waitForLockOnBuiltIn],
  ['a container that was killed for memory', 'killed-container', servers.killValkeyForMemory],
  ['a backend that was killed for memory', 'killed-backend', servers.killBackendForMemory],
  ['a missing Secret first, while it waits', 'cause-first', objects.waitWithoutStoreKeys],
])('status names %s', async (_, name, experiment) => {
  const world = new EvidenceWorld(fixture.cluster, `status-${name}`);
  await record(name, () => experiment(world)).finally(() => world.remove());
});
