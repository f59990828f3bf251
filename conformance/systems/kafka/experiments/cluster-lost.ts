// Tests the loss of the Kubernetes cluster, after which the same manifests are applied to the same volumes.
import { expectRecord, expectWaiting, permitEmptyStart, replaceLastLeader } from './empty-volumes';
import { LocalCluster } from '../../../harness/cluster/cluster';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { loseClaim, loseObjects } from '../../../harness/lost-cluster';
import { poll } from '../../../harness/poll';
import { Figures, seconds } from '../../../harness/record';
import { CLUSTER } from '../declaration';
import { KafkaWorld, PATIENCE_SECONDS } from '../world';
import { Writer } from '../writer';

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
  return { ...(await nothingLost(world)), ready };
}

/**
 * Follows the manual to replace the disk of the controller that bootstrapped the quorum. It must not bootstrap a second
 * one.
 */
export async function replaceFirstDisk(world: KafkaWorld): Promise<Figures> {
  const { api, namespace } = world;
  const pod = await world.member('controller', 0);
  const claimGone = loseClaim(api, namespace, `data-${CLUSTER}-controller-0`);
  await api.delete(pod);
  await claimGone;
  await api.until(
    'the controller is prepared',
    world.pods('controller'),
    (pods) =>
      pods.some(
        ({ metadata, status }) =>
          metadata.name === pod.metadata.name &&
          metadata.uid !== pod.metadata.uid &&
          status.initContainerStatuses?.[0].state.terminated,
      ),
    300,
  );
  const log = await api.logs(namespace, pod.metadata.name, 'prepare');
  expected(log.includes('founder: no'), `the controller with the empty disk bootstraps a second quorum: ${log}`);
  await world.allReady(undefined, [pod]);
  return nothingLost(world);
}

/**
 * Controller 0 has no volume, and starts before the others. It must wait for them instead of bootstrapping a second
 * quorum.
 */
export async function loseClusterAndFirstDisk(world: KafkaWorld): Promise<Figures> {
  const { api, namespace } = world,
    first = `${CLUSTER}-controller-0`;
  const {
    spec: { nodeName },
  } = await world.member('controller', 0);
  const { spec } = (await api.get('v1', 'PersistentVolumeClaim', `data-${first}`, namespace))!;
  await world.jobDone();
  world.writer.close();
  await loseObjects(api, namespace, world.objects);
  await loseClaim(api, namespace, `data-${first}`);
  // in the former zone, because the volumes of the other controllers need theirs
  const metadata = {
    name: `data-${first}`,
    namespace,
    annotations: { 'volume.kubernetes.io/selected-node': nodeName },
  };
  await api.applyAll([
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata, spec: { ...spec, volumeName: undefined } },
  ]);
  await applyWithReplicas(world, { controller: 1, broker: 0 });
  await prepareLog(world, first, /waiting: |founder: /);
  await world.applyUnwatched();
  const log = await prepareLog(world, first, /founder: /);
  expected(log.includes('founder: no'), `the controller with the empty disk bootstraps a second quorum: ${log}`);
  await world.allReady();
  return nothingLost(world);
}

/**
 * Broker 0 has an empty volume, and starts before the others, so Kafka could elect it. It must wait for them,
 * although the record is lost.
 */
export async function loseClusterAndBrokerDisk(cluster: LocalCluster, world: KafkaWorld): Promise<Figures> {
  const { api, namespace } = world;
  await world.jobDone();
  world.writer.close();
  await loseObjects(api, namespace, world.objects);
  await cluster.emptyVolume(namespace, world.claimName('broker', 0));
  await applyWithReplicas(world, { controller: world.count('controller'), broker: 1 });
  await expectWaiting(cluster, world.pods('broker'), 1);
  await world.applyUnwatched();
  const elections = Number(await replaceLastLeader(cluster, world, 0));
  await world.allReady();
  return { ...(await nothingLost(world)), elections };
}

function applyWithReplicas(world: KafkaWorld, replicas: Record<'broker' | 'controller', number>) {
  const scaled = (object: KubeObject) => {
    const component = object.metadata.name.endsWith('controller') ? 'controller' : 'broker';
    return object.kind === 'StatefulSet'
      ? { ...object, spec: { ...object.spec, replicas: replicas[component] } }
      : object;
  };
  return world.api.applyAll(world.objects.map(scaled));
}

/** The brokers must not open their partitions empty, until a person permits it as the manual says. */
export async function loseAllBrokerDisks(cluster: LocalCluster, world: KafkaWorld): Promise<Figures> {
  const { api, namespace } = world;
  await world.jobDone();
  const brokers = await world.members('broker');
  const claimsGone = brokers.map(({ metadata }) => loseClaim(api, namespace, `data-${metadata.name}`));
  for (const pod of brokers) await api.delete(pod, { gracePeriodSeconds: 0 });
  await Promise.all(claimsGone);
  const figures = await expectWaiting(cluster, world.pods('broker'), brokers.length);
  await permitEmptyStart(cluster, namespace);
  const back = await seconds(() => world.apply().then(() => world.allReady()));
  await world.allInSync();
  // The earlier experiments have closed the log of the world's writer.
  const writer = new Writer(api, namespace);
  writer.follow();
  try {
    const since = Date.now();
    await poll('writes continue', async () => writer.acknowledged.filter(({ at }) => at > since).length >= 20, {
      seconds: 120,
    });
  } finally {
    writer.close();
  }
  await expectRecord(cluster, namespace);
  return { ...figures, back };
}

/** Waits until the log of the init container matches, and returns it. */
async function prepareLog({ api, namespace }: KafkaWorld, pod: string, pattern: RegExp): Promise<string> {
  for (const end = Date.now() + PATIENCE_SECONDS * 1000; ; await new Promise((go) => setTimeout(go, 1000))) {
    const log = await api.logs(namespace, pod, 'prepare').catch(String);
    if (pattern.test(log)) {
      return log;
    }
    if (Date.now() > end) {
      throw new Error(`${pod} did not log ${pattern}: ${log}`);
    }
  }
}
