// Valkey's backups: their drill, and the ways to lose all volumes.
import { existsSync } from 'fs';
import { join } from 'path';
import { CLUSTER, Declaration, declare } from './declaration';
import { backdate, backupsIn, damage, drillFails, drillIsIsolated, drillPasses, FAILED, MISSED } from './drills';
import { BackupWorld } from './world';
import { expected } from '../harness/guarantees/broken';
import { condition, isReady } from '../harness/kubernetes/status';
import { loseClaim, loseObjects } from '../harness/lost-cluster';
import { Figures, recorder, seconds } from '../harness/record';

const KEYS = 20000;
const FILL = `for i = 1, ${KEYS} do redis.call('set', 'order:' .. i, redis.sha1hex(i)) end`;
const PODS = [0, 1, 2].map((ordinal) => `${CLUSTER}-server-${ordinal}`),
  [FIRST] = PODS;
const SERVERS = 'app.kubernetes.io/component=server';

function send(world: BackupWorld, pod: string, ...words: string[]): Promise<string> {
  return world.exec(pod, 'server', 'valkey-cli', '-s', '/tmp/valkey.sock', ...words);
}

/** Returns the pods, and makes the kubelets update their mounts now. They would do it within about a minute. */
async function refreshedPods(world: BackupWorld) {
  const pods = (await world.api.list(world.of('Pod', 'v1', SERVERS))).map((pod) => ({
    ...pod,
    apiVersion: 'v1',
    kind: 'Pod',
  }));
  for (const pod of pods) {
    await world.api.patch(pod, {
      metadata: { annotations: { 'conformance/refreshed': String(Math.floor(Date.now() / 10_000)) } },
    });
  }
  return pods;
}

async function serves(world: BackupWorld): Promise<void> {
  await world.eventually(
    'all servers are Ready',
    async () => (await refreshedPods(world)).filter(isReady).length === PODS.length,
  );
  await world.eventually('the record is written', async () =>
    (await world.api.list(world.of('Job', 'batch/v1', 'app.kubernetes.io/component=backup'))).every((job) =>
      condition(job, 'Complete'),
    ),
  );
}

/** The first pod must log the reason, and no pod may be Ready. */
async function refuses(world: BackupWorld, reason: RegExp): Promise<Figures> {
  await world.eventually(`the primary logs ${reason}`, async () => {
    expected(!(await refreshedPods(world)).some(isReady), 'a server is Ready');
    return reason.test(await world.api.logs(world.namespace, FIRST, 'server'));
  });
  return { refused: 1 };
}

async function deletePods(world: BackupWorld): Promise<void> {
  const pods = await refreshedPods(world),
    former = pods.map(({ metadata }) => metadata.uid);
  for (const pod of pods) {
    await world.api.delete(pod, { gracePeriodSeconds: 1 });
  }
  await world.eventually(
    'the pods are gone',
    async () =>
      !(await world.api.list(world.of('Pod', 'v1', SERVERS))).some(({ metadata }) => former.includes(metadata.uid)),
  );
}

async function loseVolumes(world: BackupWorld): Promise<void> {
  await Promise.all(PODS.map((pod) => loseClaim(world.api, world.namespace, `data-${pod}`)));
}

/** Follows the advice of the primary's log. */
async function applyAndDeletePods(world: BackupWorld, changes: Partial<Declaration>): Promise<void> {
  await world.apply(changes);
  await deletePods(world);
}

async function hasKeys(world: BackupWorld, keys: number): Promise<void> {
  const found = await Promise.all(PODS.map(async (pod) => Number(await send(world, pod, 'DBSIZE'))));
  expected(
    found.every((each) => each === keys),
    `the servers have ${found} keys, expected ${keys}`,
  );
}

