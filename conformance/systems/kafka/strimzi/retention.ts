// Deletes Strimzi's resources with kubectl, which obeys no annotation. Each experiment continues the one before it.
import { CLUSTER, declare, NAMESPACE } from './declaration';
import { expectHealthy, readAll, uninstall, writeRecords } from './options';
import { API_VERSION, PATIENCE_SECONDS, StrimziWorld } from './world';
import { command } from '../../../harness/artifacts/command';
import { volumeFolder } from '../../../harness/cluster/volumes';
import { runCommands } from '../../../harness/documented';
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { kubectlWithFile } from '../../../harness/manifest-file';
import { poll } from '../../../harness/poll';
import { Figures, seconds } from '../../../harness/record';
import { expectRecord, expectWaiting, permitEmptyStart } from '../experiments/empty-volumes';
import { electUncleanly } from '../runbook';

const OBJECTS = declare({ hasDefaults: true });
const OF_CLUSTER = OBJECTS.filter(({ kind }) => kind !== 'Deployment');
const MEMBERS = ['broker-0', 'controller-900', 'controller-901', 'controller-902'].map((id) => `events-events-${id}`);
const PODS = { apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE, labels: `strimzi.io/name=${CLUSTER}-kafka` };
const CLAIMS = { ...PODS, kind: 'PersistentVolumeClaim' };
const POD_SETS = { apiVersion: 'core.strimzi.io/v1', kind: 'StrimziPodSet', namespace: NAMESPACE };

async function identityOf({ api }: StrimziWorld) {
  const kafka = await api.get(API_VERSION, 'Kafka', CLUSTER, NAMESPACE);
  const authority = await api.secretValue(NAMESPACE, `${CLUSTER}-cluster-ca-cert`, 'ca.crt');
  return { clusterId: kafka!.status.clusterId, authority };
}

async function topicOperatorLog({ api }: StrimziWorld): Promise<string> {
  const labels = `strimzi.io/name=${CLUSTER}-entity-operator`;
  const [{ metadata }] = await api.list({ apiVersion: 'v1', kind: 'Pod', namespace: NAMESPACE, labels });
  return api.logs(NAMESPACE, metadata.name, 'topic-operator');
}

export async function install(world: StrimziWorld): Promise<Figures> {
  await world.installOperator();
  await kubectlWithFile(world.cluster, 'apply', OBJECTS);
  const readySeconds = await seconds(() => world.sync(OBJECTS));
  await writeRecords(world);
  await expectRecord(world.cluster, NAMESPACE);
  return { readySeconds };
}

export async function pruneTopic(world: StrimziWorld): Promise<Figures> {
  const prune = `apply --prune --prune-allowlist=${API_VERSION}/KafkaTopic -l app.kubernetes.io/instance=${CLUSTER}`;
  await kubectlWithFile(world.cluster, prune, declare({ hasDefaults: true, lacksTopics: true }));
  expect(await world.api.get(API_VERSION, 'KafkaTopic', `${CLUSTER}-team-notes`, NAMESPACE)).toBeUndefined();
  await poll(
    'Kafka refuses the deletion',
    async () => /topic deletion is disabled/.test(await topicOperatorLog(world)),
    {
      seconds: 60,
    },
  );
  return readAll(world, 'team-notes');
}

/** The clients go on, and the apply doesn't wait for the former pods. It also declares the pruned topic again. */
export async function deleteAndApply(world: StrimziWorld): Promise<Figures> {
  const before = await identityOf(world);
  const { uid } = (await world.broker()).metadata;
  await kubectlWithFile(world.cluster, 'delete --ignore-not-found', OF_CLUSTER);
  const back = await seconds(() => world.sync(OBJECTS));
  expect((await world.broker()).metadata.uid).not.toBe(uid);
  expect(await identityOf(world)).toEqual(before);
  await readAll(world, 'team-notes');
  const figures = await readAll(world, 'team-facts');
  await expectHealthy(world);
  return { back, ...figures };
}

/** Replaces the PVC and the pod of a member, as the manual says. */
async function replaceDisk({ api }: StrimziWorld, name: string): Promise<void> {
  const pod = (await api.get('v1', 'Pod', name, NAMESPACE))!;
  await api.patch(pod, { metadata: { annotations: { 'strimzi.io/delete-pod-and-pvc': 'true' } } });
  const isNew = ({ metadata }: KubeObject) => metadata.name === name && metadata.uid !== pod.metadata.uid;
  await api.until(`${name} is replaced`, PODS, (pods) => pods.some(isNew), PATIENCE_SECONDS);
}

async function allReady({ api }: StrimziWorld): Promise<void> {
  const areReady = (pods: KubeObject[]) => pods.filter(isReady).length === MEMBERS.length;
  await api.until('all members are Ready', PODS, areReady, PATIENCE_SECONDS);
}

export async function loseControllerDisk(world: StrimziWorld): Promise<Figures> {
  await replaceDisk(world, MEMBERS[1]);
  const back = await seconds(() => allReady(world));
  return { back, ...(await readAll(world, 'team-facts')) };
}

/** The volumes outlive their PVCs, as with `reclaimPolicy: Retain`, and their files are brought back. */
export async function deleteClaimsAndApply(world: StrimziWorld): Promise<Figures> {
  const { api, cluster } = world;
  const former = await api.list(CLAIMS);
  await kubectlWithFile(cluster, 'delete --ignore-not-found', OF_CLUSTER);
  await api.until('the pod sets are gone', POD_SETS, (sets) => sets.length === 0, PATIENCE_SECONDS);
  // Without its controllers, the broker would wait five minutes for their consent to its shutdown.
  for (const pod of await api.list(PODS)) cluster.signalContainer(pod, 'kafka', 'SIGKILL');
  await runCommands(cluster, `kubectl delete pvc --all -n ${NAMESPACE}`);
  await api.applyAll(OBJECTS);
  const figures = await expectWaiting(cluster, PODS, MEMBERS.length);
  for (const claim of await api.list(CLAIMS)) {
    const volume = former.find(({ metadata }) => metadata.name === claim.metadata.name)!;
    const [from, to] = [volume, claim].map((one) => volumeFolder(cluster.parts.folder, one));
    await command('cp', ['--archive', `${from}/.`, to], { seconds: 60 });
  }
  // kubectl can miss the end of a pod that is created again at once.
  await runCommands(cluster, `kubectl delete pods --wait=false -n ${NAMESPACE} -l ${PODS.labels}`);
  await allReady(world);
  await world.sync(OBJECTS);
  await expectHealthy(world);
  return { ...figures, ...(await readAll(world, 'team-facts')) };
}

/** Kafka elects the empty broker by itself only in some runs, so the manual's election follows. */
export async function loseBrokerDisk(world: StrimziWorld): Promise<Figures> {
  await replaceDisk(world, MEMBERS[0]);
  const broker = { ...PODS, labels: `${PODS.labels},strimzi.io/broker-role=true` };
  const figures = await expectWaiting(world.cluster, broker, 1);
  await permitEmptyStart(world.cluster, NAMESPACE);
  const back = await seconds(() => world.api.applyAll(OBJECTS).then(() => allReady(world)));
  await expectRecord(world.cluster, NAMESPACE);
  await electUncleanly(world.cluster, await world.broker());
  await writeRecords(world);
  await expectHealthy(world);
  return { ...figures, back, ...(await readAll(world, 'team-facts')) };
}

export async function uninstallCluster(world: StrimziWorld): Promise<Figures> {
  const claims = await uninstall(world);
  expect(claims).toEqual(MEMBERS.map((name) => `data-0-${name}`));
  return { claims: claims.length };
}
