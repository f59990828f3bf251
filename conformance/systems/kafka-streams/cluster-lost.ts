// Tests a pause, and the loss of the Kubernetes cluster, after which the same manifests are applied to the same
// volumes.
import { CLUSTER, NAMESPACE, PROCESSOR, ROLLED, SUSPENDED } from './declaration';
import { restoredBy } from './experiments';
import { PATIENCE_SECONDS, PODS, StreamsWorld, WORKER } from './world';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { isReady } from '../../harness/kubernetes/status';
import { loseClaim, loseObjects } from '../../harness/lost-cluster';
import { Figures, secondsSince } from '../../harness/record';

const BUDGET = {
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: `${PROCESSOR}-${WORKER}`, namespace: NAMESPACE },
};

async function claimIds({ api }: StreamsWorld): Promise<string[]> {
  const claims = await api.list({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace: NAMESPACE });
  return claims
    .filter(({ metadata }) => metadata.name.startsWith('state-') && !metadata.deletionTimestamp)
    .map(({ metadata }) => metadata.uid!)
    .sort();
}

/** Suspends the processor while orders arrive, and resumes it. It must keep its claims, and use their stores again. */
export async function suspendAndResume(world: StreamsWorld): Promise<Figures> {
  const claims = await claimIds(world);
  await world.apply(SUSPENDED);
  await world.api.until('all pods have stopped', PODS, (pods) => pods.length === 0, PATIENCE_SECONDS);
  await world.writer.goesOn(PATIENCE_SECONDS, 200);
  const began = Date.now();
  await world.apply(ROLLED);
  const restored = restoredBy(await world.settled(1)),
    resumed = secondsSince(began);
  expected(claims.length === 2 && (await claimIds(world)).join() === claims.join(), 'the claims were deleted');
  const { records } = await world.exactlyOnce();
  expected(restored < records / 10, `the pods restored ${restored} records after ${records} orders`);
  return { resumed, restored, records };
}

const runsKafka = ({ kind, metadata }: KubeObject) =>
  ['StatefulSet', 'Job'].includes(kind) && metadata.name.startsWith(`${CLUSTER}-`);

/** Ends Kafka's pods, and kills the program. Its containers restart without the init container, which needs Kafka. */
export async function restartWithoutKafka({ api, cluster, objects }: StreamsWorld): Promise<void> {
  const allPods = { apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE };
  const statefulSets = objects.filter((object) => runsKafka(object) && object.kind === 'StatefulSet');
  const isMember = (pod: KubeObject) =>
    statefulSets.some(({ metadata }) => pod.metadata.name.startsWith(`${metadata.name}-`));
  for (const statefulSet of statefulSets) await api.delete(statefulSet, { propagationPolicy: 'Orphan' });
  for (const pod of (await api.list(allPods)).filter(isMember)) {
    await api.delete({ ...pod, apiVersion: 'v1', kind: 'Pod' }, { gracePeriodSeconds: 1 });
  }
  await api.until("Kafka's pods are gone", allPods, (pods) => !pods.some(isMember), PATIENCE_SECONDS);
  for (const pod of await api.list(PODS)) cluster.killContainer(pod, WORKER);
}

/**
 * Loses all objects and the volume of one pod, and applies the manifests again, except those of Kafka's pods. So the
 * program's pods start first, and must wait in their init container.
 */
export async function loseClusterAndOneVolume({ api, objects }: StreamsWorld): Promise<void> {
  await loseObjects(api, NAMESPACE, objects);
  await loseClaim(api, NAMESPACE, `state-${PROCESSOR}-${WORKER}-1`);
  await api.applyAll(objects.filter((object) => !runsKafka(object) && object.kind !== 'Deployment'));
  const waits = ({ status }: KubeObject) => status.initContainerStatuses?.at(-1).state.running;
  await api.until('both pods wait for Kafka', PODS, (pods) => pods.filter(waits).length === 2, PATIENCE_SECONDS);
}

/**
 * Without Kafka the pods can't finish their rebalance, so all are unready. A drain may evict them only if the budget
 * has `AlwaysAllow`.
 */
export async function evictUnready({ api }: StreamsWorld): Promise<Figures> {
  const isUnready = (pod: KubeObject) => pod.status.phase === 'Running' && !isReady(pod);
  await api.until(
    'both pods run and are unready',
    PODS,
    (pods) => pods.filter(isUnready).length === 2,
    PATIENCE_SECONDS,
  );
  const pods = await api.list(PODS);
  const evictable = async () =>
    (await Promise.all(pods.map((pod) => api.evict(pod, true)))).filter(({ status }) => status === 201).length;
  const evicted = await evictable();
  expected(evicted === 0, `drains may evict ${evicted} of the two unready pods`);
  await api.patch(BUDGET, { spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } });
  const withAlwaysAllow = await evictable();
  await api.patch(BUDGET, { spec: { unhealthyPodEvictionPolicy: null } });
  expected(withAlwaysAllow === 2, `the control evicted ${withAlwaysAllow} pods, expected both`);
  return { evicted, withAlwaysAllow };
}

/** Applies all manifests. Each order from before and after the loss must be counted once. */
export async function continueFromKafka(world: StreamsWorld): Promise<Figures> {
  const ordersBefore = world.writer.acknowledged.length,
    began = Date.now();
  await world.apply(ROLLED);
  await world.readFromBeginning();
  return { ordersBefore, ...(await world.exactlyOnce()), caughtUp: secondsSince(began) };
}
