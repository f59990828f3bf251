// The experiments with Valkey's exporter and alerts.
import { turnOn } from './common';
import { MAX_CLIENTS, USER } from './declaration';
import { WatchedWorld } from './world';
import { FAULTS } from '../gray-failures/faults';
import { expected } from '../harness/guarantees/broken';
import { KubeObject } from '../harness/kubernetes/api';
import { isReady } from '../harness/kubernetes/status';
import { Figures } from '../harness/record';
import { Connection, Login, Reply } from '../systems/valkey/connection';

const ADMIN = 'default',
  EXPORTER = 'cdk8s-data-metrics';
const ADMIN_SECRET = 'sessions-admin-password';
const MIB = 1024 * 1024;
/** More mebibytes than the pods have. */
const MOST_KEYS = 300;

async function login(world: WatchedWorld, { status }: KubeObject, user: string): Promise<Login> {
  const password = await world.secret(user === ADMIN ? ADMIN_SECRET : `sessions-${user}-password`);
  return {
    address: status.podIP,
    port: 6379,
    host: `sessions.${world.namespace}.svc`,
    ca: await world.secret('sessions-server-tls', 'ca.crt'),
    user,
    password,
  };
}

/** Sends a command to a pod, and returns the reply or the text of the error. */
async function send(world: WatchedWorld, pod: KubeObject, user: string, ...command: string[]): Promise<Reply> {
  const connection = await Connection.open(await login(world, pod, user));
  return connection
    .send(...command)
    .catch(String)
    .finally(() => connection.close());
}

async function withRole(world: WatchedWorld, role: 'master' | 'slave'): Promise<KubeObject> {
  const pods = await world.pods('sessions-server-');
  const roles = await Promise.all(pods.map(async (pod) => (await send(world, pod, ADMIN, 'ROLE'))![0]));
  return pods[roles.indexOf(role)];
}

/** Adding `metrics` restarts the pods, and a client reads its keys with its password. */
export async function turnOnValkey(world: WatchedWorld): Promise<Figures> {
  const keys = Array.from({ length: 1000 }, (_, at) => `order:${at}`);
  await send(world, await withRole(world, 'master'), USER, 'MSET', ...keys.flatMap((key) => [key, key]));
  const figures = await turnOn(world);
  const values = await send(world, await withRole(world, 'master'), USER, 'MGET', ...keys);
  expected(String(values) === String(keys), `the client reads: ${String(values).slice(0, 200)}`);
  return figures;
}

/** The exporter's user can only run INFO, and the exporter tries nothing else. */
export async function valkeyRights(world: WatchedWorld): Promise<Figures> {
  const primary = await withRole(world, 'master');
  const denied = String(await send(world, primary, ADMIN, 'ACL', 'LOG'));
  expected(
    !denied.includes(`username,${EXPORTER}`) || !denied.includes('reason,command'),
    `the exporter was refused: ${denied}`,
  );
  const refused = [
    ['GET', 'order:1'],
    ['SET', 'order:1', '0'],
    ['CONFIG', 'GET', 'masterauth'],
    ['SLOWLOG', 'GET'],
    ['CLIENT', 'LIST'],
    ['SUBSCRIBE', 'news'],
  ];
  for (const command of refused) {
    const answer = String(await send(world, primary, EXPORTER, ...command));
    expected(answer.includes('NOPERM'), `${command.join(' ')} is allowed`);
  }
  return { refused: refused.length };
}

/** Keys fill the memory: the warning comes while writes still succeed, and the critical alert when they fail. */
export async function fullMemory(world: WatchedWorld): Promise<Figures> {
  const client = await Connection.open(await login(world, await withRole(world, 'master'), ADMIN));
  const keys: string[] = [];
  const addMebibyte = () =>
    client.send('SETRANGE', keys[keys.push(`large:${keys.length}`) - 1], String(MIB), 'x').catch(String);
  const usedShare = async () => {
    const info = String(await client.send('INFO', 'memory'));
    const [used, most] = ['used_memory', 'maxmemory'].map((name) =>
      Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)![1]),
    );
    return used / most;
  };
  const fillTo = async (share: number) => {
    while ((await usedShare()) < share && keys.length < MOST_KEYS) {
      await addMebibyte();
    }
  };
  await world.isSilent('MemoryFilling');
  await fillTo(0.93);
  await world.fires('MemoryFilling', /use 9\d/, 60);
  await world.isSilent('WritesRefused');
  await fillTo(1);
  await Promise.all([
    world.fires('WritesRefused', /OOM/, 60),
    world.eventually(
      'writes fail until the alert fires',
      async () => (await addMebibyte()) && world.fired.has('ValkeyWritesRefused'),
      60,
    ),
  ]);
  await client.send('DEL', ...keys);
  client.close();
  await world.ends('MemoryFilling');
  return {};
}

