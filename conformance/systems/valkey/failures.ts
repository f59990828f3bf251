// Experiments with failures of processes, disks, zones and the network.
import { setTimeout as sleep } from 'timers/promises';
import { lossSeconds, lostWrites, unplanned } from './judge';
import { filterPackets } from './packet-filter';
import { PATIENCE_SECONDS, PROXY_PORT, SERVER_PORT, ValkeyWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { containerId } from '../../harness/kubernetes/status';
import { poll } from '../../harness/poll';
import { Figures, secondsSince } from '../../harness/record';

/** Waits until none of these pods has its former containers. */
async function restarted(world: ValkeyWorld, former: KubeObject[]): Promise<void> {
  const ids = former.map(containerId);
  await world.api.until(
    'the containers have restarted',
    world.servers,
    (pods) => !pods.some((pod) => ids.includes(containerId(pod))),
    PATIENCE_SECONDS,
  );
}

/**
 * Kills all containers of the pods, empties the volume of one, and deletes the pods. The kubelet would restart crashed
 * containers with a growing delay.
 */
async function crash(world: ValkeyWorld, pods: KubeObject[], emptied?: KubeObject): Promise<void> {
  const { cluster, api, namespace } = world;
  const reopen = await cluster.closeNodes();
  try {
    for (const name of ['server', 'sentinel', 'proxy']) {
      pods.forEach((pod) => cluster.killContainer(pod, name));
    }
    await Promise.all(pods.map((pod) => api.delete(pod, { gracePeriodSeconds: 1 })));
    await api.until(
      'the pods are gone',
      world.servers,
      (all) => !all.some(({ metadata }) => pods.some((pod) => pod.metadata.uid === metadata.uid)),
      PATIENCE_SECONDS,
    );
    if (emptied) {
      await cluster.emptyVolume(namespace, `data-${emptied.metadata.name}`);
    }
  } finally {
    reopen();
  }
}

/** Kills the primary's process. In a cache it restarts without data, usually before the Sentinels miss it. */
export function killPrimary(world: ValkeyWorld): Promise<Figures> {
  return unplanned(world, async () => {
    const primary = await world.primary(),
      began = Date.now();
    world.cluster.killContainer(primary, 'server');
    await restarted(world, [primary]);
    return { restartedAfter: secondsSince(began) };
  });
}

/** The primary crashes, and comes back with an empty volume. */
export function emptyPrimary(world: ValkeyWorld): Promise<Figures> {
  return unplanned(world, async () => {
    const primary = await world.primary();
    await crash(world, [primary], primary);
  });
}

/** All pods crash at once. With `emptied`, the primary comes back with an empty volume. */
export function stopAll(world: ValkeyWorld, emptied: boolean): Promise<Figures> {
  return unplanned(world, async () => {
    const primary = await world.primary();
    await crash(world, await world.pods(), emptied ? primary : undefined);
  });
}

/** The primary's node, which is the only one of its zone, is lost. Writes must continue before it returns. */
export function loseZone(world: ValkeyWorld, seconds = PATIENCE_SECONDS): Promise<Figures> {
  return unplanned(world, async (writer) => {
    const { cluster } = world,
      primary = await world.primary(),
      zone = cluster.zoneOfNode(primary.spec.nodeName);
    await cluster.loseZone(zone);
    try {
      await writer.goesOn(seconds);
    } finally {
      await cluster.regainZone(zone);
    }
  });
}

/** Drops all packets between one pod and the others. Returns the function that ends this. */
function cutOff(world: ValkeyWorld, pod: KubeObject, others: KubeObject[]): () => void {
  const directions = others.flatMap((other) => [
    { from: pod, to: other },
    { from: other, to: pod },
  ]);
  return filterPackets(world, directions, ['--jump', 'DROP']);
}

/** Waits for a promotion, and returns the last time at which all of these servers were still replicas. */
async function promotionTime(world: ValkeyWorld, replicas: KubeObject[]): Promise<number> {
  const logins = await Promise.all(replicas.map((pod) => world.login('default', { pod, port: SERVER_PORT })));
  let unpromoted = Date.now();
  await poll(
    'a replica is promoted',
    async () => {
      const asked = Date.now();
      const roles = await Promise.all(logins.map((login) => world.send(login, 'ROLE')));
      if (roles.some((role) => role![0] === 'master')) return true;
      unpromoted = asked;
      return false;
    },
    { seconds: PATIENCE_SECONDS, pauseMs: 50 },
  );
  return unpromoted;
}

/**
 * The primary's zone is cut off from the others. One client writes directly to the primary, and one through a proxy in
 * another zone. Clients without a timeout use that proxy too, and may wait for `seconds` afterwards.
 */
export async function partition(world: ValkeyWorld, seconds = PATIENCE_SECONDS): Promise<Figures> {
  const primary = await world.primary(),
    others = (await world.pods()).filter((pod) => pod.metadata.uid !== primary.metadata.uid);
  const [inside, outside] = [
    await world.writer({ pod: primary, port: SERVER_PORT }),
    await world.writer({ pod: others[0], port: PROXY_PORT }),
  ];
  const untimed = await world.untimedClients({ pod: others[0], port: PROXY_PORT });
  const began = Date.now(),
    heal = cutOff(world, primary, others),
    complete = Date.now();
  const limit = lossSeconds(world);
  let promoted: number;
  try {
    promoted = await promotionTime(world, others);
    await sleep(Math.max(0, complete + (limit + 10) * 1000 - Date.now()));
    await outside.goesOn(PATIENCE_SECONDS);
    await inside.stop();
  } finally {
    heal();
  }
  const deposedFor = (inside.last - complete) / 1000;
  expected(deposedFor <= limit, `the deposed primary accepted writes for ${deposedFor} s, expected at most ${limit} s`);
  expected(inside.last < promoted, 'the deposed primary acknowledged a write after a replica was promoted');
  await world.settled();
  expected(
    (await world.primary()).metadata.uid !== primary.metadata.uid,
    'the primary was not replaced, so the network was not cut',
  );
  const [lostInside, lostOutside] = [await lostWrites(world, inside), await lostWrites(world, outside)];
  expected(
    [...lostInside, ...lostOutside].every((at) => at > began - 1000),
    'writes from before the cut are lost',
  );
  expected(
    lostOutside.every((at) => at < complete + 1000),
    'writes of the new primary are lost',
  );
  return {
    deposedFor,
    promoted: (promoted - complete) / 1000,
    lostInFailure: lostInside.length + lostOutside.length,
    longestGap: outside.longestGap,
    ...(await untimed.finish(seconds)),
  };
}
