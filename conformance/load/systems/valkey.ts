// Valkey: small and large values up to `maxmemory`, all connections, and subscribers that don't read.
import { runBackupJob } from '../../harness/backup-job';
import { LocalCluster } from '../../harness/cluster/cluster';
import { expected } from '../../harness/guarantees/broken';
import { KubeObject } from '../../harness/kubernetes/api';
import { namespaceOf } from '../../harness/kubernetes/namespace';
import { isReady } from '../../harness/kubernetes/status';
import { MemberSize } from '../../harness/member-size';
import { installObjectStore } from '../../harness/object-store';
import { Figures } from '../../harness/record';
import { Connection } from '../../systems/valkey/connection';
import { CLIENT, CLUSTER, SERVERS, ValkeyDeclaration } from '../../systems/valkey/declaration';
import { installation } from '../../systems/valkey/gray-failures';
import { lostWrites } from '../../systems/valkey/judge';
import { SERVER_PORT, ValkeyWorld } from '../../systems/valkey/world';
import { Crowd } from '../crowd';
import { PATIENCE_SECONDS } from '../experiments';
import { withoutKills } from '../kills';
import { Destination, LoadedSystem } from '../loaded-system';
import { Loads } from '../loads';
import { whileRefreshingMounts } from '../mounts';
import { ValkeyVersion } from 'cdk8s-data';

export const MIB = 1024 * 1024;
export const LARGE_BYTES = 100_000;
const UPSTREAM_TLS_PORT = 6380;
const CHANNEL = 'session:news';
const SLOW_SUBSCRIBERS = 5;
/** The other connections are for the loads, the writer and the backup. Each proxy must have some left. */
const IDLE_SHARE = 0.9;

/** `overwritten`: the large values that are written again each second. */
const AMOUNTS = {
  development: { replicas: 1, maxConnections: 500, smallKeys: 100_000, overwritten: 20 },
  default: { replicas: 3, maxConnections: 2000, smallKeys: 500_000, overwritten: 100 },
};

interface LoadState {
  crowd?: Crowd;
  /** The connections that the crowd keeps open. */
  idle: number;
  /** The large values that were written since the restart began. */
  overwritten: number;
}

/** Of the images that are built here, only that of Valkey 8 has valkey-benchmark. */
export function valkeyDeclaration(size: MemberSize): ValkeyDeclaration {
  const { replicas, maxConnections } = AMOUNTS[size];
  const namespace = `load-valkey-${size}`;
  return { namespace, size, replicas, maxConnections, volumes: true, backup: true, clientVersion: ValkeyVersion.V8 };
}

/** Runs a script in the pod of the client. Its function `benchmark` connects with the variables of the grant. */
async function runClient({ api, namespace }: ValkeyWorld, script: string): Promise<string> {
  const isReadyClient = (pod: KubeObject) => pod.metadata.name.startsWith(`${CLIENT}-`) && isReady(pod);
  const pods = await api.until(
    'the client is Ready',
    { apiVersion: 'v1', kind: 'Pod', namespace },
    (all) => all.some(isReadyClient),
    PATIENCE_SECONDS,
  );
  const pod = pods.find(isReadyClient)!;
  const functions = `
    benchmark() {
      timeout "\${LIMIT:-120}" valkey-benchmark -h "$VALKEY_HOST" --tls --cacert "$VALKEY_CA_FILE" --user "$VALKEY_USERNAME" -a "$VALKEY_PASSWORD" --csv "$@" 2>&1
    }
    random_value() { head -c ${LARGE_BYTES} /dev/urandom | base64 --wrap=0 | head -c ${LARGE_BYTES}; }`;
  return api.output(namespace, pod.metadata.name, CLIENT, ['bash', '-c', `${functions}\n${script}`], PATIENCE_SECONDS);
}

async function measure(world: ValkeyWorld, { address, tls }: Destination): Promise<number> {
  const port = tls ? `${UPSTREAM_TLS_PORT} --tls --insecure` : SERVER_PORT;
  const program = address ? `timeout 120 valkey-benchmark -h ${address} -p ${port} --csv` : 'benchmark';
  const csv = await runClient(world, `${program} -c 50 -n 30000 -r 1000 SET session:__rand_int__ ${'x'.repeat(100)}`);
  return Number(JSON.parse(`[${csv.trim().split('\n').at(-1)}]`)[1]);
}

