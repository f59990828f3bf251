// The advice for Redis and Valkey, on servers with keys.
import { join } from 'path';
import { follow, IGNORE_PLACEMENT, printedAdvice, statefulSet } from './printed';
import { Machine, output, waitFor } from './processes';
import { EventName } from '../../src/cli/model/report';
import { LOOPBACK } from '../grant-histories/stage';
import { expected } from '../harness/guarantees/broken';
import { freePort } from '../harness/local-servers';
import { Figures } from '../harness/record';

export interface RedisSetup {
  readonly machine: Machine;
  readonly image: string;
  /** The path of the programs, without `-server` and `-cli`. */
  readonly programs: string;
}

export const SNAPSHOTS = ['--save', '60', '1'];
export const SAVES_NOTHING = ['--save', '', '--appendonly', 'no'];
const APPEND_ONLY = ['--appendonly', 'yes'];
const SYNC_AT_ONCE = ['--repl-diskless-sync-delay', '0'];
const KEYS = 1000;
/** The time after which a silent server counts as failed. */
const FAILURE_MS = 3000;

class Server {
  public static async start(setup: RedisSetup, args: readonly string[]): Promise<Server> {
    const server = new Server(setup, await freePort());
    await server.run(args);
    return server;
  }

  private pid = 0;

  private constructor(
    private readonly setup: RedisSetup,
    public readonly port: number,
  ) {}

  public get address(): string {
    return `${LOOPBACK}:${this.port}`;
  }

  /** Starts the process on the server's folder. */
  public async run(args: readonly string[]): Promise<void> {
    const { machine, programs } = this.setup;
    const own = ['--bind', LOOPBACK, '--port', String(this.port), '--dir', machine.stage.write(`server-${this.port}`)];
    this.pid = await machine.start([`${programs}-server`, ...own, ...SYNC_AT_ONCE, ...args], 'Ready to accept');
  }

  public stop(signal: 'SIGTERM' | 'SIGKILL'): Promise<void> {
    return this.setup.machine.stop(this.pid, signal);
  }

  public send(...words: string[]): Promise<string> {
    return send(this.setup, this.port, ...words);
  }

  /** Waits until INFO has all `name:value` in a text. */
  public async awaitInfo(text: string): Promise<void> {
    const wanted = text.match(/\w+:\w+/g)!;
    await waitFor(text, async () => {
      const lines = (await this.send('INFO')).split(/\s+/);
      return wanted.every((line) => lines.includes(line));
    });
  }

  public async offset(): Promise<string> {
    return /master_repl_offset:(\d+)/.exec(await this.send('INFO', 'replication'))![1];
  }

  /** Writes keys, which are in one slot of a cluster. */
  public async write(tag: string): Promise<void> {
    const pairs = Array.from({ length: KEYS }, (_, i) => [`{${tag}}${i}`, 'value']).flat();
    const reply = await this.send('-c', 'MSET', ...pairs);
    expected(reply === 'OK', `the write was refused: ${reply}`);
  }

  public async keys(): Promise<number> {
    return Number(await this.send('DBSIZE'));
  }
}

function send({ programs }: RedisSetup, port: number, ...words: string[]): Promise<string> {
  return output([`${programs}-cli`, '-h', LOOPBACK, '-p', String(port), ...words]);
}

async function startWithKeys(setup: RedisSetup, args: readonly string[]): Promise<Server> {
  const server = await Server.start(setup, args);
  await server.write('before');
  return server;
}

function adviceFor({ machine, image }: RedisSetup, event: EventName, args: readonly string[], replicas = 1) {
  return printedAdvice(machine.stage, event, statefulSet({ image, args, replicas, claimAt: '/data' }));
}

/** Writes more keys, kills the server, and checks that it starts with all keys. */
async function keysAfterCrash(server: Server, args: readonly string[]): Promise<number> {
  await server.write('after');
  await server.stop('SIGKILL');
  await server.run(args);
  const keys = await server.keys();
  expected(keys === 2 * KEYS, `${keys} of ${2 * KEYS} keys are left`);
  return keys;
}

