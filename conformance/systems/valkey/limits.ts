// Experiments with loads that are near the declared limits: long scripts, and writes on small volumes.
import { randomBytes } from 'crypto';
import { readdirSync, statSync } from 'fs';
import { join } from 'path';
import { setTimeout as sleep } from 'timers/promises';
import { Connection } from './connection';
import { CLIENT } from './declaration';
import { PATIENCE_SECONDS, ValkeyWorld } from './world';
import { volumeFolder } from '../../harness/cluster/volumes';
import { Broken, expected } from '../../harness/guarantees/broken';
import { containerId } from '../../harness/kubernetes/status';
import { Figures, secondsSince } from '../../harness/record';

const MIB = 1024 * 1024;

/**
 * TIME stands still during a script, and os.clock() counts CPU time, which passes slowly on a busy machine. So the clock
 * is the time that the server has spent in INFO, which is about two thirds of the script's.
 */
const BUSY_LOOP = `
  local function now() return redis.call('INFO', 'commandstats'):match('cmdstat_info:calls=%d+,usec=(%d+)') * 1.5e-6 end
  local stop = now() + ARGV[1]
  while now() < stop do end`;

/** Runs a script of about this duration through the Service, and returns its seconds. It must get its answer. */
export async function runScript(world: ValkeyWorld, aboutSeconds: number): Promise<number> {
  const connection = await Connection.open(await world.login('default'), PATIENCE_SECONDS);
  const began = Date.now();
  try {
    await connection.send('EVAL', BUSY_LOOP, '0', String(aboutSeconds));
    return secondsSince(began);
  } catch (failed) {
    throw new Broken(`a script has failed after ${secondsSince(began)} s: ${String(failed)}`);
  } finally {
    connection.close();
  }
}

/** Runs a script for about 12 s. Another client must keep its connection, and the primary must stay. */
export async function longScript(world: ValkeyWorld): Promise<Figures> {
  const primary = await world.primary();
  const bystander = await Connection.open(await world.login(CLIENT), PATIENCE_SECONDS);
  const [scriptSeconds, answer] = await Promise.all([
    runScript(world, 12),
    sleep(3000).then(() => bystander.send('PING').catch(String)),
  ]).finally(() => bystander.close());
  expected(answer === 'PONG', `another client got ${String(answer)}`);
  await world.settled();
  expected((await world.primary()).metadata.uid === primary.metadata.uid, 'the script has caused a failover');
  return { scriptSeconds };
}

/** The size of the files in a folder. The servers delete some of them meanwhile. */
function usedBytes(folder: string): number {
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' });
  return files.reduce((sum, file) => sum + (statSync(join(folder, file), { throwIfNoEntry: false })?.size ?? 0), 0);
}

/**
 * Overwrites 90 MiB of keys that can't be compressed, four times. The volumes of the test cluster have no limit, so
 * their use is measured.
 */
export async function overwrite(world: ValkeyWorld): Promise<Figures> {
  const {
    api,
    cluster,
    namespace,
    declaration: { volumeMebibytes = 1024 },
  } = world;
  const keys = 900,
    value = () => randomBytes(75 * 1024).toString('base64');
  const folders = (await api.list({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', namespace })).map((claim) =>
    volumeFolder(cluster.parts.folder, claim),
  );
  const containers = async () => (await world.pods()).map(containerId).join(),
    before = await containers();
  const connection = await Connection.open(await world.login(CLIENT));
  let peak = 0;
  for (let i = 0; i < 5 * keys; i++) {
    await connection.send('SET', `session:large-${i % keys}`, value());
    peak = Math.max(peak, ...folders.map(usedBytes));
    await sleep(8); // at most 12 MiB each second
  }
  connection.close();
  const peakMebibytes = Math.ceil(peak / MIB);
  expected(peakMebibytes <= volumeMebibytes, `a volume of ${volumeMebibytes} MiB had to hold ${peakMebibytes} MiB`);
  expected((await containers()) === before, 'a server has restarted');
  return { volumeMebibytes, peakMebibytes };
}
