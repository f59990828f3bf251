import { UpgradeProblem, UpgradeValidator } from '../core/changes/transition';

/** The first two numbers of a version; the second is 0 where the version has none. */
type Series = readonly [number, number];

const formatSeries = (series: Series) => series.join('.');
/** Below zero if a is older. */
const compareSeries = (a: Series, b: Series) => a[0] - b[0] || a[1] - b[1];

function parseSeries(version: string): Series | undefined {
  const numbers = /^v?(\d+)(?:\.(\d+))?/.exec(version);
  return numbers ? [Number(numbers[1]), Number(numbers[2] ?? 0)] : undefined;
}

/** A transition that compares series. A version that is not a number, such as `latest`, is not judged. */
function seriesTransition(
  findObjection: (from: Series, to: Series, got: string) => UpgradeProblem | undefined,
): UpgradeValidator {
  return (from, to) => {
    const [before, after] = [from.version, to.version].map(parseSeries);
    const found =
      before && after && compareSeries(before, after) !== 0
        ? findObjection(before, after, `version ${from.version} -> ${to.version}`)
        : undefined;
    return found ? [found] : [];
  };
}

function downgradeObjection(got: string, from: Series): UpgradeProblem {
  return {
    got,
    expected: `${formatSeries(from)} or later, because older servers cannot read the data`,
    change: 'keep the version, or restore a backup of the older version into a new installation',
  };
}

/**
 * https://www.postgresql.org/docs/current/upgrading.html: each major version has its own format of data. Before 10, the
 * first two numbers are the major version.
 */
const postgresql = seriesTransition((from, to, got) => {
  const major = ([first, second]: Series) => (first >= 10 ? `${first}` : `${first}.${second}`);
  return major(from) === major(to)
    ? undefined
    : {
        got,
        expected: `PostgreSQL ${major(from)}, because the server does not start on the data of another major version`,
        change: 'migrate the data with pg_upgrade, or with pg_dump into a new installation',
      };
});

/** https://dev.mysql.com/doc/refman/8.4/en/upgrade-paths.html: no step over a long-term series. */
const MYSQL_LONG_TERM: Series[] = [
  [5, 6],
  [5, 7],
  [8, 0],
  [8, 4],
];
const mysql = seriesTransition((from, to, got) => {
  if (compareSeries(to, from) < 0) return downgradeObjection(got, from);
  const skipped = MYSQL_LONG_TERM.find((series) => compareSeries(from, series) < 0 && compareSeries(series, to) < 0);
  return (
    skipped && {
      got,
      expected: `MySQL ${formatSeries(skipped)} in between`,
      change: `upgrade to ${formatSeries(skipped)} first`,
    }
  );
});

/**
 * https://mariadb.com/docs/server/server-management/install-and-upgrade-mariadb/: upgrades may skip versions,
 * downgrades are not supported.
 */
const mariadb = seriesTransition((from, to, got) =>
  compareSeries(to, from) < 0 ? downgradeObjection(got, from) : undefined,
);

/**
 * https://www.mongodb.com/docs/manual/release-notes/8.0-upgrade-replica-set/: one major release after the other. Before
 * 5.0, 4.0, 4.2 and 4.4 are major releases.
 */
const MONGODB_EARLY_MAJORS = ['3.4', '3.6', '4.0', '4.2', '4.4'];
const mongodb = seriesTransition((from, to, got) => {
  const releases = [
    ...MONGODB_EARLY_MAJORS,
    ...Array.from({ length: Math.max(from[0], to[0], 5) - 4 }, (_, i) => `${i + 5}.0`),
  ];
  const index = (series: Series) => releases.indexOf(series[0] < 5 ? formatSeries(series) : `${series[0]}.0`);
  const [before, after] = [from, to].map(index);
  if (before < 0 || after < 0 || before === after) return undefined;
  if (after < before) return downgradeObjection(got, from);
  return after === before + 1
    ? undefined
    : {
        got,
        expected: `MongoDB ${releases[before + 1]} in between`,
        change: `upgrade to ${releases[before + 1]} first, and set featureCompatibilityVersion to it`,
      };
});

/**
 * Returns a transition in which the next major version can only be reached from the last minor version. `lastMinors`
 * has that for each major version.
 */
function lastMinorTransition(system: string, lastMinors: Record<number, number>): UpgradeValidator {
  return seriesTransition((from, to, got) => {
    if (compareSeries(to, from) < 0) return downgradeObjection(got, from);
    if (to[0] === from[0]) return undefined;
    const minor = lastMinors[from[0]] ?? 0;
    const intermediate = `${from[0]}.${minor}`;
    if (from[1] < minor) {
      return {
        got,
        expected: `${system} ${intermediate} before the next major version`,
        change: `upgrade to ${intermediate} first`,
      };
    }
    return to[0] === from[0] + 1
      ? undefined
      : { got, expected: `${system} ${from[0] + 1} in between`, change: `upgrade to the last ${from[0] + 1}.x first` };
  });
}

/**
 * https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/: one minor version after the other;
 * https://etcd.io/docs/v3.6/downgrades/
 */
const etcd = seriesTransition((from, to, got) => {
  if (compareSeries(to, from) < 0) {
    return {
      got,
      expected: `etcd ${formatSeries(from)}`,
      change: 'run etcdctl downgrade enable first, and go back by one minor version',
    };
  }
  const next: Series = [from[0], from[1] + 1];
  return compareSeries(to, next) === 0
    ? undefined
    : { got, expected: `etcd ${formatSeries(next)} in between`, change: `upgrade to ${formatSeries(next)} first` };
});

/**
 * https://www.rabbitmq.com/docs/upgrade: 3.x one minor version after the other, 4.x only from 3.13 on, and no
 * downgrades.
 */
const RABBITMQ_LAST_3: Series = [3, 13];
const rabbitmq = seriesTransition((from, to, got) => {
  if (compareSeries(to, from) < 0) return downgradeObjection(got, from);
  // a tag without a minor version stands for the latest minor version
  if (compareSeries(from, RABBITMQ_LAST_3) >= 0 || from[1] === 0) return undefined;
  const next: Series = [from[0], from[1] + 1];
  return compareSeries(to, next) === 0
    ? undefined
    : {
        got,
        expected: `RabbitMQ ${formatSeries(next)} in between`,
        change: `upgrade to ${formatSeries(next)} first, and enable all feature flags`,
      };
});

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
export const DATABASE_TRANSITIONS: Record<string, UpgradeValidator> = {
  elasticsearch: lastMinorTransition('Elasticsearch', { 5: 6, 6: 8, 7: 17, 8: 18 }),
  etcd,
  mariadb,
  mongodb,
  mysql,
  opensearch: lastMinorTransition('OpenSearch', { 2: 19 }),
  postgresql,
  rabbitmq,
  redis,
};