/** Makes a backup without keys and one with them, and the copies for the controls. */
export async function backUp(world: BackupWorld): Promise<Figures> {
  await world.install();
  await serves(world);
  await world.backUp();
  await world.copyBackups('empty');
  await send(world, FIRST, 'EVAL', FILL, '0');
  // The format that the server streams can't hold this key.
  await send(world, FIRST, 'DEL', 'order:1');
  await send(world, FIRST, 'HSETEX', 'order:1', 'EX', '86400', 'FIELDS', '1', 'state', 'open');
  const [, origin] = /from (\S+?)\..* is complete/.exec(await world.backUp())!;
  const role = await send(world, origin, 'ROLE');
  expected(role.startsWith('slave'), `the snapshot is from ${origin}, which has the role ${role}`);
  const backups = backupsIn(world.folder());
  expected(
    new Set(backups.map((name) => name.split('-')[1])).size === 1,
    `the backups ${backups} have different identifiers`,
  );
  const damaged = await world.copyBackups('damaged');
  damage(join(damaged, backups.at(-1)!, 'dump.rdb'));
  backdate(await world.copyBackups('old'));
  return { keys: KEYS, backups: backups.length };
}

export async function drillSnapshots(world: BackupWorld, record: ReturnType<typeof recorder>): Promise<void> {
  await Promise.all([
    record('valkey-drill', () => drillPasses(world, `EXISTS order:${KEYS}`)),
    record('valkey-damaged', () => drillFails(world, { drillPath: 'damaged' }, FAILED, /is damaged/)),
    record('valkey-empty', () => drillFails(world, { drillPath: 'empty' }, FAILED, /is empty/)),
    record('valkey-old', () => drillFails(world, { drillPath: 'old' }, MISSED, /missed recoveryPoint/)),
    record('valkey-isolated', () => drillIsIsolated(world, 'backup', CLUSTER, 6379)),
  ]);
}

export async function loseAllVolumes(world: BackupWorld): Promise<Figures> {
  await world.api.delete(
    declare(world.declaration).find(({ kind }) => kind === 'StatefulSet')!,
    { propagationPolicy: 'Orphan' },
  );
  await world.eventually(
    'the StatefulSet is gone',
    async () => (await world.api.list(world.of('StatefulSet', 'apps/v1'))).length === 0,
  );
  await deletePods(world);
  await loseVolumes(world);
  await world.apply();
  return refuses(world, /this cluster had data/);
}

async function applyToNewCluster(world: BackupWorld): Promise<void> {
  await loseObjects(world.api, world.namespace, declare(world.declaration));
  await loseVolumes(world);
  await world.apply();
}

export async function loseCluster(world: BackupWorld): Promise<Figures> {
  await applyToNewCluster(world);
  return refuses(world, /the store has the backup/);
}

/** The program has a `restore` that chooses the first backup. */
export async function forgetRestore(world: BackupWorld): Promise<Figures> {
  const before = backupsIn(world.folder())
    .at(-1)!
    .replace(/^(\d{4})(\d\d)(\d\d)T(\d\d)(\d\d)(\d\d)Z.*/, '$1-$2-$3T$4:$5:$6Z');
  await applyAndDeletePods(world, { restore: { before } });
  return refuses(world, /but the newest backup of this cluster is/);
}

/** The keys must be on all servers, and the next backup must continue the former ones. */
export async function restore(world: BackupWorld): Promise<Figures> {
  const readySeconds = await seconds(async () => {
    await applyAndDeletePods(world, { restore: {} });
    await serves(world);
  });
  await hasKeys(world, KEYS);
  const [, backup] = /the backup (\S+) from/.exec(await world.backUp())!;
  expected(
    existsSync(join(world.folder(), backup)) && backupsIn(world.folder())[0].endsWith(backup.split('-')[1]),
    `the backup ${backup} has another identifier`,
  );
  return { keys: KEYS, readySeconds };
}

/**
 * A new word permits an empty start. The Kubernetes cluster is lost again before the next backup, and the word is still
 * in the program.
 */
export async function useWordTwice(world: BackupWorld): Promise<Figures> {
  world.declaration = { ...world.declaration, restore: undefined, initializeAgain: 'lost' };
  await applyToNewCluster(world);
  await serves(world);
  await hasKeys(world, 0);
  return loseCluster(world);
}