export function infoField(info: string, name: string): number {
  return Number(new RegExp(`^${name}:(\\d+)`, 'm').exec(info)![1]);
}

export function largeKey(index: number): string {
  return `session:large-${String(index).padStart(12, '0')}`;
}

/** Writes values that can't be compressed, until the server refuses one. Then it deletes a tenth of `maxmemory`. */
export async function fillWithLargeValues(world: ValkeyWorld): Promise<{ largeKeys: number; held: Figures }> {
  const connection = await Connection.open(await world.login(CLIENT), PATIENCE_SECONDS);
  const value = await runClient(world, 'random_value');
  const maxMemory = infoField(await world.info(), 'maxmemory');
  let count = 0;
  let refusal = '';
  while (!refusal && count <= maxMemory / LARGE_BYTES) {
    await connection.send('SET', largeKey(count), value).then(
      () => count++,
      (failed) => (refusal = String(failed)),
    );
  }
  expected(refusal.includes('OOM command not allowed'), `a full server has answered: ${refusal || 'OK'}`);
  const info = await world.info();
  const largeKeys = count - Math.ceil(maxMemory / 10 / LARGE_BYTES);
  await connection.send('DEL', ...Array.from({ length: count - largeKeys }, (_, index) => largeKey(largeKeys + index)));
  connection.close();
  return { largeKeys, held: { keys: Number(/keys=(\d+)/.exec(info)![1]), dataMebibytes: Math.round(maxMemory / MIB) } };
}

/** Opens connections until the server refuses them, and keeps most of them open. */
async function useAllConnections(world: ValkeyWorld, loads: Loads, state: LoadState): Promise<number> {
  const { maxConnections = 10_000 } = world.declaration;
  const login = await world.login(CLIENT);
  const crowd = (state.crowd = new Crowd(() => Connection.open(login)));
  loads.onStop(() => crowd.shrinkTo(0));
  const tried = maxConnections + 200;
  const connections = await crowd.growTo(tried);
  expected(connections < tried, `the server has refused none of ${tried} connections`);
  state.idle = Math.floor(IDLE_SHARE * connections);
  crowd.shrinkTo(state.idle);
  loads.repeat('idle connections', () => crowd.restore(state.idle), 5);
  return connections;
}

/** Publishes more than `maxmemory` to subscribers that don't read, until the server has closed their connections. */
async function floodSubscribers(world: ValkeyWorld, mebibytes: number): Promise<void> {
  const login = await world.login(CLIENT);
  const subscribers = await Promise.all(Array.from({ length: SLOW_SUBSCRIBERS }, () => Connection.open(login)));
  try {
    for (const subscriber of subscribers) {
      await subscriber.send('SUBSCRIBE', CHANNEL);
      subscriber.stopReading();
    }
    const messages = Math.ceil((mebibytes * MIB) / SLOW_SUBSCRIBERS / LARGE_BYTES) + 200;
    await runClient(world, `random_value | benchmark -c 1 -n ${messages} -x PUBLISH ${CHANNEL}`);
    const left = await world.send(login, 'PUBLISH', CHANNEL, 'anybody?');
    expected(Number(left) < SLOW_SUBSCRIBERS, 'the server has kept all subscribers');
  } finally {
    subscribers.forEach((subscriber) => subscriber.close());
  }
}

async function fill(world: ValkeyWorld, size: MemberSize, loads: Loads, state: LoadState): Promise<Figures> {
  const { smallKeys, overwritten } = AMOUNTS[size];
  const small = `SET session:small-__rand_int__ ${'x'.repeat(100)}`;
  await runClient(world, `benchmark -c 4 -P 32 -n ${smallKeys} -r 1000000000 ${small}`);
  const { largeKeys, held } = await fillWithLargeValues(world);
  const connections = await useAllConnections(world, loads, state);
  await floodSubscribers(world, held.dataMebibytes!);
  // valkey-benchmark hangs when its connection is closed.
  const overwrite = `random_value | LIMIT=4 benchmark -c 1 -n ${overwritten} -r ${largeKeys} -x SET session:large-__rand_int__`;
  const overwriteForSeconds = async () => {
    const out = await runClient(
      world,
      `for second in {1..5}; do sleep 1 & ${overwrite} > /dev/null && echo done; wait; done`,
    );
    const batches = out.split('done').length - 1;
    state.overwritten += batches * overwritten;
    expected(batches === 5, `only ${batches} of 5 batches were written`);
  };
  loads.repeat('large values', overwriteForSeconds, 0);
  loads.repeat('small values', () => runClient(world, `LIMIT=10 benchmark -c 10 -n 3000 -r 1000 ${small}`), 5);
  return { ...held, connections };
}

