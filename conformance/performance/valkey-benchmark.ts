// Runs valkey-benchmark in the pod of a client, with its grant and TLS.
import { isReady } from '../harness/kubernetes/status';
import { Figures } from '../harness/record';
import { Login } from '../systems/valkey/connection';
import { CLIENT } from '../systems/valkey/declaration';
import { PATIENCE_SECONDS, SERVER_PORT, ValkeyWorld } from '../systems/valkey/world';

const ROUNDS = 3;
const KEY = 'session:__rand_int__';
const MANY = ['-c', '50', '-n', '20000'],
  ONE = ['-c', '1', '-n', '2000'];

/**
 * Returns the medians for the primary's own port and for the Service. Both run by turns, so that a change of the load
 * affects both.
 */
export async function benchmark(world: ValkeyWorld): Promise<{ direct: Figures; proxy: Figures }> {
  const toPrimary = await world.login(CLIENT, { pod: await world.primary(), port: SERVER_PORT }),
    toService = await world.login(CLIENT);
  const direct: Figures[] = [],
    proxy: Figures[] = [];
  for (let round = 0; round < ROUNDS; round++) {
    direct.push(await measure(world, toPrimary));
    proxy.push(await measure(world, toService));
  }
  return { direct: medians(direct), proxy: medians(proxy) };
}

async function measure(world: ValkeyWorld, login: Login): Promise<Figures> {
  const writes = await run(world, login, ...MANY, 'SET', KEY, 'x'.repeat(100));
  const reads = await run(world, login, ...MANY, 'GET', KEY);
  const single = await run(world, login, ...ONE, 'GET', KEY);
  return {
    writesPerSecond: writes.rps,
    readsPerSecond: reads.rps,
    medianMicroseconds: single.p50_latency_ms * 1000,
    slowMicroseconds: single.p99_latency_ms * 1000,
  };
}

/** Returns the columns of the result by name. The program fails if the server answers with an error. */
async function run(
  world: ValkeyWorld,
  { address, port, user, password }: Login,
  ...args: string[]
): Promise<Record<string, number>> {
  const { api, namespace } = world;
  const pod = (await api.list({ apiVersion: 'v1', kind: 'Pod', namespace })).find(
    (each) => each.metadata.name.startsWith(`${CLIENT}-`) && isReady(each),
  )!;
  const login = ['-h', address, '-p', String(port), '--tls', '--insecure', '--user', user, '-a', password];
  const { code, out, err } = await api.exec(
    namespace,
    pod.metadata.name,
    CLIENT,
    ['valkey-benchmark', ...login, '--csv', '-r', '10000', ...args],
    PATIENCE_SECONDS,
  );
  if (code !== 0) {
    throw new Error(`valkey-benchmark: ${out}${err}`);
  }
  const [names, values] = out
    .trim()
    .split('\n')
    .slice(-2)
    .map((line) => JSON.parse(`[${line}]`) as string[]);
  return Object.fromEntries(names.map((name, column) => [name, Number(values[column])]));
}

function medians(rounds: Figures[]): Figures {
  const median = (name: keyof Figures) =>
    rounds.map((round) => round[name]!).sort((a, b) => a - b)[Math.floor(rounds.length / 2)];
  return Object.fromEntries(
    (Object.keys(rounds[0]) as (keyof Figures)[]).map((name) => [name, Math.round(median(name))]),
  );
}
