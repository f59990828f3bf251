// The experiment with a Sentinel whose connections are rejected at first, which starts a busy loop
// (src/systems/valkey/scripts/busy-loop.sh).
import { setTimeout as sleep } from 'timers/promises';
import { planned } from './judge';
import { filterPackets } from './packet-filter';
import { PATIENCE_SECONDS, SENTINEL_PORT, ValkeyWorld } from './world';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { Figures, secondsSince } from '../../harness/record';

/** As kube-router rejects a connection that no policy admits. */
const REJECT = `--protocol tcp --syn --destination-port ${SENTINEL_PORT} --jump REJECT`.split(' ');

/** Long enough for a Sentinel to connect again, and for its statistics to forget the time before. */
const RECONNECT_SECONDS = 3;

/** Far more cycles of the event loop in a second than an idle Sentinel has. */
const BUSY_CYCLES = 500;

async function askSentinel(world: ValkeyWorld, pod: KubeObject, ...command: string[]): Promise<string> {
  return String(await world.send(await world.login('default', { pod, port: SENTINEL_PORT }), ...command));
}

async function isBusy(world: ValkeyWorld, pod: KubeObject): Promise<boolean> {
  const stats = await askSentinel(world, pod, 'INFO', 'stats');
  return Number(/instantaneous_eventloop_cycles_per_sec:(\d+)/.exec(stats)![1]) > BUSY_CYCLES;
}

/** Returns whether the loop has started. It does only if the rejection ends between two SYNs of one connection. */
async function rejectForAMoment(world: ValkeyWorld, pod: KubeObject, others: KubeObject[]): Promise<boolean> {
  const directions = others.map((to) => ({ from: pod, to }));
  const admit = filterPackets(world, directions, REJECT);
  try {
    await Promise.all(others.map((other) => askSentinel(world, other, 'CLIENT', 'KILL', 'TYPE', 'normal')));
    await sleep(RECONNECT_SECONDS * 1000);
  } finally {
    admit();
  }
  await sleep(RECONNECT_SECONDS * 1000);
  return isBusy(world, pod);
}

/** The Sentinel must leave its busy loop within `seconds`, without a restart or a failover. */
export function rejectSentinel(world: ValkeyWorld, seconds = PATIENCE_SECONDS): Promise<Figures> {
  return planned(world, async () => {
    const primary = await world.primary();
    const [pod, ...others] = await world.pods();
    const runId = async () => /run_id:(\w+)/.exec(await askSentinel(world, pod, 'INFO', 'server'))![1];
    const formerRunId = await runId();
    await world.eventually('the Sentinel is in a busy loop', () => rejectForAMoment(world, pod, others));

    const began = Date.now();
    while (await isBusy(world, pod)) {
      expected(secondsSince(began) < seconds, `the Sentinel is still in a busy loop after ${seconds} s`);
      await sleep(500);
    }
    const idleAfter = secondsSince(began);

    await world.eventually('the Sentinel reaches all others', async () =>
      (await askSentinel(world, pod, 'SENTINEL', 'CKQUORUM', 'primary')).includes(`${others.length + 1} usable`),
    );
    expected((await runId()) === formerRunId, 'the Sentinel has restarted');
    expected((await world.primary()).metadata.uid === primary.metadata.uid, 'the primary has changed');
    return { idleAfter };
  });
}
