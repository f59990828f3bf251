// Whether a client with a grant can take a full cache past its memory limit. The server has the generated settings.
import { readFileSync } from 'fs';
import { join } from 'path';
import { CACHE_MEBIBYTES, declareValkeyCache } from './declaration';
import { LOOPBACK, run, Stage } from './stage';
import { derivedPassword, Valkey } from './valkey';
import { expected } from '../harness/guarantees/broken';
import { Figures } from '../harness/record';
import { Crowd } from '../load/crowd';
import { Connection } from '../systems/valkey/connection';

const MIB = 1024 * 1024;
/** Each load asks for this much. */
const LOAD_MEBIBYTES = 2 * CACHE_MEBIBYTES;
const USER = 'shop';

interface Client {
  /** Runs a program of the server's distribution as the user, such as `benchmark` or `cli`. */
  stock(program: string, ...args: string[]): Promise<string>;
  /** Opens a connection that stays open until the end. */
  connect(): Promise<Connection>;
}

interface Load {
  /** The settings that bound it. The control omits them. */
  readonly setting: RegExp;
  run(client: Client): Promise<unknown>;
}

const ONE_MEBIBYTE = ['SETRANGE', 'large', String(MIB), 'x'];

const LOADS: Record<string, Load> = {
  'connections': {
    setting: /^maxclients /,
    run: ({ connect }) => new Crowd(connect).growTo(3000),
  },
  'a subscriber that does not read': {
    setting: /^min-\S+-avoid-copy-reply/,
    async run({ connect, stock }) {
      const subscriber = await connect();
      await subscriber.send('SUBSCRIBE', 'news');
      subscriber.stopReading();
      await stock('cli', '-r', String(LOAD_MEBIBYTES * 16), 'PUBLISH', 'news', 'x'.repeat(MIB / 16));
    },
  },
  'one large reply': {
    setting: /^client-output-buffer-limit normal /,
    async run({ stock }) {
      await stock('cli', ...ONE_MEBIBYTE);
      await stock('cli', 'MGET', ...Array(LOAD_MEBIBYTES).fill('large'));
    },
  },
  'one large value': {
    setting: /^proto-max-bulk-len /,
    run: ({ stock }) => stock('cli', 'SETRANGE', 'large', String(LOAD_MEBIBYTES * MIB), 'x'),
  },
  'replies that are not read': {
    setting: /^(maxmemory-clients|client-output-buffer-limit normal) /,
    async run({ connect, stock }) {
      await stock('cli', ...ONE_MEBIBYTE);
      for (let readers = 0; readers < 16; readers++) {
        const reader = await connect();
        reader.stopReading();
        for (let replies = 0; replies < LOAD_MEBIBYTES / 16; replies++) reader.write('GET', 'large');
        await stock('cli', 'PING');
      }
    },
  },
  'large requests at the same time': {
    setting: /^maxmemory-clients /,
    run: ({ connect }) => {
      const value = 'x'.repeat(16 * MIB);
      const write = async (_: unknown, key: number) =>
        (await connect()).send('SET', `large-${key}`, value).catch(String);
      return Promise.all(Array.from({ length: LOAD_MEBIBYTES / 16 }, write));
    },
  },
  'a transaction that never ends': {
    setting: /^maxmemory(-clients)? /,
    async run({ connect }) {
      const client = await connect();
      await client.send('MULTI');
      for (let queued = 0; queued < LOAD_MEBIBYTES && client.isOpen; queued++) {
        await client.send('SET', 'queued', 'x'.repeat(MIB)).catch(String);
      }
    },
  },
};

function isRedis(program: string): boolean {
  return program.endsWith('redis');
}

/** Starts a cache without the `omitted` settings, fills it, and returns its largest resident memory under a load. */
async function measurePeakMebibytes(program: string, load: Load, omitted?: RegExp): Promise<number> {
  const stage = new Stage();
  const connections: Connection[] = [];
  try {
    const objects = declareValkeyCache(USER, isRedis(program));
    const generated: string = objects.find(({ data }) => data?.['valkey.conf'])!.data['valkey.conf'];
    const settings = generated.split('\n').filter((line) => !omitted?.test(line));
    const file = join(stage.write('settings', { 'valkey.conf': settings.join('\n') }), 'valkey.conf');
    const server = await Valkey.start(stage, `${program}-server`, file);
    await server.load(objects);
    const login = ['-h', LOOPBACK, '-p', String(server.port), '--tls', '--cacert', stage.pki.at('ca.crt')];
    login.push('--user', USER, '-a', derivedPassword(USER));
    const client: Client = {
      stock: async (name, ...args) => (await run([`${program}-${name}`, ...login, ...args])).out,
      connect: async () => connections[connections.push(await server.connect(USER)) - 1],
    };
    const fill = ['-n', String(CACHE_MEBIBYTES * 128), '-r', '1000000000', '-d', '8000', '-t', 'set'];
    await client.stock('benchmark', '-c', '1', '-P', '16', ...fill);
    const isFull = /^evicted_keys:[1-9]/m.test(await client.stock('cli', 'INFO'));
    expected(isFull || omitted !== undefined, 'the cache is not full');
    await load.run(client);
    for (const connection of connections) connection.close();
    return Math.ceil(Number(/VmHWM:\s*(\d+)/.exec(readFileSync(`/proc/${server.pid}/status`, 'utf8'))![1]) / 1024);
  } finally {
    await stage.close();
  }
}

/**
 * Valkey also runs a control for each load. Redis lacks one of the settings, and doesn't need it.
 * @param program the path of the server's programs, without `-server`
 */
export async function boundedMemory(program: string): Promise<Figures> {
  const peaks: number[] = [];
  for (const [name, load] of Object.entries(LOADS)) {
    const peak = await measurePeakMebibytes(program, load);
    expected(peak < CACHE_MEBIBYTES, `with ${name}, the server has used ${peak} of ${CACHE_MEBIBYTES} MiB`);
    peaks.push(peak);
    if (isRedis(program)) continue;
    const ofControl = await measurePeakMebibytes(program, load, load.setting);
    expected(ofControl > CACHE_MEBIBYTES, `with ${name}, the control has used only ${ofControl} MiB`);
  }
  return { limitMebibytes: CACHE_MEBIBYTES, peakMebibytes: Math.max(...peaks) };
}
