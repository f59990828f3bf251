// The Kubernetes cluster is lost with all its objects, and the same manifests are applied again.
import { CLIENT, SERVERS } from './declaration';
import { lostWrites, writeOldKey } from './judge';
import { ValkeyWorld } from './world';
import { KubeObject } from '../../harness/kubernetes/api';
import { expected } from '../../harness/promises/broken';

/** Deletes the namespace, and applies the manifests. The new claims of the `restored` pods get their former volumes, and the others empty ones. */
async function loseAndApply(world: ValkeyWorld, restored: KubeObject[]): Promise<void> {
  const { api, namespace } = world, { password } = await world.login(CLIENT);
  const claims = await Promise.all(restored.map((pod) => api.get('v1', 'PersistentVolumeClaim', `data-${pod.metadata.name}`, namespace)));
  await world.remove();
  for (const claim of claims) {
    // without the id of the former claim, the volume is reserved for the next claim with that name
    await api.patch({ apiVersion: 'v1', kind: 'PersistentVolume', metadata: { name: claim!.spec.volumeName } }, { spec: { claimRef: { uid: null, resourceVersion: null } } });
  }
  await world.apply();
  await world.settled();
  expected((await world.login(CLIENT)).password !== password, 'the password is the same, so the Secrets were not lost');
}

/** The cluster must have all keys, with new passwords and a new certificate authority. */
export async function loseCluster(world: ValkeyWorld, volumes: 'all' | 'of one replica'): Promise<object> {
  const writer = await world.writer();
  await writer.stop();
  const pods = await world.pods(), primary = await world.primary();
  for (const pod of pods) {
    const login = await world.login(CLIENT, { pod, port: 6379 });
    await world.eventually(`${pod.metadata.name} has all writes`, async () => Number(await world.send(login, 'SCARD', writer.key)) >= writer.acknowledged.size);
  }
  const restored = volumes === 'all' ? pods : pods.filter((pod) => pod.metadata.uid !== primary.metadata.uid).slice(-1);
  await loseAndApply(world, restored);
  const { length: lost } = await lostWrites(world, writer);
  expected(lost === 0, `${lost} of ${writer.acknowledged.size} writes are lost`);
  return { volumes: restored.length, acknowledged: writer.acknowledged.size, lost };
}

/** Nothing is left that could show that the cluster existed. It starts empty, as the manual says, and the primary logs that. */
export async function loseClusterAndVolumes(world: ValkeyWorld): Promise<object> {
  await loseAndApply(world, []);
  const keys = Number(await world.send(CLIENT, 'DBSIZE')), log = await world.api.logs(world.namespace, `${SERVERS}-0`, 'server');
  expected(keys === 0, `the cluster has ${keys} keys, so a volume was kept`);
  expected(log.includes('starting as the primary without data'), 'the log does not mention the empty start');
  await writeOldKey(world);
  return { keys };
}
