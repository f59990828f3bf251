// Deletes the pod of a broker that is starting, as a drain or an uninstall may do.
import { setTimeout as sleep } from 'timers/promises';
import { Figures, underLoad } from './experiment';
import { KubeObject } from '../../../harness/kubernetes/api';
import { KafkaWorld } from '../world';

/** The seconds after the init container. They spread over the start script, Kafka's launcher and the start of Java. */
const MOMENTS = [0, 0.3, 0.6, 1.2, 3];

/** A broker that misses SIGTERM keeps its pod for the whole grace period of 600 s. */
const REPLACEMENT_SECONDS = 180;

export function deleteWhileStarting(world: KafkaWorld): Promise<Figures> {
  return underLoad(world, { copiesSuffice: true }, async () => {
    await replaceBroker(world, 'when it was Ready');
    for (const seconds of MOMENTS) {
      await sleep(seconds * 1000);
      await replaceBroker(world, `${seconds} s after its init container`);
    }
    await world.allReady();
  });
}

/** Deletes the pod of a broker, and returns when the init container of the next pod has ended. */
async function replaceBroker(world: KafkaWorld, moment: string): Promise<void> {
  const pod = await world.member('broker', 1);
  const isPreparedSuccessor = ({ metadata, status }: KubeObject) =>
    metadata.name === pod.metadata.name &&
    metadata.uid !== pod.metadata.uid &&
    status?.initContainerStatuses?.at(-1)?.state.terminated !== undefined;
  await world.api.delete(pod);
  await world.api.until(
    `${world.namespace}: the broker that was deleted ${moment} is replaced`,
    world.pods('broker'),
    (pods) => pods.some(isPreparedSuccessor),
    REPLACEMENT_SECONDS,
  );
}
