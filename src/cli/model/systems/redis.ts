import { VALKEY_LIVE } from './valkey-live';
import { memoize } from '../../../core/manifests/lookups';
import { at } from '../../../core/manifests/value';
import { bitnamiFamily, imageFamily, officialFamily } from '../data-definition';
import { isNamedReplica, groupByPrimary, Server, ServerPool, mergedSettings, SystemDefinition } from '../definition';
import { failoverPart, FailoverOptions, fixedPrimaryPart } from '../parts/primary';
import { replicatedDataPart } from '../parts/replicated-data';
import { Inventory } from '../read/inventory';
import { explainMissingConfig, Settings } from '../read/settings';
import { SourcedValue, decidingFields, UncertainPart, Part, Pool, totalReplicas } from '../system';
import { describeShards, settingField } from '../words';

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
      { variables: ['REDIS_DATA_DIR', 'VALKEY_DATA_DIR'], pattern: /(?:^[ \t]*|--)dir[ \t]+["']?([^\s"';]+)/m },
    ],
    families: [
      officialFamily(['library/redis'], '/data'),
      officialFamily(['valkey/valkey', 'valkey/valkey-bundle'], '/data', 'valkey'),
      imageFamily('the image of Redis Stack', ['redis/redis-stack', 'redis/redis-stack-server'], '/data'),
      imageFamily('the image of KeyDB', ['eqalpha/keydb'], '/data', 'keydb'),
      bitnamiFamily(['redis', 'redis-cluster'], '/bitnami/redis/data'),
      bitnamiFamily(['valkey', 'valkey-cluster'], '/bitnami/valkey/data', 'valkey'),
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
    if (/sentinel/.test(sidecars) || isClusterMode(server)) return 'server';
    const mode = settings.variable('replication.mode')?.value;
    if (mode) return /master|primary/.test(mode) ? 'primary' : 'replica';
    return /--(replicaof|slaveof)\s/.test(command) || isNamedReplica(server) ? 'replica' : 'server';
  },

  findInMemorySetting({ settings }) {
    const save = settings.get('save');
    return save?.value === '' && !hasAppendOnlyFile(settings) && settings.missing.length === 0 ? save.field : undefined;
  },

  inMemoryProblem: {
    reason: 'the server writes nothing to the disk',
    change: 'set appendonly yes; keep the data on a PVC',
  },

  design(allPools, inventory) {
    const servers = allPools.filter(({ role }) => role !== 'Sentinel');
    const sentinels = allPools.filter(({ role, sidecars }) => role === 'Sentinel' || /sentinel/.test(sidecars));
    const settings = mergedSettings(allPools);
    const names = allPools.some(({ image }) => image.includes('valkey')) ? VALKEY : {};
    if (servers.some(isClusterMode)) {
      // unless the settings say otherwise, six servers or more are assumed to be pairs
      const replicas =
        settings.number('cluster.replicas')?.value ?? (totalReplicas(servers) >= 2 * MIN_CLUSTER_PRIMARIES ? 1 : 0);
      const shards = Math.max(1, Math.floor(totalReplicas(servers) / (replicas + 1)));
      return { ...names, form: describeShards(shards), parts: [redisClusterPart(servers, shards, settings)] };
    }
    if (sentinels.length === 0 || totalReplicas(servers) < 2) {
      return { ...names, parts: groupByPrimary(servers).map((pools) => partWithoutSentinel(pools, inventory)) };
    }
    const quorum =
      settings.number('sentinel.quorum', 'quorum')?.value ??
      Number(settings.find(/sentinel monitor \S+ \S+ \S+ (\d+)/)?.value ?? 0);
    return {
      ...names,
      form: 'with Sentinel',
      parts: [redisFailoverPart(servers, settings, { pools: sentinels, needs: quorum })],
    };
  },
};

export const VALKEY = { engine: 'valkey', title: 'Valkey' };

/** The number of primaries that `--cluster create` requires. */
const MIN_CLUSTER_PRIMARIES = 3;

const ACCEPT_ASYNC_LOSS_ADVICE = 'accept this loss: no setting makes replication synchronous';

const CLUSTER_BUS_PORT = 16379;

function isClusterMode({ image, ports, settings }: Server): boolean {
  const setting = settings.enabled('cluster.enabled') ?? settings.find(/--cluster-(announce|config-file)/);
  return image.endsWith('-cluster') || ports.includes(CLUSTER_BUS_PORT) || setting !== undefined;
}

