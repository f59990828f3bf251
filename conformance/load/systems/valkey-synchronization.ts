// Valkey: a restarted replica copies a full primary under steady writes. The rate of the writes is the one that fills
// the replica's buffer during a compressed copy, so the experiment and its control hold on machines of any speed.
import { randomBytes } from 'crypto';
import { setTimeout as sleep } from 'timers/promises';
import { fillWithLargeValues, infoField, LARGE_BYTES, largeKey, MIB } from './valkey';
import { expected } from '../../harness/guarantees/broken';
import { poll } from '../../harness/poll';
import { Figures, secondsSince } from '../../harness/record';
import { Connection } from '../../systems/valkey/connection';
import { CLIENT, ValkeyDeclaration } from '../../systems/valkey/declaration';
import { install } from '../../systems/valkey/maintenance';
import { PATIENCE_SECONDS, SERVER_PORT, ValkeyWorld } from '../../systems/valkey/world';

/** A cache, so that no AOF rewrite delays a copy. */
export const SYNCHRONIZED: ValkeyDeclaration = { namespace: 'load-valkey-copy', size: 'default', replicas: 3 };

const WRITING_CONNECTIONS = 4;
/** A slower writer would prove nothing. */
const MIN_SHARE_OF_RATE = 0.8;

export interface SteadyWrites {
  readonly keys: number;
  readonly bytesPerSecond: number;
}

/** Connects to the primary's pod, because the proxies would take a part of the two cores. */
async function connectToPrimary(world: ValkeyWorld, user: string): Promise<Connection> {
  const login = await world.login(user, { pod: await world.primary(), port: SERVER_PORT });
  return Connection.open(login, PATIENCE_SECONDS);
}

async function readSetting(world: ValkeyWorld, name: string): Promise<string> {
  const [, value] = (await world.send('default', 'CONFIG', 'GET', name)) as string[];
  return value;
}

/** Runs an action while the primary compresses its snapshots, which is upstream's default. */
export async function withCompression<T>(world: ValkeyWorld, action: () => Promise<T>): Promise<T> {
  const declared = await readSetting(world, 'rdbcompression');
  await world.send('default', 'CONFIG', 'SET', 'rdbcompression', 'yes');
  return action().finally(() => world.send('default', 'CONFIG', 'SET', 'rdbcompression', declared));
}

/** Deletes the pod of a replica, and returns the seconds for which the primary buffers the writes for its successor. */
async function replaceReplica(world: ValkeyWorld): Promise<number> {
  await world.settled();
  const pods = await world.pods();
  const primary = await world.primary();
  const admin = await connectToPrimary(world, 'default');
  const readInfo = async () => String(await admin.send('INFO'));
  const overflows = (info: string) => infoField(info, 'client_output_buffer_limit_disconnections');
  const waitUntil = (what: string, holds: (info: string) => boolean) =>
    poll(what, () => readInfo().then((info) => holds(info) && info), { seconds: PATIENCE_SECONDS, pauseMs: 100 });
  try {
    const before = await readInfo();
    await world.api.delete(pods.find((pod) => pod.metadata.uid !== primary.metadata.uid)!);
    await waitUntil('the copy begins', (info) => infoField(info, 'rdb_bgsave_in_progress') === 1);
    const began = Date.now();
    // A replica acknowledges its first offset when it has loaded the snapshot.
    const allFollow = (info: string) => info.match(/state=online,offset=[1-9]/g)?.length === pods.length - 1;
    const after = await waitUntil('the copy ends', (info) => allFollow(info) || overflows(info) > overflows(before));
    expected(overflows(after) === overflows(before), "the writes have overflowed the replica's buffer");
    return secondsSince(began);
  } finally {
    admin.close();
  }
}

/** Installs and fills the cluster, and derives the rate of the writes from one compressed copy. */
export async function prepareSteadyWrites(world: ValkeyWorld): Promise<SteadyWrites> {
  await install(world);
  const { largeKeys } = await fillWithLargeValues(world);
  const limits = await readSetting(world, 'client-output-buffer-limit');
  const bufferBytes = Number(/(?:slave|replica) (\d+)/.exec(limits)![1]);
  const compressedSeconds = await withCompression(world, () => replaceReplica(world));
  return { keys: largeKeys, bytesPerSecond: bufferBytes / compressedSeconds };
}

/** Overwrites large values at a rate, until the signal ends it. Returns the bytes that it has written each second. */
async function overwrite(world: ValkeyWorld, writes: SteadyWrites, signal: AbortSignal): Promise<number> {
  const value = randomBytes(LARGE_BYTES).toString('base64').slice(0, LARGE_BYTES);
  const connections = await Promise.all(
    Array.from({ length: WRITING_CONNECTIONS }, () => connectToPrimary(world, CLIENT)),
  );
  const began = Date.now();
  let count = 0;
  const write = async (connection: Connection) => {
    while (!signal.aborted) {
      if (count * LARGE_BYTES > writes.bytesPerSecond * secondsSince(began)) {
        await sleep(10);
      } else {
        await connection.send('SET', largeKey(count++ % writes.keys), value);
      }
    }
  };
  await Promise.all(connections.map(write)).finally(() => connections.forEach((connection) => connection.close()));
  return (count * LARGE_BYTES) / secondsSince(began);
}

/** Replaces a replica under steady writes. Its first copy must succeed. */
export async function synchronizeUnderWrites(world: ValkeyWorld, writes: SteadyWrites): Promise<Figures> {
  await world.settled();
  const ended = new AbortController();
  const [secondsForCopy, bytesPerSecond] = await Promise.all([
    replaceReplica(world).finally(() => ended.abort()),
    overwrite(world, writes, ended.signal),
  ]);
  const mebibytesPerSecond = bytesPerSecond / MIB;
  if (bytesPerSecond < MIN_SHARE_OF_RATE * writes.bytesPerSecond) {
    throw new Error(`the writes reached ${mebibytesPerSecond} of ${writes.bytesPerSecond / MIB} MiB a second`);
  }
  return { secondsForCopy, mebibytesPerSecond };
}
