// Follows the pages about scaling, restarts, disks and nodes, with Valkey under writes.
import { DRAIN, REPLACE_DISK, RESIZE, RESTART, SCALE } from './commands';
import { sized } from './programs';
import { Names, TaskWorld } from './world';
import { PATIENCE_SECONDS } from './writers';

const VALKEY: Names = { 'events-broker': 'sessions-server' };
const CLAIM = 'PersistentVolumeClaim';
const HEALTHY = 'npx cdk8s-data status -n shop --wait 10m';

export async function scaleOut(world: TaskWorld) {
  await world.prepare();
  await world.install(sized(1));
  await world.apply(sized(3));
  await world.run(SCALE.wait);
  expect(await world.serverIds('sessions')).toHaveLength(3);
  return world.writers.checkKept('valkey');
}

export async function restart(world: TaskWorld) {
  await world.run(HEALTHY);
  const before = await world.serverIds('sessions');
  await world.run(RESTART.status);
  await world.run(RESTART.restart, VALKEY);
  await world.run(RESTART.wait, VALKEY);
  expect((await world.serverIds('sessions')).filter((id) => before.includes(id))).toEqual([]);
  return world.writers.checkKept('valkey');
}

export async function replaceDisk(world: TaskWorld) {
  const claimId = async () =>
    (await world.api.get('v1', CLAIM, 'data-sessions-server-1', world.namespace))!.metadata.uid;
  await world.run(HEALTHY);
  const before = await claimId();
  await world.run(REPLACE_DISK.status);
  await world.run(REPLACE_DISK.delete + REPLACE_DISK.wait, VALKEY);
  expect(await claimId()).not.toBe(before);
  await world.run(HEALTHY);
  return world.writers.checkKept('valkey');
}

/** The volumes are folders, so this reports the new size as a storage provider does. */
async function expandRequestedClaims({ api, namespace }: TaskWorld, storage: string): Promise<void> {
  const claims = await api.until(
    `all claims request ${storage}`,
    { apiVersion: 'v1', kind: CLAIM, namespace },
    (all) => all.every(({ spec }) => spec.resources.requests.storage === storage),
    PATIENCE_SECONDS,
  );
  for (const claim of claims) {
    await api.patch({ ...claim, apiVersion: 'v1', kind: CLAIM }, { status: { capacity: { storage } } }, '/status');
  }
}

/** The new size must fit on the machine's disk, or `status` finds the volumes filling. */
export async function resizeVolumes(world: TaskWorld) {
  const before = await world.serverIds('sessions');
  await expect(world.apply(sized(3, 2))).rejects.toThrow('Forbidden');
  await Promise.all([
    world.run(RESIZE.grow, { ...VALKEY, 'orders': world.namespace, '200Gi': '2Gi' }),
    expandRequestedClaims(world, '2Gi'),
  ]);
  await world.apply(sized(3, 2));
  await world.run(HEALTHY);
  expect(await world.serverIds('sessions')).toEqual(before);
  return world.writers.checkKept('valkey');
}

/** Drains a node that does not have the client, whose writes must go on. */
export async function drainNode(world: TaskWorld) {
  const [client] = await world.writers.pods();
  const servers = await world.api.list(world.of('Pod', 'v1', 'app.kubernetes.io/component=server'));
  const { spec, metadata } = servers.find((pod) => pod.spec.nodeName !== client.spec.nodeName)!;
  const names = { 'worker-7': spec.nodeName };
  await world.run(DRAIN.status, names);
  try {
    await world.run(DRAIN.drain, names);
    expect(await world.serverIds('sessions')).not.toContain(metadata.uid);
    await world.writers.goOn();
  } finally {
    await world.run(DRAIN.uncordon, names);
  }
  await world.run(HEALTHY);
  return world.writers.checkKept('valkey');
}
