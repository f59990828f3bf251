// The experiment with delays that are too short for a failover. The primary must not take them for a cut network.
import { setTimeout as sleep } from 'timers/promises';
import { ValkeyDeclaration } from './declaration';
import { inject, roles } from './gray-failures';
import { withoutLoss } from './judge';
import { runScript } from './limits';
import { install } from './maintenance';
import { ValkeyWorld } from './world';
import { LocalCluster } from '../../harness/cluster/cluster';
import { removeDisks, useDisks } from '../../harness/cluster/disks';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures } from '../../harness/record';

/** The time in which the primary counts its replicas again, and the Sentinels see the end of a delay. */
const REST_SECONDS = 3;

async function hangDisks(world: ValkeyWorld, pods: KubeObject[], seconds: number): Promise<void> {
  const ends = await Promise.all(pods.map((pod) => inject(world, 'hung-disk', pod)));
  await sleep(seconds * 1000);
  await Promise.all(ends.map((end) => end()));
  await sleep(REST_SECONDS * 1000);
}

/** Installs a cluster on disks that can hang. With the shortest `failoverAfter`, no write may be refused. */
export async function stalls(cluster: LocalCluster, declaration: ValkeyDeclaration): Promise<Figures> {
  const world = new ValkeyWorld(cluster, declaration);
  useDisks(cluster.parts.folder, world.namespace);
  try {
    await install(world);
    const { primary, replicas } = await roles(world);
    const refusals = async () => Number(/^errorstat_NOREPLICAS:count=(\d+)/m.exec(await world.info())?.[1] ?? 0);
    const before = await refusals();
    const figures = await withoutLoss(world, async () => {
      await hangDisks(world, replicas.slice(1), 15);
      await hangDisks(world, replicas, 1.5);
      await hangDisks(world, [primary], 3);
      for (let i = 0; i < 3; i++) {
        await runScript(world, 1.5);
        await sleep(REST_SECONDS * 1000);
      }
    });
    expected((await world.primary()).metadata.uid === primary.metadata.uid, 'a delay has caused a failover');
    const refused = (await refusals()) - before;
    expected(refused === 0, `the primary has refused ${refused} writes`);
    return { ...figures, refused };
  } finally {
    await world.remove();
    removeDisks(cluster.parts.folder, world.namespace);
  }
}
