// Tests the loss of the Kubernetes cluster, after which the same manifests are applied with the same store.
import { FlinkWorld } from './world';
import { isReady } from '../../harness/kubernetes/status';
import { loseObjects } from '../../harness/lost-cluster';
import { expected } from '../../harness/promises/broken';
import { Figures, seconds } from '../../harness/record';

const ADVICE = "write restoreFrom: Savepoint.named('<new name>')";

/** The leaders begin without state, so the workers must not start, and must name the next step. */
export async function loseCluster(world: FlinkWorld): Promise<Figures> {
  await loseObjects(world.api, world.namespace, world.objects);
  await world.apply();
  await world.until('the leader has submitted its job', () => world.job());
  await world.until('each worker has started or names the next step', async () => {
    const workers = await world.members('worker');
    expected(!workers.some(isReady), 'a worker has started, so the job runs without its state');
    const logs = await Promise.all(
      workers.map(({ metadata }) => world.api.logs(world.namespace, metadata.name, 'worker').catch(() => '')),
    );
    return (logs.length > 0 && logs.every((log) => log.includes(ADVICE))) || undefined;
  });
  return { records: (await world.counted()).records };
}

/** Follows the advice in the log of the workers. */
export async function continueFromStore(world: FlinkWorld): Promise<Figures> {
  const running = await seconds(() =>
    world.apply({ ...world.declaration, restoreFrom: 'r2' }).then(() => world.running()),
  );
  expected((await world.beganWith()) !== 'nothing', 'the new run started without state, expected the last checkpoint');
  await world.goesOn();
  return { running, records: (await world.exactlyOnce()).records };
}
