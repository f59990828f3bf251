import { VALKEY_LIVE } from './valkey-live';
import { once } from '../../../core/manifests/once';
import { at } from '../../../core/manifests/value';
import { bitnami, family, official } from '../data-definition';
import { isNamedReplica, primariesIn, Server, Servers, settingsOf, SystemDefinition } from '../definition';
import { Fact, fieldsOf, OpenPart, Part, Pool, sizeOf } from '../model';
import { copies } from '../parts/copies';
import { failover, Failover, fixedPrimary } from '../parts/primary';
import { Inventory } from '../read/inventory';
import { absence, Settings } from '../read/settings';
import { inShards, settingField } from '../words';

/** Redis, and the servers that replicate like it. */
export const REDIS: SystemDefinition = {
  engine: 'redis',
  title: 'Redis',
  sources: [
    'https://valkey.io/topics/replication/',
    'https://valkey.io/topics/sentinel/',
    'https://valkey.io/topics/cluster-spec/',
    'https://valkey.io/topics/persistence/',
  ],
  images: /^((redis|valkey)(-cluster|-sentinel|-stack|-stack-server|-bundle)?|keydb)$/,
  signs: {
    name: /redis|valkey/,
    ports: [6379, 26379],
    command: /\b(redis|valkey|keydb)-(server|sentinel)\b/,
    variable: /^(REDIS|VALKEY)_REPLICATION_MODE$/,
  },
  data: {
    folders: [
      { variables: ['REDIS_DATA_DIR', 'VALKEY_DATA_DIR'], written: /(?:^[ \t]*|--)dir[ \t]+["']?([^\s"';]+)/m },
    ],
    families: [
      official(['library/redis'], '/data'),
      official(['valkey/valkey', 'valkey/valkey-bundle'], '/data', 'valkey'),
      family('the image of Redis Stack', ['redis/redis-stack', 'redis/redis-stack-server'], '/data'),
      family('the image of KeyDB', ['eqalpha/keydb'], '/data', 'keydb'),
      bitnami(['redis', 'redis-cluster'], '/bitnami/redis/data'),
      bitnami(['valkey', 'valkey-cluster'], '/bitnami/valkey/data', 'valkey'),
    ],
    otherFiles: /sentinel/,
    unlocked: true,
    cache: true,
  },
  proxies: /^(haproxy|predixy|twemproxy)$/,
  live: VALKEY_LIVE,
  peers: ['master.host', 'primary.host', 'replicaof', 'slaveof'],
  stateless: ['Sentinel'],

  roleOf(server) {
    const { image, names, command, sidecars, settings } = server;
    const startsSentinel =
      /(redis|valkey)-sentinel\s|--sentinel\b/.test(command) &&
      !/(redis|valkey)-server\s(?!.*--sentinel)/.test(command);
    if (image.endsWith('-sentinel') || startsSentinel || /^\S*sentinel\S* /.test(names)) return 'Sentinel';
    if (/sentinel/.test(sidecars) || clusterIn(server)) return 'server';
    const mode = settings.variable('replication.mode')?.value;
    if (mode) return /master|primary/.test(mode) ? 'primary' : 'replica';
    return /--(replicaof|slaveof)\s/.test(command) || isNamedReplica(server) ? 'replica' : 'server';
  },

  inMemory({ settings }) {
    const save = settings.get('save');
    return save?.value === '' && !hasLog(settings) && settings.missing.length === 0 ? save.field : undefined;
  },

  notInMemory: {
    reason: 'the server writes nothing to the disk',
    change: 'set appendonly yes; keep the data on a PVC',
  },

  design(all, inventory) {
    const servers = all.filter(({ role }) => role !== 'Sentinel');
    const sentinels = all.filter(({ role, sidecars }) => role === 'Sentinel' || /sentinel/.test(sidecars));
    const settings = settingsOf(all);
    const names = all.some(({ image }) => image.includes('valkey')) ? VALKEY : {};
    if (servers.some(clusterIn)) {
      // unless the settings say otherwise, six servers or more are assumed to be pairs
      const replicas = settings.number('cluster.replicas')?.value ?? (sizeOf(servers) >= 2 * SMALLEST_CLUSTER ? 1 : 0);
      const shards = Math.max(1, Math.floor(sizeOf(servers) / (replicas + 1)));
      return { ...names, form: inShards(shards), parts: [sharded(servers, shards, settings)] };
    }
    if (sentinels.length === 0 || sizeOf(servers) < 2) {
      return { ...names, parts: primariesIn(servers).map((pools) => withoutSentinel(pools, inventory)) };
    }
    const quorum =
      settings.number('sentinel.quorum', 'quorum')?.value ??
      Number(settings.find(/sentinel monitor \S+ \S+ \S+ (\d+)/)?.value ?? 0);
    return {
      ...names,
      form: 'with Sentinel',
      parts: [watched(servers, settings, { pools: sentinels, needs: quorum })],
    };
  },
};

export const VALKEY = { engine: 'valkey', title: 'Valkey' };

/** The number of primaries that `--cluster create` requires. */
const SMALLEST_CLUSTER = 3;

const ASYNCHRONOUS = 'accept this loss: no setting makes replication synchronous';

const CLUSTER_BUS = 16379;

function clusterIn({ image, ports, settings }: Server): boolean {
  const setting = settings.enabled('cluster.enabled') ?? settings.find(/--cluster-(announce|config-file)/);
  return image.endsWith('-cluster') || ports.includes(CLUSTER_BUS) || setting !== undefined;
}

function hasLog(settings: Settings): boolean {
  return settings.enabled('aof.enabled', 'appendonly') !== undefined;
}

/**
 * Whether the server has the defaults of its project: snapshots, and no append-only file. Other images bring their own configuration,
 * and a script that the input doesn't show may set anything.
 */
function usesDefaults({ image, settings, command }: Servers): boolean {
  const repackaged =
    settings.find(/^(BITNAMI_|ALLOW_EMPTY_PASSWORD|(REDIS|VALKEY)_REPLICATION_MODE)/) ??
    (command === '' && settings.variable('password'));
  return /^(redis|valkey)$/.test(image) && !repackaged && (command === '' || /^--|-server\b/.test(command));
}

const addressedPods = once(
  (inventory: Inventory) =>
    new Set(
      inventory.all('Service').map((service) => at(service, 'spec', 'selector', 'statefulset.kubernetes.io/pod-name')),
    ),
);

/** Several equal servers may be a cluster if their configuration is missing, unless a Service leads only to the first one. */
function withoutSentinel(pools: readonly Servers[], inventory: Inventory): Part | OpenPart {
  const [{ name, role, replicas }] = pools;
  const settings = settingsOf(pools);
  const part = unwatched(pools, settings, usesDefaults(pools[0]));
  const fixed = addressedPods(inventory).has(`${name}-0`) && !addressedPods(inventory).has(`${name}-1`);
  const unset = role === 'server' && replicas > 1 && !fixed ? absence('cluster mode', settings) : undefined;
  const cluster = sharded(pools, Math.max(1, Math.floor(replicas / 2)), settings);
  return unset
    ? {
        ...unset,
        cases: [
          { when: 'without it', part },
          { when: 'with it', part: cluster },
        ],
      }
    : part;
}

function requiredOf(settings: Settings): Fact<number> | undefined {
  return settings.number('min.replicas.to.write', 'min.slaves.to.write');
}

/** A primary that nothing replaces. */
export function unwatched(pools: readonly Pool[], settings: Settings, defaults: boolean): Part {
  const [log, save, required] = [settings.get('aof.enabled', 'appendonly'), settings.get('save'), requiredOf(settings)];
  const snapshots =
    !hasLog(settings) && settings.missing.length === 0 && (defaults || log !== undefined || save !== undefined);
  return fixedPrimary(pools, {
    followsEmpty: true,
    required: Math.min(required?.value ?? 0, sizeOf(pools) - 1),
    unwritten: snapshots
      ? {
          reason: 'the writes since the last snapshot are only in memory',
          change: 'set appendonly yes',
          fields: settingField(pools, 'appendonly', log),
        }
      : undefined,
    change: `run ${sizeOf(pools) < 3 ? 'three servers with a Sentinel beside each' : 'a Sentinel beside each server'}, if a failover after a crash may lose the last writes`,
    afterCrash: 'accept this: Sentinel shortens the outage, but a failover may lose the last writes',
    afterDataLoss:
      'accept this only for a cache: with three servers and a Sentinel beside each, a failover keeps all but the last writes',
    fields: fieldsOf(settings.variable('replication.mode'), required),
  });
}

/** A primary that Sentinels or an operator replace. */
export function watched(pools: readonly Pool[], settings: Settings, voters?: Failover['voters']): Part {
  const required = requiredOf(settings);
  return failover(pools, { voters, required: required?.value, change: ASYNCHRONOUS, fields: fieldsOf(required) });
}

/** Cluster mode. */
export function sharded(pools: readonly Pool[], shards: number, settings: Settings): Part {
  if (sizeOf(pools) < 2 * shards) {
    return copies(pools, { of: 'slot', copies: 1, change: 'run a replica for each shard' });
  }
  const required = requiredOf(settings);
  return failover(pools, {
    shards,
    required: required?.value,
    change: ASYNCHRONOUS,
    fields: fieldsOf(settings.enabled('cluster.enabled'), required),
  });
}
