// Experiments with planned restarts.
import { warnsOfOne } from './alerts';
import { ZONE_LABEL } from '../../../harness/cluster/zones';
import { expected } from '../../../harness/guarantees/broken';
import { isReady } from '../../../harness/kubernetes/status';
import { Figures, seconds } from '../../../harness/record';
import { MEMBERS } from '../declaration';
import { survived, writesContinue } from '../judge';
import { CassandraWorld } from '../world';

/** Replaces all pods, as `kubectl rollout restart` does. */
export function roll(world: CassandraWorld): Promise<Figures> {
  return survived(world, async (before) => {
    const set = (await world.api.get('apps/v1', 'StatefulSet', MEMBERS, world.namespace))!;
    await world.api.patch(set, {
      spec: {
        template: { metadata: { annotations: { 'kubectl.kubernetes.io/restartedAt': new Date().toISOString() } } },
      },
    });
    return { ready: await seconds(() => world.settled(before)) };
  });
}

/**
 * Evicts a member from a closed zone. The budget must protect the others, writes must continue, and an alert must warn
 * of it.
 */
export function drain(world: CassandraWorld): Promise<Figures> {
  return survived(world, async ([evicted, ...others]) => {
    const { api } = world,
      zone = `--selector=${ZONE_LABEL}=${world.cluster.zoneOfNode(evicted.spec.nodeName)}`;
    api.run('cordon', zone);
    try {
      await world.eventually('the first eviction is granted', async () => (await api.evict(evicted)).status === 201);
      await world.members(
        'lack the evicted pod',
        (pods) => !pods.some((pod) => pod.metadata.uid === evicted.metadata.uid) && pods.filter(isReady).length === 2,
      );
      const { status } = await api.evict(others[0]);
      expected(status === 429, `a second eviction got ${status}, expected 429`);
      await writesContinue(world);
      await warnsOfOne(world, others);
    } finally {
      api.run('uncordon', zone);
    }
  });
}
