// Tests restarts, maintenance, and the loss of processes, nodes and data.
import * as fs from 'fs';
import * as path from 'path';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { containerId, isReady } from '../../../harness/kubernetes/status';
import { Figures } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../client';
import { PostgresWorld, SERVER } from '../world';

/** Runs an event while the witness writes, waits until the instance has restarted, and compares the rows. */
export async function interrupted(
  world: PostgresWorld,
  event: (pod: KubeObject) => Promise<unknown>,
  check?: () => Promise<void>,
): Promise<Figures> {
  const pod = await world.server();
  await world.writer.goesOn();
  const began = Date.now();
  await event(pod);
  await world.restarted(pod);
  await check?.();
  return world.writer.judge(began);
}

async function wasShutDown(world: PostgresWorld): Promise<void> {
  expected(
    /database system was shut down at/.test(await world.log()),
    'the server was not shut down cleanly, and had to replay its log',
  );
}

export function kill(world: PostgresWorld): Promise<Figures> {
  return interrupted(world, async (pod) => world.cluster.killContainer(pod, SERVER));
}

/**
 * Deletes the pod while the witness keeps its sessions open. The server must end them instead of waiting until it is
 * killed.
 */
export function restart(world: PostgresWorld): Promise<Figures> {
  return interrupted(
    world,
    () => world.deletePod(),
    () => wasShutDown(world),
  );
}

/** Drains the node of the instance, and opens it again as soon as it is empty. */
export function drain(world: PostgresWorld): Promise<Figures> {
  return interrupted(
    world,
    async ({ spec: { nodeName } }) => {
      const { code, err } = world.api.run(
        'drain',
        nodeName,
        '--delete-emptydir-data',
        `--timeout=${PATIENCE_SECONDS}s`,
      );
      world.api.run('uncordon', nodeName);
      expected(code === 0, `the node was not drained: ${err}`);
    },
    () => wasShutDown(world),
  );
}

/** Stops the nodes in the zone of the instance, and starts them again as soon as Kubernetes has marked them as lost. */
export function loseNode(world: PostgresWorld): Promise<Figures> {
  return interrupted(world, async ({ spec: { nodeName } }) => {
    const zone = world.cluster.zoneOfNode(nodeName);
    await world.cluster.loseZone(zone);
    await world.cluster.regainZone(zone);
  });
}

/** Waits for the next container after that of this pod, which must end with this message. */
export async function refuses(world: PostgresWorld, before: KubeObject, reason: RegExp): Promise<void> {
  const failed = (pod: KubeObject) => {
    const { state, lastState } = pod.status?.containerStatuses?.[0] ?? {};
    return [state?.terminated, lastState?.terminated].some(
      (end) => end?.exitCode === 1 && end.containerID !== containerId(before),
    );
  };
  const pod = await world.server('starts or fails', (one) =>
    one.metadata.uid === before.metadata.uid && one.metadata.deletionTimestamp
      ? false
      : failed(one) || (isReady(one) && containerId(one) !== containerId(before)),
  );
  expected(!isReady(pod), `the server has started, expected ${reason}`);
  const told = await world.eventually(async () => reason.test(await world.log().catch(String)), 30);
  expected(told, `got the log ${await world.log().catch(String)}, expected ${reason}`);
}

/** Marks the data as that of another major version. The server must refuse it, and leave it unchanged. */
export function otherMajor(world: PostgresWorld): Promise<Figures> {
  return interrupted(world, async () => {
    const file = path.join(await world.dataFolder(), 'PG_VERSION'),
      own = fs.readFileSync(file);
    fs.writeFileSync(file, '17\n');
    await refuses(
      world,
      await world.deletePod(),
      /refused: the volume has data of PostgreSQL 17, which version 18 can't read/,
    );
    fs.writeFileSync(file, own);
    await world.deletePod();
  });
}

/** Empties the volume. Neither a new container nor a new pod may initialize it. */
export async function emptyDisk(world: PostgresWorld): Promise<Figures> {
  const reason = /refused: the volume is empty, but this cluster had data.*initializeAgain/,
    pod = await world.server();
  await world.cluster.emptyVolume(world.namespace, world.claimName);
  world.cluster.killContainer(pod, SERVER);
  await refuses(world, pod, reason);
  await refuses(world, await world.deletePod(), reason);
  expected(!fs.existsSync(await world.dataFolder()), 'the volume was initialized again');
  return { refusedStarts: 2 };
}
