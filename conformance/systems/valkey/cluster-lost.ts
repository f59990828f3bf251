// The Kubernetes cluster is lost with all its objects, and the same manifests are applied again.
import { CLIENT, CLUSTER, SERVERS } from './declaration';
import { lostWrites, writeOldKey } from './judge';
import { PATIENCE_SECONDS, SERVER_PORT, ValkeyWorld } from './world';
import { status as askStatus } from '../../harness/commands';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { loseClaim } from '../../harness/lost-cluster';
import { Figures } from '../../harness/record';

const claimName = (pod: KubeObject) => `data-${pod.metadata.name}`;

/**
 * Creates a claim again, with its former volume. Reserving the volume is not enough: the scheduler may choose another
 * zone, and ask for a new one.
 */
async function restoreClaim({ api, namespace }: ValkeyWorld, { metadata: { name }, spec }: KubeObject): Promise<void> {
  await api.patch(
    { apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: spec.volumeName } },
    { spec: { claimRef: null } },
  );
  await api.applyAll([{ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace }, spec }]);
  await api.until(
    `${name} is bound`,
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace },
    (claims) => claims.some(({ metadata, status }) => metadata.name === name && status.phase === 'Bound'),
    PATIENCE_SECONDS,
  );
}

/**
 * Creates an empty claim in the former zone of a pod. Otherwise the pod might take the only place of a pod whose volume
 * is restored.
 */
function emptyClaim(
  { api, namespace }: ValkeyWorld,
  { metadata: { name }, spec }: KubeObject,
  pod: KubeObject,
): Promise<void> {
  const annotations = { 'volume.kubernetes.io/selected-node': pod.spec.nodeName };
  return api.applyAll([
    {
      apiVersion: 'v1',
      kind: 'PersistentVolumeClaim',
      metadata: { name, namespace, annotations },
      spec: { ...spec, volumeName: undefined },
    },
  ]);
}

/** Deletes the namespace, restores the volumes of some pods, and applies the manifests. */
async function loseAndApply(world: ValkeyWorld, restored: KubeObject[]): Promise<void> {
  const { api, namespace } = world,
    { password } = await world.login(CLIENT),
    pods = await world.pods();
  const claims = await Promise.all(
    pods.map(async (pod) => (await api.get('v1', 'PersistentVolumeClaim', claimName(pod), namespace))!),
  );
  await world.remove();
  await api.applyAll([namespaceOf(namespace)]);
  for (const [i, pod] of restored.length === 0 ? [] : pods.entries()) {
    await (restored.map(claimName).includes(claimName(pod))
      ? restoreClaim(world, claims[i])
      : emptyClaim(world, claims[i], pod));
  }
  await world.apply();
  await world.settled();
  for (const {
    metadata: { name },
    spec,
  } of claims.filter(({ metadata }) => restored.map(claimName).includes(metadata.name))) {
    const bound = (await api.get('v1', 'PersistentVolumeClaim', name, namespace))!.spec.volumeName;
    if (bound !== spec.volumeName) {
      throw new Error(`the experiment has failed to restore ${name}, which has got a new volume`);
    }
  }
  expected((await world.login(CLIENT)).password !== password, 'the password is the same, so the Secrets were not lost');
}

/** The cluster must have all keys, with new passwords and a new certificate authority. */
export async function loseCluster(world: ValkeyWorld, volumes: 'all' | 'of one replica'): Promise<Figures> {
  const writer = await world.writer();
  await writer.stop();
  const pods = await world.pods(),
    primary = await world.primary();
  for (const pod of pods) {
    const login = await world.login(CLIENT, { pod, port: SERVER_PORT });
    await world.eventually(
      `${pod.metadata.name} has all writes`,
      async () => Number(await world.send(login, 'SCARD', writer.key)) >= writer.acknowledged.size,
    );
  }
  const restored = volumes === 'all' ? pods : pods.filter((pod) => pod.metadata.uid !== primary.metadata.uid).slice(-1);
  await loseAndApply(world, restored);
  const { length: lost } = await lostWrites(world, writer);
  expected(lost === 0, `${lost} of ${writer.acknowledged.size} writes are lost`);
  return { volumes: restored.length, acknowledged: writer.acknowledged.size, lost };
}

/**
 * Nothing is left that could show that the cluster existed. It starts empty, as the manual says, and the primary logs
 * that.
 */
export async function loseClusterAndVolumes(world: ValkeyWorld): Promise<Figures> {
  await loseAndApply(world, []);
  const keys = Number(await world.send(CLIENT, 'DBSIZE')),
    log = await world.api.logs(world.namespace, `${SERVERS}-0`, 'server');
  expected(keys === 0, `the cluster has ${keys} keys, so a volume was kept`);
  expected(log.includes('starting as the primary without data'), 'the log does not mention the empty start');
  await writeOldKey(world);
  return { keys };
}

/** Only the volumes are lost. The cluster must not open empty, until a new word permits that once. */
export async function loseVolumes(world: ValkeyWorld): Promise<Figures> {
  const { api, namespace, cluster } = world;
  const loseAndExpectRefusal = async (key: string) => {
    await world.eventually(`the record has ${key}`, async () => {
      const record = await api.get('v1', 'ConfigMap', `${CLUSTER}-initialized`, namespace);
      return record?.data?.[key] !== undefined;
    });
    const pods = await world.pods();
    const claimsGone = pods.map((pod) => loseClaim(api, namespace, claimName(pod)));
    for (const pod of pods) await api.delete(pod, { gracePeriodSeconds: 0 });
    await Promise.all(claimsGone);
    await world.eventually('status names the cause', async () =>
      / down .*\n.*all volumes are empty, but the cluster had data/.test(
        (await askStatus(cluster, '-n', namespace)).out,
      ),
    );
  };
  await loseAndExpectRefusal('initialized');
  await world.apply({ initializeAgain: 'lost' });
  for (const pod of await world.pods()) await api.delete(pod, { gracePeriodSeconds: 0 });
  await world.settled();
  const keys = Number(await world.send(CLIENT, 'DBSIZE'));
  expected(keys === 0, `the cluster has ${keys} keys, so a volume was kept`);
  await loseAndExpectRefusal('initialized-lost');
  return { keys, refusedStarts: 2 };
}
