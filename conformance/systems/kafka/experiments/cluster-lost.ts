// Tests the loss of the Kubernetes cluster, after which the same manifests are applied to the same volumes.
import { loseClaim, loseObjects } from '../../../harness/lost-cluster';
import { expected } from '../../../harness/promises/broken';
import { Figures, seconds } from '../../../harness/record';
import { CLUSTER } from '../declaration';
import { KafkaWorld } from '../world';

async function nothingLost(world: KafkaWorld): Promise<Figures> {
  const { acknowledged, lost } = await world.read();
  expected(acknowledged > 0 && lost.length === 0, `${lost.length} of ${acknowledged} acknowledged messages are lost`);
  return { acknowledged, lost: 0 };
}

/** The cluster must have all messages, with a new certificate authority. */
export async function loseCluster(world: KafkaWorld): Promise<Figures> {
  await world.jobDone();
  await world.writer.goesOn(120);
  world.writer.close();
  await loseObjects(world.api, world.namespace, world.objects);
  const ready = await seconds(() => world.applyUnwatched().then(() => world.allReady()));
  return { ...await nothingLost(world), ready };
}

/** Follows the manual to replace the disk of the controller that bootstrapped the quorum. It must not bootstrap a second one. */
export async function replaceFirstDisk(world: KafkaWorld): Promise<Figures> {
  const { api, namespace } = world;
  const pod = await world.member('controller', 0);
  const claimGone = loseClaim(api, namespace, `data-${CLUSTER}-controller-0`);
  await api.delete(pod);
  await claimGone;
  await api.until('the controller is prepared', world.pods('controller'), (pods) => pods.some(({ metadata, status }) =>
    metadata.name === pod.metadata.name && metadata.uid !== pod.metadata.uid && status.initContainerStatuses?.[0].state.terminated), 300);
  const log = await api.logs(namespace, pod.metadata.name, 'prepare');
  expected(log.includes('founder: no'), `the controller with the empty disk bootstraps a second quorum: ${log}`);
  await world.allReady(undefined, [pod]);
  return nothingLost(world);
}
