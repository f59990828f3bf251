// Adds `walStorage`, `externalAccess` and `superuserLogin` to a running cluster.
import { switchOver } from './maintenance';
import { HOST } from '../../../../harness/cluster/network';
import { onlyGrantedPodsConnect } from '../../../../harness/guarantees/stranger';
import { KubeObject } from '../../../../harness/kubernetes/api';
import { isReady } from '../../../../harness/kubernetes/status';
import { poll } from '../../../../harness/poll';
import { Figures } from '../../../../harness/record';
import { PATIENCE_SECONDS } from '../../client';
import { CLUSTER, EXPOSED, EXTERNAL, INTERN, WITH_WAL_VOLUME } from '../declaration';
import { CloudNativePgWorld, HEALING_SECONDS } from '../world';

/** The variables of a client whose DNS resolves the external name to a node. */
const FROM_OUTSIDE = {
  PGHOST: EXTERNAL.host,
  PGHOSTADDR: HOST,
  PGPORT: String(EXTERNAL.nodePort),
  PGSSLMODE: 'verify-full',
};
const WRITE = 'SELECT pg_current_xact_id()';

/** Waits until the pods have been replaced, and checks that each instance has its WAL on the second volume. */
async function checkWalVolumes(world: CloudNativePgWorld, replaced: KubeObject[]): Promise<void> {
  const isNew = (pod: KubeObject) => !replaced.some(({ metadata }) => metadata.uid === pod.metadata.uid);
  const areReplaced = (pods: KubeObject[]) => pods.filter((pod) => isNew(pod) && isReady(pod)).length === 3;
  await world.api.until('the instances are replaced', world.instancesOf(), areReplaced, HEALING_SECONDS);
  await world.healthy();
  for (const pod of await world.instances()) {
    expect(await world.run(pod, 'bash', '-c', 'readlink "$PGDATA/pg_wal"')).toBe('/var/lib/postgresql/wal/pg_wal');
    expect(JSON.stringify(pod.spec.volumes)).toContain(`"claimName":"${pod.metadata.name}-wal"`);
  }
}

export async function addWalVolume(world: CloudNativePgWorld): Promise<Figures> {
  const since = Date.now();
  const before = await world.instances();
  await world.apply(WITH_WAL_VOLUME);
  await checkWalVolumes(world, before);
  return world.writer.judge(since);
}

export async function replaceVolumes(world: CloudNativePgWorld): Promise<Figures> {
  const { api, namespace } = world;
  const since = Date.now();
  const primary = await world.primary();
  const standby = (await world.instances()).find(({ metadata }) => metadata.uid !== primary.metadata.uid)!;
  for (const name of [standby.metadata.name, `${standby.metadata.name}-wal`]) {
    await api.delete({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace } });
  }
  await api.delete(standby);
  await checkWalVolumes(world, [standby]);
  return world.writer.judge(since);
}

/** Waits until a write with these variables has the expected error, or none. */
async function awaitAnswer(world: CloudNativePgWorld, variables: Record<string, string>, error = /^$/): Promise<void> {
  let answer = '';
  const matches = async () => {
    answer = (await world.writer.client.attempt(WRITE, variables)).err;
    return error.test(answer);
  };
  await poll(`the error of a write matches ${error}`, matches, {
    seconds: PATIENCE_SECONDS,
    explain: async (message) => new Error(`${message}: ${answer}`),
  });
}

async function superuserLogin({ api, namespace }: CloudNativePgWorld): Promise<Record<string, string>> {
  return { PGUSER: 'postgres', PGPASSWORD: await api.secretValue(namespace, `${CLUSTER}-superuser`, 'password') };
}

async function refuseStranger(world: CloudNativePgWorld): Promise<Figures> {
  const servers = (await world.primary()).metadata.name;
  return onlyGrantedPodsConnect(world.local, world.namespace, [{ servers, granted: 'witness' }]);
}

export async function connectFromOutside(world: CloudNativePgWorld): Promise<Figures> {
  const podIds = async () => (await world.instances()).map(({ metadata }) => metadata.uid);
  const before = await podIds();
  await world.apply(EXPOSED);
  await awaitAnswer(world, FROM_OUTSIDE);
  await awaitAnswer(world, { ...FROM_OUTSIDE, PGHOST: 'other.example.com' }, /does not match host name/);
  await awaitAnswer(world, { ...FROM_OUTSIDE, PGSSLMODE: 'disable' }, /rejects connection/);
  await awaitAnswer(world, { ...FROM_OUTSIDE, ...(await superuserLogin(world)) });
  // The test cluster always admits connections through a node, so a pod shows that the policy opens this one port.
  await expect(refuseStranger(world)).rejects.toThrow(/connects to \S+ on 5432$/);
  expect(await podIds()).toEqual(before);
  const figures = await switchOver(world);
  await awaitAnswer(world, FROM_OUTSIDE);
  return figures;
}

export async function closeAgain(world: CloudNativePgWorld): Promise<Figures> {
  const login = await superuserLogin(world);
  await world.apply(WITH_WAL_VOLUME);
  await awaitAnswer(world, login, /authentication failed/);
  return refuseStranger(world);
}

/** The operator rejects the logins of a removed user, and the setup Job ends its session. */
export async function removeConnectedUser(world: CloudNativePgWorld): Promise<Figures> {
  const { api, namespace, declaration } = world;
  await world.apply({ ...declaration, intern: 'data' });
  await world.setUp();
  const login = {
    PGUSER: INTERN,
    PGPASSWORD: await api.secretValue(namespace, `${CLUSTER}-${INTERN}-password`, 'password'),
  };
  await awaitAnswer(world, login);
  const session = world.writer.client.attempt(`SELECT pg_sleep(${10 * PATIENCE_SECONDS})`, login);
  const sleeping = `SELECT pid FROM pg_stat_activity WHERE usename = '${INTERN}' AND wait_event = 'PgSleep'`;
  const primary = await world.primary();
  const isOpen = async () => (await world.sql(primary, sleeping)) !== '';
  await poll('the session is open', isOpen, { seconds: PATIENCE_SECONDS });
  await world.apply(declaration);
  await poll('the session has ended', async () => !(await isOpen()), { seconds: PATIENCE_SECONDS });
  await session;
  expect((await world.writer.client.attempt(WRITE, login)).err).toContain('pg_hba.conf rejects');
  await world.setUp();
  return { rejected: 1 };
}