/** Counts the full synchronizations that a primary has ended because its buffer for a replica was full. */
async function countOverflows({ api, namespace }: ValkeyWorld, seen: Set<string>): Promise<void> {
  for (const { metadata } of await api.list({ apiVersion: 'v1', kind: 'Pod', namespace })) {
    const log = metadata.name.startsWith(SERVERS) ? await api.logs(namespace, metadata.name, 'server') : '';
    log.match(/^.* flags=S .*overcoming of output buffer limits.*$/gm)?.forEach((line) => seen.add(line));
  }
}

export function loadedValkey(cluster: LocalCluster, size: MemberSize): LoadedSystem {
  const world = new ValkeyWorld(cluster, valkeyDeclaration(size));
  const { api, namespace } = world;
  const common = installation(world);
  const overflows = new Set<string>();
  const state: LoadState = { idle: 0, overwritten: 0 };
  return {
    ...common,
    namespace,
    labels: world.servers.labels!,
    container: 'server',
    upstream: {
      image: `docker.io/valkey/valkey:${ValkeyVersion.V9.version}`,
      user: 999,
      script: `exec valkey-server --dir /data --protected-mode no --tls-port ${UPSTREAM_TLS_PORT} --tls-auth-clients no \\
        --tls-cert-file /tls/tls.crt --tls-key-file /tls/tls.key`,
      port: SERVER_PORT,
      certificate: `${SERVERS}-tls`,
    },
    async install() {
      await api.apply(namespaceOf(namespace));
      await installObjectStore(cluster, namespace);
      await whileRefreshingMounts(api, world.servers, () => common.install());
    },
    measure: (destination) => measure(world, destination),
    async fill(loads) {
      const held = await fill(world, size, loads, state);
      loads.repeat("the primary's log", () => countOverflows(world, overflows), 5);
      return held;
    },
    backUp: () => runBackupJob(api, namespace, CLUSTER, PATIENCE_SECONDS),
    beginRollingRestart() {
      state.overwritten = 0;
      // As the manual says, because the connections of a restarting proxy fill the others.
      if (world.declaration.replicas > 1) {
        state.idle = Math.floor(state.idle / 2);
        state.crowd!.shrinkTo(state.idle);
      }
      return common.beginRollingRestart();
    },
    async checkRestart() {
      // the new connections are spread evenly
      state.crowd!.shrinkTo(0);
      expected(overflows.size === 0, `${overflows.size} full synchronizations have overflowed the replica's buffer`);
      return { overwrittenMebibytes: Math.round((state.overwritten * LARGE_BYTES) / MIB) };
    },
    async write() {
      const writer = await world.writer();
      return {
        goesOn: (seconds) => writer.goesOn(seconds),
        async judge() {
          const { length: lost } = await lostWrites(world, writer);
          expected(lost === 0, `${lost} of ${writer.acknowledged.size} acknowledged writes are lost`);
          return { acknowledged: writer.acknowledged.size, lost };
        },
      };
    },
  };
}

/** The control: a cluster whose limit of connections is raised by hand. */
export const UNRESERVED: ValkeyDeclaration = {
  ...valkeyDeclaration('development'),
  namespace: 'load-valkey-unreserved',
  maxConnections: undefined,
  backup: false,
};

/** Fills a server, raises `maxclients` to Valkey's default, and opens connections until it refuses them. */
export async function connectWhileFull(world: ValkeyWorld): Promise<Figures> {
  const loads = new Loads();
  const watched = { namespace: world.namespace, labels: world.servers.labels!, container: 'server' };
  return withoutKills(world.cluster, watched, async () => {
    await fillWithLargeValues(world);
    await world.send('default', 'CONFIG', 'SET', 'maxclients', '10000');
    const connections = await useAllConnections(world, loads, { idle: 0, overwritten: 0 });
    await loads.allSucceed(PATIENCE_SECONDS);
    return { connections };
  }).finally(() => loads.stop());
}
