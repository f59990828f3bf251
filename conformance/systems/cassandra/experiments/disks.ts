// Experiments with lost disks.
import { stopAll } from './failures';
import { KubeObject } from '../../../harness/kubernetes/api';
import { Figures, secondsSince } from '../../../harness/record';
import { MEMBER } from '../declaration';
import { addressOf, stored, survived } from '../judge';
import { CassandraWorld } from '../world';

/** A way in which a member that was just killed loses its data. */
type Loss = (world: CassandraWorld, pod: KubeObject) => Promise<void>;

const claimOf = ({ metadata }: KubeObject) => `data-${metadata.name}`;

/** The volume is empty when the container restarts in the same pod. */
export const inSamePod: Loss = (world, pod) => world.cluster.emptyVolume(world.namespace, claimOf(pod));

/** The volume is empty when a new pod starts. */
export const inNewPod: Loss = async (world, pod) => {
  await inSamePod(world, pod);
  await world.api.delete(pod, { gracePeriodSeconds: 1 });
};

/**
 * The same, and the replacement is killed after it has announced itself to the others, before it has copied their data.
 */
export const withInterruption: Loss = async (world, pod) => {
  await inNewPod(world, pod);
  const { name, uid } = pod.metadata,
    isNew = ({ metadata, status }: KubeObject) =>
      metadata.name === name && metadata.uid !== uid && status.phase === 'Running';
  const replacement = (await world.members('have a new pod', (pods) => pods.some(isNew))).find(isNew)!;
  await world.eventually('the replacement has begun', async () =>
    /for pending range setup/.test(await world.api.logs(world.namespace, name, MEMBER)),
  );
  world.cluster.killContainer(replacement, MEMBER);
};

/** When the member is Ready, it must have all rows from before the loss, so that the next disk may be lost. */
async function complete(world: CassandraWorld, ordinal: number, lostAt: number): Promise<void> {
  const address = await addressOf(world, (await world.members())[ordinal]);
  world.ledger.keptIn(await stored(world, address), lostAt);
}

/**
 * The member must come back by itself, while writes continue. They pause while a replacement is down, because they need
 * its acknowledgement too.
 */
export function loseDisk(world: CassandraWorld, ordinal: number, loss: Loss): Promise<Figures> {
  return survived(
    world,
    async (pods) => {
      const pod = pods[ordinal],
        lostAt = Date.now();
      world.cluster.killContainer(pod, MEMBER);
      await loss(world, pod);
      await world.settled([pod]);
      const heal = secondsSince(lostAt);
      await complete(world, ordinal, lostAt);
      return { heal };
    },
    loss === withInterruption,
  );
}

/** All members crash, and one of them comes back with a new claim. */
export async function loseClaimWhileStopped(world: CassandraWorld, ordinal: number): Promise<Figures> {
  const lostAt = Date.now(),
    { api, namespace } = world;
  const figures = await stopAll(world, (pods) =>
    api.delete({
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name: claimOf(pods[ordinal]), namespace },
    }),
  );
  await complete(world, ordinal, lostAt);
  return figures;
}
