// Tests the liveness probe and the preStop hook: a frozen server is restarted, and a server that is only slow or busy
// is not.
import * as fs from 'fs';
import * as path from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { Backups } from './backups';
import { interrupted } from './failures';
import { Disk } from '../../../harness/cluster/disks';
import { expected } from '../../../harness/guarantees/broken';
import { KubeObject } from '../../../harness/kubernetes/api';
import { isReady } from '../../../harness/kubernetes/status';
import { poll } from '../../../harness/poll';
import { Figures } from '../../../harness/record';
import { PATIENCE_SECONDS } from '../client';
import { PostgresWorld, SERVER } from '../world';
import { copyOf } from '../worlds';

/** The duration of each control. It is longer than the two failed probes that restart a server. */
const OBSERVED_SECONDS = 70;

const observe = () => sleep(OBSERVED_SECONDS * 1000);

/** The server must be Ready in a new container long before the grace period of 300 s has ended. */
export function frozen(world: PostgresWorld): Promise<Figures> {
  return interrupted(world, async (pod) => world.cluster.signalContainer(pod, SERVER, 'SIGSTOP'));
}

export function frozenAndDeleted(world: PostgresWorld): Promise<Figures> {
  return interrupted(world, async (pod) => {
    world.cluster.signalContainer(pod, SERVER, 'SIGSTOP');
    await world.deletePod();
  });
}

/** Reads the kubelet's counters, because it drops the events of a pod that has many. */
async function countLivenessProbes(world: PostgresWorld, result: 'successful' | 'failed'): Promise<number> {
  const { metadata, spec } = await world.server();
  const { body } = await world.api.request('GET', `/api/v1/nodes/${spec.nodeName}/proxy/metrics/probes`);
  const counter = `^prober_probe_total.*pod_uid="${metadata.uid}",probe_type="Liveness",result="${result}"} (\\d+)`;
  return Number(new RegExp(counter, 'm').exec(body)?.[1] ?? 0);
}

/** Throws a Broken error if a liveness probe of the pod has failed by the end of a situation, even once. */
async function withoutFailedProbe(world: PostgresWorld, situation: () => Promise<unknown>): Promise<Figures> {
  await situation();
  const failed = await countLivenessProbes(world, 'failed');
  expected(failed === 0, `the liveness probe has failed ${failed} times`);
  expected((await countLivenessProbes(world, 'successful')) > 0, 'the kubelet has counted no liveness probe');
  return { observed: OBSERVED_SECONDS };
}

/** Waits for a process of the server, and returns its id on this machine. */
function findProcess(world: PostgresWorld, pod: KubeObject, title: RegExp): Promise<number> {
  const hasTitle = (pid: number) => title.test(fs.readFileSync(`/proc/${pid}/cmdline`, 'utf8'));
  return poll(`a process matches ${title}`, async () => world.cluster.processesOf(pod).find(hasTitle) ?? false, {
    seconds: PATIENCE_SECONDS,
    pauseMs: 20,
  });
}

/** The postmaster runs for only half a second in every ten. */
export function slowServer(world: PostgresWorld): Promise<Figures> {
  return withoutFailedProbe(world, async () => {
    const postmaster = await findProcess(world, await world.server(), /^postgres\0/);
    for (let second = 0; second < OBSERVED_SECONDS; second += 10) {
      process.kill(postmaster, 'SIGSTOP');
      await sleep(9500);
      process.kill(postmaster, 'SIGCONT');
      await sleep(500);
    }
  });
}

/** All logins wait, including that of pg_isready. */
export function lockedCatalog(world: PostgresWorld): Promise<Figures> {
  return withoutFailedProbe(world, () =>
    Promise.all([
      world.asSuperuser(`BEGIN; LOCK pg_database; SELECT pg_sleep(${OBSERVED_SECONDS}); COMMIT`),
      world.server('is not Ready', (pod) => !isReady(pod)),
    ]),
  );
}

/** Sessions of the superuser also take the reserved connections. */
export function allConnectionsUsed(world: PostgresWorld): Promise<Figures> {
  return withoutFailedProbe(world, async () => {
    const [limit] = await world.asSuperuser('SHOW max_connections');
    const sessions = `for _ in $(seq ${limit}); do /usr/lib/postgresql/$PG_MAJOR/bin/psql --command 'SELECT pg_sleep(${OBSERVED_SECONDS})' & done; wait`;
    const { err } = await world.api.exec(world.namespace, world.podName, SERVER, ['bash', '-c', sessions]);
    if (!err.includes('too many clients')) {
      throw new Error(`the server has refused no connection: ${err}`);
    }
  });
}

/** The process that replays the write-ahead log is stopped after a crash. */
export function longRecovery(world: PostgresWorld): Promise<Figures> {
  return withoutFailedProbe(world, async () => {
    const pod = await world.server();
    await world.asSuperuser('CHECKPOINT; CREATE TABLE replayed AS SELECT generate_series(1, 1000000)');
    world.cluster.killContainer(pod, SERVER);
    const startup = await findProcess(world, pod, /^postgres: startup/);
    process.kill(startup, 'SIGSTOP');
    await observe();
    process.kill(startup, 'SIGCONT');
  });
}

export function fullDisk(world: PostgresWorld): Promise<Figures> {
  return withoutFailedProbe(world, async () => {
    const disk = await Disk.at(path.dirname(await world.dataFolder()));
    await disk.fill();
    await observe().finally(() => disk.free());
    if (!world.writer.errors.some(({ message }) => message.includes('No space left'))) {
      throw new Error('no write has failed');
    }
  });
}

/** The backup has a materialized view that takes long, but only on the port of a restore. */
export async function longRestore(world: PostgresWorld): Promise<Figures> {
  const seconds = `CASE current_setting('port') WHEN '5432' THEN 0 ELSE ${OBSERVED_SECONDS} END`;
  await new Backups(world).prepare();
  await world.asSuperuser(`CREATE MATERIALIZED VIEW slow AS SELECT pg_sleep(${seconds})::text`);
  await world.backUp('slow');
  const copy = new PostgresWorld(world.cluster, copyOf(world.declaration, '2999-01-01T00:00:00Z'));
  return withoutFailedProbe(copy, () => copy.settle());
}
