// Tests a pause of a stream, and the loss of the Kubernetes cluster, after which the same manifests are applied with
// the same store.
import { continued } from './stream';
import { loseObjects } from '../../../harness/lost-cluster';
import { Figures } from '../../../harness/record';
import { STREAM, SUSPENDED_STREAM } from '../declaration';
import { scheduleOn, SPOT, STABLE } from '../nodes';
import { StreamWorld } from '../stream-world';
import { PATIENCE_SECONDS } from '../world';

/** Suspends the stream while records arrive, and resumes it. No executor may remain in between. */
export async function suspendAndResume(world: StreamWorld): Promise<Figures> {
  const before = await world.caughtUp();
  await world.apply(SUSPENDED_STREAM);
  await world.until('the driver and its executors are gone', async () => (await world.pods()).length === 0);
  await world.writer.goesOn(PATIENCE_SECONDS, 100);
  const began = Date.now();
  await world.apply(STREAM);
  return continued(world, before, began);
}

/** Kafka keeps its volumes. The new driver must continue from the checkpoint, with a new certificate. */
export async function loseCluster(world: StreamWorld): Promise<Figures> {
  const before = await world.caughtUp();
  await loseObjects(world.api, world.namespace, world.objects);
  await scheduleOn(world.api, [STABLE, ...SPOT]);
  const began = Date.now();
  await world.apply(STREAM);
  return continued(world, before, began);
}
