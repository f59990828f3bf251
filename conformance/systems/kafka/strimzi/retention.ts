// Deletes Strimzi's resources with kubectl, which obeys no annotation. Each experiment continues the one before it.
import { CLUSTER, declare, NAMESPACE } from './declaration';
import { expectHealthy, readAll, uninstall, writeRecords } from './options';
import { API_VERSION, StrimziWorld } from './world';
import { kubectlWithFile } from '../../../harness/manifest-file';
import { poll } from '../../../harness/poll';
import { Figures, seconds } from '../../../harness/record';

const OBJECTS = declare({ hasDefaults: true });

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
  const ofCluster = OBJECTS.filter(({ kind }) => kind !== 'Deployment');
  await kubectlWithFile(world.cluster, 'delete --ignore-not-found', ofCluster);
  const back = await seconds(() => world.sync(OBJECTS));
  expect((await world.broker()).metadata.uid).not.toBe(uid);
  expect(await identityOf(world)).toEqual(before);
  await readAll(world, 'team-notes');
  const figures = await readAll(world, 'team-facts');
  await expectHealthy(world);
  return { back, ...figures };
}

export async function uninstallCluster(world: StrimziWorld): Promise<Figures> {
  const claims = await uninstall(world);
  expect(claims).toEqual(['data-0-events-events-broker-0', 'data-0-events-events-controller-900']);
  return { claims: claims.length };
}
