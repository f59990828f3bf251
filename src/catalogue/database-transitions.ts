import { withPatchDowngrades } from './patch-downgrades';
import { UpgradeProblem, UpgradeValidator } from '../core/changes/transition';
import {
  compareSeries,
  formatSeries,
  parseSeries,
  Series,
  UpgradePath,
  upgradePathValidator,
} from '../support/versions/upgrade-path';

/** Returns the series after this one. `lastMinors` has the last minor version of each completed major version. */
function nextSeries([major, minor]: Series, lastMinors: Record<number, number>, firstMinor = 0): Series {
  return minor >= lastMinors[major] ? [major + 1, firstMinor] : [major, minor + 1];
}

/** Returns the first of the listed series that is newer than `from`. */
function firstAfter(from: Series, list: readonly Series[]): Series | undefined {
  return list.find((series) => compareSeries(series, from) > 0);
}

/**
 * https://www.postgresql.org/docs/current/upgrading.html: each major version has its own format of data. Before 10, the
 * first two numbers are the major version.
 */
const postgresql: UpgradeValidator = (from, to) => {
  const [before, after] = [from.version, to.version].map(parseSeries);
  const major = ([first, second]: Series) => (first >= 10 ? `${first}` : `${first}.${second}`);
  if (!before || !after || major(before) === major(after)) return [];
  const impossible = compareSeries(after, before) < 0;
  return [
    {
      got: `version ${from.version} -> ${to.version}`,
      expected: `PostgreSQL ${major(before)}, because the server does not start on the data of another major version`,
      change: impossible
        ? `keep the version, or copy the data with pg_dump into a new installation. If ${major(before)} never started, let this rule through`
        : 'copy the data with pg_dump into a new installation; or stop the server, run pg_upgrade, and then let this rule through',
      impossible,
    },
  ];
};

/**
 * https://dev.mysql.com/doc/refman/9.7/en/upgrade-paths.html: no step over a long-term series. Calendar versions such
 * as 26.7 follow 9.7.
 */
const MYSQL_LONG_TERM: Series[] = [
  [5, 6],
  [5, 7],
  [8, 0],
  [8, 4],
  [9, 7],
];
const MYSQL: UpgradePath = {
  title: 'MySQL',
  newestMinors: { 5: 7, 8: 4, 9: 7 },
  furthestStep: (from) => firstAfter(from, MYSQL_LONG_TERM),
};

/**
 * https://mariadb.com/docs/server/server-management/install-and-upgrade-mariadb/: upgrades may skip versions,
 * downgrades are not supported.
 */
const MARIADB: UpgradePath = { title: 'MariaDB', furthestStep: () => undefined };

/**
 * https://www.mongodb.com/docs/manual/release-notes/8.3-upgrade-from-8.0-replica-set/: a major release such as 8.0
 * leads to its minor releases and to the next major release, and a minor release only to the release after it. Before
 * 5.0, 4.0, 4.2 and 4.4 are major releases.
 */
const MONGODB_EARLY_MAJORS: Series[] = [
  [3, 2],
  [3, 4],
  [3, 6],
  [4, 0],
  [4, 2],
  [4, 4],
  [5, 0],
];
const MONGODB: UpgradePath = {
  title: 'MongoDB',
  // the minor releases before 8.2 have no images
  newestMinors: { 3: 6, 4: 4, 8: 3 },
  furthestStep(from) {
    if (from[0] < 5) return firstAfter(from, MONGODB_EARLY_MAJORS);
    return from[1] === 0 ? [from[0] + 1, 0] : nextSeries(from, { 5: 3, 6: 3, 7: 3, 8: 3 });
  },
  beforeEachStep: 'set featureCompatibilityVersion to the version that runs',
  rollback: (to) =>
    `follow the manual's downgrade, which sets featureCompatibilityVersion to ${to} first, and then let this rule through`,
};

/**
 * https://www.elastic.co/docs/deploy-manage/upgrade/deployment-or-cluster/upgrade-717: the last minor version leads to
 * the next major version. 9.0 is the exception, which only 8.18 leads to.
 */
const ELASTICSEARCH_LAST_MINORS: Series[] = [
  [5, 6],
  [6, 8],
  [7, 17],
  [8, 19],
];
const ELASTICSEARCH: UpgradePath = {
  title: 'Elasticsearch',
  furthestStep(from, to) {
    if (compareSeries(to, [9, 0]) === 0 && compareSeries(from, [7, 17]) >= 0) return firstAfter(from, [[8, 18]]);
    return firstAfter(from, ELASTICSEARCH_LAST_MINORS);
  },
};
const elasticsearch: UpgradeValidator = (from, to) =>
  /^v?8\.19\b/.test(from.version) && /^v?9\.0\b/.test(to.version)
    ? [
        {
          got: `version ${from.version} -> ${to.version}`,
          expected: 'Elasticsearch 9.1 or later, because 9.0 is older than 8.19',
          change: 'upgrade to 9.1 or later',
          impossible: true,
        },
      ]
    : upgradePathValidator(ELASTICSEARCH)(from, to);

