import { VALKEY_LIVE } from './live';
import { memoize } from '../../../core/manifests/lookups';
import { at } from '../../../core/manifests/value';
import { failoverCondition, FailoverOptions, fixedPrimaryCondition } from '../../../support/model/conditions/primary';
import { replicatedDataCondition } from '../../../support/model/conditions/replicated-data';
import { bitnamiFamily, singleFolderFamily, officialFamily } from '../../../support/model/data-definition';
import {
  isNamedReplica,
  groupByPrimary,
  ServerContainer,
  ServerPool,
  mergedSettings,
  SystemDefinition,
} from '../../../support/model/definition';
import { Inventory } from '../../../support/model/read/inventory';
import { explainMissingConfig, Settings } from '../../../support/model/read/settings';
import {
  SourcedValue,
  decidingFields,
  UncertainCondition,
  ServingCondition,
  Pool,
  totalReplicas,
} from '../../../support/model/system';
import { describeShards, settingField } from '../../../support/model/words';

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
      { ...officialFamily(['library/redis'], '/data'), user: 999 },
      { ...officialFamily(['valkey/valkey', 'valkey/valkey-bundle'], '/data', 'valkey'), user: 999 },
      singleFolderFamily('the image of Redis Stack', ['redis/redis-stack', 'redis/redis-stack-server'], '/data'),
      singleFolderFamily('the image of KeyDB', ['eqalpha/keydb'], '/data', 'keydb'),
      bitnamiFamily(['redis', 'redis-cluster'], '/bitnami/redis/data'),
      bitnamiFamily(['valkey', 'valkey-cluster'], '/bitnami/valkey/data', 'valkey'),
    ],
    ignoredFiles: /sentinel/,
    lacksFolderLock: true,
    mayBeCache: true,
  },
  proxyImages: /^(haproxy|predixy|twemproxy)$/,
  live: VALKEY_LIVE,
  peerSettings: ['master.host', 'primary.host', 'replicaof', 'slaveof'],
  statelessRoles: ['Sentinel'],

  roleOf(server) {
    const { image, names, command, sidecars, settings } = server;
    const startsSentinel =
      /(redis|valkey)-sentinel\s|--sentinel\b/.test(command) &&
      !/(redis|valkey)-server\s(?!.*--sentinel)/.test(command);
    if (image.endsWith('-sentinel') || startsSentinel || /^\S*sentinel\S* /.test(names)) return 'Sentinel';
    if (/sentinel/.test(sidecars) || isClusterMode(server)) return 'server';
    const mode = settings.findVariable('replication.mode')?.value;
    if (mode) return /master|primary/.test(mode) ? 'primary' : 'replica';
    return /--(replicaof|slaveof)\s/.test(command) || isNamedReplica(server) ? 'replica' : 'server';
  },

  findInMemorySetting({ settings }) {
    const save = settings.get('save');
    return save?.value === '' && !hasAppendOnlyFile(settings) && settings.missingSources.length === 0
      ? save.field
      : undefined;
  },

  inMemoryProblem: {
    reason: 'the server writes nothing to the disk',
    change: 'set appendonly yes',
  },

  design(allPools, inventory) {
    const servers = allPools.filter(({ role }) => role !== 'Sentinel');
    const sentinels = allPools.filter(({ role, sidecars }) => role === 'Sentinel' || /sentinel/.test(sidecars));
    const settings = mergedSettings(allPools);
    const names = allPools.some(({ image }) => image.includes('valkey')) ? VALKEY : {};
    if (servers.some(isClusterMode)) {
      // unless the settings say otherwise, six servers or more are assumed to be pairs
      const replicas =
        settings.findNumber('cluster.replicas')?.value ?? (totalReplicas(servers) >= 2 * MIN_CLUSTER_PRIMARIES ? 1 : 0);
      const shards = Math.max(1, Math.floor(totalReplicas(servers) / (replicas + 1)));
      return { ...names, form: describeShards(shards), conditions: [redisClusterCondition(servers, shards, settings)] };
    }
    if (sentinels.length === 0 || totalReplicas(servers) < 2) {
      return {
        ...names,
        conditions: groupByPrimary(servers).map((pools) => conditionWithoutSentinel(pools, inventory)),
      };
    }
    const quorum =
      settings.findNumber('sentinel.quorum', 'quorum')?.value ??
      Number(settings.findMatch(/sentinel monitor \S+ \S+ \S+ (\d+)/)?.value ?? 0);
    return {
      ...names,
      form: 'with Sentinel',
      conditions: [redisFailoverCondition(servers, settings, { pools: sentinels, needs: quorum })],
    };
  },
};

export const VALKEY = { engine: 'valkey', title: 'Valkey' };

/** The number of primaries that `--cluster create` requires. */
const MIN_CLUSTER_PRIMARIES = 3;

const ACCEPT_ASYNC_LOSS_ADVICE = 'accept this loss: no setting makes replication synchronous';

const CLUSTER_BUS_PORT = 16379;

function isClusterMode({ image, ports, settings }: ServerContainer): boolean {
  const setting = settings.findEnabled('cluster.enabled') ?? settings.findMatch(/--cluster-(announce|config-file)/);
  return image.endsWith('-cluster') || ports.includes(CLUSTER_BUS_PORT) || setting !== undefined;
}

