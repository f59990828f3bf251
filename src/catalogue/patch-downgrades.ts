/*
 * Whether a server starts on the data of a later patch version of its series.
 */

import { UpgradeValidator } from '../core/changes/transition';
import { compareMinors, compareVersions, minorOf } from '../core/props/version';

/** It is `unknown` if the project promises neither. */
type Outcome = 'starts' | 'refuses' | 'unknown';

interface PatchDowngrade {
  /** The outcome, or a function of the two versions, which have the form `major.minor.patch`. */
  readonly outcome: Outcome | ((from: string, to: string) => Outcome);
  readonly source: string;
}

/** MySQL 5 and the long-term series can go back, but 8.0 only to 8.0.35. Innovation releases can't. */
function mysqlOutcome(_: string, to: string): Outcome {
  const series = minorOf(to);
  if (series === '8.0') return compareVersions(to, '8.0.35') < 0 ? 'refuses' : 'starts';
  return /^(5\.\d|8\.4|9\.7)$/.test(series) ? 'starts' : 'refuses';
}

function mariadbOutcome(from: string, to: string): Outcome {
  return compareVersions(to, '10.1.21') < 0 && compareVersions(from, '10.1.21') >= 0 ? 'refuses' : 'starts';
}

const RDB_VERSION = 'https://github.com/redis/redis/blob/unstable/src/rdb.h';
const KAFKA_UPGRADE = 'https://kafka.apache.org/43/getting-started/upgrade/';
const CLICKHOUSE_UPGRADE = 'https://clickhouse.com/docs/operations/update';

/** By the name of the software, as in `TRANSITIONS`. */
export const PATCH_DOWNGRADES: Readonly<Record<string, PatchDowngrade>> = {
  // an SSTable format differs from the others of its series only in ways that older servers can read
  'cassandra': {
    outcome: 'starts',
    source:
      'https://github.com/apache/cassandra/blob/trunk/src/java/org/apache/cassandra/io/sstable/format/Version.java',
  },
  'clickhouse': { outcome: 'unknown', source: CLICKHOUSE_UPGRADE },
  'clickhouse-keeper': { outcome: 'unknown', source: CLICKHOUSE_UPGRADE },
  'cockroachdb': {
    outcome: 'starts',
    source: 'https://www.cockroachlabs.com/docs/stable/upgrade-cockroach-version#roll-back-a-patch-upgrade',
  },
  'confluent-platform': { outcome: 'starts', source: KAFKA_UPGRADE },
  // downgrades are not supported, and fail if the Raft log has a newer kind of entry
  'consul': { outcome: 'unknown', source: 'https://github.com/hashicorp/consul/issues/4674' },
  // servers before 7.2 don't check, but downgrades were never supported
  'elasticsearch': {
    outcome: (_, to) => (compareMinors(to, '7.2') < 0 ? 'unknown' : 'refuses'),
    source: 'https://github.com/elastic/elasticsearch/pull/41731',
  },
  // the version of the cluster and of its storage has no patch number
  'etcd': { outcome: 'starts', source: 'https://etcd.io/docs/v3.6/downgrades/' },
  // nor has the metadata version
  'kafka': { outcome: 'starts', source: KAFKA_UPGRADE },
  'keydb': { outcome: 'starts', source: 'https://github.com/Snapchat/KeyDB/blob/main/src/rdb.h' },
  'mariadb': {
    outcome: mariadbOutcome,
    source: 'https://mariadb.com/kb/en/downgrading-between-major-versions-of-mariadb',
  },
  // its releases have dates in place of numbers
  'minio': { outcome: 'unknown', source: 'https://github.com/minio/minio/releases' },
  'mongodb': { outcome: 'starts', source: 'https://www.mongodb.com/docs/manual/reference/versioning/' },
  'mysql': { outcome: mysqlOutcome, source: 'https://dev.mysql.com/doc/refman/8.0/en/downgrading.html' },
  // the format of the file store is the same within a series
  'nats': { outcome: 'starts', source: 'https://github.com/nats-io/nats-server/blob/main/server/filestore.go' },
  'openbao': { outcome: 'unknown', source: 'https://openbao.org/docs/upgrading/' },
  'opensearch': { outcome: 'refuses', source: 'https://github.com/opensearch-project/OpenSearch/issues/2405' },
  'postgresql': { outcome: 'starts', source: 'https://www.postgresql.org/docs/current/upgrading.html' },
  // from 3.0 on, it supports downgrades even to the previous long-term release
  'pulsar': {
    outcome: (_, to) => (compareMinors(to, '3.0') < 0 ? 'unknown' : 'starts'),
    source: 'https://pulsar.apache.org/contribute/release-policy/#compatibility-between-releases',
  },
  // most start, but some patch versions have added a feature flag or changed the data
  'rabbitmq': { outcome: 'unknown', source: 'https://www.rabbitmq.com/docs/upgrade#downgrades' },
  'redis': { outcome: 'starts', source: RDB_VERSION },
  // only a feature release raises the version of the cluster
  'redpanda': { outcome: 'starts', source: 'https://docs.redpanda.com/current/upgrade/rolling-upgrade' },
  // its rollback is only for an upgrade that has not reached all nodes
  'scylladb': {
    outcome: 'unknown',
    source:
      'https://docs.scylladb.com/manual/master/upgrade/upgrade-guides/upgrade-guide-from-2026.x.y-to-2026.x.z.html',
  },
  'valkey': { outcome: 'starts', source: 'https://github.com/valkey-io/valkey/blob/unstable/src/rdb.h' },
  'vault': { outcome: 'unknown', source: 'https://developer.hashicorp.com/vault/docs/upgrade/rollback' },
  'zookeeper': {
    outcome: 'starts',
    source:
      'https://github.com/apache/zookeeper/tree/master/zookeeper-server/src/main/java/org/apache/zookeeper/server/persistence',
  },
};

/** Returns undefined unless only the patch version is lowered. A tag without one doesn't show what it has pulled. */
export function judgePatchDowngrade(software: string, fromTag: string, toTag: string): Outcome | undefined {
  const [from, to] = [fromTag, toTag].map((tag) => /^v?(\d+\.\d+\.\d+)/.exec(tag)?.[1]);
  if (!from || !to || compareMinors(from, to) !== 0 || compareVersions(to, from) >= 0) return undefined;
  const outcome = Object.hasOwn(PATCH_DOWNGRADES, software) ? PATCH_DOWNGRADES[software].outcome : 'unknown';
  return typeof outcome === 'function' ? outcome(from, to) : outcome;
}

/** Adds the refused patch downgrades to the validators, which are listed by their software. */
export function withPatchDowngrades(validators: Record<string, UpgradeValidator>): Record<string, UpgradeValidator> {
  const extend =
    (software: string): UpgradeValidator =>
    (from, to) =>
      judgePatchDowngrade(software, from.version, to.version) === 'refuses'
        ? [
            {
              got: `version ${from.version} -> ${to.version}`,
              expected: `${from.version} or later, because older servers don't start on its data`,
              change: `keep the version, or restore a backup of the older version into a new installation. If ${from.version} never started, let this rule through`,
              impossible: true,
            },
          ]
        : validators[software](from, to);
  return Object.fromEntries(Object.keys(validators).map((software) => [software, extend(software)]));
}