/** https://docs.opensearch.org/3.8/migrate-or-upgrade/rolling-upgrade/: 3.x needs 2.19. */
const OPENSEARCH: UpgradePath = {
  title: 'OpenSearch',
  newestMinors: { 1: 3, 2: 19 },
  furthestStep: (from) => firstAfter(from, [[2, 19]]),
};

/**
 * https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/: one minor version after the other;
 * https://etcd.io/docs/v3.6/downgrades/
 */
const ETCD: UpgradePath = {
  title: 'etcd',
  furthestStep: (from) => nextSeries(from, { 2: 3 }),
  rollback: (to) =>
    `prepare the cluster as etcd's page on the downgrade to ${to} describes, and then let this rule through`,
  rollsBackRepeatedly: true,
};

/**
 * https://www.rabbitmq.com/docs/upgrade#rabbitmq-version-upgradability: 3.x one minor version after the other, 4.0 to
 * 4.2 from 3.13 on, 4.3 only from 4.2, and no downgrades.
 */
const RABBITMQ: UpgradePath = {
  title: 'RabbitMQ',
  newestMinors: { 3: 13, 4: 3 },
  furthestStep: (from) => (compareSeries(from, [3, 13]) < 0 ? nextSeries(from, { 2: 8 }) : firstAfter(from, [[4, 2]])),
  beforeEachStep: 'enable all stable feature flags',
};

/**
 * https://cockroachlabs.com/docs/stable/upgrade-cockroach-version: only Innovation releases can be skipped. They are
 * 24.2, and the first and the third release of each later year.
 */
const COCKROACHDB: UpgradePath = {
  title: 'CockroachDB',
  furthestStep([year, release]) {
    if (year < 24) return release < 2 ? [year, 2] : [year + 1, 1];
    if (year === 24) return release < 3 ? [24, 3] : [25, 2];
    return release < 4 ? [year, release < 2 ? 2 : 4] : [year + 1, 2];
  },
  beforeEachStep: 'wait until the previous upgrade is finalized',
  rollback: () => 'let this rule through if the upgrade is not finalized',
};

/** https://docs.redpanda.com/current/upgrade/rolling-upgrade: one feature release at a time. A year has three. */
const REDPANDA: UpgradePath = {
  title: 'Redpanda',
  furthestStep: ([year, release]) => (release < 3 ? [year, release + 1] : [year + 1, 1]),
  rollback: () => 'let this rule through if the upgrade is not finalized',
};

/** https://developer.hashicorp.com/consul/docs/upgrade/instructions: at most two releases such as 1.20 at a time. */
const CONSUL_LAST_MINORS = { 0: 9, 1: 22 };
const CONSUL: UpgradePath = {
  title: 'Consul',
  furthestStep: (from) => nextSeries(nextSeries(from, CONSUL_LAST_MINORS), CONSUL_LAST_MINORS),
  exception: 'Consul Enterprise goes from one LTS release to the next',
  rollback: () =>
    'save a snapshot, check in the upgrade notes that the older version can read the data, and then let this rule through',
};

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

const redis: UpgradeValidator = (from, to) => {
  const [before, after] = [from.version, to.version].map(redisSnapshotFormat);
  return before && after && compareSeries(after, before) < 0
    ? snapshotObjections(
        `version ${from.version} -> ${to.version}`,
        `Redis ${before[1] === 99 ? before[0] : formatSeries(before)} or later`,
      )
    : [];
};

/** The steps from one server to another that can read its data. */
export const SERVER_CONVERSIONS: Record<string, UpgradeValidator> = {
  'redis to valkey': (from, to) =>
    compareSeries(redisSnapshotFormat(from.version) ?? REDIS_FORK, REDIS_FORK) > 0
      ? snapshotObjections(
          `Redis ${from.version} -> Valkey ${to.version}`,
          `Redis ${formatSeries(REDIS_FORK)} or older before the step to Valkey`,
        )
      : [],
  'valkey to redis': (from, to) =>
    Number.parseInt(from.version) >= 9 || compareSeries(redisSnapshotFormat(to.version) ?? REDIS_FORK, REDIS_FORK) < 0
      ? snapshotObjections(
          `Valkey ${from.version} -> Redis ${to.version}`,
          `a step from Valkey 7 or 8 to Redis ${formatSeries(REDIS_FORK)} or later`,
        )
      : [],
};

/** The steps between versions of databases that this library does not render. */
export const DATABASE_TRANSITIONS: Record<string, UpgradeValidator> = withPatchDowngrades({
  cockroachdb: upgradePathValidator(COCKROACHDB),
  consul: upgradePathValidator(CONSUL),
  elasticsearch,
  etcd: upgradePathValidator(ETCD),
  mariadb: upgradePathValidator(MARIADB),
  mongodb: upgradePathValidator(MONGODB),
  mysql: upgradePathValidator(MYSQL),
  opensearch: upgradePathValidator(OPENSEARCH),
  postgresql,
  rabbitmq: upgradePathValidator(RABBITMQ),
  redis,
  redpanda: upgradePathValidator(REDPANDA),
});