function hasAppendOnlyFile(settings: Settings): boolean {
  return settings.findEnabled('aof.enabled', 'appendonly') !== undefined;
}

/**
 * Whether the server has the defaults of its project: snapshots, and no append-only file. Other images bring their own
 * configuration, and a script that the input doesn't show may set anything.
 */
function usesDefaults({ image, settings, command }: ServerPool): boolean {
  const repackaged =
    settings.findMatch(/^(BITNAMI_|ALLOW_EMPTY_PASSWORD|(REDIS|VALKEY)_REPLICATION_MODE)/) ??
    (command === '' && settings.findVariable('password'));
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
 * Returns the condition for servers without Sentinels: a fixed primary. If their configuration is missing, several
 * equal servers may also be in cluster mode, unless a Service leads only to the first one.
 */
function conditionWithoutSentinel(
  pools: readonly ServerPool[],
  inventory: Inventory,
): ServingCondition | UncertainCondition {
  const [{ name, role, replicas }] = pools;
  const settings = mergedSettings(pools);
  const condition = redisFixedPrimaryCondition(pools, settings, usesDefaults(pools[0]));
  const hasFixedPrimary =
    podsWithOwnService(inventory).has(`${name}-0`) && !podsWithOwnService(inventory).has(`${name}-1`);
  const missingConfig =
    role === 'server' && replicas > 1 && !hasFixedPrimary ? explainMissingConfig('cluster mode', settings) : undefined;
  const cluster = redisClusterCondition(pools, Math.max(1, Math.floor(replicas / 2)), settings);
  return missingConfig
    ? {
        ...missingConfig,
        cases: [
          { when: 'without it', condition },
          { when: 'with it', condition: cluster },
        ],
      }
    : condition;
}

function readMinReplicasToWrite(settings: Settings): SourcedValue<number> | undefined {
  return settings.findNumber('min.replicas.to.write', 'min.slaves.to.write');
}

/** Returns the condition for a primary without failover. */
export function redisFixedPrimaryCondition(
  pools: readonly Pool[],
  settings: Settings,
  hasDefaultSettings: boolean,
): ServingCondition {
  const [appendOnly, save, required] = [
    settings.get('aof.enabled', 'appendonly'),
    settings.get('save'),
    readMinReplicasToWrite(settings),
  ];
  const hasOnlySnapshots =
    !hasAppendOnlyFile(settings) &&
    settings.missingSources.length === 0 &&
    (hasDefaultSettings || appendOnly !== undefined || save !== undefined);
  return fixedPrimaryCondition(pools, {
    replicasCopyEmptyPrimary: true,
    requiredReplicas: Math.min(required?.value ?? 0, totalReplicas(pools) - 1),
    unflushedLoss: hasOnlySnapshots
      ? {
          reason: 'the writes since the last snapshot are only in memory',
          change: 'set appendonly yes',
          fields: settingField(pools, 'appendonly', appendOnly),
        }
      : undefined,
    change: `run ${totalReplicas(pools) < 3 ? 'three servers with a Sentinel beside each' : 'a Sentinel beside each server'}, if a failover after a crash may lose the last writes`,
    adviceAfterCrash: 'accept this: Sentinel shortens the outage, but a failover may lose the last writes',
    adviceAfterDataLoss:
      'accept this only for a cache: with three servers and a Sentinel beside each, a failover keeps all but the last writes',
    fields: decidingFields(settings.findVariable('replication.mode'), required),
  });
}

/** Returns the condition for a primary that Sentinels or an operator replace. */
export function redisFailoverCondition(
  pools: readonly Pool[],
  settings: Settings,
  voters?: FailoverOptions['voters'],
): ServingCondition {
  const required = readMinReplicasToWrite(settings);
  return failoverCondition(pools, {
    voters,
    requiredReplicas: required?.value,
    change: ACCEPT_ASYNC_LOSS_ADVICE,
    fields: decidingFields(required),
  });
}

/** Returns the condition for shards without replicas. Replicas help in maintenance, but lose writes in a crash. */
function unreplicatedSlotsCondition(pools: readonly Pool[]): ServingCondition {
  const slots = replicatedDataCondition(pools, {
    unit: 'slot',
    copies: 1,
    change: 'run a replica for each shard, if a failover after a crash may lose the last writes',
  });
  return {
    ...slots,
    judge(outage) {
      const outcome = slots.judge(outage);
      if (outage.cause !== 'crash' || outcome.verdict === 'serves') return outcome;
      const change =
        outcome.verdict === 'loses-data'
          ? 'accept this only for a cache: with a replica for each shard, a failover keeps all but the last writes'
          : 'accept this: replicas shorten the outage, but a failover may lose the last writes';
      return { ...outcome, change };
    },
  };
}

/** Returns the condition for servers in cluster mode. */
export function redisClusterCondition(pools: readonly Pool[], shards: number, settings: Settings): ServingCondition {
  if (totalReplicas(pools) < 2 * shards) {
    return unreplicatedSlotsCondition(pools);
  }
  const required = readMinReplicasToWrite(settings);
  return failoverCondition(pools, {
    shards,
    requiredReplicas: required?.value,
    change: ACCEPT_ASYNC_LOSS_ADVICE,
    fields: decidingFields(settings.findEnabled('cluster.enabled'), required),
  });
}
