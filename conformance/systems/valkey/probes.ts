// Experiments with the probes. A frozen process must be restarted. A busy one must not, and its pod must stay in the
// Service if it serves.
import { randomBytes } from 'crypto';
import { setMaxListeners } from 'events';
import { setTimeout as sleep } from 'timers/promises';
import { Connection, Login } from './connection';
import { CLIENT } from './declaration';
import { inject, roles } from './gray-failures';
import { unplanned } from './judge';
import { runScript } from './limits';
import { PATIENCE_SECONDS, PROXY_PORT, SERVER_PORT, ValkeyWorld } from './world';
import { Broken, expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { isReady } from '../../harness/kubernetes/status';
import { poll } from '../../harness/poll';
import { Figures, secondsSince } from '../../harness/record';

/** Longer than all failed liveness probes that a restart needs. */
const OBSERVED_SECONDS = 90;

type ContainerStatus = { name: string; restartCount: number };

async function current(world: ValkeyWorld, { metadata }: KubeObject): Promise<KubeObject> {
  return (await world.api.get('v1', 'Pod', metadata.name, world.namespace))!;
}

async function sendTo(world: ValkeyWorld, pod: KubeObject, ...command: string[]): Promise<string> {
  return String(await world.send(await world.login('default', { pod, port: SERVER_PORT }), ...command));
}

function restarts({ status }: KubeObject, container?: string): number {
  return (status.containerStatuses as ContainerStatus[])
    .filter(({ name }) => container === undefined || name === container)
    .reduce((sum, { restartCount }) => sum + restartCount, 0);
}

function waitFor(what: string, holds: () => Promise<boolean>): Promise<boolean> {
  return poll(what, holds, { seconds: PATIENCE_SECONDS, explain: async (message) => new Broken(message) });
}

/** Freezes a container, and keeps it frozen until the kubelet restarts it. `meanwhile` runs before that. */
function freeze(world: ValkeyWorld, pod: KubeObject, container: string, meanwhile?: () => Promise<Figures>) {
  return unplanned(world, async () => {
    const thaw = await inject(world, 'frozen-process', pod, container);
    const began = Date.now();
    try {
      const figures = await meanwhile?.();
      await waitFor(
        `the frozen ${container} is restarted`,
        async () => restarts(await current(world, pod), container) > restarts(pod, container),
      );
      return { ...figures, restartedAfter: secondsSince(began) };
    } finally {
      await thaw();
    }
  });
}

export async function frozenServer(world: ValkeyWorld): Promise<Figures> {
  return freeze(world, await world.primary(), 'server');
}

export async function frozenSentinel(world: ValkeyWorld): Promise<Figures> {
  return freeze(world, await world.primary(), 'sentinel');
}

/** The pod must leave the Service before its proxy is restarted, so that all new connections work. */
export async function frozenProxy(world: ValkeyWorld): Promise<Figures> {
  const [pod] = (await roles(world)).replicas;
  const login = await world.login(CLIENT);
  const connections = 24;
  const allConnect = async () => {
    for (let i = 0; i < connections; i++) {
      (await Connection.open(login, 2)).close();
    }
    return true;
  };
  return freeze(world, pod, 'proxy', async () => {
    const began = Date.now();
    await waitFor(`${connections} new connections in a row work`, allConnect);
    const recovered = secondsSince(began);
    expected(
      restarts(await current(world, pod)) === restarts(pod),
      'the proxy stayed in the Service until its restart',
    );
    return { connections, recovered };
  });
}

/** Observes the pods while `load` is repeated. No container may restart, and the serving pods must stay Ready. */
async function leftAlone(
  world: ValkeyWorld,
  serving: KubeObject[],
  load: () => Promise<unknown> = () => sleep(1000),
): Promise<Figures> {
  const restartCounts = async () => (await world.pods()).map((pod) => restarts(pod)).join();
  const readySince = async () => {
    const pods = await Promise.all(serving.map((pod) => current(world, pod)));
    return pods.map(({ status }) => status.conditions.find(({ type }: { type: string }) => type === 'Ready'));
  };
  const countsBefore = await restartCounts();
  const readyBefore = await readySince();
  const began = Date.now();
  while (secondsSince(began) < OBSERVED_SECONDS) {
    await load();
  }
  const counts = await restartCounts();
  expected(counts === countsBefore, `the restart counts of the pods went from ${countsBefore} to ${counts}`);
  (await readySince()).forEach(({ status, lastTransitionTime }, i) => {
    const stayed = status === 'True' && lastTransitionTime === readyBefore[i].lastTransitionTime;
    expected(stayed, `${serving[i].metadata.name} has left the Service`);
  });
  return { observed: secondsSince(began) };
}

/** Ends the faults after the observation, and waits for the cluster. */
async function leftAloneUntil(world: ValkeyWorld, serving: KubeObject[], ...ends: (() => unknown)[]): Promise<Figures> {
  try {
    return await leftAlone(world, serving);
  } finally {
    await Promise.all(ends.map((end) => end()));
    await world.settled();
  }
}

/** The server and the proxy of the primary's pod get a tenth of the time. */
export async function slowServer(world: ValkeyWorld): Promise<Figures> {
  const primary = await world.primary();
  const signal = (name: NodeJS.Signals) =>
    ['server', 'proxy'].forEach((container) => world.cluster.signalContainer(primary, container, name));
  return leftAlone(world, await world.pods(), async () => {
    signal('SIGSTOP');
    await sleep(900);
    signal('SIGCONT');
    await sleep(100);
  });
}

/**
 * The primary runs scripts of about half of `failoverAfter`. The pauses let the proxies and Sentinels see that each has
 * ended.
 */
export async function longScripts(world: ValkeyWorld): Promise<Figures> {
  let scriptSeconds = 0;
  const figures = await leftAlone(world, await world.pods(), async () => {
    scriptSeconds = Math.max(scriptSeconds, await runScript(world, world.declaration.failoverSeconds! / 2));
    await sleep(8000);
  });
  return { ...figures, scriptSeconds };
}

/**
 * A replica copies all data. The hidden setting delays each key, so that `line` stays in its INFO for the whole
 * observation.
 */
async function slowCopy(world: ValkeyWorld, slow: 'primary' | 'replica', setting: string, line: string) {
  const { primary, replicas } = await roles(world);
  const [replica, other] = replicas;
  const keys = Array.from({ length: 10 * (OBSERVED_SECONDS + 15) }, (_, i) => `slow:${i}`);
  await sendTo(world, primary, 'MSET', ...keys.flatMap((key) => [key, randomBytes(3000).toString('base64')]));
  const delay = (microseconds: number) =>
    sendTo(world, slow === 'primary' ? primary : replica, 'CONFIG', 'SET', setting, String(microseconds));
  const isCopying = async () => (await sendTo(world, replica, 'INFO')).includes(line);
  await sendTo(world, replica, 'CONFIG', 'SET', 'loading-process-events-interval-bytes', '1024');
  await delay(100_000);
  try {
    // The replica gets another history, and the Sentinels connect it again.
    await sendTo(world, replica, 'REPLICAOF', 'NO', 'ONE');
    await waitFor(`the replica reports ${line}`, isCopying);
    const figures = await leftAlone(world, [primary, other]);
    expected(await isCopying(), 'the copy has ended during the observation');
    return figures;
  } finally {
    await world.eventually('the delay is removed', () => delay(0));
    await world.settled();
  }
}

export function longSync(world: ValkeyWorld): Promise<Figures> {
  return slowCopy(world, 'primary', 'rdb-key-save-delay', 'master_sync_in_progress:1');
}

export function longLoad(world: ValkeyWorld): Promise<Figures> {
  return slowCopy(world, 'replica', 'key-load-delay', '\nloading:1');
}

/**
 * Clients want more connections than `maxclients`. Through the Service they wait in the proxies, and all pods serve.
 */
export async function fullProxies(world: ValkeyWorld): Promise<Figures> {
  const pods = await world.pods();
  return tooManyClients(world, await world.login(CLIENT), () => leftAlone(world, pods));
}

/** The proxy keeps its clients when the server beside it restarts. The pod must become Ready while they stay. */
export async function restartBesideFullProxy(world: ValkeyWorld): Promise<Figures> {
  const [pod] = (await roles(world)).replicas;
  return tooManyClients(world, await world.login(CLIENT, { pod, port: PROXY_PORT }), async () => {
    const began = Date.now();
    world.cluster.killContainer(pod, 'server');
    await waitFor('the restarted server is Ready', async () => {
      const now = await current(world, pod);
      return restarts(now, 'server') > restarts(pod, 'server') && isReady(now);
    });
    return { ready: secondsSince(began) };
  });
}

/** Clients that bypass the proxies fill the primary, which then serves no new connection. */
export async function fullServer(world: ValkeyWorld): Promise<Figures> {
  const [primary, pods] = [await world.primary(), await world.pods()];
  const login = await world.login(CLIENT, { pod: primary, port: SERVER_PORT });
  return tooManyClients(world, login, () => leftAlone(world, pods));
}

async function tooManyClients(world: ValkeyWorld, login: Login, meanwhile: () => Promise<Figures>): Promise<Figures> {
  // `maxclients` is 100 higher
  const wanted = world.declaration.maxConnections! + 120;
  const abort = new AbortController();
  setMaxListeners(wanted, abort.signal);
  let connections = 0;
  for (let i = 0; i < wanted; i++) {
    Connection.open(login, Infinity, abort.signal).then(
      () => connections++,
      () => {},
    );
    await sleep(20);
  }
  const figures = await meanwhile().finally(() => abort.abort());
  await world.settled();
  expected(connections > 0 && connections < wanted, `${connections} of ${wanted} connections were accepted`);
  return { ...figures, connections };
}

/** No pod reaches another one. */
export async function lostQuorum(world: ValkeyWorld): Promise<Figures> {
  const pods = await world.pods();
  const ends = await Promise.all(pods.slice(1).map((pod) => inject(world, 'partition-from-peers', pod)));
  return leftAloneUntil(world, pods, ...ends);
}

/** The Sentinels answer late or never while their queries time out. */
export async function withoutDns(world: ValkeyWorld): Promise<Figures> {
  const pods = await world.pods();
  return leftAloneUntil(world, pods, await inject(world, 'no-dns', pods[0]));
}