export async function valkeyConnections(world: WatchedWorld): Promise<Figures> {
  const primary = await withRole(world, 'master'),
    asClient = await login(world, primary, USER),
    connections: Connection[] = [];
  await world.isSilent('ConnectionsNearLimit');
  while (connections.length <= 0.8 * MAX_CLIENTS) {
    connections.push(await Connection.open(asClient));
  }
  await world.fires('ConnectionsNearLimit', new RegExp(`${primary.metadata.name} uses 8\\d`), 60);
  connections.forEach((connection) => connection.close());
  await world.ends('ConnectionsNearLimit');
  return { connections: connections.length };
}

/** A replica stays connected and answers, but applies no writes. */
export async function replicaBehind(world: WatchedWorld): Promise<Figures> {
  const replica = await withRole(world, 'slave');
  await world.isSilent('ReplicaBehind');
  await send(world, replica, ADMIN, 'CLIENT', 'PAUSE', '180000', 'WRITE');
  await send(world, await withRole(world, 'master'), USER, 'SET', 'late', '1');
  await world.fires('ReplicaBehind', new RegExp(`^${replica.metadata.name}\\.`));
  expected((await world.active('ReplicaBehind')).length === 1, 'the other replica counts as behind too');
  await send(world, replica, ADMIN, 'CLIENT', 'UNPAUSE');
  await world.ends('ReplicaBehind');
  return {};
}

/** The primary runs a script that has written and never ends. No probe restarts it, but the runbook does. */
export async function endlessScript(world: WatchedWorld): Promise<Figures> {
  const primary = await withRole(world, 'master');
  await world.ends('ServerNotAnswering');
  void send(world, primary, ADMIN, 'EVAL', "redis.call('SET', 'endless', 1) while true do end", '0');
  await world.fires('ServerNotAnswering', new RegExp(`of ${primary.metadata.name} `));
  expected((await world.active('ServerNotAnswering')).length === 1, 'the alert names a healthy server too');
  await world.eventually('SCRIPT KILL is refused', async () =>
    String(await send(world, primary, ADMIN, 'SCRIPT', 'KILL')).includes('UNKILLABLE'),
  );
  await send(world, primary, ADMIN, 'SHUTDOWN', 'NOSAVE');
  await world.ends('ServerNotAnswering');
  await world.settled();
  return {};
}

/**
 * A replica is cut off from the other pods. After the runbook's deletion, its new pod is not Ready until the cut ends.
 */
export async function replicaDisconnected(world: WatchedWorld): Promise<Figures> {
  const { cluster, namespace } = world;
  await world.ends('ReplicaDisconnected');
  const replica = await withRole(world, 'slave');
  const { name, uid } = replica.metadata;
  const pods = await world.pods('sessions-server-');
  const members = pods.map(({ metadata }) => ({ pod: metadata.name, role: 'server', group: 'servers' }));
  const member = members.find(({ pod }) => pod === name)!;
  const heal = await FAULTS['partition-from-peers']({ cluster, namespace, member, members, container: 'server' });
  try {
    await world.fires('ReplicaDisconnected', new RegExp(`^${name} `));
    expected((await world.active('ReplicaDisconnected')).length === 1, 'the alert names a healthy replica too');
    await world.api.delete(replica);
    await world.eventually('the new pod waits outside of the Service', async () => {
      const [pod] = await world.pods(name);
      const log = await world.api.logs(namespace, name, 'server');
      return pod.metadata.uid !== uid && !isReady(pod) && /waiting:|Connecting to/.test(log);
    });
  } finally {
    await heal();
  }
  await world.settled();
  await world.ends('ReplicaDisconnected');
  return {};
}

/** The Job can't create the password of a new user, because the Secret of the administrator was damaged. */
export async function failedUsersJob(world: WatchedWorld): Promise<Figures> {
  const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: ADMIN_SECRET, namespace: world.namespace } };
  const password = await world.secret(ADMIN_SECRET);
  await world.isSilent('JobFailed');
  await world.api.patch(secret, { stringData: { password: 'short' } });
  await world.apply({ metrics: true, extended: true });
  const job = world.declared('Job', 'users');
  await world.giveUp(job.metadata.name, /32 or more letters/);
  await world.fires('JobFailed', new RegExp(job.metadata.name));
  await world.api.patch(secret, { stringData: { password } });
  await world.api.delete(job);
  await world.apply({ metrics: true });
  await world.ends('JobFailed');
  return {};
}

/** A pod is lost. The next experiment loses the others, and brings all back. */
export async function replicaMissing(world: WatchedWorld): Promise<Figures> {
  await world.isSilent('ReplicaMissing');
  await world.loseServers(2);
  await world.fires('ReplicaMissing', /Only 1 of 2/);
  await world.ends('NoPrimary');
  return {};
}
