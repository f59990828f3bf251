import { Objection, Transition } from '../core/changes/transition';

/** The first two numbers of a version; the second is 0 where the version has none. */
type Series = readonly [number, number];

const text = (series: Series) => series.join('.');
/** Below zero if a is older. */
const order = (a: Series, b: Series) => a[0] - b[0] || a[1] - b[1];

function seriesOf(version: string): Series | undefined {
  const numbers = /^v?(\d+)(?:\.(\d+))?/.exec(version);
  return numbers ? [Number(numbers[1]), Number(numbers[2] ?? 0)] : undefined;
}

/** A transition that compares series. A version that is not a number, such as `latest`, is not judged. */
function bySeries(objection: (from: Series, to: Series, got: string) => Objection | undefined): Transition {
  return (from, to) => {
    const [was, is] = [from.version, to.version].map(seriesOf);
    const found =
      was && is && order(was, is) !== 0 ? objection(was, is, `version ${from.version} -> ${to.version}`) : undefined;
    return found ? [found] : [];
  };
}

function noWayBack(got: string, from: Series): Objection {
  return {
    got,
    expected: `${text(from)} or later, because older servers cannot read the data`,
    change: 'keep the version, or restore a backup of the older version into a new installation',
  };
}

/** https://www.postgresql.org/docs/current/upgrading.html: each major version has its own format of data. Before 10, the first two numbers are the major version. */
const postgresql = bySeries((from, to, got) => {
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
const mysql = bySeries((from, to, got) => {
  if (order(to, from) < 0) return noWayBack(got, from);
  const skipped = MYSQL_LONG_TERM.find((series) => order(from, series) < 0 && order(series, to) < 0);
  return skipped && { got, expected: `MySQL ${text(skipped)} in between`, change: `upgrade to ${text(skipped)} first` };
});

/** https://mariadb.com/docs/server/server-management/install-and-upgrade-mariadb/: upgrades may skip versions, downgrades are not supported. */
const mariadb = bySeries((from, to, got) => (order(to, from) < 0 ? noWayBack(got, from) : undefined));

/** https://www.mongodb.com/docs/manual/release-notes/8.0-upgrade-replica-set/: one major release after the other. Before 5.0, 4.0, 4.2 and 4.4 are major releases. */
const MONGODB_EARLY = ['3.4', '3.6', '4.0', '4.2', '4.4'];
const mongodb = bySeries((from, to, got) => {
  const releases = [
    ...MONGODB_EARLY,
    ...Array.from({ length: Math.max(from[0], to[0], 5) - 4 }, (_, i) => `${i + 5}.0`),
  ];
  const index = (series: Series) => releases.indexOf(series[0] < 5 ? text(series) : `${series[0]}.0`);
  const [was, is] = [from, to].map(index);
  if (was < 0 || is < 0 || was === is) return undefined;
  if (is < was) return noWayBack(got, from);
  return is === was + 1
    ? undefined
    : {
        got,
        expected: `MongoDB ${releases[was + 1]} in between`,
        change: `upgrade to ${releases[was + 1]} first, and set featureCompatibilityVersion to it`,
      };
});

/** The last minor version of each major version. Only from there can the next major version be reached. */
function byLastMinor(system: string, last: Record<number, number>): Transition {
  return bySeries((from, to, got) => {
    if (order(to, from) < 0) return noWayBack(got, from);
    if (to[0] === from[0]) return undefined;
    const minor = last[from[0]] ?? 0;
    const first = `${from[0]}.${minor}`;
    if (from[1] < minor) {
      return { got, expected: `${system} ${first} before the next major version`, change: `upgrade to ${first} first` };
    }
    return to[0] === from[0] + 1
      ? undefined
      : { got, expected: `${system} ${from[0] + 1} in between`, change: `upgrade to the last ${from[0] + 1}.x first` };
  });
}

/** https://etcd.io/docs/v3.6/upgrades/upgrading-etcd/: one minor version after the other; https://etcd.io/docs/v3.6/downgrades/ */
const etcd = bySeries((from, to, got) => {
  if (order(to, from) < 0) {
    return {
      got,
      expected: `etcd ${text(from)}`,
      change: 'run etcdctl downgrade enable first, and go back by one minor version',
    };
  }
  const next: Series = [from[0], from[1] + 1];
  return order(to, next) === 0
    ? undefined
    : { got, expected: `etcd ${text(next)} in between`, change: `upgrade to ${text(next)} first` };
});

/** https://www.rabbitmq.com/docs/upgrade: 3.x one minor version after the other, 4.x only from 3.13 on, and no downgrades. */
const RABBITMQ_LAST_3: Series = [3, 13];
const rabbitmq = bySeries((from, to, got) => {
  if (order(to, from) < 0) return noWayBack(got, from);
  // a tag without a minor version has the last one
  if (order(from, RABBITMQ_LAST_3) >= 0 || from[1] === 0) return undefined;
  const next: Series = [from[0], from[1] + 1];
  return order(to, next) === 0
    ? undefined
    : {
        got,
        expected: `RabbitMQ ${text(next)} in between`,
        change: `upgrade to ${text(next)} first, and enable all feature flags`,
      };
});

/** The first series with each format of snapshots: RDB_VERSION in https://github.com/redis/redis/blob/unstable/src/rdb.h */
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

/** Returns the oldest series that reads the snapshots of a version. A tag without a minor version has the last one. */
function redisFormatOf(version: string): Series | undefined {
  const series = seriesOf(/^\d+$/.test(version) ? `${version}.99` : version);
  if (!series) return undefined;
  return order(series, REDIS_LAST_KNOWN) > 0
    ? series
    : REDIS_FORMATS.filter((first) => order(first, series) <= 0).pop();
}

function unreadSnapshots(got: string, expected: string): Objection[] {
  return [
    {
      got,
      expected: `${expected}, because other servers may not read its snapshots, from the volume or from the primary`,
      change: 'keep the version, or copy the keys into a new installation',
    },
  ];
}

const redis: Transition = (from, to) => {
  const [was, is] = [from.version, to.version].map(redisFormatOf);
  return was && is && order(is, was) < 0
    ? unreadSnapshots(
        `version ${from.version} -> ${to.version}`,
        `Redis ${was[1] === 99 ? was[0] : text(was)} or later`,
      )
    : [];
};

/** The steps from one server to another that can read its data. */
export const CONVERSIONS: Record<string, Transition> = {
  'redis to valkey': (from, to) =>
    order(redisFormatOf(from.version) ?? REDIS_FORK, REDIS_FORK) > 0
      ? unreadSnapshots(
          `Redis ${from.version} -> Valkey ${to.version}`,
          `Redis ${text(REDIS_FORK)} or older before the step to Valkey`,
        )
      : [],
  'valkey to redis': (from, to) =>
    Number.parseInt(from.version) >= 9 || order(redisFormatOf(to.version) ?? REDIS_FORK, REDIS_FORK) < 0
      ? unreadSnapshots(
          `Valkey ${from.version} -> Redis ${to.version}`,
          `a step from Valkey 7 or 8 to Redis ${text(REDIS_FORK)} or later`,
        )
      : [],
};

/** The steps between versions of databases that this library does not render. */
export const DATABASE_TRANSITIONS: Record<string, Transition> = {
  elasticsearch: byLastMinor('Elasticsearch', { 5: 6, 6: 8, 7: 17, 8: 18 }),
  etcd,
  mariadb,
  mongodb,
  mysql,
  opensearch: byLastMinor('OpenSearch', { 2: 19 }),
  postgresql,
  rabbitmq,
  redis,
};