function awaitSameOffset(primary: Server, replica: Server): Promise<boolean> {
  return waitFor('the same offset', async () => (await primary.offset()) === (await replica.offset()));
}

export async function appendOnly(setup: RedisSetup, args: readonly string[]): Promise<Figures> {
  const server = await startWithKeys(setup, args);
  let changed = args;
  const steps = await follow(adviceFor(setup, 'node-loss', args), [
    [/^run (CONFIG SET \S+ \S+) on each running server/, (command) => server.send(...command.split(' '))],
    [/^wait until INFO shows (.*)/, (values) => server.awaitInfo(values)],
    [
      /^set (\S+) (\S+) in the manifests/,
      async (name, value) => {
        changed = [...args, `--${name}`, value];
        await server.stop('SIGTERM');
        await server.run(changed);
      },
    ],
  ]);
  return { steps, keys: await keysAfterCrash(server, changed) };
}

/** A negative control: only the manifest is changed. */
export async function appendOnlyByRestart(setup: RedisSetup): Promise<Figures> {
  const server = await startWithKeys(setup, SNAPSHOTS);
  await server.stop('SIGTERM');
  await server.run([...SNAPSHOTS, ...APPEND_ONLY]);
  const keys = await server.keys();
  expected(keys === 0, `the restart has kept ${keys} keys`);
  return { lost: KEYS };
}

/** A server that saves nothing, and has no PVC, moves to one that has both. */
export async function moveToClaim(setup: RedisSetup): Promise<Figures> {
  const first = await startWithKeys(setup, SAVES_NOTHING);
  const manifest = statefulSet({ image: setup.image, args: SAVES_NOTHING });
  const advice = printedAdvice(setup.machine.stage, 'node-loss', manifest);
  const [, name, value] = /^set (\S+) (\w+)/.exec(advice.change)!;
  const args = [...SAVES_NOTHING, `--${name}`, value];
  let second!: Server;
  const steps = await follow(advice, [
    [/^create a second system/, async () => (second = await Server.start(setup, args))],
    [
      /^run (\w+) <first server> <port> .* INFO shows (.*)/,
      async (command, values) => {
        await second.send(command, LOOPBACK, String(first.port));
        await second.awaitInfo(values);
      },
    ],
    [
      /same master_repl_offset, and run (.*)/,
      async (command) => {
        await awaitSameOffset(first, second);
        await second.send(...command.split(' '));
      },
    ],
    [/remove the first$/, () => first.stop('SIGKILL')],
  ]);
  return { steps, keys: await keysAfterCrash(second, args) };
}

async function startSentinel({ machine, programs }: RedisSetup, monitor: string): Promise<number> {
  const port = await freePort();
  const settings = [`bind ${LOOPBACK}`, `port ${port}`, monitor, `sentinel down-after-milliseconds db ${FAILURE_MS}`];
  const retry = `sentinel failover-timeout db ${3 * FAILURE_MS}`;
  const folder = machine.stage.write(`sentinel-${port}`, { 'sentinel.conf': [...settings, retry, ''].join('\n') });
  await machine.start([`${programs}-server`, join(folder, 'sentinel.conf'), '--sentinel'], '+monitor');
  return port;
}

