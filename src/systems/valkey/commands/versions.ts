import { valkeyTransition } from './changes';
import { UpgradeProblem, UpgradeValidator } from '../../../core/changes/transition';
import { github, SystemFeatures } from '../../../support/versions/feature';
import { Software } from '../../../support/versions/software';
import { compareSeries, formatSeries, parseSeries, Series } from '../../../support/versions/upgrade-path';

/**
 * The first series with each format of snapshots: RDB_VERSION in https://github.com/redis/redis/blob/unstable/src/rdb.h
 */
const REDIS_FORMATS: Series[] = [
  [3, 2],
  [4, 0],
  [5, 0],
  [7, 0],
  [7, 2],
  [7, 4],
];
/** Each later series is assumed to have its own format. */
const REDIS_LAST_KNOWN: Series = [8, 0];
/** The series from which Valkey was forked. Valkey writes its format before version 9. */
const REDIS_FORK: Series = [7, 2];

/**
 * Returns the oldest series that reads the snapshots of a version. A tag without a minor version stands for the latest
 * minor version.
 */
function redisSnapshotFormat(version: string): Series | undefined {
  const series = parseSeries(/^\d+$/.test(version) ? `${version}.99` : version);
  if (!series) return undefined;
  return compareSeries(series, REDIS_LAST_KNOWN) > 0
    ? series
    : REDIS_FORMATS.filter((first) => compareSeries(first, series) <= 0).pop();
}

function snapshotObjections(got: string, expected: string): UpgradeProblem[] {
  return [
    {
      got,
      expected: `${expected}, because other servers may not read its snapshots, from the volume or from the primary`,
      change: 'keep the version, or copy the keys into a new installation',
      impossible: true,
    },
  ];
}

const redisUpgrade: UpgradeValidator = (from, to) => {
  const [before, after] = [from.version, to.version].map(redisSnapshotFormat);
  return before && after && compareSeries(after, before) < 0
    ? snapshotObjections(
        `version ${from.version} -> ${to.version}`,
        `Redis ${before[1] === 99 ? before[0] : formatSeries(before)} or later`,
      )
    : [];
};

const RDB_VERSION = 'https://github.com/redis/redis/blob/unstable/src/rdb.h';

export const REDIS_FEATURES: SystemFeatures = {
  forks: { valkey: () => '7.2', keydb: () => '5.0' },
  features: [
    { name: 'REPLICAOF', since: '5.0', instead: 'SLAVEOF', source: github('redis/redis/blob/5.0.0/src/server.c') },
    { name: 'replicaof', since: '5.0', instead: 'slaveof', source: github('redis/redis/blob/5.0.0/src/config.c') },
    {
      name: 'min-replicas-to-write',
      since: '5.0',
      written: /(?:^\s*|--)min-replicas-to-write\s/m,
      source: github('redis/redis/blob/5.0.0/src/config.c'),
    },
    {
      name: 'redis-cli --cluster',
      aliases: ['--cluster-slave', '--cluster-use-empty-masters'],
      since: '5.0',
      source: github('redis/redis/blob/5.0.0/src/redis-cli.c'),
    },
    {
      name: 'cluster-enabled',
      since: '3.0',
      written: /(?:^\s*|--)cluster-enabled\s/m,
      source: github('redis/redis/blob/3.0.0/src/config.c'),
    },
  ],
  inAllVersions: `
      CONFIG SET INFO DUMP RESTORE NO ONE appendonly save slaveof min-slaves-to-write aof_rewrite_in_progress
      aof_rewrite_scheduled aof_last_bgrewrite_status master_link_status master_repl_offset
      aof.enabled password replication.mode master.host primary.host cluster.replicas sentinel.quorum quorum`,
};

export const VALKEY_SOFTWARE: Record<string, Software> = {
  keydb: {
    patchDowngrade: { outcome: 'starts', source: 'https://github.com/Snapchat/KeyDB/blob/main/src/rdb.h' },
  },
  redis: {
    upgrade: redisUpgrade,
    conversions: {
      valkey: (from, to) =>
        Number.parseInt(from.version) >= 9 ||
        compareSeries(redisSnapshotFormat(to.version) ?? REDIS_FORK, REDIS_FORK) < 0
          ? snapshotObjections(
              `Valkey ${from.version} -> Redis ${to.version}`,
              `a step from Valkey 7 or 8 to Redis ${formatSeries(REDIS_FORK)} or later`,
            )
          : [],
    },
    patchDowngrade: { outcome: 'starts', source: RDB_VERSION },
  },
  valkey: {
    upgrade: valkeyTransition,
    hasVersionAnnotations: true,
    conversions: {
      redis: (from, to) =>
        compareSeries(redisSnapshotFormat(from.version) ?? REDIS_FORK, REDIS_FORK) > 0
          ? snapshotObjections(
              `Redis ${from.version} -> Valkey ${to.version}`,
              `Redis ${formatSeries(REDIS_FORK)} or older before the step to Valkey`,
            )
          : [],
    },
    patchDowngrade: { outcome: 'starts', source: 'https://github.com/valkey-io/valkey/blob/unstable/src/rdb.h' },
  },
};