function hasAppendOnlyFile(settings: Settings): boolean {
  return settings.enabled('aof.enabled', 'appendonly') !== undefined;
}

/**
 * Whether the server has the defaults of its project: snapshots, and no append-only file. Other images bring their own
 * configuration, and a script that the input doesn't show may set anything.
 */
function usesDefaults({ image, settings, command }: ServerPool): boolean {
  const repackaged =
    settings.find(/^(BITNAMI_|ALLOW_EMPTY_PASSWORD|(REDIS|VALKEY)_REPLICATION_MODE)/) ??
    (command === '' && settings.variable('password'));
  return /^(redis|valkey)$/.test(image) && !repackaged && (command === '' || /^--|-server\b/.test(command));
}

const podsWithOwnService = memoize(
  (inventory: Inventory) =>
    new Set(
      inventory
        .ofKind('Service')
        .map((service) => at(service, 'spec', 'selector', 'statefulset.kubernetes.io/pod-name')),
    ),
);

/**
 * Several equal servers may be a cluster if their configuration is missing, unless a Service leads only to the first
 * one.
 */
function partWithoutSentinel(pools: readonly ServerPool[], inventory: Inventory): Part | UncertainPart {
  const [{ name, role, replicas }] = pools;
  const settings = mergedSettings(pools);
  const part = redisFixedPrimaryPart(pools, settings, usesDefaults(pools[0]));
  const hasFixedPrimary =
    podsWithOwnService(inventory).has(`${name}-0`) && !podsWithOwnService(inventory).has(`${name}-1`);
  const missingConfig =
    role === 'server' && replicas > 1 && !hasFixedPrimary ? explainMissingConfig('cluster mode', settings) : undefined;
  const cluster = redisClusterPart(pools, Math.max(1, Math.floor(replicas / 2)), settings);
  return missingConfig
    ? {
        ...missingConfig,
        cases: [
          { when: 'without it', part },
          { when: 'with it', part: cluster },
        ],
      }
    : part;
}

function readMinReplicasToWrite(settings: Settings): SourcedValue<number> | undefined {
  return settings.number('min.replicas.to.write', 'min.slaves.to.write');
}

/** A primary that nothing replaces. */
export function redisFixedPrimaryPart(pools: readonly Pool[], settings: Settings, hasDefaultSettings: boolean): Part {
  const [appendOnly, save, required] = [
    settings.get('aof.enabled', 'appendonly'),
    settings.get('save'),
    readMinReplicasToWrite(settings),
  ];
  const hasOnlySnapshots =
    !hasAppendOnlyFile(settings) &&
    settings.missing.length === 0 &&
    (hasDefaultSettings || appendOnly !== undefined || save !== undefined);
  return fixedPrimaryPart(pools, {
    followsEmpty: true,
    required: Math.min(required?.value ?? 0, totalReplicas(pools) - 1),
    unflushedLoss: hasOnlySnapshots
      ? {
          reason: 'the writes since the last snapshot are only in memory',
          change: 'set appendonly yes',
          fields: settingField(pools, 'appendonly', appendOnly),
        }
      : undefined,
    change: `run ${totalReplicas(pools) < 3 ? 'three servers with a Sentinel beside each' : 'a Sentinel beside each server'}, if a failover after a crash may lose the last writes`,
    afterCrash: 'accept this: Sentinel shortens the outage, but a failover may lose the last writes',
    afterDataLoss:
      'accept this only for a cache: with three servers and a Sentinel beside each, a failover keeps all but the last writes',
    fields: decidingFields(settings.variable('replication.mode'), required),
  });
}

/** A primary that Sentinels or an operator replace. */
export function redisFailoverPart(
  pools: readonly Pool[],
  settings: Settings,
  voters?: FailoverOptions['voters'],
): Part {
  const required = readMinReplicasToWrite(settings);
  return failoverPart(pools, {
    voters,
    required: required?.value,
    change: ACCEPT_ASYNC_LOSS_ADVICE,
    fields: decidingFields(required),
  });
}

/** Cluster mode. */
export function redisClusterPart(pools: readonly Pool[], shards: number, settings: Settings): Part {
  if (totalReplicas(pools) < 2 * shards) {
    return replicatedDataPart(pools, { of: 'slot', copies: 1, change: 'run a replica for each shard' });
  }
  const required = readMinReplicasToWrite(settings);
  return failoverPart(pools, {
    shards,
    required: required?.value,
    change: ACCEPT_ASYNC_LOSS_ADVICE,
    fields: decidingFields(settings.enabled('cluster.enabled'), required),
  });
}