export async function addSentinels(setup: RedisSetup): Promise<Figures> {
  const first = await startWithKeys(setup, APPEND_ONLY);
  let replicas: Server[] = [];
  let sentinels: number[] = [];
  const primaryPort = async () =>
    Number((await send(setup, sentinels[0], 'SENTINEL', 'GET-MASTER-ADDR-BY-NAME', 'db')).split('\n')[1]);
  const knowsAll = async (port: number) =>
    /num-slaves\n2\n[^]*num-other-sentinels\n2\n/.test(await send(setup, port, 'SENTINEL', 'MASTER', 'db'));
  const steps = await follow(adviceFor(setup, 'drain', APPEND_ONLY), [
    IGNORE_PLACEMENT,
    [
      /^start each new server with (\w+) <running primary> <port>/,
      async (setting) => {
        const args = [...APPEND_ONLY, `--${setting}`, LOOPBACK, String(first.port)];
        replicas = await Promise.all([1, 2].map(() => Server.start(setup, args)));
      },
    ],
    [
      /^wait until INFO shows (\S+) on each replica/,
      (value) => Promise.all(replicas.map((one) => one.awaitInfo(value))),
    ],
    [
      /^start the Sentinels with (.*)/,
      async (line) => {
        const monitor = line.replace('<name> <running primary> <port>', `db ${LOOPBACK} ${first.port}`);
        sentinels = await Promise.all([1, 2, 3].map(() => startSentinel(setup, monitor)));
      },
    ],
    [
      /ask the Sentinels for the primary/,
      async () => expected((await primaryPort()) === first.port, 'another primary'),
    ],
  ]);
  for (const port of sentinels) await waitFor('the discovery of all members', () => knowsAll(port));

  await first.stop('SIGTERM');
  const promoted = await waitFor('a failover', async () => {
    const port = await primaryPort();
    return replicas.find((one) => one.port === port) ?? false;
  });
  await promoted.write('after');
  const keys = await promoted.keys();
  expected(keys === 2 * KEYS, `the new primary has ${keys} keys`);
  return { steps, keys };
}

/** A negative control: one of the new servers becomes the primary. */
export async function emptyPrimary(setup: RedisSetup): Promise<Figures> {
  const first = await startWithKeys(setup, APPEND_ONLY);
  const empty = await Server.start(setup, APPEND_ONLY);
  await first.send('REPLICAOF', LOOPBACK, String(empty.port));
  await first.awaitInfo('master_link_status:up');
  expected((await first.keys()) === 0, 'the replica has kept its keys');
  return { lost: KEYS };
}

export async function addShardReplicas(setup: RedisSetup): Promise<Figures> {
  const args = [...APPEND_ONLY, '--cluster-enabled', 'yes', '--cluster-node-timeout', String(FAILURE_MS)];
  const startThree = () =>
    Promise.all([1, 2, 3].map(async () => Server.start(setup, [...args, '--cluster-port', String(await freePort())])));
  const tool = (...words: string[]) => output([`${setup.programs}-cli`, ...words]);
  const awaitCluster = (server: Server, members: number) =>
    waitFor('a complete cluster', async () =>
      new RegExp(`cluster_state:ok[^]*cluster_known_nodes:${members}`).test(await server.send('CLUSTER', 'INFO')),
    );
  const primaries = await startThree();
  await tool('--cluster', 'create', ...primaries.map(({ address }) => address), '--cluster-yes');
  for (const server of primaries) await awaitCluster(server, 3);
  // each of these tags is in the slots of another shard
  for (const tag of ['a', 'b', 'c']) await primaries[0].write(tag);

  let replicas: Server[] = [];
  const steps = await follow(adviceFor(setup, 'rolling-restart', args, 3), [
    IGNORE_PLACEMENT,
    [/^run a replica for each shard/, async () => (replicas = await startThree())],
    [
      /^join each new server with redis-cli (--cluster \S+) (\S+)/,
      async (command, option) => {
        for (const [i, replica] of replicas.entries()) {
          await tool(...command.split(' '), replica.address, primaries[0].address, option);
          for (const server of [...primaries, replica]) await awaitCluster(server, 4 + i);
          await replica.awaitInfo('master_link_status:up');
        }
      },
    ],
  ]);

  await primaries[0].stop('SIGTERM');
  const survivors = [...primaries.slice(1), ...replicas];
  const serving = await waitFor('a failover', async () => {
    const roles = await Promise.all(survivors.map((server) => server.send('ROLE')));
    const found = survivors.filter((_, i) => roles[i].startsWith('master'));
    return found.length === 3 && found;
  });
  const keys = (await Promise.all(serving.map((server) => server.keys()))).reduce((sum, count) => sum + count);
  expected(keys === 3 * KEYS, `the primaries have ${keys} keys`);
  return { steps, keys };
}
